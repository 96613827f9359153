package io.gossamer.history.reports;

import io.gossamer.history.series.Aggregation;
import io.gossamer.history.series.MeshScan;
import io.gossamer.history.series.SeriesGroup;
import io.gossamer.history.series.TimeRange;
import io.gossamer.proto.PeriodFigures;
import io.gossamer.proto.SeriesEnd;
import io.gossamer.proto.SeriesSlice;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Everything a report needs from one period, folded from one scan. Only the worst links are kept, so memory is bounded. */
final class PeriodTotals {
    private static final int WORST_LINKS = 10;
    private static final int GROUPS_MAX = 500;
    private static final Comparator<PeriodFigures> BEST_FIRST = Comparator.comparingDouble(
                    PeriodFigures::getDownSeconds)
            .thenComparingDouble(PeriodFigures::getLossRatio)
            .thenComparingDouble(PeriodFigures::getRttP50Seconds);

    final SeriesGroup overall;
    final List<SeriesGroup> objectiveGroups;
    final Map<String, SeriesGroup> zonePairs = new TreeMap<>();
    final Map<String, SeriesGroup> targets = new TreeMap<>();
    /** Worst first. */
    final List<Link> worstLinks = new ArrayList<>();

    private final TimeRange range;
    private final List<ReportsConfig.Objective> objectives;
    private final int zoneLevels;
    private final Predicate<String> wantedLinks;
    private SeriesGroup link;
    private String linkName = "";

    /** The totals of one link. */
    record Link(String name, PeriodFigures figures) {}

    PeriodTotals(
            MeshScan scan,
            TimeRange range,
            List<ReportsConfig.Objective> objectives,
            int zoneLevels,
            Predicate<String> wantedLinks) {
        this.range = range;
        this.objectives = objectives;
        this.zoneLevels = zoneLevels;
        this.wantedLinks = wantedLinks;
        overall = new SeriesGroup(range, range.chartStepMillis(), true);
        objectiveGroups = objectives.stream().map(objective -> newGroup()).toList();
        link = newGroup();
        scan.run(this::add);
        closeLink();
        scan.missing().forEach(this::addMissing);
    }

    private SeriesGroup newGroup() {
        return new SeriesGroup(range, range.chartStepMillis(), false);
    }

    private void add(SeriesEnd from, SeriesSlice slice) {
        SeriesEnd to = slice.getTo();
        for (int i = 0; i < objectives.size(); i++) {
            ReportsConfig.Objective objective = objectives.get(i);
            if (objective.targets() == to.getTarget()
                    && objective.from().matches(from)
                    && objective.to().matches(to)) {
                objectiveGroups.get(i).add(from, slice);
            }
        }
        if (to.getTarget()) {
            group(targets, to.getName(), 4 * GROUPS_MAX).add(from, slice);
            return;
        }
        overall.add(from, slice);
        group(zonePairs, zonePrefix(from) + Aggregation.zone(to, zoneLevels), GROUPS_MAX)
                .add(from, slice);
        if (!link.isLastLink(from, to)) {
            closeLink();
            linkName = from.getName() + " → " + to.getName();
        }
        link.add(from, slice);
    }

    private String zonePrefix(SeriesEnd from) {
        return Aggregation.zone(from, zoneLevels) + " → ";
    }

    private SeriesGroup group(Map<String, SeriesGroup> groups, String name, int max) {
        return groups.computeIfAbsent(
                groups.size() < max || groups.containsKey(name) ? name : "(others)", absent -> newGroup());
    }

    private void closeLink() {
        if (link.links() > 0 && wantedLinks.test(linkName)) {
            worstLinks.add(new Link(linkName, link.total()));
            worstLinks.sort(
                    Comparator.comparing(Link::figures, BEST_FIRST.reversed()).thenComparing(Link::name));
            if (worstLinks.size() > WORST_LINKS) {
                worstLinks.remove(WORST_LINKS);
            }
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
