package io.gossamer.history.reports;

import io.gossamer.core.time.TimeRange;
import io.gossamer.history.series.Aggregation;
import io.gossamer.history.series.EndSelector;
import io.gossamer.history.series.HistorySteps;
import io.gossamer.history.series.MeshScan;
import io.gossamer.history.series.SeriesFold;
import io.gossamer.history.series.SeriesGroup;
import io.gossamer.history.series.WorstLinks;
import io.gossamer.proto.GroupSum;
import io.gossamer.proto.HistorySumsGrpc;
import io.gossamer.proto.SeriesEnd;
import io.gossamer.proto.SeriesSlice;
import io.gossamer.proto.SeriesSums;
import io.gossamer.proto.SumSeriesRequest;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Everything a report needs from one period, folded from one scan. Only the worst links are kept, so memory is bounded. */
final class PeriodTotals implements SeriesFold {
    /** The row of the zone pairs or targets beyond their limit. */
    static final String OTHERS = "(others)";

    private static final int ZONE_PAIRS_MAX = 500;
    private static final int TARGETS_MAX = 2_000;

    // The first part of a group's key.
    private static final String OVERALL = "overall";
    private static final String OBJECTIVE = "objective";
    private static final String ZONE_PAIR = "zones";
    private static final String TARGET = "target";

    final SeriesGroup overall;
    final List<SeriesGroup> objectiveGroups;
    final Map<String, SeriesGroup> zonePairs = new TreeMap<>();
    final Map<String, SeriesGroup> targets = new TreeMap<>();
    final WorstLinks worstLinks = new WorstLinks();

    private final TimeRange range;
    private final SumSeriesRequest request;
    private final List<Objective> objectives;
    private SeriesGroup link;
    private String linkName = "";

    private record Objective(EndSelector from, EndSelector to, boolean targets) {}

    PeriodTotals(TimeRange range, SumSeriesRequest request) {
        this.range = range;
        this.request = request;
        objectives = request.getObjectivesList().stream()
                .map(objective -> new Objective(
                        EndSelector.parse(objective.getFrom()),
                        EndSelector.parse(objective.getTo()),
                        objective.getTargets()))
                .toList();
        overall = new SeriesGroup(range, HistorySteps.forChart(range), true);
        objectiveGroups = objectives.stream().map(objective -> newGroup()).toList();
        link = newGroup();
    }

    /** The totals of the whole scan. */
    static PeriodTotals of(MeshScan scan, TimeRange range, SumSeriesRequest request) {
        PeriodTotals totals = new PeriodTotals(range, request);
        scan.sum(HistorySumsGrpc.getSumPeriodMethod(), request, totals);
        totals.closeLink();
        scan.missing().forEach(totals::addMissing);
        return totals;
    }

    private SeriesGroup newGroup() {
        return new SeriesGroup(range, HistorySteps.forChart(range), false);
    }

    @Override
    public void add(SeriesEnd from, SeriesSlice slice) {
        SeriesEnd to = slice.getTo();
        for (int i = 0; i < objectives.size(); i++) {
            Objective objective = objectives.get(i);
            if (objective.targets() == to.getTarget()
                    && objective.from().matches(from)
                    && objective.to().matches(to)) {
                objectiveGroups.get(i).add(from, slice);
            }
        }
        if (to.getTarget()) {
            group(targets, to.getName(), TARGETS_MAX).add(from, slice);
            return;
        }
        overall.add(from, slice);
        group(zonePairs, zonePrefix(from) + Aggregation.zone(to, request.getZoneLevels()), ZONE_PAIRS_MAX)
                .add(from, slice);
        if (!link.isLastLink(from, to)) {
            closeLink();
            linkName = from.getName() + " → " + to.getName();
        }
        link.add(from, slice);
    }

    @Override
    public void add(SeriesSums sums) {
        for (GroupSum sum : sums.getGroupsList()) {
            SeriesGroup group = switch (sum.getKey(0)) {
                case OVERALL -> overall;
                case OBJECTIVE -> objectiveGroups.get(Integer.parseInt(sum.getKey(1)));
                case ZONE_PAIR -> group(zonePairs, sum.getKey(1), ZONE_PAIRS_MAX);
                case TARGET -> group(targets, sum.getKey(1), TARGETS_MAX);
                default -> throw new IllegalStateException("a node sent sums of an unknown kind");
            };
            group.add(sum);
        }
        sums.getWorstLinksList().forEach(worstLinks::offer);
    }

    @Override
    public SeriesSums sums() {
        // What is among the others here may have a row of its own in the report, which would then lack it.
        if (zonePairs.containsKey(OTHERS) || targets.containsKey(OTHERS)) {
            throw new IllegalArgumentException("too many zone pairs or targets to add up");
        }
        closeLink();
        SeriesSums.Builder sums =
                SeriesSums.newBuilder().addAllWorstLinks(worstLinks.list()).addGroups(overall.toSum(List.of(OVERALL)));
        for (int i = 0; i < objectiveGroups.size(); i++) {
            sums.addGroups(objectiveGroups.get(i).toSum(List.of(OBJECTIVE, String.valueOf(i))));
        }
        zonePairs.forEach((name, group) -> sums.addGroups(group.toSum(List.of(ZONE_PAIR, name))));
        targets.forEach((name, group) -> sums.addGroups(group.toSum(List.of(TARGET, name))));
        return sums.build();
    }

    private String zonePrefix(SeriesEnd from) {
        return Aggregation.zone(from, request.getZoneLevels()) + " → ";
    }

    private SeriesGroup group(Map<String, SeriesGroup> groups, String name, int max) {
        return groups.computeIfAbsent(
                groups.size() < max || groups.containsKey(name) ? name : OTHERS, absent -> newGroup());
    }

    private void closeLink() {
        if (link.links() > 0 && (request.getAllLinks() || request.getLinksList().contains(linkName))) {
            worstLinks.offer(SeriesSums.Link.newBuilder()
                    .setName(linkName)
                    .setFigures(link.total())
                    .build());
        }
        link = newGroup();
    }

    private void addMissing(SeriesEnd node) {
        overall.addMissingNode();
        zonePairs.forEach((name, group) -> {
            if (name.startsWith(zonePrefix(node))) {
                group.addMissingNode();
            }
        });
        for (int i = 0; i < objectives.size(); i++) {
            if (!objectives.get(i).targets() && objectives.get(i).from().matches(node)) {
                objectiveGroups.get(i).addMissingNode();
            }
        }
    }
}
