package io.gossamer.cli.analysis;

import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Style;
import io.gossamer.proto.CauseSuspect;
import org.jspecify.annotations.NullMarked;

/** Prints how a suspect was chosen. */
@NullMarked
public final class ReasoningPrinter {
    private ReasoningPrinter() {}

    public static void print(CauseSuspect suspect, Page page) {
        CauseSuspect.Reasoning reasoning = suspect.getReasoning();
        page.line(
                suspect.hasReasoning()
                        ? "   Why:"
                        : "   Why: the evidence above is all that was recorded for this suspect.");
        for (CauseSuspect.Reasoning.Step step : reasoning.getStepsList()) {
            String ends = step.getFrom() + (step.getFrom().equals(step.getTo()) ? "" : " → " + step.getTo());
            String evidence = step.getEvidence();
            page.line("     "
                    + (evidence.startsWith(ends) ? evidence : evidence.isEmpty() ? ends : ends + ": " + evidence));
            page.line(Style.Tone.FAINT, "       " + step.getStatement() + " (" + step.getRule() + ")");
        }
        reasoning.getAssumptionsList().forEach(text -> page.line("   Assumed: " + text + "."));
        reasoning.getDoubtsList().forEach(text -> page.line("   Unsure because " + text + "."));
        if (!reasoning.getRunnerUp().isEmpty()) {
            page.line("   Runner-up: " + reasoning.getRunnerUp() + ". It lost because " + reasoning.getLostBecause()
                    + ".");
        }
        reasoning.getUnseenList().forEach(text -> page.line("   Not seen: " + text + "."));
    }
}
