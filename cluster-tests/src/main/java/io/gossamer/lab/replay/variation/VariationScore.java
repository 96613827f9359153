package io.gossamer.lab.replay.variation;

import io.gossamer.lab.replay.ClauseJudge;
import io.gossamer.lab.stock.Notification;
import io.gossamer.lab.stock.OutageJudge;
import io.gossamer.lab.stock.OutageJudge.Answer;
import io.gossamer.lab.stock.OutageJudge.Verdict;
import io.gossamer.lab.stock.Truth;
import io.gossamer.proto.AlertRecord;
import io.gossamer.text.Escape;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The results of one variation over any number of recordings. */
public final class VariationScore {
    public static final String HEADER = """
            | Variation | Faults | Right at first | Right at last | Unclear | No page | Trigger at first | `high` right | Harmless and quiet | Pages per fault | Updates per fault | Misses |
            |---|---|---|---|---|---|---|---|---|---|---|---|""";

    /** @param name the variation, the application and the scenario */
    public record Miss(String name, String text) {}

    private final Variation variation;
    private final List<Verdict> verdicts = new ArrayList<>();
    private final List<Miss> misses = new ArrayList<>();

    private long updates;

    public VariationScore(Variation variation) {
        this.variation = variation;
    }

    public void add(Trial trial, List<Notification> sent) {
        Truth truth = trial.run().truth();
        String prefix = variation.word() + " " + truth.application() + " ";
        String detail = trial.detail().isEmpty() ? "" : "(" + trial.detail() + ") ";
        long lastMs = trial.run().frames().get(trial.run().frames().size() - 1).atMs();
        if (variation == Variation.RECORDED) {
            judgeClauses(trial, sent, prefix);
        }
        for (Truth.Scenario scenario : trial.scored()) {
            Verdict verdict = judge(scenario, sent);
            verdicts.add(verdict);
            updates += isFault(verdict) ? updates(verdict, sent) : 0;
            if (!isAcceptable(verdict)) {
                misses.add(new Miss(prefix + scenario.name(), detail + describe(verdict)));
            }
            // The variations stretch time, or take away the evidence of a recovery.
            if (variation == Variation.RECORDED) {
                OutageJudge.wronglyResolved(scenario, sent, lastMs)
                        .forEach(page -> misses.add(new Miss(
                                prefix + scenario.name() + " resolution",
                                "should resolve within " + OutageJudge.RESOLUTION_MS_MAX / 1000 + " s after its repair"
                                        + quote("page", page, scenario.onMs()))));
            }
        }
        OutageJudge.strayPages(truth, sent)
                .forEach(page -> misses.add(new Miss(
                        prefix + "outside-scenarios",
                        detail + "should not page" + quote("page", page, truth.startMs()))));
    }

    private static long updates(Verdict verdict, List<Notification> sent) {
        List<String> ids =
                verdict.pages().stream().map(page -> page.alert().getId()).toList();
        return sent.stream()
                .filter(each -> each.isFiring() && ids.contains(each.alert().getId()))
                .filter(each -> verdict.scenario().covers(each.atMs())
                        && !verdict.pages().contains(each))
                .count();
    }

    private void judgeClauses(Trial trial, List<Notification> sent, String prefix) {
        ClauseJudge clauses = new ClauseJudge(trial.run());
        for (Truth.Scenario scenario : trial.scored()) {
            List<String> paged = OutageJudge.judge(scenario, sent).pages().stream()
                    .map(page -> page.alert().getId())
                    .toList();
            sent.stream()
                    .filter(message -> paged.contains(message.alert().getId()) && scenario.covers(message.atMs()))
                    .forEach(message -> clauses.faults(scenario, message)
                            .forEach(fault -> misses.add(new Miss(
                                    prefix + scenario.name() + " clause",
                                    "is false: " + fault + quote("sent", message, scenario.onMs())))));
        }
    }

    public void addAll(VariationScore other) {
        verdicts.addAll(other.verdicts);
        misses.addAll(other.misses);
        updates += other.updates;
    }

    /** A fault that grows may raise the severity of its alert, which is then no second page. */
    private Verdict judge(Truth.Scenario scenario, List<Notification> sent) {
        Verdict verdict = OutageJudge.judge(scenario, sent);
        List<AlertRecord> pages =
                verdict.pages().stream().map(Notification::alert).toList();
        boolean escalated = pages.size() == 2
                && pages.get(0).getId().equals(pages.get(1).getId())
                && !pages.get(0).getSeverity().equals(pages.get(1).getSeverity());
        return variation == Variation.GRADUAL && escalated
                ? new Verdict(scenario, verdict.pages().subList(0, 1), verdict.first(), verdict.last())
                : verdict;
    }

    /** With evidence missing, a fault may go unexplained or unnoticed, but must not be blamed on something else. */
    private boolean isAcceptable(Verdict verdict) {
        if (variation.keepsEvidence() || !isFault(verdict)) {
            return verdict.isRightAtFirst() && verdict.isRightAtLast();
        }
        return verdict.pages().size() <= 1
                && Stream.concat(verdict.first().stream(), verdict.last().stream())
                        .allMatch(answer -> answer.namesGuilty() || isUnclear(answer));
    }

    private static boolean isFault(Verdict verdict) {
        return verdict.scenario().outage() != Truth.Outage.NONE;
    }

    private static boolean isUnclear(Answer answer) {
        AlertRecord alert = answer.notification().alert();
        return !answer.namesGuilty()
                && (alert.hasCause()
                        ? alert.getCause().getKind().equals("unknown")
                        : alert.getRule().matches("(service|target)_.*"));
    }

    private static String describe(Verdict verdict) {
        Truth.Scenario scenario = verdict.scenario();
        StringBuilder text = new StringBuilder(
                isFault(verdict)
                        ? "should give one page naming " + String.join(" or ", scenario.guilty())
                        : "should not page");
        if (!scenario.alike().isEmpty()) {
            text.append(", with all or none of ").append(scenario.alike());
        }
        if (!scenario.never().isEmpty()) {
            text.append(", without ").append(scenario.never());
        }
        text.append(", and gave ").append(verdict.pages().size());
        verdict.pages().forEach(page -> text.append(quote("page", page, scenario.onMs())));
        verdict.last()
                .map(Answer::notification)
                .filter(last -> !verdict.pages().contains(last))
                .ifPresent(last -> text.append(quote("last", last, scenario.onMs())));
        return text.toString();
    }

    private static String quote(String role, Notification message, long sinceMs) {
        AlertRecord alert = message.alert();
        return "%n  %s %4d s  %s %s%s: %s"
                .formatted(
                        role,
                        (message.atMs() - sinceMs) / 1000,
                        alert.getSeverity(),
                        alert.getRule(),
                        alert.hasCause() ? " (" + alert.getCause().getConfidence() + ")" : "",
                        Escape.line(alert.getSummary()));
    }

    public List<Miss> misses() {
        return List.copyOf(misses);
    }

    /** A line of the table under {@link #HEADER}. */
    public String row() {
        List<Verdict> faults = verdicts.stream().filter(VariationScore::isFault).toList();
        return Stream.of(
                        variation.word(),
                        faults.size(),
                        faults.stream().filter(Verdict::isRightAtFirst).count(),
                        faults.stream().filter(Verdict::isRightAtLast).count(),
                        faults.stream()
                                .filter(atFirst(VariationScore::isUnclear))
                                .count(),
                        faults.stream().filter(each -> each.pages().isEmpty()).count(),
                        share(each -> !each.scenario().trigger().isEmpty(), atFirst(Answer::namesTrigger)),
                        share(atFirst(answer -> answer.confidence().equals("high")), atFirst(Answer::namesGuilty)),
                        share(each -> !isFault(each), Verdict::isRightAtFirst),
                        mean(
                                faults.stream()
                                        .mapToLong(each -> each.pages().size())
                                        .sum(),
                                faults.size()),
                        mean(updates, faults.size()),
                        misses.size())
                .map(Object::toString)
                .collect(Collectors.joining(" | ", "| ", " |"));
    }

    private static Predicate<Verdict> atFirst(Predicate<Answer> test) {
        return verdict -> verdict.first().filter(test).isPresent();
    }

    private String share(Predicate<Verdict> among, Predicate<Verdict> good) {
        return verdicts.stream().filter(among.and(good)).count() + " of "
                + verdicts.stream().filter(among).count();
    }

    private static String mean(long sum, int count) {
        return String.format(Locale.ROOT, "%.2f", (double) sum / Math.max(1, count));
    }
}
