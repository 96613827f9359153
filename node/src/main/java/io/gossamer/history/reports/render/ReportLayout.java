package io.gossamer.history.reports.render;

import io.gossamer.history.reports.render.Block.Cell;
import io.gossamer.history.reports.render.Block.Header;
import io.gossamer.history.reports.render.Block.Section;
import io.gossamer.history.reports.render.Block.Tile;
import io.gossamer.proto.AlertReview;
import io.gossamer.proto.NetworkReport;
import io.gossamer.proto.PeriodFigures;
import io.gossamer.proto.ReportLine;
import io.gossamer.proto.ServiceObjective;
import io.gossamer.proto.SiteReport;
import io.gossamer.text.Escape;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The wording and order of a report. */
public final class ReportLayout {
    private static final String TIME = "d MMM yyyy HH:mm";
    private static final int UNREACHED_SHOWN = 5;

    private ReportLayout() {}

    public static String period(NetworkReport report) {
        return Figures.time(report.getStart(), TIME) + " to " + Figures.time(report.getEnd(), TIME) + " UTC";
    }

    /** The result in two or three sentences. */
    public static String summary(NetworkReport report) {
        PeriodFigures now = overall(report).getCurrent();
        String lead = now.hasAvailabilityRatio()
                ? (report.hasSites() ? overall(report).getName() : "Links")
                        + (report.hasSites() && report.getTargetsCount() == 1 ? " was" : " were")
                        + " available " + Figures.availability(now) + " of the measured time"
                        + (report.hasSites()
                                ? ", with " + Figures.count(report.getSites().getOutageCount(), "outage")
                                : "")
                        + ". Measurements cover " + Figures.coverage(now) + " of the period."
                : "No links or targets were measured in this period.";
        long met = results(report, "met");
        long missed = results(report, "missed");
        long open = report.getObjectivesCount() + report.getServiceObjectivesCount() - met - missed;
        return lead + " Objectives: " + met + " met, " + missed + " missed"
                + (open == 0 ? "." : ", " + open + " without enough data.");
    }

    /** The figures that lead the report. */
    private static ReportLine overall(NetworkReport report) {
        return report.hasSites() ? report.getSites().getOverall() : report.getOverall();
    }

    private static long results(NetworkReport report, String result) {
        return Stream.concat(
                        report.getObjectivesList().stream().map(ReportLine::getResult),
                        report.getServiceObjectivesList().stream().map(ServiceObjective::getResult))
                .filter(result::equals)
                .count();
    }

    static List<Block> blocks(NetworkReport report) {
        List<Block> blocks = new ArrayList<>();
        blocks.add(new Block.Title(
                report.getTitle(),
                period(report) + " · " + report.getScope()
                        + (report.getNodes() == 0
                                ? ""
                                : " · " + Figures.count(report.getNodes(), "node") + ", "
                                        + Figures.count(report.getOverall().getLinks(), "link"))));
        blocks.add(new Block.Notice(summary(report), Ink.TEXT));
        if (report.getUnreachedCount() > 0) {
            blocks.add(new Block.Notice(
                    "This report is incomplete, because " + Figures.count(report.getUnreachedCount(), "node")
                            + " did not answer: "
                            + report.getUnreachedList().stream()
                                    .limit(UNREACHED_SHOWN)
                                    .map(node -> node.getNode().getName())
                                    .collect(Collectors.joining(", "))
                            + (report.getUnreachedCount() > UNREACHED_SHOWN ? " and others" : "")
                            + ". Partial copies on other nodes were used where they exist.",
                    Ink.WARNING));
        }
        blocks.add(tiles(report));
        blocks.addAll(
                report.hasSites()
                        ? List.of(outages(report), charts(report), objectives(report))
                        : List.of(objectives(report), charts(report), zonePairs(report), worstLinks(report)));
        if (!report.hasSites() || report.getTargetsCount() > 1) {
            blocks.add(targets(report));
        }
        if (!report.getSites().getSelected()) {
            blocks.add(services(report));
        }
        if (report.getServiceObjectivesCount() > 0) {
            blocks.add(serviceObjectives(report));
        }
        blocks.add(incidents(report));
        if (report.getPages().getPages() > 0) {
            blocks.add(pages(report.getPages()));
        }
        blocks.add(new Section(
                "How to read this report",
                (report.hasSites()
                                ? "Availability is the share of measured time in which a site answered. It and the downtime are averaged over the sites and the nodes that probe them. "
                                : "Availability is the share of measured time in which a link or target was not down; a degraded link counts as available. A link is one direction between two nodes. RTT is round-trip time. ")
                        + "Time without measurements counts neither as up nor as down and lowers coverage instead. “Previous” is the period of the same length just before this one. "
                        + String.join(" ", report.getNotesList()),
                List.of(),
                List.of()));
        return blocks;
    }

    private static Block tiles(NetworkReport report) {
        ReportLine all = overall(report);
        boolean hasPrevious = all.getPrevious().hasAvailabilityRatio() || report.getPreviousIncidentCount() > 0;
        Tile incidents = tile("Incidents", report.getIncidentCount(), report.getPreviousIncidentCount(), hasPrevious);
        if (report.hasSites()) {
            SiteReport sites = report.getSites();
            long seconds = report.getEnd().getSeconds() - report.getStart().getSeconds();
            return new Block.Tiles(List.of(
                    tile("Availability", all, Figures::availability, ink(all)),
                    tile("Downtime", all, figures -> Figures.downtime(figures, (double) seconds), Ink.TEXT),
                    tile("Outages", sites.getOutageCount(), sites.getPreviousOutageCount(), hasPrevious),
                    incidents,
                    tile("Response p50", all, Figures::median, Ink.TEXT)));
        }
        return new Block.Tiles(List.of(
                tile("Availability", all, Figures::availability, ink(all)),
                tile("Coverage", all, Figures::coverage, Ink.TEXT),
                tile("Median RTT", all, Figures::median, Ink.TEXT),
                tile("Packet loss", all, Figures::loss, Ink.TEXT),
                incidents));
    }

    private static Tile tile(String label, int count, int previous, boolean hasPrevious) {
        return new Tile(label, plain(String.valueOf(count)), "Previous: " + (hasPrevious ? previous : Figures.NO_DATA));
    }

    private static Tile tile(String label, ReportLine line, Function<PeriodFigures, String> format, Ink ink) {
        return new Tile(
                label, new Cell(format.apply(line.getCurrent()), ink), "Previous: " + format.apply(line.getPrevious()));
    }

    private static Block charts(NetworkReport report) {
        return new Block.Charts(
                "Over time",
                overall(report).getName() + ". Each column is " + Figures.duration(report.getStepMillis() / 1e3)
                        + "; grey bands have no data.",
                List.of(
                        new Chart(
                                "Downtime (% of measured time)",
                                report,
                                new Chart.Series(
                                        Ink.BAD,
                                        step -> step.hasAvailabilityRatio()
                                                ? 100 * (1 - step.getAvailabilityRatio())
                                                : 0)),
                        new Chart(
                                report.hasSites() ? "Failed probes (%)" : "Packet loss (%)",
                                report,
                                new Chart.Series(Ink.WARNING, step -> 100 * step.getLossRatio())),
                        new Chart(
                                report.hasSites()
                                        ? "Median response (ms)"
                                        : "RTT (ms): median dark, 99th percentile light",
                                report,
                                new Chart.Series(Ink.ACCENT_LIGHT, step -> 1000 * step.getRttP99Seconds()),
                                new Chart.Series(Ink.ACCENT, step -> 1000 * step.getRttP50Seconds())),
                        new Chart(
                                "Coverage (%)",
                                report, new Chart.Series(Ink.ACCENT, step -> 100 * step.getCoverageRatio()))));
    }

    private static Block objectives(NetworkReport report) {
        return section(
                "Availability objectives",
                "",
                "",
                report.getObjectivesList(),
                headers("Objective", "Goal", "Availability", "Previous", "Coverage", "Result"),
                line -> List.of(
                        plain(line.getName()),
                        plain(Figures.objective(line.getObjectiveRatio())),
                        availability(line),
                        muted(Figures.availability(line.getPrevious())),
                        coverage(line),
                        new Cell(line.getResult(), ink(line))));
    }

    private static Block zonePairs(NetworkReport report) {
        return section(
                "Zone pairs",
                "Lowest availability first.",
                "No data.",
                report.getZonePairsList(),
                headers("From → to", "Availability", "Loss", "Previous", "RTT p50", "Previous", "RTT p99", "Coverage"),
                line -> List.of(
                        plain(line.getName()),
                        availability(line),
                        plain(Figures.loss(line.getCurrent())),
                        muted(Figures.loss(line.getPrevious())),
                        plain(Figures.median(line.getCurrent())),
                        muted(Figures.median(line.getPrevious())),
                        plain(Figures.p99(line.getCurrent())),
                        coverage(line)));
    }

    private static Block worstLinks(NetworkReport report) {
        return section(
                "Worst links",
                "By downtime, then packet loss, then RTT.",
                "No data.",
                report.getWorstLinksList(),
                headers("From → to", "Availability", "Previous", "Down", "Degraded", "Loss", "RTT p50", "Coverage"),
                line -> List.of(
                        plain(line.getName()),
                        availability(line),
                        muted(Figures.availability(line.getPrevious())),
                        plain(Figures.duration(line.getCurrent().getDownSeconds())),
                        plain(Figures.duration(line.getCurrent().getDegradedSeconds())),
                        plain(Figures.loss(line.getCurrent())),
                        plain(Figures.median(line.getCurrent())),
                        coverage(line)));
    }

    private static Block targets(NetworkReport report) {
        return section(
                "Targets",
                "Lowest availability first, averaged over the nodes that probe each target.",
                "No targets were measured.",
                report.getTargetsList(),
                headers("Target", "Availability", "Previous", "Failed probes", "Response p50", "Coverage"),
                line -> List.of(
                        plain(line.getName()),
                        availability(line),
                        muted(Figures.availability(line.getPrevious())),
                        plain(Figures.loss(line.getCurrent())),
                        plain(Figures.median(line.getCurrent())),
                        coverage(line)));
    }

    private static Block services(NetworkReport report) {
        return section(
                "Services",
                "Highest error rate first. From the traces still stored, which may cover only the end of the period.",
                "No trace data.",
                report.getServicesList(),
                headers("Service", "Requests", "Error rate", "Duration p50", "Duration p99"),
                service -> List.of(
                        plain(service.getName()),
                        plain(String.format(Locale.ROOT, "%,d", service.getRequests())),
                        plain(Figures.percent((double) service.getErrors() / Math.max(1, service.getRequests()))),
                        plain(service.getUntimed() ? "unknown" : Figures.millis(service.getP50Seconds())),
                        plain(service.getUntimed() ? "unknown" : Figures.millis(service.getP99Seconds()))));
    }

    private static Block serviceObjectives(NetworkReport report) {
        return section(
                "Service objectives",
                "The error budget is the number of bad requests that the objective allows in this period."
                        + report.getServiceObjectivesList().stream()
                                .map(ServiceObjective::getWarning)
                                .filter(warning -> !warning.isEmpty())
                                .findFirst()
                                .map(warning -> " " + Escape.line(warning))
                                .orElse(""),
                "",
                report.getServiceObjectivesList(),
                List.of(
                        new Header("Service", 1.6f, false),
                        new Header("Objective", 3, false),
                        new Header("Requests", 1, true),
                        new Header("Bad", 1, true),
                        new Header("Budget left", 1, true),
                        new Header("Result", 1, true)),
                objective -> List.of(
                        plain(objective.getService()),
                        plain(objective.getDescription()),
                        plain(String.format(Locale.ROOT, "%,.0f", objective.getRequests())),
                        plain(String.format(Locale.ROOT, "%,.0f", objective.getBadRequests())),
                        plain(
                                objective.hasBudgetLeftRatio()
                                        ? String.format(Locale.ROOT, "%,.1f%%", 100 * objective.getBudgetLeftRatio())
                                        : Figures.NO_DATA),
                        new Cell(objective.getResult(), ink(objective.getResult()))));
    }

    private static String longest(int listed, int all) {
        return listed < all ? "The " + listed + " longest of " + all + "." : "";
    }

    private static Block outages(NetworkReport report) {
        SiteReport sites = report.getSites();
        return section(
                "Outages",
                ("An outage lasts from the moment when most nodes got no answer until they got one again. "
                                + longest(sites.getOutagesCount(), sites.getOutageCount()))
                        .strip(),
                "No outages were recorded.",
                sites.getOutagesList(),
                List.of(
                        new Header("Start (UTC)", 1.7f, false),
                        new Header("Duration", 1.2f, false),
                        new Header("Site", 1.6f, false),
                        new Header("Cause", 5, false)),
                outage -> List.of(
                        plain(Figures.time(Figures.start(outage), TIME)),
                        plain(Figures.duration(outage, report.getEnd())),
                        plain(outage.getSubject()),
                        plain(outage.getHeadline() + (outage.getSilenced() ? " (silenced)" : ""))));
    }

    private static Block incidents(NetworkReport report) {
        return section(
                "Incidents",
                longest(report.getIncidentsCount(), report.getIncidentCount()),
                "No incidents were recorded.",
                report.getIncidentsList(),
                List.of(
                        new Header("Start (UTC)", 1.7f, false),
                        new Header("Severity", 0.9f, false),
                        new Header("Subject", 1.9f, false),
                        new Header("Summary", 3.8f, false),
                        new Header("Duration", 1.2f, true)),
                incident -> List.of(
                        plain(Figures.time(Figures.start(incident), TIME)),
                        new Cell(
                                incident.getSeverity(), incident.getSeverity().equals("critical") ? Ink.BAD : Ink.TEXT),
                        plain(incident.getSubject()),
                        plain(incident.getSummary() + (incident.getSilenced() ? " (silenced)" : "")),
                        plain(Figures.duration(incident, report.getEnd()))));
    }

    private static Block pages(AlertReview review) {
        return section(
                "Pages",
                (review.getPages() + " in all. Unanswered pages ended without an acknowledgement. "
                                + String.join(" ", review.getNotesList()))
                        .strip(),
                "",
                review.getRowsList(),
                List.of(
                        new Header("Subject", 1.6f, false),
                        new Header("Rule", 1.6f, false),
                        new Header("Setting", 3.2f, false),
                        new Header("Pages", 0.7f, true),
                        new Header("Unanswered", 1.3f, true),
                        new Header("Median", 1.1f, true),
                        new Header("Total", 1.1f, true)),
                row -> List.of(
                        plain(row.getSubject()),
                        plain(row.getRule()),
                        plain(row.getSetting()),
                        plain(String.valueOf(row.getPages())),
                        plain(String.valueOf(row.getUnacknowledged())),
                        plain(Figures.duration(row.getMedianSeconds())),
                        plain(Figures.duration(row.getTotalSeconds()))));
    }

    private static <T> Section section(
            String heading,
            String caption,
            String whenEmpty,
            List<T> items,
            List<Header> headers,
            Function<T, List<Cell>> row) {
        return new Section(
                heading,
                items.isEmpty() ? whenEmpty : caption,
                headers,
                items.stream().map(row).toList());
    }

    private static List<Header> headers(String name, String... numbers) {
        return Stream.concat(
                        Stream.of(new Header(name, 2.2f, false)),
                        Stream.of(numbers).map(text -> new Header(text, 1, true)))
                .toList();
    }

    private static Cell availability(ReportLine line) {
        return new Cell(
                Figures.availability(line.getCurrent()), line.getResult().equals("missed") ? Ink.BAD : Ink.TEXT);
    }

    private static Cell coverage(ReportLine line) {
        return new Cell(
                Figures.coverage(line.getCurrent()), line.getResult().equals("incomplete") ? Ink.WARNING : Ink.TEXT);
    }

    private static Ink ink(ReportLine line) {
        return ink(line.getResult());
    }

    private static Ink ink(String result) {
        return switch (result) {
            case "met" -> Ink.GOOD;
            case "missed" -> Ink.BAD;
            default -> Ink.WARNING;
        };
    }

    private static Cell plain(String text) {
        return new Cell(Escape.line(text), Ink.TEXT);
    }

    private static Cell muted(String text) {
        return new Cell(text, Ink.MUTED);
    }
}
