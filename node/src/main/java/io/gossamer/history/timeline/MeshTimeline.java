package io.gossamer.history.timeline;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.time.TimeRange;
import io.gossamer.history.series.ArchiveNodes;
import io.gossamer.proto.ArchiveGrpc;
import io.gossamer.proto.Event;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.PastIncident;
import io.gossamer.proto.PastIncidentsReply;
import io.gossamer.proto.PastIncidentsRequest;
import io.gossamer.proto.TimelineEntry;
import io.gossamer.proto.TimelineReply;
import io.gossamer.proto.TimelineRequest;
import io.gossamer.proto.Unreached;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;

/** Merges the events and incidents of all nodes. Replies are merged as they arrive, so memory does not grow with the mesh. Blocks. */
public final class MeshTimeline {
    private static final int LIMIT_DEFAULT = 200;
    private static final int LIMIT_MAX = 1000;
    /** Nodes that record the same kind and subject within this time saw the same event. */
    private static final long SAME_EVENT_MILLIS = 15_000;

    private static final Comparator<PastIncident> NEWEST_FIRST = Comparator.comparing(
                    PastIncident::getFiringAt, Timestamps.comparator())
            .thenComparing(PastIncident::getId)
            .reversed();
    private static final Comparator<PastIncident> BY_KNOWLEDGE = Comparator.comparing((PastIncident incident) ->
                    incident.hasResolvedAt() && !incident.getResolveReason().equals(IncidentArchive.END_UNKNOWN))
            .thenComparing(incident -> incident.hasResolvedAt() && incident.hasNotified())
            .thenComparingInt(incident -> incident.hasResolvedAt() ? incident.getPausesCount() : 0)
            .thenComparing(PastIncident::getSeenAt, Timestamps.comparator());

    private final ArchiveNodes nodes;

    public MeshTimeline(ArchiveNodes nodes) {
        this.nodes = nodes;
    }

    static int limit(int requested) {
        if (requested < 0 || requested > LIMIT_MAX) {
            throw new IllegalArgumentException("limit must be from 1 to " + LIMIT_MAX);
        }
        return requested == 0 ? LIMIT_DEFAULT : requested;
    }

    static String checkToken(String token) {
        if (!token.isEmpty() && !token.matches("\\d{1,18}:.{0,200}")) {
            throw new IllegalArgumentException("page_token must be the next_page_token of an earlier reply");
        }
        return token;
    }

    public TimelineReply events(TimeRange range, String kindPrefix, int limit) {
        EventMerge merge = new EventMerge(limit(limit));
        TimelineRequest local = TimelineRequest.newBuilder()
                .setSince(range.since())
                .setUntil(range.until())
                .setKindPrefix(kindPrefix)
                .setLimit(limit)
                .setLocalOnly(true)
                .build();
        TimelineReply.Builder reply = TimelineReply.newBuilder()
                .addAllUnreached(nodes.askAll(ArchiveGrpc.getTimelineMethod(), local, merge::add));
        merge.entries
                .descendingMap()
                .values()
                .forEach(same -> same.forEach(entry -> reply.addEntries(
                        TimelineEntry.newBuilder().setEvent(entry.event).addAllReporters(entry.reporters))));
        return reply.setNextUntil(
                        merge.completeFrom == 0
                                ? ""
                                : Instant.ofEpochMilli(merge.completeFrom).toString())
                .build();
    }

    private record Entry(Event event, List<String> reporters) {}

    /** The newest events of the replies so far. */
    private static final class EventMerge {
        private final NavigableMap<Long, List<Entry>> entries = new TreeMap<>();
        private final int limit;
        private long completeFrom;

        EventMerge(int limit) {
            this.limit = limit;
        }

        void add(NodeRef node, TimelineReply reply) {
            for (TimelineEntry each : reply.getEntriesList()) {
                add(node.getName(), each.getEvent());
            }
            if (!reply.getNextUntil().isEmpty()) {
                completeFrom = Math.max(
                        completeFrom, Instant.parse(reply.getNextUntil()).toEpochMilli());
            }
            int count = 0;
            for (Map.Entry<Long, List<Entry>> each : entries.descendingMap().entrySet()) {
                if (count >= limit) {
                    completeFrom = Math.max(completeFrom, each.getKey() + 1);
                    break;
                }
                count += each.getValue().size();
            }
            entries.headMap(completeFrom).clear();
        }

        private void add(String reporter, Event event) {
            long at = Timestamps.toMillis(event.getAt());
            entries.subMap(at - SAME_EVENT_MILLIS, at + SAME_EVENT_MILLIS).values().stream()
                    .flatMap(List::stream)
                    .filter(entry -> isSame(entry.event, event) && !entry.reporters.contains(reporter))
                    .min(Comparator.comparingLong(entry -> Math.abs(Timestamps.toMillis(entry.event.getAt()) - at)))
                    .ifPresentOrElse(
                            entry -> entry.reporters.add(reporter),
                            () -> entries.computeIfAbsent(at, absent -> new ArrayList<>())
                                    .add(new Entry(event, new ArrayList<>(List.of(reporter)))));
        }

        /** Nodes word a change of membership differently. Other events must also agree in their text. */
        private static boolean isSame(Event a, Event b) {
            return a.getKind().equals(b.getKind())
                    && a.getSubject().equals(b.getSubject())
                    && (a.getKind().startsWith("member.") || a.getText().equals(b.getText()));
        }
    }

    public PastIncidentsReply incidents(TimeRange range, int requestedLimit, String pageToken) {
        int limit = limit(requestedLimit);
        NavigableMap<PastIncident, PastIncident> merged = new TreeMap<>(NEWEST_FIRST);
        PastIncidentsRequest local = PastIncidentsRequest.newBuilder()
                .setSince(range.since())
                .setUntil(range.until())
                .setLimit(limit)
                .setPageToken(checkToken(pageToken))
                .setLocalOnly(true)
                .build();
        List<Unreached> unreached = nodes.askAll(ArchiveGrpc.getIncidentsMethod(), local, (node, reply) -> {
            reply.getIncidentsList()
                    .forEach(incident ->
                            merged.merge(incident, incident, (a, b) -> BY_KNOWLEDGE.compare(a, b) >= 0 ? a : b));
            while (merged.size() > limit) {
                merged.pollLastEntry();
            }
        });
        return PastIncidentsReply.newBuilder()
                .addAllIncidents(merged.values())
                .addAllUnreached(unreached)
                .setNextPageToken(
                        merged.size() < limit
                                ? ""
                                : Timestamps.toMillis(merged.lastKey().getFiringAt()) + ":"
                                        + merged.lastKey().getId())
                .build();
    }

    /** What {@link IncidentArchive#related} gives on all nodes: of each alert, the record that knows most. */
    public PastIncidentsReply related(String alertId) {
        Map<String, PastIncident> merged = new TreeMap<>();
        Comparator<PastIncident> better =
                Comparator.comparing(PastIncident::hasAlert).thenComparing(BY_KNOWLEDGE);
        List<Unreached> unreached = nodes.askAll(
                ArchiveGrpc.getIncidentsMethod(),
                relatedRequest(alertId),
                (node, reply) -> reply.getIncidentsList()
                        .forEach(each -> merged.merge(each.getId(), each, BinaryOperator.maxBy(better))));
        return PastIncidentsReply.newBuilder()
                .addAllIncidents(merged.values())
                .addAllUnreached(unreached)
                .build();
    }

    public static PastIncidentsRequest relatedRequest(String alertId) {
        return PastIncidentsRequest.newBuilder()
                .setAlertId(alertId)
                .setLocalOnly(true)
                .build();
    }

    /** Whether the node that wrote this record saw the alert end, and kept its details. */
    public static boolean isComplete(PastIncident incident) {
        return incident.hasAlert() && incident.getAlert().hasResolvedAt();
    }

    /** Visits every page of the incidents in a range; there is at least one. */
    public void forEachIncidentPage(TimeRange range, Consumer<PastIncidentsReply> visitor) {
        String token = "";
        do {
            PastIncidentsReply page = incidents(range, LIMIT_MAX / 2, token);
            visitor.accept(page);
            token = page.getNextPageToken();
        } while (!token.isEmpty());
    }
}
