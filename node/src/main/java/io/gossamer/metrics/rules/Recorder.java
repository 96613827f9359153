package io.gossamer.metrics.rules;

import io.gossamer.metrics.series.Appender;
import io.gossamer.promql.QueryResult;
import io.gossamer.promql.model.Histogram;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Samples;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.storage.database.StorageException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Stores the results of rules on this node, and marks the series that a rule no longer gives as stale. Thread-safe. */
final class Recorder {
    /** Writes one evaluation's samples, and returns why any were refused. */
    interface Store {
        List<String> write(Map<Labels, Samples> series) throws StorageException;
    }

    /** The group of a rule. */
    record Owner(String group, long intervalMillis) {}

    private record Written(Owner owner, Set<Labels> series, long time) {
        /** As in Prometheus, a removed group gets two intervals in which another can go on with its series. */
        long abandonedAt() {
            return time + 2 * owner.intervalMillis();
        }
    }

    private final Store store;
    private final Map<String, Written> written = new ConcurrentHashMap<>();

    Recorder(Store store) {
        this.store = store;
    }

    static Store storeOf(Supplier<Appender> appenders) {
        return all -> {
            Appender appender = appenders.get();
            for (Map.Entry<Labels, Samples> series : all.entrySet()) {
                Samples sample = series.getValue();
                Histogram histogram = sample.histogram(0);
                if (histogram == null) {
                    appender.add(series.getKey(), sample.time(0), sample.value(0));
                } else {
                    appender.add(series.getKey(), sample.time(0), histogram);
                }
            }
            return appender.commit();
        };
    }

    static Samples sample(long time, double value) {
        Samples sample = new Samples();
        sample.add(time, value);
        return sample;
    }

    /** Stores an instant query's series with these labels added. Throws {@link QueryException}. */
    void record(Owner owner, String rule, List<QueryResult.Series> result, Map<String, String> labels, long time) {
        record(owner, rule, result, labels, time, series -> false);
    }

    /** The same, but series that are {@code unknown} get neither a sample nor an end. */
    void record(
            Owner owner,
            String rule,
            List<QueryResult.Series> result,
            Map<String, String> labels,
            long time,
            Predicate<Labels> unknown) {
        Map<Labels, Samples> all = new HashMap<>();
        for (QueryResult.Series series : result) {
            if (unknown.test(series.labels())) {
                continue;
            }
            Map<String, String> merged = series.labels().toMap();
            merged.putAll(labels);
            if (all.put(Labels.of(merged), series.samples()) != null) {
                throw QueryException.execution("two series are both " + Labels.of(merged) + " with the rule's labels");
            }
        }
        Set<Labels> open = new HashSet<>(all.keySet());
        for (Labels series :
                Optional.ofNullable(written.get(rule)).map(Written::series).orElse(Set.of())) {
            if (unknown.test(series)) {
                open.add(series);
            } else {
                all.computeIfAbsent(series, vanished -> sample(time, Samples.STALE));
            }
        }
        written.compute(rule, (id, before) -> open.isEmpty() ? null : new Written(owner, Set.copyOf(open), time));
        List<String> refused = write(all);
        if (!refused.isEmpty()) {
            throw QueryException.execution("the result was not stored: " + refused.get(0));
        }
    }

    /** Ends series that another node or process has recorded. */
    void endInherited(Collection<Labels> series, long time) {
        write(series.stream().collect(Collectors.toMap(labels -> labels, labels -> sample(time, Samples.STALE))));
    }

    private List<String> write(Map<Labels, Samples> series) {
        try {
            return store.write(series);
        } catch (StorageException failed) {
            return List.of(String.valueOf(failed.getMessage()));
        }
    }

    /** Ends a rule's series just before an evaluation, in which another rule or node may go on with them. */
    void end(String rule, long evaluationTime) {
        end(rule, evaluationTime - 1, series -> false);
    }

    /** Does {@link #end} for each rule of the group that is not among these. */
    void endOthers(String group, Collection<String> rules, long evaluationTime) {
        written.forEach((rule, last) -> {
            if (last.owner().group().equals(group) && !rules.contains(rule)) {
                end(rule, evaluationTime);
            }
        });
    }

    /** The rules that have not been evaluated for a while, and whose group is not among these. */
    List<String> abandoned(Set<String> groups, long nowMillis) {
        return written.entrySet().stream()
                .filter(each -> !groups.contains(each.getValue().owner().group())
                        && each.getValue().abandonedAt() <= nowMillis)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Ends the series of {@link #abandoned} rules, except those that another rule has taken over. */
    void endAbandoned(Set<String> groups, long nowMillis) {
        for (String rule : abandoned(groups, nowMillis)) {
            Written last = written.get(rule);
            if (last != null) {
                end(
                        rule,
                        last.abandonedAt(),
                        series -> written.values().stream()
                                .anyMatch(other -> other.series().contains(series)));
            }
        }
    }

    /** A series whose marker cannot be stored ends with the lookback. */
    private void end(String rule, long time, Predicate<Labels> continued) {
        Written last = written.remove(rule);
        if (last != null && time > last.time()) {
            write(last.series().stream()
                    .filter(continued.negate())
                    .collect(Collectors.toMap(series -> series, series -> sample(time, Samples.STALE))));
        }
    }
}
