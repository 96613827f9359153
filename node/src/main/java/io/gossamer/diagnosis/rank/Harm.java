package io.gossamer.diagnosis.rank;

import io.gossamer.proto.CauseSuspect;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How much of each service's slow and failed requests some anomalies account for, found by following each bad span up its trace. */
final class Harm {
    /** By service, from 0 to 1. Absent if the service has no more such requests than usual. */
    final Map<String, Double> slowShares = new TreeMap<>();

    final Map<String, Double> errorShares = new TreeMap<>();

    /** Whether the anomalies alone make about as many requests of some service slow, or fail, as raise a service alert. */
    boolean alarming;

    /** The requests of one service in the range. */
    static final class Requests {
        private final IdentityHashMap<SampledSpan, Double> slowByMillis = new IdentityHashMap<>();
        private final List<SampledSpan> verySlow = new ArrayList<>();
        private final List<SampledSpan> failed = new ArrayList<>();
        private final List<Observation> all = new ArrayList<>();
        private int count;
        private double millis;
        private int compared;
        private double usualMillis;
        private double usualFailures;

        private void add(Observation request, Baseline.@Nullable Usual usual) {
            all.add(request);
            count++;
            millis += request.value();
            if (request.span().error) {
                failed.add(request.span());
            }
            if (usual != null) {
                compared++;
                usualMillis += usual.mean();
                usualFailures += usual.errorShare();
                if (request.value() > Math.max(2 * usual.p95(), usual.p95() + 50)) {
                    verySlow.add(request.span());
                }
                if (request.value() > Math.max(1.5 * usual.p95(), usual.p95() + 10)) {
                    slowByMillis.put(request.span(), request.value() - usual.mean());
                }
            }
        }

        boolean isSlow() {
            return slowByMillis.size() >= Math.max(3, 0.05 * count);
        }

        boolean isFailing() {
            return failed.size() - usualFailures >= Math.max(3, 0.01 * count);
        }

        double addedMillis() {
            return compared == 0 ? 0 : millis / count - usualMillis / compared;
        }

        private boolean isMany(long requests) {
            return requests >= Math.max(5, 0.08 * count);
        }

        /** Users would notice: the mean rose by half, or about as many requests are slow as raise a service alert. */
        boolean isMuchSlower() {
            return isSlow() && (isMany(verySlow.size()) || addedMillis() >= Math.max(25, 0.5 * usualMillis / compared));
        }

        /** The figures since the onset, or of the whole range if there were no requests since. */
        CauseSuspect.Impact.Builder describe(long onsetNanos) {
            List<Observation> since = all.stream()
                    .filter(request -> request.span().endNanos() >= onsetNanos)
                    .toList();
            List<Observation> shown = since.isEmpty() ? all : since;
            return CauseSuspect.Impact.newBuilder()
                    .setErrorRatio(Series.share(shown, request -> request.span().error))
                    .setBaselineErrorRatio(usualFailures / Math.max(1, compared))
                    .setMeanSeconds(
                            shown.stream().mapToDouble(Observation::value).sum() / shown.size() / 1e3)
                    .setBaselineMeanSeconds(usualMillis / Math.max(1, compared) / 1e3);
        }
    }

    static Map<String, Requests> requests(Profile profile, Baseline baseline) {
        Map<String, Requests> byService = new TreeMap<>();
        profile.series.forEach((key, all) -> {
            if (key.signal() == Signal.REQUESTS) {
                Baseline.Usual usual = baseline.values.get(key);
                Series.counted(all).forEach(request -> byService
                        .computeIfAbsent(key.service(), first -> new Requests())
                        .add(request, usual));
            }
        });
        return byService;
    }

    Harm(List<Anomaly> anomalies, Map<String, Requests> requests) {
        IdentityHashMap<SampledSpan, Double> added = new IdentityHashMap<>();
        Set<SampledSpan> failedBy = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Anomaly anomaly : anomalies) {
            for (Observation each : anomaly.signal() == Signal.QUEUE_TIME ? List.<Observation>of() : anomaly.bad()) {
                double millis = anomaly.addedMillis(each);
                boolean failing = anomaly.signal().isError();
                for (SampledSpan span = each.span(); span != null; span = span.isAsynchronous() ? null : span.parent) {
                    // A span also fails because of something slow below it, if it gave up waiting.
                    failing = span.error && (failing || (timedOut(span) && millis >= span.durationNanos / 2e6));
                    added.merge(span, millis, Double::sum);
                    if (failing) {
                        failedBy.add(span);
                    }
                }
            }
        }
        requests.forEach((service, own) -> {
            if (own.isSlow()) {
                double total = 0;
                double explained = 0;
                for (Map.Entry<SampledSpan, Double> slow : own.slowByMillis.entrySet()) {
                    total++;
                    explained += Math.min(1, added.getOrDefault(slow.getKey(), 0.0) / slow.getValue());
                }
                slowShares.put(service, explained / total);
                alarming |= own.isMany(own.verySlow.stream()
                        .filter(span -> added.getOrDefault(span, 0.0) >= own.slowByMillis.getOrDefault(span, 0.0) / 2)
                        .count());
            }
            if (own.isFailing()) {
                long explained = own.failed.stream().filter(failedBy::contains).count();
                errorShares.put(service, Math.min(1, explained / (own.failed.size() - own.usualFailures)));
                alarming |= explained >= Math.max(5, 0.04 * own.count);
            }
        });
    }

    private static boolean timedOut(SampledSpan span) {
        return span.children.stream().noneMatch(child -> child.error);
    }

    double share(String service) {
        return Math.max(slowShares.getOrDefault(service, 0.0), errorShares.getOrDefault(service, 0.0));
    }

    /** The services whose trouble comes from this in good part. */
    List<String> services() {
        return Stream.concat(slowShares.keySet().stream(), errorShares.keySet().stream())
                .distinct()
                .filter(service -> share(service) >= Ranked.SHARE_MIN)
                .sorted()
                .toList();
    }
}
