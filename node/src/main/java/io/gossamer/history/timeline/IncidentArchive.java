package io.gossamer.history.timeline;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import io.gossamer.history.series.TimeRange;
import io.gossamer.proto.Alert;
import io.gossamer.proto.AlertState;
import io.gossamer.proto.PastIncident;
import io.gossamer.proto.PastIncidentsReply;
import io.gossamer.proto.PastIncidentsRequest;
import io.gossamer.storage.archive.RecordLog;
import io.gossamer.storage.database.StorageException;
import io.gossamer.text.Escape;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** This node's record of the alerts that fired. Any thread may read; one thread records. */
public final class IncidentArchive {
    static final String END_UNKNOWN = "unknown";
    private static final long REFRESH_MILLIS = 300_000;
    private static final int TEXT_MAX = 400;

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
    public void record(Collection<Alert> alerts, long nowMillis) throws StorageException {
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
            PastIncident incident = describe(alert);
            seen.put(alert.getId(), incident.hashCode());
            PastIncident open = firing.get(alert.getId());
            boolean stale = open != null
                    && (incident.hasResolvedAt()
                            || Math.abs(nowMillis - Timestamps.toMillis(open.getSeenAt())) >= REFRESH_MILLIS);
            if (stale || !Objects.equals(written.get(alert.getId()), incident.hashCode())) {
                put(incident.toBuilder()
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

    /** Makes the next {@link #record} look for unfinished incidents again, as is needed after a restore. */
    public void rescan() {
        loaded = false;
    }

    private static PastIncident describe(Alert alert) {
        PastIncident.Builder incident = PastIncident.newBuilder()
                .setId(alert.getId())
                .setRule(alert.getRule())
                .setSeverity(alert.getSeverity())
                .setSubject(Escape.truncate(alert.getSubject(), TEXT_MAX))
                .setSummary(Escape.truncate(alert.getSummary(), TEXT_MAX))
                .setFiringAt(alert.getFiringAt())
                .setAcknowledgedBy(alert.getAcknowledgedBy())
                .setSilenced(alert.getSilenced())
                .setInhibited(alert.getInhibited());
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
                    .ifPresent(reply::addIncidents);
            return reply.getIncidentsCount() < limit;
        });
        return reply.build();
    }

    private static Optional<PastIncident> parse(byte[] bytes) {
        try {
            return Optional.of(PastIncident.parseFrom(bytes));
        } catch (InvalidProtocolBufferException e) {
            return Optional.empty();
        }
    }
}
