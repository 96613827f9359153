package io.gossamer.cli.traces;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.RangeOptions;
import io.gossamer.cli.command.ReadVerb;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Csv;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Table;
import io.gossamer.cli.output.Units;
import io.gossamer.promql.model.Labels;
import io.gossamer.proto.QueryRulesGrpc;
import io.gossamer.proto.TestRulesReply;
import io.gossamer.proto.TestRulesRequest;
import io.gossamer.text.Escape;
import io.gossamer.text.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gossamer rules test}. */
@Command(
        name = "test",
        description = {
            "Show when alerting rules would have fired in stored data.",
            "Covers the last day by default. Exit code 1: a rule could not be evaluated.",
            "Example: gossamer rules test node-rules.yml --since 7d"
        })
@NullMarked
public final class TestRulesCommand extends ReadVerb<TestRulesReply> {
    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "A rule file, or - for standard input (default: the rules in force).")
    String file = "";

    @Option(names = "--rule", paramLabel = "NAME", description = "Only this rule or group. Can be repeated.")
    List<String> names = new ArrayList<>();

    @Mixin
    RangeOptions range = new RangeOptions();

    @Override
    protected TestRulesReply fetch(MeshClient mesh) {
        TestRulesRequest.Builder request =
                TestRulesRequest.newBuilder().setSource(file).addAllNames(names);
        try {
            if (!file.isEmpty()) {
                // The line break tells an empty file from none.
                request.setDocument(TextFiles.read(Path.of(file.equals("-") ? "/dev/stdin" : file)) + "\n");
            }
        } catch (IOException unreadable) {
            throw new CommandException(ExitCode.USAGE, file + ": " + unreadable.getMessage(), unreadable);
        }
        range.apply(terminal(), request::setStart, request::setEnd);
        TestRulesReply reply =
                mesh.call(QueryRulesGrpc.getTestRulesMethod(), request.build(), atLeast(Duration.ofSeconds(75)));
        reply.getWarningsList().forEach(line -> terminal().err().println("gossamer: warning: " + Escape.line(line)));
        reply.getErrorsList().forEach(line -> terminal().err().println("gossamer: " + Escape.line(line)));
        return reply;
    }

    @Override
    protected Csv csv(TestRulesReply reply) {
        return Csv.of(TestRulesReply.Firing.getDescriptor(), reply.getFiringsList());
    }

    @Override
    protected ExitCode verdict(TestRulesReply reply) {
        return reply.getErrorsCount() == 0 ? ExitCode.OK : ExitCode.NO;
    }

    @Override
    protected void page(TestRulesReply reply, Page page) {
        Table table = new Table().left("RULE", "FIRED", "LASTED", "LABELS", "SUMMARY");
        for (TestRulesReply.Firing firing : reply.getFiringsList()) {
            Instant fired = Units.instant(firing.getFiredAt());
            table.row(
                    Cell.of(firing.getRule()),
                    Cell.of(Units.time(fired, page.now())),
                    Cell.of(
                            firing.hasResolvedAt()
                                    ? Units.age(fired, Units.instant(firing.getResolvedAt()))
                                    : "to the end"),
                    Cell.of(Labels.of(firing.getLabelsMap()).toString()),
                    Cell.of(firing.getSummary()));
        }
        if (!table.isEmpty()) {
            page.table(table);
        }
        page.line("Rules tested: " + reply.getRules() + ". Alerts that would have fired: " + reply.getFiringsCount()
                + ".");
    }
}
