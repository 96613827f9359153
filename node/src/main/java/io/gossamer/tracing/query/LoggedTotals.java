package io.gossamer.tracing.query;

import com.google.protobuf.InvalidProtocolBufferException;
import io.gossamer.proto.SpanTotals;
import io.gossamer.services.requests.LoggedRequest;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.SpanGroup;
import io.gossamer.storage.trace.TraceStore;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Keeps the requests of access logs as totals per minute and route, in the trace store's state. Thread-safe. */
public final class LoggedTotals {
    /** Followed by the minute and a slash. The value is {@link SpanTotals} in Base64. */
    private static final String TOTALS = "requests/";

    /** The minutes that have totals, which can be listed without reading those. */
    private static final String INDEX = "request-minutes/";

    /** With these two limits, the totals stay under about 200 MB. */
    private static final int ROUTES_PER_MINUTE_MAX = 200;

    private static final Duration RETENTION_MAX = Duration.ofDays(3);

    private record Route(String service, String name) {}

    private Map<Long, Map<Route, RequestTally>> pending = new TreeMap<>();

    /** Saving thread only. */
    private long prunedHour;

    public synchronized void add(List<LoggedRequest> requests, long unixMillis) {
        Map<Route, RequestTally> rows = pending.computeIfAbsent(unixMillis / 60_000, minute -> new HashMap<>());
        requests.stream()
                .filter(LoggedRequest::isFinished)
                .forEach(request ->
                        row(rows, new Route(request.service(), request.route())).add(request));
    }

    private static RequestTally row(Map<Route, RequestTally> rows, Route route) {
        boolean fits = rows.size() < ROUTES_PER_MINUTE_MAX || rows.containsKey(route);
        Route rest = new Route(route.service(), SpanGroup.OTHER);
        return rows.computeIfAbsent(
                fits
                        ? route
                        : rows.size() < 4 * ROUTES_PER_MINUTE_MAX || rows.containsKey(rest)
                                ? rest
                                : new Route(SpanGroup.OTHER, SpanGroup.OTHER),
                first -> new RequestTally());
    }

    private synchronized Map<Long, Map<Route, RequestTally>> take() {
        Map<Long, Map<Route, RequestTally>> taken = pending;
        pending = new TreeMap<>();
        return taken;
    }

    /** Adds the latest requests to the stored totals, and deletes those that have expired. */
    public void save(TraceStore store, long nowMillis, Duration retention) throws StorageException {
        for (Map.Entry<Long, Map<Route, RequestTally>> minute : take().entrySet()) {
            Map<Route, RequestTally> rows = new HashMap<>();
            read(store, minute.getKey())
                    .forEach(row -> rows.put(new Route(row.getService(), row.getName()), RequestTally.of(row)));
            minute.getValue().forEach((route, tally) -> row(rows, route).add(tally));
            SpanTotals.Builder totals = SpanTotals.newBuilder();
            rows.forEach((route, tally) ->
                    totals.addRows(tally.toRow().setService(route.service()).setName(route.name())));
            store.putState(INDEX + minute.getKey(), "");
            store.putState(
                    TOTALS + minute.getKey() + "/",
                    Base64.getEncoder().encodeToString(totals.build().toByteArray()));
        }
        if (prunedHour != nowMillis / 3_600_000) {
            prunedHour = nowMillis / 3_600_000;
            for (long minute : minutes(
                    store, 0, nowMillis / 60_000 - Math.min(retention.toMinutes(), RETENTION_MAX.toMinutes()))) {
                store.putState(TOTALS + minute + "/", null);
                store.putState(INDEX + minute, null);
            }
        }
    }

    /** The minutes with totals from the first up to the end, in order. */
    static List<Long> minutes(TraceStore store, long first, long end) throws StorageException {
        return store.state(INDEX).keySet().stream()
                .map(Long::valueOf)
                .filter(minute -> minute >= first && minute < end)
                .sorted()
                .toList();
    }

    static List<SpanTotals.Row> read(TraceStore store, long minute) throws StorageException {
        try {
            return SpanTotals.parseFrom(Base64.getDecoder()
                            .decode(store.state(TOTALS + minute + "/").getOrDefault("", "")))
                    .getRowsList();
        } catch (InvalidProtocolBufferException damaged) {
            throw new IllegalStateException("The request totals of minute " + minute + " are damaged", damaged);
        }
    }
}
