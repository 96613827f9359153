package io.gossamer.cli.traces;

import com.google.protobuf.Message;
import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ReadVerb;
import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Style.Tone;
import io.gossamer.cli.output.Table;
import io.gossamer.cli.output.Units;
import io.gossamer.proto.QueryCoverage;
import io.gossamer.text.Escape;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A command that queries the mesh's telemetry. It reports an incomplete result on standard error, in every output format. */
abstract class QueryCommand<R extends Message> extends ReadVerb<R> {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private QueryCoverage lastCoverage = QueryCoverage.getDefaultInstance();

    final <Q, A> A query(
            MeshClient mesh, MethodDescriptor<Q, A> method, Q request, Function<A, QueryCoverage> coverageOf) {
        A reply = mesh.call(method, request, atLeast(TIMEOUT));
        QueryCoverage coverage = coverageOf.apply(reply);
        if (coverage.equals(lastCoverage) && !repeatsWarnings()) {
            return reply;
        }
        lastCoverage = coverage;
        coverage.getMissingList()
                .forEach(missing ->
                        warn("partial result: " + missing.getNode() + " did not answer (" + missing.getReason() + ")"));
        coverage.getWarningsList().forEach(this::warn);
        return reply;
    }

    boolean repeatsWarnings() {
        return true;
    }

    /** What to say of an empty result of the last query. */
    final String nothing(String usual) {
        return nothing(usual, lastCoverage);
    }

    /** An empty result says nothing about nodes that did not answer, and a longer range would not help with them. */
    static String nothing(String usual, QueryCoverage coverage) {
        if (coverage.getMissingCount() == 0) {
            return usual;
        }
        return Escape.truncate(
                        Escape.line(coverage.getMissingList().stream()
                                .map(missing -> missing.getNode()
                                        + (missing.getReason().matches("unreachable|dead|stopped")
                                                ? " is down"
                                                : " did not answer"))
                                .collect(Collectors.joining(", ", "Data unavailable: ", "."))),
                        300)
                + " Nothing matches on the other nodes.";
    }

    final void warn(String text) {
        terminal().err().println("gossamer: " + Escape.line(text));
    }

    /** Joins the values of {@code --attribute}. Each is one term, so its value is quoted. */
    static String attributeFilter(List<String> terms) {
        return terms.stream()
                .map(term -> term.replaceFirst("^([^=]*=~?+|[^=]*!~)(?![=>])([^\"]*)$", "$1\"$2\""))
                .collect(Collectors.joining(" and "));
    }

    static void print(Page page, Table table, String ifEmpty, String nextPageToken) {
        if (table.isEmpty()) {
            page.line(ifEmpty);
        } else {
            page.table(table);
        }
        printNextPage(page, nextPageToken);
    }

    static void printNextPage(Page page, String nextPageToken) {
        if (!nextPageToken.isEmpty()) {
            page.line(Tone.FAINT, "For older results, add --page " + nextPageToken);
        }
    }

    static Cell errorRate(long errors, long count) {
        return Cell.of(Units.percent((double) errors / count), errors > 0 ? Tone.BAD : Tone.FAINT);
    }

    static Cell delay(double seconds) {
        return Cell.of(Units.delay(seconds));
    }

    static Cell number(long value) {
        return Cell.of(Long.toString(value));
    }
}
