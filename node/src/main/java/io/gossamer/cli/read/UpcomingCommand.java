package io.gossamer.cli.read;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ReadVerb;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Style.Tone;
import io.gossamer.cli.output.Units;
import io.gossamer.cli.output.Words;
import io.gossamer.proto.OverviewsGrpc;
import io.gossamer.proto.Risk;
import io.gossamer.proto.UpcomingReply;
import io.gossamer.proto.UpcomingRequest;
import io.gossamer.text.Durations;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;

/** {@code gossamer upcoming}. */
@NullMarked
@TopLevel(TopLevel.Group.NETWORK)
@Command(
        name = "upcoming",
        description = {
            "List what will need attention, soonest first.",
            "That is filling disks, degraded arrays, replicas and other trouble in databases, expiring certificates, growing programs, failed units and jobs, pending reboots, and what is not watched.",
            "Exit code 1: something has failed, or is due within a week.",
            "",
            "Example: gossamer upcoming"
        })
public final class UpcomingCommand extends ReadVerb<UpcomingReply> {
    private static final Duration SOON = Duration.ofDays(7);

    @Override
    protected UpcomingReply fetch(MeshClient mesh) {
        return mesh.call(
                OverviewsGrpc.getUpcomingMethod(),
                UpcomingRequest.getDefaultInstance(),
                atLeast(Duration.ofSeconds(15)));
    }

    @Override
    protected ExitCode verdict(UpcomingReply reply) {
        Instant now = terminal().now().get();
        return reply.getRisksList().stream().anyMatch(risk -> isSoon(risk, now)) ? ExitCode.NO : ExitCode.OK;
    }

    private static boolean isSoon(Risk risk, Instant now) {
        return risk.getPresent()
                || (risk.hasDue() && Units.instant(risk.getDue()).isBefore(now.plus(SOON)));
    }

    @Override
    protected void page(UpcomingReply reply, Page page) {
        String last = "";
        for (Risk risk : reply.getRisksList()) {
            String heading = heading(risk, page.now());
            if (!heading.equals(last)) {
                if (!last.isEmpty()) {
                    page.blank();
                }
                page.line(isSoon(risk, page.now()) ? Tone.WARN : Tone.HEAD, heading);
            }
            last = heading;
            page.paragraph("  ", risk.getSummary() + ".").paragraph("    ", risk.getStep());
        }
        if (reply.getRisksCount() == 0) {
            page.line("Nothing was found that will need attention.");
        }
        if (reply.getOmitted() > 0) {
            page.line(reply.getOmitted() + " more are not listed.");
        }
        reply.getWarningsList().forEach(warning -> page.line(Tone.WARN, warning));
        Words.unreached(reply.getUnreachedList(), page);
    }

    private static String heading(Risk risk, Instant now) {
        if (risk.getPresent()) {
            return "Now";
        }
        if (!risk.hasDue()) {
            return risk.getKind().equals("unwatched") ? "Not watched" : "No date";
        }
        long seconds = Math.max(0, risk.getDue().getSeconds() - now.getEpochSecond());
        return "In " + Durations.about(Duration.ofSeconds(seconds));
    }
}
