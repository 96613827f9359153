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
import io.gossamer.proto.HostFinding;
import io.gossamer.proto.HostHistoryReply;
import io.gossamer.proto.HostHistoryRequest;
import io.gossamer.proto.HostSample;
import io.gossamer.proto.HostsGrpc;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gossamer host}. */
@NullMarked
@TopLevel(TopLevel.Group.HISTORY)
@Command(
        name = "host",
        description = {
            "Show a host's CPU, memory, disk and TCP trouble.",
            "Covers the last 5 minutes by default. WAIT is the share of the time in which",
            "some task waited for that resource.",
            "",
            "Example: gossamer host n2 --since 1h --step 1m"
        })
public final class HostCommand extends ReadVerb<HostHistoryReply> {
    @Parameters(arity = "0..1", paramLabel = "NODE", description = "Default: the node that is asked.")
    String node = "";

    @Mixin
    RangeOptions range = new RangeOptions();

    @Option(names = "--step", paramLabel = "TIME", description = "Show one line per step, such as 1m.")
    String step = "";

    @Override
    protected HostHistoryReply fetch(MeshClient mesh) {
        Instant now = terminal().now().get();
        String since = range.since(now);
        String until = range.until(now);
        return mesh.call(
                HostsGrpc.getHostHistoryMethod(),
                HostHistoryRequest.newBuilder()
                        .setNode(node)
                        .setSince(
                                since.isEmpty()
                                        ? Instant.parse(until)
                                                .minus(Duration.ofMinutes(5))
                                                .toString()
                                        : since)
                        .setUntil(until)
                        .setStep(step)
                        .build());
    }

    @Override
    protected Csv csv(HostHistoryReply reply) {
        return Csv.of(HostSample.getDescriptor(), reply.getSamplesList()).without("programs");
    }

    @Override
    protected void page(HostHistoryReply reply, Page page) {
        if (!reply.getCopyOn().isEmpty()) {
            page.line(reply.getNode().getName() + " does not answer. This is its copy on " + reply.getCopyOn() + ".");
        }
        if (reply.hasReplacedAt()) {
            page.line("The samples before " + Units.time(Units.instant(reply.getReplacedAt()), page.now())
                    + " are those of an earlier host of this name.");
        }
        if (reply.getSamplesCount() == 0) {
            page.line(reply.getNode().getName() + " has no samples in this range.");
            return;
        }
        Table table = new Table()
                .left("TIME")
                .right("CPU", "WAIT", "STEAL", "THROTTLED", "MEMORY", "WAIT", "DISK", "WAIT", "RESENT");
        for (HostSample sample : reply.getSamplesList()) {
            double throttled = sample.getCgroupsList().stream()
                    .mapToDouble(group -> group.getThrottled())
                    .max()
                    .orElse(0);
            table.row(Stream.of(
                            Units.time(Units.instant(sample.getStart()), page.now()),
                            share(sample.hasCpuBusy(), sample.getCpuBusy()),
                            share(sample.hasCpuPressure(), sample.getCpuPressure()),
                            share(sample.hasCpuSteal(), sample.getCpuSteal()),
                            share(throttled > 0, throttled),
                            share(sample.hasMemoryUsed(), sample.getMemoryUsed()),
                            share(sample.hasMemoryPressure(), sample.getMemoryPressure()),
                            sample.getDisksCount() == 0
                                    ? "-"
                                    : Math.round(sample.getDisks(0).getLatencySeconds() * 1000) + " ms",
                            share(sample.hasIoPressure(), sample.getIoPressure()),
                            share(
                                    sample.getTcpSegments() > 0,
                                    (double) sample.getTcpRetransmits() / sample.getTcpSegments()))
                    .map(Cell::of)
                    .toArray(Cell[]::new));
        }
        page.table(table);
        page.blank();
        HostSample latest = reply.getSamples(reply.getSamplesCount() - 1);
        if (latest.getMountsCount() > 0) {
            Table mounts = new Table().left("FILE SYSTEM").right("USED", "FREE", "INODES");
            latest.getMountsList()
                    .forEach(mount -> mounts.row(
                            Cell.of(mount.getPath()),
                            Cell.of(share(true, mount.getSpaceUsed())),
                            Cell.of(Units.bytes((double) mount.getAvailableBytes())),
                            Cell.of(share(mount.hasInodesUsed(), mount.getInodesUsed()))));
            page.table(mounts).blank();
        }
        if (latest.getCgroupsHidden()) {
            page.line(
                    "This daemon cannot see other containers' control groups. Mount the host's /sys and set host.sysfs.");
        }
        for (HostFinding finding : reply.getFindingsList()) {
            page.line(
                    "From " + Units.time(Units.instant(finding.getOnset()), page.now()) + ": " + finding.getSummary());
        }
        if (reply.getFindingsCount() == 0) {
            page.line("Nothing stands out against the 15 minutes before.");
        }
    }

    private static String share(boolean present, double value) {
        return present ? Math.round(value * 100) + "%" : "-";
    }
}
