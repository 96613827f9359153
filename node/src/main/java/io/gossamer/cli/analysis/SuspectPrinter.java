package io.gossamer.cli.analysis;

import com.google.protobuf.Timestamp;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Style;
import io.gossamer.cli.output.Units;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.RootCauseReply;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Prints the result of a root-cause query. */
@NullMarked
public final class SuspectPrinter {
    private static final int DETAILED_MAX = 3;

    private SuspectPrinter() {}

    public static void print(RootCauseReply reply, boolean why, Page page) {
        // Those that only probes show are printed in more detail with the network's findings.
        List<CauseSuspect> suspects = reply.getSuspectsList().stream()
                .filter(suspect ->
                        !suspect.getService().isEmpty() || suspect.getKind().equals("host"))
                .toList();
        if (reply.getSuspectsList().stream()
                        .noneMatch(suspect -> suspect.getSummary().equals(reply.getSummary()))
                || (!suspects.isEmpty() && !suspects.get(0).getSummary().equals(reply.getSummary()))) {
            page.line(reply.getTraces() == 0 ? Style.Tone.FAINT : Style.Tone.HEAD, reply.getSummary());
        }
        for (int i = 0; i < suspects.size(); i++) {
            CauseSuspect suspect = suspects.get(i);
            boolean weak = suspect.getConfidence().equals("low");
            page.line(weak ? Style.Tone.FAINT : Style.Tone.HEAD, (i + 1) + ". " + suspect.getSummary());
            page.line(
                    Style.Tone.FAINT,
                    "   " + suspect.getKind() + ", " + suspect.getConfidence() + " confidence"
                            + (suspect.getNodesCount() == 0
                                    ? ""
                                    : ", on " + String.join(", ", suspect.getNodesList())));
            if (i == 0 || (i < DETAILED_MAX && !weak)) {
                printEvidence(suspect, page);
                suspect.getCommandsList().stream()
                        .filter(command -> !command.startsWith("gossamer trace "))
                        .forEach(command -> page.line("   Next: " + command));
                if (why) {
                    ReasoningPrinter.print(suspect, page);
                }
            }
            page.blank();
        }
        if (reply.getTraces() > 0 && reply.getBaselineTraces() > 0) {
            page.line("Compared " + reply.getTraces() + " traces from " + range(reply.getStart(), reply.getEnd(), page)
                    + " with " + reply.getBaselineTraces() + " from "
                    + range(reply.getBaselineStart(), reply.getBaselineEnd(), page) + ".");
        }
        reply.getCoverage().getWarningsList().forEach(warning -> page.line(Style.Tone.WARN, warning));
        if (reply.getCoverage().getMissingCount() > 0) {
            page.line(
                    Style.Tone.WARN,
                    "Spans may be missing from "
                            + reply.getCoverage().getMissingList().stream()
                                    .map(missing -> missing.getNode() + " (" + missing.getReason() + ")")
                                    .collect(Collectors.joining(", ")));
        }
        page.blank();
    }

    /** The evidence, the changes and an example trace of one suspect. */
    public static void printEvidence(CauseSuspect suspect, Page page) {
        suspect.getEvidenceList().forEach(evidence -> page.line("   - " + evidence.getText()));
        suspect.getChangesList()
                .forEach(change -> page.line("   Change at " + Units.time(Units.instant(change.getAt()), page.now())
                        + (ZoneId.systemDefault().normalized().equals(ZoneOffset.UTC) ? "" : " local time") + ": "
                        + change.getSummary()));
        suspect.getExampleTracesList().stream()
                .limit(1)
                .forEach(trace -> page.line("   Example: gossamer trace " + trace));
    }

    private static String range(Timestamp start, Timestamp end, Page page) {
        return Units.time(Units.instant(start), page.now()) + " to " + Units.time(Units.instant(end), page.now());
    }
}
