package io.gossamer.history.reports.statuspage;

import io.gossamer.core.tls.Sha256;
import io.gossamer.history.reports.ReportsConfig;
import io.gossamer.history.reports.render.Figures;
import io.gossamer.history.reports.render.Markup;
import io.gossamer.history.reports.statuspage.SiteHistory.Day;
import io.gossamer.proto.PeriodFigures;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Renders the status page as one file that loads nothing else. It gets no target, host or alert, so it can reveal none. */
final class StatusPageHtml {
    /** A copy outlives the daemon that wrote it, and must not go on saying that all is up. */
    private static final String SCRIPT = """
            if (Date.now() - Date.parse(document.querySelector("time").dateTime) > 15 * 60e3) {
              document.querySelectorAll(".state, .banner").forEach((element) => {
                element.classList.replace(element.classList[1], "unknown");
                element.textContent = element.matches(".state") ? "Unknown" : "This page is out of date";
              });
            }
            setInterval(() => document.querySelector("details[open]") || location.reload(), 60e3);
            """;

    /** Other sites may frame the page, since it has no controls. */
    static final String POLICY = "default-src 'none'; base-uri 'none'; img-src data:; style-src 'unsafe-inline'; "
            + "script-src 'sha256-" + Base64.getEncoder().encodeToString(Sha256.of(SCRIPT)) + "'";

    /** A bar's height repeats what its colour says. */
    private static final String STYLE = """
            :root{color-scheme:light dark;--card:light-dark(#fff,#1b222b);--muted:light-dark(#5a6673,#a3aebb)}
            body{font:16px/1.45 system-ui,sans-serif;max-width:820px;margin:0 auto;padding:24px 14px;overflow-wrap:anywhere;
            color:light-dark(#1c2733,#e6ebf0);background:light-dark(#f3f5f8,#11161c)}
            h1{font-size:28px;margin:8px 0 16px}h2{font-size:18px;margin:0}
            section,.banner,.note{background:var(--card);border-radius:8px;padding:14px 16px;margin:0 0 12px}
            .banner{font-size:20px;font-weight:600;border-left:6px solid}.note{white-space:pre-wrap}
            .row{display:flex;justify-content:space-between;gap:12px}.state{font-weight:600;white-space:nowrap}
            .small{font-size:13px;color:var(--muted)}summary{cursor:pointer;padding:6px 0 2px}ul{margin:4px 0;padding-left:18px}
            .days{display:flex;align-items:end;gap:min(2px,.25vw);height:34px;margin:10px 0 4px}.days i{flex:1}
            i{display:inline-block;height:34px;border-radius:2px;background:currentColor}
            i.partly{height:26px}i.down{height:18px}i.unknown{height:8px}i.unknown,i.incomplete{opacity:.45}
            footer span{white-space:nowrap;margin-right:10px}footer i{width:10px;zoom:.6;margin-right:6px}
            .up,.incomplete{color:light-dark(#1a7f48,#4cc583)}.partly{color:light-dark(#a36200,#e8ad45)}.unknown{color:var(--muted)}
            .down{color:light-dark(#c22d28,#ff817a)}.maintenance{color:light-dark(#2662a6,#7fb4f2)}
            """;

    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("d MMM yyyy", Locale.ENGLISH);
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("d MMM yyyy HH:mm VV", Locale.ENGLISH);

    record Row(String name, SiteState state, SiteHistory history) {}

    private StatusPageHtml() {}

    static String render(String title, String note, List<Row> rows, ReportsConfig goals, ZonedDateTime now) {
        SiteState worst =
                rows.stream().map(Row::state).min(Comparator.naturalOrder()).orElse(SiteState.UNKNOWN);
        Markup page = new Markup(title)
                .raw(STYLE)
                .add("</style><link rel=\"icon\" href=\"data:,\"></head><body><main><h1>%s</h1>\n", title)
                .add("<p class=\"banner %s\">%s</p>\n", css(worst), worst.headline);
        if (!note.isEmpty()) {
            page.add("<p class=\"note\">%s</p>\n", note);
        }
        rows.forEach(row -> site(page, row, goals));
        return page.raw("""
                        </main><footer class="small"><p><span><i class="up"></i>No downtime</span>
                        <span><i class="partly"></i>Brief downtime</span> <span><i class="down"></i>Downtime</span>
                        <span><i class="incomplete"></i>Partly measured</span> <span><i class="unknown"></i>No data</span></p>
                        """)
                .add(
                        "<p>Updated <time datetime=\"%s\">%s</time>. Uptime counts only the time that was measured.</p>",
                        now.toInstant(), TIME.format(now))
                .raw("</footer><script>" + SCRIPT + "</script></body></html>\n")
                .toString();
    }

    private static String css(SiteState state) {
        return state.name().toLowerCase(Locale.ROOT);
    }

    private static void site(Markup page, Row row, ReportsConfig goals) {
        List<Day> days = row.history.days();
        List<Day> bad =
                days.reversed().stream().filter(StatusPageHtml::hadDowntime).toList();
        long unknown = days.stream()
                .filter(day -> !day.figures().hasAvailabilityRatio())
                .count();
        page.add(
                "<section><div class=\"row\"><h2>%s</h2><span class=\"state %s\">%s</span></div>\n",
                row.name, css(row.state), row.state.label);
        page.add(
                "<div class=\"days\" role=\"img\" aria-label=\"Of %d days, %d with downtime and %d without data\">",
                days.size(), bad.size(), unknown);
        for (Day day : days) {
            // The history lags by up to a minute, in which today must not be green.
            boolean failsNow = row.state == SiteState.DOWN && day.equals(days.getLast()) && !hadDowntime(day);
            page.add("<i class=\"%s\" title=\"%s\"></i>", failsNow ? "partly" : css(day, goals), describe(day));
        }
        page.add(
                "</div>\n<div class=\"row small\"><span>%d days ago</span><b>%s</b><span>Today</span></div>\n",
                days.size(), uptime(row.history.total()));
        if (!bad.isEmpty()) {
            // A touch screen shows no tooltips.
            page.add(
                    "<details class=\"small\"><summary>%s with downtime</summary><ul>",
                    Figures.count(bad.size(), "day"));
            bad.forEach(day -> page.add("<li>%s</li>", describe(day)));
            page.raw("</ul></details>");
        }
        page.raw("</section>\n");
    }

    private static boolean hadDowntime(Day day) {
        return day.figures().hasAvailabilityRatio() && day.figures().getAvailabilityRatio() < 1;
    }

    private static String css(Day day, ReportsConfig goals) {
        return switch (goals.result(day.figures(), goals.availability())) {
            case "no data" -> "unknown";
            case "missed" -> "down";
            case "met" -> hadDowntime(day) ? "partly" : "up";
            default -> hadDowntime(day) ? "partly" : "incomplete";
        };
    }

    private static String uptime(PeriodFigures figures) {
        return Figures.availability(figures) + (figures.hasAvailabilityRatio() ? " uptime" : "");
    }

    private static String describe(Day day) {
        PeriodFigures figures = day.figures();
        return DATE.format(day.date()) + ": " + uptime(figures)
                + (hadDowntime(day) ? ", down for " + Figures.downtime(figures, day.seconds()) : "")
                + (figures.hasAvailabilityRatio() && figures.getCoverageRatio() < 0.99
                        ? ", " + Figures.coverage(figures) + " measured"
                        : "");
    }
}
