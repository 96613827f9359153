package io.gossamer.alerting.paging;

import io.gossamer.proto.AlertRecord;
import io.gossamer.text.Severities;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The alerts of one evaluation, joined into incidents by what explains them. For one thread. */
public final class RelatedAlerts {
    private final Map<String, AlertRecord> alerts = new HashMap<>();
    private final Map<String, List<String>> causes = new HashMap<>();
    private final Map<String, List<String>> neighbours = new HashMap<>();
    private final Map<String, Set<String>> ancestors = new HashMap<>();
    private final Map<String, List<AlertRecord>> incidents = new HashMap<>();

    /** States that {@code cause} explains {@code alert}. Links may form a cycle. */
    public void link(AlertRecord alert, AlertRecord cause) {
        alerts.put(alert.getId(), alert);
        alerts.put(cause.getId(), cause);
        add(causes, alert, cause);
        add(neighbours, alert, cause);
        add(neighbours, cause, alert);
    }

    private static void add(Map<String, List<String>> edges, AlertRecord from, AlertRecord to) {
        edges.computeIfAbsent(from.getId(), first -> new ArrayList<>()).add(to.getId());
    }

    /** Whether {@code cause} explains {@code alert}, directly or through others. */
    boolean explains(AlertRecord cause, AlertRecord alert) {
        return ancestorsOf(alert).contains(cause.getId());
    }

    private Set<String> ancestorsOf(AlertRecord alert) {
        return ancestors.computeIfAbsent(alert.getId(), id -> reach(id, causes));
    }

    /** The alerts of its incident, including itself, in the order in which they should speak for it: causes first. */
    List<AlertRecord> incidentOf(AlertRecord alert) {
        if (neighbours.containsKey(alert.getId()) && !incidents.containsKey(alert.getId())) {
            List<AlertRecord> members = reach(alert.getId(), neighbours).stream()
                    .map(id -> Objects.requireNonNull(alerts.get(id)))
                    .sorted(Comparator.comparingInt(
                                    (AlertRecord each) -> ancestorsOf(each).size())
                            .thenComparingInt(each -> -Severities.rank(each.getSeverity()))
                            .thenComparingLong(each -> each.getPendingAt().getStateNanos())
                            .thenComparing(AlertRecord::getId))
                    .toList();
            members.forEach(member -> incidents.put(member.getId(), members));
        }
        return incidents.getOrDefault(alert.getId(), List.of());
    }

    private static Set<String> reach(String start, Map<String, List<String>> edges) {
        Set<String> seen = new HashSet<>(List.of(start));
        Deque<String> open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            edges.getOrDefault(open.remove(), List.of()).stream()
                    .filter(seen::add)
                    .forEach(open::add);
        }
        return seen;
    }
}
