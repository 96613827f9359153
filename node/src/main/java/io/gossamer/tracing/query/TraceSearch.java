package io.gossamer.tracing.query;

import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.QueryCursor;
import io.gossamer.proto.ShardReply;
import io.gossamer.proto.ShardRequest;
import io.gossamer.proto.ShardRequest.Find;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.query.PageTokens;
import io.gossamer.telemetry.query.QueryRun;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * One page of a search whose conditions may be met by different spans on different nodes.
 *
 * <p>The rarest condition, the driver, supplies candidates in descending order of their matching span's start. Each candidate is
 * assembled and checked as a whole. A trace starts no later than any of its spans, so a result's position is final once it starts after
 * the next unchecked candidate's span.
 *
 * @param <T> what is kept of a matching trace
 */
public final class TraceSearch<T> {
    /** Newest first; the token is empty on the last page. */
    public record Results<T>(List<T> traces, String nextPageToken) {}

    private record Position(long nanos, TraceId id) {}

    private record Match<T>(T value, Position hit) {}

    /** Every hit before {@code frontier}, newest first, and a node that has each. */
    private record Hits(List<Position> hits, Map<TraceId, String> foundOn, Position frontier) {}

    private static final Comparator<Position> NEWEST_FIRST =
            Comparator.comparingLong(Position::nanos).reversed().thenComparing(Position::id);
    private static final TraceId FIRST_ID = new TraceId(0, 0);
    private static final Position EXHAUSTED = new Position(-1, FIRST_ID);
    private static final int BATCH_MAX = 256;
    private static final int HITS_MAX = 20_000;
    private static final int CHECKED_MAX = 100_000;

    private final QueryRun run;
    private final List<Find> conditions;
    private final int limit;
    private final QueryCursor.Builder cursor;
    private final TimeRange range;
    private final Function<List<AssembledTrace>, Map<TraceId, T>> select;
    private final Map<Find, Predicate<SpanRecord>> tests = new HashMap<>();

    private final Set<TraceId> checked = new HashSet<>();
    /** For conditions whose hits are all known: candidates outside these sets need not be assembled. */
    private final Map<Find, Set<TraceId>> complete = new HashMap<>();

    private final NavigableMap<Position, Match<T>> matches = new TreeMap<>(NEWEST_FIRST);
    /** The newest hit among matches that did not fit on this page. */
    private Position overflow = EXHAUSTED;

    private boolean stoppedEarly;

    private TraceSearch(
            QueryRun run,
            List<Find> conditions,
            int limit,
            QueryCursor cursor,
            Function<List<AssembledTrace>, Map<TraceId, T>> select) {
        this.run = run;
        this.conditions = conditions;
        this.limit = limit;
        this.cursor = cursor.toBuilder();
        this.select = select;
        range = new TimeRange(cursor.getFromNanos(), cursor.getToNanos());
        if (cursor.getDriver() >= conditions.size()) {
            throw PageTokens.invalid();
        }
    }

    /** Runs a search. {@code select} maps traces that meet the conditions to results, and may leave some out. */
    public static <T> Results<T> page(
            QueryRun run,
            List<Find> conditions,
            TimeRange range,
            int limit,
            String token,
            Function<List<AssembledTrace>, Map<TraceId, T>> select) {
        TraceSearch<T> search = new TraceSearch<>(run, conditions, limit, PageTokens.read(token, range), select);
        Results<T> results = search.search(token.isEmpty());
        if (search.stoppedEarly) {
            run.warn("The search stopped early, after checking " + search.checked.size()
                    + " traces. Load the next page or narrow the search.");
        }

        return results;
    }

    /** Passes every trace that meets the conditions. Returns zero or, if it stopped early, a time: traces that began from then on were passed. */
    static long forEach(QueryRun run, List<Find> conditions, TimeRange range, Consumer<List<AssembledTrace>> sink) {
        TraceSearch<Boolean> search =
                new TraceSearch<>(run, conditions, BATCH_MAX, PageTokens.read("", range), traces -> {
                    sink.accept(traces);
                    return Map.of();
                });
        search.search(true);

        return search.stoppedEarly ? search.cursor.getResumeNanos() : 0;
    }

    private Results<T> search(boolean firstPage) {
        int wanted = limit + limit / 4 + 2;
        int batch = Math.min(BATCH_MAX, limit + 2);
        Hits round = firstPage
                ? chooseDriver(wanted)
                : find(
                        conditions.get(cursor.getDriver()),
                        new Position(cursor.getResumeNanos() - 1, TraceId.of(cursor.getResumeTraceId())),
                        wanted);
        for (int rounds = 1; ; rounds++) {
            List<Position> candidates = round.hits().stream()
                    .filter(hit -> complete.values().stream().allMatch(ids -> ids.contains(hit.id())))
                    .toList();
            int next = 0;
            do {
                int end = Math.min(candidates.size(), next + batch);
                check(candidates.subList(next, end), round.foundOn());
                next = end;
                batch = Math.min(BATCH_MAX, 2 * batch);
                Position unchecked = next < candidates.size() ? candidates.get(next) : round.frontier();
                if (unchecked.equals(EXHAUSTED)
                        || (matches.size() == limit && isBefore(matches.lastKey(), unchecked))) {
                    return results(unchecked);
                }
                if (run.isOverdue() || checked.size() > CHECKED_MAX) {
                    stoppedEarly = true;
                    return results(unchecked);
                }
            } while (next < candidates.size());
            Find driver = conditions.get(cursor.getDriver());
            int most = run.share(HITS_MAX, 100);
            if (rounds == 2) {
                conditions.stream()
                        .filter(other -> !other.equals(driver) && !complete.containsKey(other))
                        .toList()
                        .forEach(other -> find(other, top(), most));
            }
            wanted = Math.min(most, 4 * wanted);
            round = find(driver, round.frontier(), wanted);
        }
    }

    private Hits chooseDriver(int wanted) {
        Hits best = find(conditions.get(0), top(), wanted);
        for (int i = 1; i < conditions.size() && !best.frontier().equals(EXHAUSTED); i++) {
            Hits hits = find(conditions.get(i), top(), wanted);
            if (isBefore(best.frontier(), hits.frontier())) {
                best = hits;
                cursor.setDriver(i);
            }
        }
        return best;
    }

    private Position top() {
        return new Position(range.toNanos() - 1, FIRST_ID);
    }

    private static boolean isBefore(Position a, Position b) {
        return NEWEST_FIRST.compare(a, b) < 0;
    }

    private static Position earlier(Position a, Position b) {
        return isBefore(a, b) ? a : b;
    }

    private Hits find(Find condition, Position from, int wanted) {
        List<Position> hits = new ArrayList<>();
        Map<TraceId, String> foundOn = new HashMap<>();
        Position frontier = EXHAUSTED;
        ShardRequest.Builder request = range.request()
                .setToNanos(from.nanos() + 1)
                .setFirstTraceId(from.id().bytes())
                .setFind(condition)
                .setLimit(Math.min(wanted, run.share(HITS_MAX, 100)));
        for (Map.Entry<String, ShardReply> answer : run.askAll(request).entrySet()) {
            ShardReply reply = answer.getValue();
            reply.getWarningsList().forEach(run::warn);

            if (reply.getUnreadBeforeNanos() > 0) {
                frontier = earlier(frontier, new Position(reply.getUnreadBeforeNanos() - 1, FIRST_ID));
            }
            for (ShardReply.Hit hit : reply.getHitsList()) {
                TraceId id = TraceId.of(hit.getTraceId());
                hits.add(new Position(hit.getStartNanos(), id));
                foundOn.put(id, answer.getKey());
            }
            if (reply.getTruncated()) {
                frontier = earlier(frontier, successor(hits.get(hits.size() - 1), from));
            }
        }
        Position known = frontier;
        Set<TraceId> ids = new HashSet<>();
        hits.sort(NEWEST_FIRST);
        hits.removeIf(hit -> isBefore(hit, from) || !isBefore(hit, known) || !ids.add(hit.id()));
        if (frontier.equals(EXHAUSTED) && from.equals(top())) {
            complete.put(condition, ids);
        }
        foundOn.keySet().retainAll(ids);
        return new Hits(hits, foundOn, frontier);
    }

    /** The first position after a node's last hit. */
    private static Position successor(Position last, Position from) {
        TraceId id = last.id();
        TraceId next = new TraceId(id.high() + (id.low() == -1 ? 1 : 0), id.low() + 1);
        return isBefore(last, from) || next.compareTo(id) < 0
                ? new Position(last.nanos() - 1, FIRST_ID)
                : new Position(last.nanos(), next);
    }

    private void check(List<Position> candidates, Map<TraceId, String> foundOn) {
        Map<TraceId, Long> hitNanos = new LinkedHashMap<>();
        candidates.stream().filter(hit -> checked.add(hit.id())).forEach(hit -> hitNanos.put(hit.id(), hit.nanos()));
        List<String> filters = conditions.stream()
                .map(Find::getTraceql)
                .filter(filter -> !filter.isEmpty())
                .toList();
        Set<String> nodes = hitNanos.keySet().stream().map(foundOn::get).collect(Collectors.toSet());
        TraceFetcher.many(run, List.copyOf(hitNanos.keySet()), nodes, filters, traces -> {
            Map<TraceId, T> selected =
                    select.apply(traces.stream().filter(this::meetsConditions).toList());
            for (AssembledTrace trace : traces) {
                T value = selected.get(trace.id());
                long hit = hitNanos.getOrDefault(trace.id(), 0L);
                Position position = new Position(Math.min(hit, trace.startNanos(hit)), trace.id());
                if (value != null && !wasReturned(position)) {
                    matches.put(position, new Match<>(value, new Position(hit, trace.id())));
                }
                if (matches.size() > limit) {
                    overflow =
                            earlier(overflow, matches.pollLastEntry().getValue().hit());
                }
            }
        });
    }

    private boolean meetsConditions(AssembledTrace trace) {
        List<SpanRecord> spans = trace.records().stream()
                .filter(span -> span.startNanos() == 0 || range.contains(span.startNanos()))
                .toList();
        return conditions.stream()
                .allMatch(condition -> spans.stream().anyMatch(tests.computeIfAbsent(condition, SearchConditions::test))
                        || (trace.isPartial() && holdersMatch(trace.id(), condition)));
    }

    /** The span that meets a condition may be among those left out of a large trace. */
    private boolean holdersMatch(TraceId id, Find condition) {
        return run.askAll(range.request().setFind(condition).setOnlyTraceId(id.bytes())).values().stream()
                .flatMap(reply -> reply.getHitsList().stream())
                .anyMatch(hit -> hit.getTraceId().equals(id.bytes()));
    }

    private boolean wasReturned(Position position) {
        return !cursor.getLastTraceId().isEmpty()
                && NEWEST_FIRST.compare(
                                position, new Position(cursor.getLastStartNanos(), TraceId.of(cursor.getLastTraceId())))
                        <= 0;
    }

    /** A search that stopped early also returns matches whose position is not final; a later page may repeat those. */
    private Results<T> results(Position unchecked) {
        for (Position position : matches.keySet()) {
            if (isBefore(position, unchecked)) {
                cursor.setLastStartNanos(position.nanos())
                        .setLastTraceId(position.id().bytes());
            }
        }
        Position resume = earlier(unchecked, overflow);
        return new Results<>(
                matches.values().stream().map(Match::value).toList(),
                resume.nanos() < 0
                        ? ""
                        : PageTokens.write(cursor.setResumeNanos(resume.nanos() + 1)
                                .setResumeTraceId(resume.id().bytes())));
    }
}
