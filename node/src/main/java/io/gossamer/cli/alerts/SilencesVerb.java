package io.gossamer.cli.alerts;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ReadVerb;
import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Table;
import io.gossamer.cli.output.Units;
import io.gossamer.proto.Silence;
import io.gossamer.proto.SilencesReply;
import io.gossamer.proto.SilencesRequest;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code alerts silences}: what is silenced, for how long, and by whom. */
@Command(
        name = "silences",
        description = {"List silences.", "Example: gossamer alerts silences --all"})
public final class SilencesVerb extends ReadVerb<SilencesReply> {
    @Option(
            names = {"-a", "--all"},
            description = "Include expired silences.")
    boolean all;

    @Override
    protected SilencesReply fetch(MeshClient mesh) {
        SilencesRequest request =
                SilencesRequest.newBuilder().setIncludeExpired(all).build();
        return mesh.ask(stub -> stub.silences(request));
    }

    @Override
    protected void page(SilencesReply reply, Page page) {
        Table table = new Table().left("ID", "ENDS", "MATCHES", "BY", "COMMENT");
        for (Silence silence : reply.getSilencesList()) {
            Duration left = Duration.between(page.now(), Units.instant(silence.getEndsAt()));
            Duration wait = Duration.between(page.now(), Units.instant(silence.getStartsAt()));
            table.row(
                    Cell.faint(silence.getId()),
                    left.isNegative()
                            ? Cell.faint("ended")
                            : Cell.of("in " + Units.age(left.toMillis() / 1e3)
                                    + (wait.toSeconds() > 0
                                            ? " (starts in " + Units.age(wait.toMillis() / 1e3) + ")"
                                            : "")),
                    Cell.of(matchers(silence)),
                    Cell.of(silence.getCreatedBy()),
                    Cell.of(silence.getComment()));
        }
        if (table.isEmpty()) {
            page.line("nothing is silenced");
        } else {
            page.table(table);
        }
    }

    private static String matchers(Silence silence) {
        String first = silence.getExpressionsCount() > 0
                ? String.join(" ", silence.getExpressionsList())
                : pairs(silence.getMatchersMap());
        return Stream.concat(
                        Stream.of(first),
                        silence.getAlternativesList().stream().map(set -> pairs(set.getMatchersMap())))
                .collect(Collectors.joining(", or "));
    }

    private static String pairs(Map<String, String> matchers) {
        return new TreeMap<>(matchers)
                .entrySet().stream()
                        .map(each -> each.getKey() + "=" + each.getValue())
                        .collect(Collectors.joining(" "));
    }
}
