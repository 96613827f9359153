package io.gossamer.history.reports;

import io.gossamer.core.time.TimeRange;
import io.gossamer.history.timeline.MeshTimeline;
import io.gossamer.proto.PastIncident;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** The outages of some targets in a period, and the incidents in which those targets had an alert. */
final class SiteIncidents {
    private static final String OUTAGE_RULE = "target_down";

    /** By alert, for every alert of the period. Empty if it has no cause. */
    private final Map<String, String> causeIds = new HashMap<>();

    private final List<PastIncident> own = new ArrayList<>();
    private final Map<String, PastIncident> leads = new HashMap<>();

    /** Blocks. It reads the period twice, so that it holds only the ids of other alerts. */
    SiteIncidents(MeshTimeline timeline, TimeRange period, Set<String> targets) {
        timeline.forEachIncidentPage(
                period,
                page -> page.getIncidentsList().forEach(alert -> {
                    causeIds.put(alert.getId(), alert.getCauseId());
                    if (targets.contains(alert.getSubject()) && (isOutage(alert) || !alert.getInhibited())) {
                        own.add(alert);
                    }
                }));
        Set<String> leadIds = own.stream().map(this::leadId).collect(Collectors.toSet());
        timeline.forEachIncidentPage(
                period,
                page -> page.getIncidentsList().stream()
                        .filter(alert -> leadIds.contains(alert.getId()))
                        .forEach(alert -> leads.put(alert.getId(), alert)));
    }

    private static boolean isOutage(PastIncident alert) {
        return alert.getRule().equals(OUTAGE_RULE);
    }

    private String leadId(PastIncident alert) {
        Set<String> seen = new HashSet<>();
        String id = alert.getId();
        while (seen.add(id) && causeIds.containsKey(causeIds.get(id))) {
            id = Objects.requireNonNull(causeIds.get(id));
        }
        return id;
    }

    List<PastIncident> outages() {
        return own.stream().filter(SiteIncidents::isOutage).toList();
    }

    /** The alert that leads each incident. */
    Collection<PastIncident> leads() {
        return leads.values();
    }

    /** The alert at the end of this one's chain of causes, which may be itself. */
    PastIncident leadOf(PastIncident alert) {
        return leads.getOrDefault(leadId(alert), alert);
    }
}
