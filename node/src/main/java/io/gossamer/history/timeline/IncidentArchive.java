package io.gossamer.history.timeline;

import com.google.common.primitives.Bytes;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import io.gossamer.control.Quotations;
import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.Alert;
import io.gossamer.proto.AlertState;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.LogDeletionRecord;
import io.gossamer.proto.PastIncident;
import io.gossamer.proto.PastIncidentsReply;
import io.gossamer.proto.PastIncidentsRequest;
import io.gossamer.storage.archive.RecordLog;
import io.gossamer.storage.database.StorageException;
import io.gossamer.text.Escape;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** This node's record of the alerts that fired. Any thread may read; one thread records. */
public final class IncidentArchive {
    public static final String OUTAGE_RULE = "target_down";

    public static final String END_UNKNOWN = "unknown";
    private static final long REFRESH_MILLIS = 300_000;
    private static final int TEXT_MAX = 400;
    private static final long DAY_MILLIS = 86_400_000;
    /** Keeps a reply with details within the limit of a message. */
    private static final int RELATED_MAX = 100;

    private static final int LINKED_READ_MAX = 2_000;

    /** Keeps a page of incidents small. Further outages of one alert count as one. */
    private static final int PAUSES_MAX = 100;

    private final RecordLog log;
    /** The stored incidents that have no end yet. */
    private final Map<String, PastIncident> firing = new HashMap<>();

    /** A hash of what was last written for each current alert. */
    private Map<String, Integer> written = Map.of();

    private volatile boolean loaded;

    public IncidentArchive(RecordLog log) {
        this.log = log;
    }

    /**
     * Records changes. An unfinished incident that is not among these alerts ended while this node was not
     * looking, and is closed at the time it was last seen. It is reopened if it appears again.
     */
    public void record(Collection<Alert> alerts, Map<String, CauseSuspect> causes, long nowMillis)
            throws StorageException {
        if (!loaded) {
            log.scanBackwards(Long.MAX_VALUE, "", bytes -> {
                parse(bytes)
                        .filter(incident -> !incident.hasResolvedAt())
                        .ifPresent(incident -> firing.put(incident.getId(), incident));
                return true;
            });
            loaded = true;
        }
        Map<String, Integer> seen = new HashMap<>();
        for (Alert alert : alerts) {
            if (!alert.hasFiringAt()) {
                continue;
            }
            PastIncident incident = describe(alert, Optional.ofNullable(causes.get(alert.getId())));
            seen.put(alert.getId(), incident.hashCode());
            PastIncident open = firing.get(alert.getId());
            boolean stale = open != null
                    && (incident.hasResolvedAt()
                            || Math.abs(nowMillis - Timestamps.toMillis(open.getSeenAt())) >= REFRESH_MILLIS);
            if (stale || !Objects.equals(written.get(alert.getId()), incident.hashCode())) {
                put(withRecoveries(incident, nowMillis)
                        .setSeenAt(later(incident.getFiringAt(), Timestamps.fromMillis(nowMillis)))
                        .build());
            }
        }
        written = seen;
        for (PastIncident open : List.copyOf(firing.values())) {
            if (!seen.containsKey(open.getId())) {
                put(open.toBuilder()
                        .setResolvedAt(open.getSeenAt())
                        .setResolveReason(END_UNKNOWN)
                        .build());
            }
        }
    }

    /** An alert knows only its present recovery, and forgets that while it has no evidence, so the stored record carries them on. */
    private PastIncident.Builder withRecoveries(PastIncident incident, long nowMillis) throws StorageException {
        PastIncident stored = log.get(Timestamps.toMillis(incident.getFiringAt()), incident.getId())
                .flatMap(IncidentArchive::parse)
                .orElse(PastIncident.getDefaultInstance());
        PastIncident.Builder next = incident.toBuilder().addAllPauses(stored.getPausesList());
        Alert alert = incident.getAlert();
        boolean failing = !alert.hasRecoveredAt() && !alert.hasUnconfirmedSince() && !incident.hasResolvedAt();
        if (!stored.hasRecoveredAt()) {
            return alert.hasRecoveredAt() ? next.setRecoveredAt(alert.getRecoveredAt()) : next;
        }
        if (!failing) {
            return next.setRecoveredAt(stored.getRecoveredAt());
        }
        if (incident.getRule().equals(OUTAGE_RULE) && next.getPausesCount() < PAUSES_MAX) {
            next.addPausesBuilder()
                    .setStart(stored.getRecoveredAt())
                    .setEnd(later(stored.getRecoveredAt(), Timestamps.fromMillis(nowMillis)));
        }
        return next;
    }

    /** Visits the incidents, newest first. */
    public void forEach(Consumer<PastIncident> visitor) throws StorageException {
        log.scanBackwards(Long.MAX_VALUE, "", bytes -> {
            parse(bytes).ifPresent(visitor);
            return true;
        });
    }

    /** Erases what incidents quote of deleted logs. For the thread that records. */
    public void eraseQuotations(List<LogDeletionRecord> deletions) throws StorageException {
        List<PastIncident> changed = new ArrayList<>();
        forEach(incident -> {
            PastIncident erased = Quotations.erase(
                    incident, Timestamps.toMillis(incident.getAlert().getPendingAt()), deletions);
            if (!erased.equals(incident)) {
                changed.add(erased);
            }
        });
        for (PastIncident incident : changed) {
            put(incident);
        }
        log.compact();
    }

    /** Makes the next {@link #record} look for unfinished incidents again, as is needed after a restore. */
    public void rescan() {
        loaded = false;
    }

    private static PastIncident describe(Alert alert, Optional<CauseSuspect> cause) {
        PastIncident.Builder incident = PastIncident.newBuilder()
                .setId(alert.getId())
                .setRule(alert.getRule())
                .setSeverity(alert.getSeverity())
                .setSubject(Escape.truncate(alert.getSubject(), TEXT_MAX))
                .setSummary(Escape.truncate(alert.getSummary(), TEXT_MAX))
                .setFiringAt(alert.getFiringAt())
                .setAcknowledgedBy(alert.getAcknowledgedBy())
                .setSilenced(alert.getSilenced())
                .setInhibited(alert.getInhibited())
                .setCauseId(alert.getCauseId())
                .setAlert(alert);
        cause.ifPresent(known -> incident.setCause(known).setHeadline(known.getHeadline()));
        if (alert.getState() == AlertState.RESOLVED) {
            incident.setResolvedAt(later(alert.getFiringAt(), alert.getResolvedAt()))
                    .setResolveReason(alert.getResolveReason());
        }
        return incident.build();
    }

    private static Timestamp later(Timestamp a, Timestamp b) {
        return Timestamps.compare(a, b) > 0 ? a : b;
    }

    private void put(PastIncident incident) throws StorageException {
        log.put(Timestamps.toMillis(incident.getFiringAt()), incident.getId(), incident.toByteArray());
        if (incident.hasResolvedAt()) {
            firing.remove(incident.getId());
        } else {
            firing.put(incident.getId(), incident);
        }
    }

    /**
     * One page of the incidents that overlap the range.
     */
    public PastIncidentsReply page(PastIncidentsRequest request, long nowMillis) throws StorageException {
        long start = TimeRange.millis("since", request.getSince(), nowMillis);
        long end = TimeRange.millis("until", request.getUntil(), nowMillis);
        int limit = MeshTimeline.limit(request.getLimit());
        String[] token = (request.getPageToken().isEmpty()
                        ? end + ":"
                        : MeshTimeline.checkToken(request.getPageToken()))
                .split(":", 2);
        PastIncidentsReply.Builder reply = PastIncidentsReply.newBuilder();
        log.scanBackwards(Long.parseLong(token[0]), token[1], bytes -> {
            parse(bytes)
                    .filter(incident ->
                            !incident.hasResolvedAt() || Timestamps.toMillis(incident.getResolvedAt()) >= start)
                    .ifPresent(incident -> reply.addIncidents(PageReview.listed(incident)));
            return reply.getIncidentsCount() < limit;
        });
        return reply.build();
    }

    /** The alert with this id, the alert that names its cause, and the others of that cause. Empty if the id is unknown. */
    public PastIncidentsReply related(String alertId) throws StorageException {
        PastIncidentsReply.Builder reply = PastIncidentsReply.newBuilder();
        Optional<PastIncident> lead = find(alertId);
        if (lead.isEmpty()) {
            return reply.build();
        }
        Map<String, PastIncident> found = new LinkedHashMap<>();
        PastIncident top = lead.get();
        while (lead.isPresent() && found.putIfAbsent(lead.get().getId(), lead.get()) == null) {
            top = lead.get();
            lead = top.getCauseId().isEmpty() ? Optional.empty() : find(top.getCauseId());
        }
        List<PastIncident> linked = linkedDuring(top);
        // A linked alert can be the cause of others.
        for (int before = 0; before < found.size(); ) {
            before = found.size();
            linked.stream()
                    .filter(each -> found.containsKey(each.getCauseId()) && found.size() < RELATED_MAX)
                    .forEach(each -> found.putIfAbsent(each.getId(), each));
        }
        return reply.addAllIncidents(found.values()).build();
    }

    /** The key has a time that the id does not tell, so this reads backwards until it finds the id. */
    private Optional<PastIncident> find(String id) throws StorageException {
        byte[] wanted = id.getBytes(StandardCharsets.UTF_8);
        List<PastIncident> found = new ArrayList<>();
        log.scanBackwards(Long.MAX_VALUE, "", bytes -> {
            if (Bytes.indexOf(bytes, wanted) >= 0) {
                parse(bytes).filter(each -> each.getId().equals(id)).ifPresent(found::add);
            }
            return found.isEmpty();
        });
        return found.stream().findFirst();
    }

    /** The alerts with a cause that began to fire while this one was open, or in the day before. */
    private List<PastIncident> linkedDuring(PastIncident lead) throws StorageException {
        long start = Timestamps.toMillis(lead.getFiringAt()) - DAY_MILLIS;
        long end = lead.hasResolvedAt() ? Timestamps.toMillis(lead.getResolvedAt()) + REFRESH_MILLIS : Long.MAX_VALUE;
        List<PastIncident> linked = new ArrayList<>();
        log.scanBackwards(end, "", bytes -> {
            Optional<PastIncident> incident = parse(bytes);
            incident.filter(each -> !each.getCauseId().isEmpty()).ifPresent(linked::add);
            return linked.size() < LINKED_READ_MAX
                    && incident.map(each -> Timestamps.toMillis(each.getFiringAt()) >= start)
                            .orElse(true);
        });
        return linked;
    }

    private static Optional<PastIncident> parse(byte[] bytes) {
        try {
            return Optional.of(PastIncident.parseFrom(bytes));
        } catch (InvalidProtocolBufferException e) {
            return Optional.empty();
        }
    }
}
