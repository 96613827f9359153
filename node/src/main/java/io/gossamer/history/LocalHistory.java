package io.gossamer.history;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.time.TimeRange;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.NodeId;
import io.gossamer.network.links.LinkMeasuresWords;
import io.gossamer.proto.HistoryPoint;
import io.gossamer.proto.HistoryReply;
import io.gossamer.proto.HistoryRequest;
import io.gossamer.proto.NodeRef;
import io.gossamer.storage.archive.TieredHistory;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.history.LinkHistoryReader;
import io.gossamer.storage.history.Rollup;
import io.gossamer.time.Clock;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Reads the history of one link from this node's disk. Never call it on a protocol or network thread. */
final class LocalHistory {
    private static final int POINTS_DEFAULT = 1_000;
    private static final int POINTS_AIM = 300;
    private static final long STEP_MILLIS_MAX = HistoryService.HISTORY_STEP_DAYS_MAX * TimeRange.DAY_MILLIS;
    /** Points are converted page by page: one in memory is several times as large as in a reply. */
    private static final int PAGE_POINTS = 500;

    private final HistoryStore store;
    private final Clock clock;
    private final LongSupplier namesAheadMillis;

    /** The last argument tells how far windows are named ahead of a wall clock that was set back. */
    LocalHistory(HistoryStore store, Clock clock, LongSupplier namesAheadMillis) {
        this.store = store;
        this.clock = clock;
        this.namesAheadMillis = namesAheadMillis;
    }

    /** The ids under which a node or target of this name was ever recorded here. */
    List<NodeId> idsNamed(String name, boolean target) {
        try {
            return store
                    .requireArchive()
                    .catalog()
                    .find(end -> end.getTarget() == target && end.getName().equals(name))
                    .stream()
                    .map(end -> NodeId.parse(end.getId()))
                    .toList();
        } catch (StorageException e) {
            return List.of(); // current members stay readable without the archive
        }
    }

    /** Throws IllegalArgumentException for an invalid range. */
    HistoryReply history(NodeRef from, boolean isSelf, NodeId to, HistoryRequest request) {
        long end = request.hasEnd()
                ? Timestamps.toMillis(request.getEnd())
                : clock.wallMillis() + Math.max(0, namesAheadMillis.getAsLong());
        long start = request.hasStart() ? Timestamps.toMillis(request.getStart()) : end - TieredHistory.HOUR_MILLIS;
        if (start >= end) {
            throw new IllegalArgumentException("the range ends before it begins: start must be before end");
        }
        // A reinstalled host has a new id, and its restored history the old one.
        List<LinkId> links = Stream.concat(
                        Stream.of(NodeId.parse(from.getId())),
                        isSelf ? idsNamed(from.getName(), false).stream() : Stream.empty())
                .distinct()
                .map(id -> new LinkId(id, to))
                .toList();
        try {
            LinkHistoryReader reader = store.reader();
            if (!isSelf
                    && reader.readSteps(links.get(0), start, end, TieredHistory.MINUTE_MILLIS, 1)
                            .isEmpty()) {
                reader = store.requireArchive().replicas();
            }
            int resolution = TieredHistory.WINDOW_MILLIS;
            if (reader instanceof TieredHistory tiers) {
                for (LinkId link : links) {
                    resolution = Math.max(resolution, tiers.resolutionMillis(link, start, end));
                }
            }
            return read(
                            reader,
                            links,
                            start,
                            end,
                            stepMillis(request, end - start, resolution),
                            request.getLimit() == 0 ? POINTS_DEFAULT : request.getLimit())
                    .setFrom(from)
                    .build();
        } catch (StorageException e) {
            throw new IllegalStateException("this node cannot read its history: " + e.getMessage(), e);
        }
    }

    private static HistoryReply.Builder read(
            LinkHistoryReader reader, List<LinkId> links, long start, long end, int step, int limit)
            throws StorageException {
        HistoryReply.Builder reply = HistoryReply.newBuilder().setStepSeconds(step / 1e3);
        for (long from = start; from < end && reply.getPointsCount() < limit; ) {
            int wanted = Math.min(PAGE_POINTS, limit - reply.getPointsCount());
            SortedMap<Long, LinkSummary> points = new TreeMap<>();
            for (LinkId link : links) {
                reader.readSteps(link, from, end, step, wanted)
                        .forEach(point -> points.merge(
                                point.window().startUnixMillis(),
                                point,
                                (a, b) -> new Rollup(a, step)
                                        .add(asLink(a.link(), b))
                                        .summary()));
            }
            List<LinkSummary> page = points.values().stream().limit(wanted).toList();
            page.forEach(point -> reply.addPoints(HistoryPoint.newBuilder()
                    .setStart(Timestamps.fromMillis(point.window().startUnixMillis()))
                    .setState(LinkMeasuresWords.state(point.state()))
                    .setMeasures(LinkMeasuresWords.of(point))));
            from = page.size() == wanted ? page.get(wanted - 1).window().endUnixMillis() : end;
        }
        return reply.setTruncated(reply.getPointsCount() == limit);
    }

    private static LinkSummary asLink(LinkId link, LinkSummary row) {
        return new LinkSummary(
                link,
                row.epoch(),
                row.window(),
                row.counts(),
                row.rtt(),
                row.ipdv(),
                row.baselineRttNanos(),
                row.state(),
                row.stateSinceUnixMillis(),
                row.selfImpaired(),
                row.kernelStamps(),
                row.traits(),
                row.detail());
    }

    /** The requested step in whole rows. The default gives at most about {@value #POINTS_AIM} points and fits the rollups. */
    private static int stepMillis(HistoryRequest request, long rangeMillis, int resolutionMillis) {
        double wanted = request.hasStepSeconds() ? request.getStepSeconds() * 1e3 : (double) rangeMillis / POINTS_AIM;
        if (wanted > STEP_MILLIS_MAX) {
            throw new IllegalArgumentException(
                    "step must be from 10 s to " + HistoryService.HISTORY_STEP_DAYS_MAX + " days");
        }
        int unit = resolutionMillis;
        if (!request.hasStepSeconds() && wanted > TieredHistory.MINUTE_MILLIS) {
            unit = Math.max(
                    unit,
                    wanted > TieredHistory.HOUR_MILLIS / 2.0 ? TieredHistory.HOUR_MILLIS : TieredHistory.MINUTE_MILLIS);
        }
        return (int) Math.ceil(wanted / unit) * unit;
    }
}
