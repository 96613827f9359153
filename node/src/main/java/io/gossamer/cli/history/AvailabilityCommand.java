package io.gossamer.cli.history;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.RangeOptions;
import io.gossamer.cli.command.ReadVerb;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Csv;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Table;
import io.gossamer.cli.output.Units;
import io.gossamer.cli.output.Words;
import io.gossamer.history.reports.render.Figures;
import io.gossamer.proto.AggregateGroup;
import io.gossamer.proto.AggregateReply;
import io.gossamer.proto.AggregateRequest;
import io.gossamer.proto.ArchiveGrpc;
import io.gossamer.proto.PeriodFigures;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code gossamer availability}. */
@TopLevel(TopLevel.Group.HISTORY)
@Command(
        name = "availability",
        description = {
            "Show availability, loss and RTT by zone, tag or node.",
            "Covers the last 24 hours by default.",
            "",
            "Example: gossamer availability --since 30d --from zone=eu --by tag=role"
        })
public final class AvailabilityCommand extends ReadVerb<AggregateReply> {
    @Mixin
    RangeOptions range = new RangeOptions();

    @Mixin
    SelectorOptions selectors = new SelectorOptions();

    @Option(names = "--by", paramLabel = "GROUP", description = "zone (default), site, region, node, tag=KEY or all.")
    String by = "";

    @Option(names = "--step", paramLabel = "TIME", description = "Show one line per step, such as 1d.")
    String step = "";

    @Option(names = "--targets", description = "Show targets instead of links.")
    boolean targets;

    @Override
    protected AggregateReply fetch(MeshClient mesh) {
        Instant now = terminal().now().get();
        return mesh.call(
                ArchiveGrpc.getAggregateMethod(),
                AggregateRequest.newBuilder()
                        .setSince(range.since(now))
                        .setUntil(range.until(now))
                        .setFrom(selectors.from)
                        .setTo(selectors.to)
                        .setBy(by)
                        .setStep(step)
                        .setTargets(targets)
                        .build(),
                atLeast(Duration.ofMinutes(5)));
    }

    private List<PeriodFigures> lines(AggregateGroup group) {
        return step.isEmpty() ? List.of(group.getTotal()) : group.getPointsList();
    }

    @Override
    protected Csv csv(AggregateReply reply) {
        return Csv.of(
                        PeriodFigures.getDescriptor(),
                        reply.getGroupsList().stream()
                                .flatMap(group -> lines(group).stream())
                                .toList())
                .prepend(
                        List.of("from", "to"),
                        reply.getGroupsList().stream()
                                .flatMap(group ->
                                        lines(group).stream().map(line -> List.of(group.getFrom(), group.getTo())))
                                .toList());
    }

    @Override
    protected void page(AggregateReply reply, Page page) {
        Table table = new Table()
                .left("FROM", "TO")
                .right(step.isEmpty() ? "LINKS" : "TIME", "AVAILABILITY", "LOSS", "RTT P50", "P99", "COVERAGE");
        for (AggregateGroup group : reply.getGroupsList()) {
            for (PeriodFigures line : lines(group)) {
                table.row(Stream.of(
                                group.getFrom(),
                                group.getTo(),
                                step.isEmpty()
                                        ? String.valueOf(group.getLinks())
                                        : Units.time(Units.instant(line.getStart()), page.now()),
                                Figures.availability(line),
                                Figures.loss(line),
                                Figures.median(line),
                                Figures.p99(line),
                                Figures.coverage(line))
                        .map(Cell::of)
                        .toArray(Cell[]::new));
            }
        }
        if (table.isEmpty()) {
            page.line("No measurements match in this range.");
        } else {
            page.table(table);
        }
        Words.unreached(reply.getUnreachedList(), page);
    }
}
