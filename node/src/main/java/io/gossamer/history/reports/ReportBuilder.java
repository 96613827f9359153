package io.gossamer.history.reports;

import com.google.protobuf.util.Timestamps;
import io.gossamer.config.value.Nearest;
import io.gossamer.control.AlertTexts;
import io.gossamer.control.Quotations;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.time.TimeRange;
import io.gossamer.history.reports.render.Figures;
import io.gossamer.history.series.Aggregation;
import io.gossamer.history.series.ArchiveNodes;
import io.gossamer.history.series.EndSelector;
import io.gossamer.history.series.HistorySteps;
import io.gossamer.history.series.MeshScan;
import io.gossamer.history.series.PartialSums;
import io.gossamer.history.series.SeriesFold;
import io.gossamer.history.series.SeriesGroup;
import io.gossamer.history.timeline.MeshTimeline;
import io.gossamer.history.timeline.PageReview;
import io.gossamer.notify.PersonalData;
import io.gossamer.proto.NetworkReport;
import io.gossamer.proto.PastIncident;
import io.gossamer.proto.PeriodFigures;
import io.gossamer.proto.ReportLine;
import io.gossamer.proto.ReportRequest;
import io.gossamer.proto.SeriesEnd;
import io.gossamer.proto.SeriesSums;
import io.gossamer.proto.SiteReport;
import io.gossamer.proto.SumSeriesRequest;
import io.gossamer.text.Escape;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes the figures of one report from the history of the whole mesh. Blocks. */
public final class ReportBuilder {
    private static final int TITLE_MAX = 200;
    private static final int ZONES_MAX = 8;
    private static final int ROWS_MAX = 64;
    private static final int INCIDENTS_MAX = 50;

    private final ArchiveNodes nodes;
    private final List<SeriesEnd> present;
    private final ReportsConfig config;
    private final TimeRange range;
    private final EndSelector from;
    private final EndSelector to;
    private final NetworkReport.Builder report = NetworkReport.newBuilder();

    /** Adds the services of a period to a report, or a note on why it cannot. */
    public interface Services {
        void addTo(NetworkReport.Builder report);
    }

    /**
     * Throws IllegalArgumentException for an invalid request.
     *
     * @param present the members and targets that exist now, with or without history
     */
    public ReportBuilder(
            ArchiveNodes nodes, List<SeriesEnd> present, ReportsConfig config, ReportRequest request, long nowMillis) {
        this.nodes = nodes;
        this.present = present;
        this.config = config;
        range = HistorySteps.wholeWindows(
                TimeRange.parse(request.getSince(), request.getUntil(), Duration.ofDays(30), nowMillis));
        from = EndSelector.parse(request.getFrom());
        to = EndSelector.parse(request.getTo());
        if (request.getTitle().length() > TITLE_MAX) {
            throw new IllegalArgumentException("a title has at most " + TITLE_MAX + " characters");
        }
        report.setTitle(Escape.line(request.getTitle()))
                .setScope(
                        from.isAll() && to.isAll()
                                ? "whole mesh"
                                : Escape.line(
                                        "from " + (from.isAll() ? "all" : from) + " to " + (to.isAll() ? "all" : to)))
                .setStart(Timestamps.fromMillis(range.startMillis()))
                .setEnd(Timestamps.fromMillis(range.endMillis()))
                .setStepMillis(HistorySteps.forChart(range));
    }

    public NetworkReport build(Services services) {
        ReportsConfig.Objective allTargets = new ReportsConfig.Objective(
                "All targets", EndSelector.ALL, EndSelector.ALL, true, config.availability());
        List<ReportsConfig.Objective> objectives = Stream.concat(Stream.of(allTargets), config.objectives().stream())
                .toList();
        MeshScan scan = scan(range);
        SumSeriesRequest.Builder tables = SumSeriesRequest.newBuilder().setZoneLevels(zoneLevels(scan.origins()));
        objectives.forEach(objective -> tables.addObjectivesBuilder()
                .setFrom(objective.from().toString())
                .setTo(objective.to().toString())
                .setTargets(objective.targets()));
        PeriodTotals now = PeriodTotals.of(scan, range, tables.setAllLinks(true).build());
        Set<String> sites = now.overall.links() > 0
                ? Set.of()
                : now.targets.isEmpty() ? unmeasuredSites(scan) : now.targets.keySet();
        now.worstLinks.list().forEach(link -> tables.addLinks(link.getName()));
        PeriodTotals before = PeriodTotals.of(
                scan(range.previous()),
                range.previous(),
                tables.setAllLinks(false).build());

        report.setOverall(line("All links", now.overall, before.overall, config.availability()))
                .setNodes(now.overall.sources())
                .addAllSteps(now.overall.steps(true))
                .addAllUnreached(scan.unreached());
        if (!sites.isEmpty()) {
            addSites(sites, now, before);
        } else {
            report.addObjectives(report.getOverall());
        }
        if (report.getTitle().isBlank()) {
            report.setTitle(
                    report.hasSites()
                            ? "Availability of "
                                    + report.getSites().getOverall().getName()
                            : "Network report");
        }
        boolean onlySites = report.getSites().getSelected();
        for (int i = now.targets.isEmpty() ? 1 : 0; i < objectives.size(); i++) {
            if (onlySites && now.objectiveGroups.get(i).links() == 0) {
                continue;
            }
            report.addObjectives(line(
                    objectives.get(i).name(),
                    now.objectiveGroups.get(i),
                    before.objectiveGroups.get(i),
                    objectives.get(i).availability()));
        }
        report.addAllZonePairs(lines("zone pairs", now.zonePairs, before.zonePairs))
                .addAllTargets(lines("targets", now.targets, before.targets));
        for (SeriesSums.Link link : now.worstLinks.list()) {
            ReportLine.Builder line = judged(link.getName(), link.getFigures(), config.availability())
                    .setLinks(1);
            before.worstLinks.list().stream()
                    .filter(earlier -> earlier.getName().equals(link.getName()))
                    .findFirst()
                    .ifPresent(earlier -> line.setPrevious(earlier.getFigures()));
            report.addWorstLinks(line);
        }
        report.addNotes("An objective is “incomplete” if it was reached but less than "
                + Figures.objective(config.minCoverage()) + " of the period was measured.");
        if (onlySites) {
            return report.build();
        }
        if (!from.isAll() || !to.isAll()) {
            report.addNotes("Incidents and services are those of the whole mesh.");
        }
        addIncidents();
        report.setPages(PageReview.of(new MeshTimeline(nodes), range));
        services.addTo(report);
        return report.build();
    }

    /** The fold of one node's part of a period. */
    public static SeriesFold fold(SumSeriesRequest request) {
        TimeRange period = PartialSums.range(request);
        if (request.getScan().getStepMillis() != HistorySteps.forChart(period)) {
            throw new IllegalArgumentException("this node divides the period into other steps");
        }
        return new PeriodTotals(period, request);
    }

    private MeshScan scan(TimeRange period) {
        return new MeshScan(nodes, new MeshScan.Query(period, HistorySteps.forChart(period), from, to, true, true));
    }

    /** The most detailed zone level that still gives a readable table. */
    private static int zoneLevels(List<SeriesEnd> origins) {
        return IntStream.of(3, 2)
                .filter(levels -> origins.stream()
                                .map(node -> Aggregation.zone(node, levels))
                                .distinct()
                                .count()
                        <= ZONES_MAX)
                .findFirst()
                .orElse(1);
    }

    private List<ReportLine> lines(String what, Map<String, SeriesGroup> now, Map<String, SeriesGroup> before) {
        if (now.containsKey(PeriodTotals.OTHERS)) {
            report.addNotes(
                    "Only " + (now.size() - 1) + " " + what + " were judged one by one, and the rest together as "
                            + PeriodTotals.OTHERS + ". Select fewer to see each.");
        }
        if (now.size() > ROWS_MAX) {
            report.addNotes("Only the worst " + ROWS_MAX + " of " + now.size() + " " + what + " are listed.");
        }
        return now.entrySet().stream()
                .map(entry -> line(entry.getKey(), entry.getValue(), before.get(entry.getKey()), config.availability()))
                .sorted(Comparator.comparingDouble(
                                (ReportLine line) -> line.getCurrent().getAvailabilityRatio())
                        .thenComparingDouble(line -> -line.getCurrent().getLossRatio()))
                .limit(ROWS_MAX)
                .toList();
    }

    private ReportLine line(String name, SeriesGroup now, @Nullable SeriesGroup before, double objective) {
        ReportLine.Builder line = judged(name, now.total(), objective).setLinks(now.links());
        return (before == null ? line : line.setPrevious(before.total())).build();
    }

    private ReportLine.Builder judged(String name, PeriodFigures figures, double objective) {
        return ReportLine.newBuilder()
                .setName(name)
                .setCurrent(figures)
                .setObjectiveRatio(objective)
                .setResult(config.result(figures, objective));
    }

    /** The sites that a selection without measurements is about, if it has no nodes. Throws if a selector matches nothing. */
    private Set<String> unmeasuredSites(MeshScan scan) {
        if (scan.origins().isEmpty()) {
            requireMatch(
                    from,
                    "node",
                    present.stream().filter(end -> !end.getTarget()).toList());
        }
        requireMatch(to, "target or node", present);
        List<SeriesEnd> selected = present.stream().filter(to::matches).toList();
        return !to.isAll() && selected.stream().allMatch(SeriesEnd::getTarget)
                ? selected.stream().map(SeriesEnd::getName).collect(Collectors.toSet())
                : Set.of();
    }

    private static void requireMatch(EndSelector selector, String what, List<SeriesEnd> ends) {
        if (!selector.isAll() && ends.stream().noneMatch(selector::matches)) {
            throw new CallFailure(
                    CallFailure.Kind.NOT_FOUND,
                    "no " + what + " matches '" + Escape.line(selector.toString()) + "' now or in this range"
                            + Nearest.hint(
                                    selector.toString(),
                                    ends.stream().map(SeriesEnd::getName).toList()),
                    "`gossamer targets` and `gossamer members` list the names");
        }
    }

    /** Makes this a report about sites. */
    private void addSites(Set<String> names, PeriodTotals now, PeriodTotals before) {
        SeriesGroup all = new SeriesGroup(range, report.getStepMillis(), true);
        scan(range).run(all::add);
        MeshTimeline timeline = new MeshTimeline(nodes);
        SiteIncidents incidents = new SiteIncidents(timeline, range, names);
        if (!to.isAll()) {
            incidents.hideOtherSites(present.stream()
                    .filter(SeriesEnd::getTarget)
                    .map(SeriesEnd::getName)
                    .toList());
        }
        SiteIncidents earlier = new SiteIncidents(timeline, range.previous(), before.targets.keySet());
        String name = names.size() == 1 ? names.iterator().next() : names.size() + " sites";
        SiteReport.Builder sites = report.getSitesBuilder()
                .setOverall(line(
                        name, now.objectiveGroups.getFirst(), before.objectiveGroups.getFirst(), config.availability()))
                .addAllSteps(all.steps(true))
                .setOutageCount(incidents.outages().size())
                .setPreviousOutageCount(earlier.outages().size())
                .setSelected(!to.isAll());
        for (PastIncident outage : longest(incidents.outages()::forEach)) {
            PastIncident lead = masked(incidents.leadOf(outage));
            sites.addOutages(outage.toBuilder()
                    .setHeadline(lead.getHeadline().isEmpty() ? lead.getSummary() : lead.getHeadline()));
        }
        if (sites.getSelected()) {
            report.addAllIncidents(longest(incidents.leads()::forEach))
                    .setIncidentCount(incidents.leads().size())
                    .setPreviousIncidentCount(earlier.leads().size());
        }
    }

    private void addIncidents() {
        report.addAllIncidents(longest(visitor -> forEachIncident(range, incident -> {
            report.setIncidentCount(report.getIncidentCount() + 1);
            visitor.accept(incident);
        })));
        forEachIncident(
                range.previous(), incident -> report.setPreviousIncidentCount(report.getPreviousIncidentCount() + 1));
    }

    /** The longest of the alerts that the source visits, masked and in order of time. */
    private List<PastIncident> longest(Consumer<Consumer<PastIncident>> source) {
        PriorityQueue<PastIncident> longest = new PriorityQueue<>(
                Comparator.comparingLong((PastIncident incident) -> Figures.seconds(incident, report.getEnd())));
        source.accept(incident -> {
            longest.add(SiteIncidents.untilRecovery(incident));
            if (longest.size() > INCIDENTS_MAX) {
                longest.remove();
            }
        });
        return longest.stream()
                .map(ReportBuilder::masked)
                .sorted(Comparator.comparing(Figures::start, Timestamps.comparator()))
                .toList();
    }

    private static PastIncident masked(PastIncident incident) {
        UnaryOperator<String> quotations = Quotations.rewriter(incident, PersonalData::maskQuotation);
        return AlertTexts.rewrite(incident, text -> PersonalData.mask(quotations.apply(text)));
    }

    /** Passes the alerts that lead an incident. One that is inhibited, or whose cause has fired, is a symptom of another. */
    private void forEachIncident(TimeRange period, Consumer<PastIncident> visitor) {
        Set<String> fired = new HashSet<>();
        List<PastIncident> caused = new ArrayList<>();
        new MeshTimeline(nodes).forEachIncidentPage(period, page -> {
            for (PastIncident alert : page.getIncidentsList()) {
                fired.add(alert.getId());
                if (alert.getInhibited()) {
                    continue;
                }
                if (alert.getCauseId().isEmpty()) {
                    visitor.accept(alert);
                } else {
                    caused.add(alert);
                }
            }
        });
        caused.stream().filter(alert -> !fired.contains(alert.getCauseId())).forEach(visitor);
    }
}
