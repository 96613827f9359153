package io.gossamer.lab.verdict;

import java.util.List;
import java.util.Optional;

/** The table over all scenarios, as a Markdown page. */
public final class Scoreboard {
    private static final String LAST = "Last run: ";

    private Scoreboard() {}

    /** @param conditions of the run, in a line or two: what ran, on what, how busy it was */
    public static String page(List<Result> results, String conditions) {
        List<Row> rows = results.stream().map(Row::of).sorted().toList();
        StringBuilder page = new StringBuilder("""
                # Scoreboard

                Lab scenarios run with real daemons and default settings, comparing webhook alerts with the injected faults.
                `./gossamer lab score` generates this page; [lab.md](../lab.md#verdicts) gives the criteria. A miss is a fault that no alert identified. An extra
                alert names a healthy component or misidentifies the fault, so one fault can count as both.

                """);
        page.append(LAST).append(conditions).append("\n\n");
        page.append(summary(rows)).append("\n\n");
        page.append(Row.HEAD).append('\n').append("|---|---|---|---|---|---|---|---|---|\n");
        rows.forEach(row -> page.append(row.line()).append('\n'));
        Optional<Row> wrong = rows.stream().filter(row -> !row.note().isEmpty()).findFirst();
        if (wrong.isPresent()) {
            page.append("\n## Failures\n\n");
        }
        for (Row row : rows) {
            if (!row.note().isEmpty()) {
                page.append("- ")
                        .append(row.name())
                        .append(": ")
                        .append(row.note())
                        .append('\n');
            }
        }
        return page.toString();
    }

    private static String summary(List<Row> rows) {
        return "**%d of %d scenarios right; %d of %d faults named, %d with their direction; %d extra alerts, %d duplicates.**"
                .formatted(
                        rows.stream().filter(Row::isRight).count(),
                        rows.size(),
                        rows.stream().mapToInt(Row::named).sum(),
                        rows.stream().mapToInt(Row::expected).sum(),
                        rows.stream().mapToInt(Row::directed).sum(),
                        rows.stream().mapToInt(Row::extra).sum(),
                        rows.stream().mapToInt(Row::duplicates).sum());
    }
}
