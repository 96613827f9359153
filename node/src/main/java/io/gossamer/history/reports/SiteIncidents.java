package io.gossamer.history.reports;

import com.google.protobuf.util.Timestamps;
import io.gossamer.control.AlertTexts;
import io.gossamer.core.time.TimeRange;
import io.gossamer.history.reports.render.Figures;
import io.gossamer.history.timeline.IncidentArchive;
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
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The outages of some targets in a period, and the incidents in which those targets had an alert. */
final class SiteIncidents {
    private static final Pattern PUNCTUATION = Pattern.compile("^[\"'(]+|('s)?[\"'),.:;…]*$");

    private final TimeRange period;
    private final Set<String> targets;

    /** The targets that had an alert, which include removed ones. */
    private final Set<String> alerted = new HashSet<>();

    /** The sites that must not be named. */
    private final Set<String> hidden = new HashSet<>();

    /** By alert, for every alert of the period. Empty if it has no cause. */
    private final Map<String, String> causeIds = new HashMap<>();

    private final List<PastIncident> own = new ArrayList<>();
    private final Map<String, PastIncident> leads = new HashMap<>();

    /** Blocks. It reads the period twice, so that it holds only the ids of other alerts. */
    SiteIncidents(MeshTimeline timeline, TimeRange period, Set<String> targets) {
        this.period = period;
        this.targets = targets;
        timeline.forEachIncidentPage(
                period,
                page -> page.getIncidentsList().forEach(alert -> {
                    causeIds.put(alert.getId(), alert.getCauseId());
                    if (alert.getRule().startsWith("target_") || alert.getRule().equals("certificate_expiring")) {
                        alerted.add(alert.getSubject());
                    }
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

    /** Keeps the names of all other sites, present or removed, out of the results. */
    void hideOtherSites(Collection<String> present) {
        hidden.addAll(present);
        hidden.addAll(alerted);
        hidden.removeAll(targets);
    }

    private static boolean isOutage(PastIncident alert) {
        return alert.getRule().equals(IncidentArchive.OUTAGE_RULE);
    }

    private String leadId(PastIncident alert) {
        Set<String> seen = new HashSet<>();
        String id = alert.getId();
        while (seen.add(id) && causeIds.containsKey(causeIds.get(id))) {
            id = Objects.requireNonNull(causeIds.get(id));
        }
        return id;
    }

    /** The times in which a site was down. A flapping alert has several. */
    List<PastIncident> outages() {
        return own.stream()
                .filter(SiteIncidents::isOutage)
                .flatMap(alert -> split(withoutHidden(alert)).stream())
                .filter(outage -> Timestamps.toMillis(Figures.start(outage)) < period.endMillis()
                        && (!outage.hasResolvedAt()
                                || Timestamps.toMillis(outage.getResolvedAt()) >= period.startMillis()))
                .toList();
    }

    private static List<PastIncident> split(PastIncident alert) {
        List<PastIncident> outages = new ArrayList<>();
        PastIncident.Builder rest = alert.toBuilder().clearPauses();
        for (PastIncident.Pause pause : alert.getPausesList()) {
            outages.add(
                    untilRecovery(rest.clone().setRecoveredAt(pause.getStart()).build()));
            rest.setOnset(pause.getEnd()).setFiringAt(pause.getEnd());
        }
        outages.add(untilRecovery(rest.build()));
        return outages;
    }

    /** The alert as if it had resolved when its trouble ended. */
    static PastIncident untilRecovery(PastIncident alert) {
        if (!alert.hasRecoveredAt()) {
            return alert;
        }
        boolean seen = alert.hasResolvedAt() && !alert.getResolveReason().equals(IncidentArchive.END_UNKNOWN);
        return alert.toBuilder()
                .setResolvedAt(alert.getRecoveredAt())
                .setResolveReason(seen ? alert.getResolveReason() : "recovered")
                .build();
    }

    /** The alert that leads each incident. */
    Collection<PastIncident> leads() {
        return own.stream()
                .collect(Collectors.toMap(this::leadId, this::leadOf, (newer, older) -> older))
                .values();
    }

    /** The alert at the end of this one's chain of causes, which may be itself. It is itself if that cause is a hidden site. */
    PastIncident leadOf(PastIncident alert) {
        PastIncident lead = leads.getOrDefault(leadId(alert), alert);
        // A headline is "LOSS: CAUSE", and the loss is that of any one victim.
        String[] parts = lead.getHeadline().split(": ", 2);
        String headline = parts.length == 2 && namesHidden(parts[0]) ? parts[1] : lead.getHeadline();
        String summary = namesHidden(lead.getSummary()) ? headline : lead.getSummary();
        return withoutHidden(
                summary.isEmpty() || namesHidden(headline) || namesHidden(lead.getSubject())
                        ? alert
                        : lead.toBuilder()
                                .setHeadline(headline)
                                .setSummary(summary)
                                .build());
    }

    private PastIncident withoutHidden(PastIncident alert) {
        PastIncident rest = AlertTexts.rewrite(alert, text -> namesHidden(text) ? "" : text);
        return rest.getSummary().isEmpty()
                ? rest.toBuilder()
                        .setSummary(alert.getSubject() + (isOutage(alert) ? " is down" : ": " + alert.getRule()))
                        .build()
                : rest;
    }

    private boolean namesHidden(String text) {
        return Stream.of(text.split("\\s+", -1))
                .anyMatch(word -> hidden.contains(word)
                        || hidden.contains(PUNCTUATION.matcher(word).replaceAll("")));
    }
}
