package io.gossamer.lab.stock;

import com.google.gson.JsonObject;
import io.gossamer.lab.stock.OutageJudge.Answer;
import io.gossamer.lab.stock.OutageJudge.Verdict;
import io.gossamer.lab.stock.Truth.Outage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Scores the recordings of one run, and writes the result as Markdown. */
public final class OutageScoreboard {
    private final List<Verdict> verdicts = new ArrayList<>();
    private final StringBuilder tables = new StringBuilder();
    private final List<String> misses = new ArrayList<>();
    private int strayPages;
    private int labProblems;

    private OutageScoreboard() {}

    /** Scores a directory that has a recording for each application. */
    public static OutageScoreboard of(Path run) throws IOException {
        return of(run, Recording::notifications);
    }

    /** Gives what a receiver was, or would be, sent during a recording. */
    public interface Notifications {
        List<Notification> of(Recording recording) throws IOException;
    }

    /** The same, with notifications other than the recorded ones. */
    public static OutageScoreboard of(Path run, Notifications notifications) throws IOException {
        OutageScoreboard board = new OutageScoreboard();
        for (Recording recording : Recording.below(run)) {
            if (recording.exists()) {
                board.add(recording.truth(), notifications.of(recording), RequestLog.read(recording.requests()));
            }
            if (Files.exists(recording.report())) {
                board.tables.append('\n').append(Files.readString(recording.report()));
            }
            if (Files.exists(recording.problems())) {
                for (String line : Files.readAllLines(recording.problems())) {
                    board.labProblems++;
                    board.misses.add("- **A problem of the lab** in "
                            + recording.directory().getFileName() + ": " + text(line));
                }
            }
        }
        if (board.tables.isEmpty() && board.misses.isEmpty()) {
            throw new IllegalArgumentException(run + " holds no recording");
        }
        return board;
    }

    /** Whether every step worked, every scenario was right by its last update, and nothing else paged. */
    public boolean isClean() {
        return misses.isEmpty();
    }

    private void add(Truth truth, List<Notification> notifications, RequestLog requests) {
        long warmUpEndMs = truth.scenarios().isEmpty()
                ? Long.MAX_VALUE
                : truth.scenarios().get(0).onMs();
        tables.append("\n## ")
                .append(truth.application())
                .append("\n\n")
                .append("Durations are the median and the 95th percentile. During the warm-up, the load generator saw ")
                .append(text(requests.describe(truth.startMs(), warmUpEndMs)))
                .append(
                        ".\n\n| Scenario | Outage | Pages | After | First | Last update | Trigger | Confidence | Load generator |\n")
                .append("|---|---|---|---|---|---|---|---|---|\n");
        for (Truth.Scenario scenario : truth.scenarios()) {
            if (scenario.isComplete()) {
                add(OutageJudge.judge(scenario, notifications), requests);
            }
        }
        for (Notification page : OutageJudge.strayPages(truth, notifications)) {
            strayPages++;
            misses.add("- **A page outside the scenarios** of " + truth.application() + ":");
            misses.add(quote(page, truth.startMs()));
        }
    }

    private void add(Verdict verdict, RequestLog requests) {
        verdicts.add(verdict);
        Truth.Scenario scenario = verdict.scenario();
        List<String> cells = List.of(
                text(scenario.name()),
                scenario.outage().word(),
                String.valueOf(verdict.pages().size()),
                verdict.secondsToPage()
                        .map(seconds -> Math.round(seconds) + " s")
                        .orElse(""),
                verdict.isRightAtFirst() ? "right" : "**wrong**",
                verdict.isRightAtLast() ? "right" : "**wrong**",
                scenario.trigger().isEmpty() ? "" : namesTrigger(verdict) ? "named" : "missed",
                text(verdict.last().map(Answer::confidence).orElse("")),
                text(requests.of(scenario.site()).describe(scenario.onMs(), scenario.offMs())));
        tables.append("| ").append(String.join(" | ", cells)).append(" |\n");
        if (verdict.isRightAtLast()) {
            return;
        }
        String expected =
                scenario.guilty().isEmpty() ? "no page" : "one page naming " + String.join(" or ", scenario.guilty());
        misses.add("- **" + text(scenario.name()) + "** should give " + text(expected) + ", and gave "
                + verdict.pages().size() + ".");
        verdict.pages().forEach(page -> misses.add(quote(page, scenario.onMs())));
        verdict.last()
                .map(Answer::notification)
                .filter(update -> !verdict.pages().contains(update))
                .ifPresent(update -> misses.add(quote(update, scenario.onMs()) + " (update)"));
    }

    /** The totals, as a Markdown table. */
    public String summary() {
        Predicate<Verdict> fault = OutageScoreboard::isFault;
        List<Answer> high = highConfidencePages();
        return "| Measure | Result |\n|---|---|\n"
                + share("Faults with one page, right when first sent", fault, Verdict::isRightAtFirst)
                + share("Faults with one page, right by its last update", fault, Verdict::isRightAtLast)
                + share(
                        "Faults with any page",
                        fault,
                        verdict -> !verdict.pages().isEmpty())
                + share(
                        "Triggers named",
                        verdict -> !verdict.scenario().trigger().isEmpty(),
                        OutageScoreboard::namesTrigger)
                + share("Harmless events without a page", fault.negate(), Verdict::isRightAtLast)
                + "| First pages with `high` confidence that name the guilty component | "
                + high.stream().filter(Answer::namesGuilty).count() + " of " + high.size() + " |\n"
                + delay(Outage.TOTAL)
                + delay(Outage.PARTIAL);
    }

    /** The totals for programs. A time is absent if no such outage paged. */
    public JsonObject totals() {
        Predicate<Verdict> fault = OutageScoreboard::isFault;
        Predicate<Verdict> hasTrigger = verdict -> !verdict.scenario().trigger().isEmpty();
        List<Answer> high = highConfidencePages();
        JsonObject totals = new JsonObject();
        totals.addProperty("id", "outages");
        totals.addProperty("faults", count(fault));
        totals.addProperty(
                "faults_paged", count(fault.and(verdict -> !verdict.pages().isEmpty())));
        totals.addProperty("faults_right_at_first", count(fault.and(Verdict::isRightAtFirst)));
        totals.addProperty("faults_right_at_last", count(fault.and(Verdict::isRightAtLast)));
        totals.addProperty("triggers", count(hasTrigger));
        totals.addProperty("triggers_named", count(hasTrigger.and(OutageScoreboard::namesTrigger)));
        totals.addProperty("harmless", count(fault.negate()));
        totals.addProperty("harmless_quiet", count(fault.negate().and(Verdict::isRightAtLast)));
        totals.addProperty("high_confidence", high.size());
        totals.addProperty(
                "high_confidence_right",
                high.stream().filter(Answer::namesGuilty).count());
        totals.addProperty(
                "missed",
                verdicts.stream()
                        .filter(verdict -> isFault(verdict) ? !verdict.isRightAtFirst() : !verdict.isRightAtLast())
                        .map(verdict -> text(verdict.scenario().name()))
                        .collect(Collectors.joining(", ")));
        totals.addProperty("stray_pages", strayPages);
        totals.addProperty("lab_problems", labProblems);
        for (Outage outage : List.of(Outage.TOTAL, Outage.PARTIAL)) {
            List<Long> seconds = secondsToPage(outage);
            if (!seconds.isEmpty()) {
                totals.addProperty(outage.word() + "_median_seconds", seconds.get(seconds.size() / 2));
                totals.addProperty(outage.word() + "_longest_seconds", seconds.get(seconds.size() - 1));
            }
        }
        return totals;
    }

    public String toMarkdown() {
        return "# Outages of stock software\n\n" + summary() + tables + "\n## Misses\n\n"
                + (misses.isEmpty() ? "None." : String.join("\n", misses)) + "\n";
    }

    private String share(String measure, Predicate<Verdict> among, Predicate<Verdict> good) {
        return "| " + measure + " | " + count(among.and(good)) + " of " + count(among) + " |\n";
    }

    private long count(Predicate<Verdict> which) {
        return verdicts.stream().filter(which).count();
    }

    private static boolean isFault(Verdict verdict) {
        return verdict.scenario().outage() != Outage.NONE;
    }

    private List<Answer> highConfidencePages() {
        return verdicts.stream()
                .flatMap(verdict -> verdict.first().stream())
                .filter(answer -> answer.confidence().equals("high"))
                .toList();
    }

    /** In ascending order. */
    private List<Long> secondsToPage(Outage outage) {
        return verdicts.stream()
                .filter(verdict -> verdict.scenario().outage() == outage)
                .map(Verdict::secondsToPage)
                .flatMap(Optional::stream)
                .map(Math::round)
                .sorted()
                .toList();
    }

    private String delay(Outage outage) {
        List<Long> seconds = secondsToPage(outage);
        String result = seconds.isEmpty()
                ? "no page"
                : "median " + seconds.get(seconds.size() / 2) + " s, longest " + seconds.get(seconds.size() - 1) + " s";
        return "| Time to the first page of a " + outage.word() + " outage | " + result + " |\n";
    }

    private static boolean namesTrigger(Verdict verdict) {
        return verdict.last().filter(Answer::namesTrigger).isPresent();
    }

    private static String quote(Notification notification, long sinceMs) {
        return "  - After " + Math.round((notification.atMs() - sinceMs) / 1000.0) + " s, "
                + text(notification.alert().getRule() + ": "
                        + notification.alert().getSummary());
    }

    /** Keeps text from being read as Markdown. */
    private static String text(String text) {
        return text.replaceAll("\\s+", " ").replaceAll("[\\\\`*_<>\\[\\]|&]", "\\\\$0");
    }
}
