package io.gossamer.metrics.export;

import io.gossamer.proto.RemoteWriteSeries;
import io.gossamer.swim.TokenBucket;
import io.gossamer.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;

/**
 * Halves a rejected request. Prometheus drops all of a request for one sample that is out of order, as after another node has scraped
 * a target for a while. Such conflicts follow targets and times, so those are separated first. Not thread-safe.
 */
final class RequestSplitter {
    private final Clock clock;

    // These bound the extra requests to a store that rejects everything.
    private final TokenBucket betweenScrapes;
    private final TokenBucket withinScrapes;

    RequestSplitter(Clock clock) {
        this.clock = clock;
        betweenScrapes = new TokenBucket(10, 2_000, clock.monotonicNanos());
        withinScrapes = new TokenBucket(2, 200, clock.monotonicNanos());
    }

    /** The halves in the order in which to send them. None for a single sample, or if too many were split and this one is not too large. */
    List<List<RemoteWriteSeries>> split(List<RemoteWriteSeries> series, boolean tooLarge) {
        List<List<RemoteWriteSeries.Label>> targets =
                series.stream().map(RequestSplitter::target).distinct().toList();
        long[] times = series.stream()
                .flatMapToLong(RemoteWriteEncoder::times)
                .distinct()
                .sorted()
                .toArray();
        TokenBucket allowance = targets.size() > 1 || times.length > 1 ? betweenScrapes : withinScrapes;
        if ((series.size() == 1 && times.length == 1) || !(tooLarge || allowance.take(clock.monotonicNanos(), 1))) {
            return List.of();
        }
        if (targets.size() > 1) {
            Set<List<RemoteWriteSeries.Label>> first = Set.copyOf(targets.subList(0, targets.size() / 2));
            return List.copyOf(series.stream()
                    .collect(Collectors.partitioningBy(each -> first.contains(target(each))))
                    .values());
        }
        if (times.length > 1) {
            long middle = times[times.length / 2];
            return List.of(during(series, time -> time < middle), during(series, time -> time >= middle));
        }
        return List.of(series.subList(0, series.size() / 2), series.subList(series.size() / 2, series.size()));
    }

    private static List<RemoteWriteSeries.Label> target(RemoteWriteSeries series) {
        return series.getLabelsList().stream()
                .filter(label ->
                        label.getName().equals("job") || label.getName().equals("instance"))
                .toList();
    }

    private static List<RemoteWriteSeries> during(List<RemoteWriteSeries> series, LongPredicate times) {
        return series.stream()
                .filter(each -> RemoteWriteEncoder.times(each).anyMatch(times))
                .map(each -> RemoteWriteSeries.newBuilder()
                        .addAllLabels(each.getLabelsList())
                        .addAllSamples(each.getSamplesList().stream()
                                .filter(sample -> times.test(sample.getTimestamp()))
                                .toList())
                        .addAllHistograms(each.getHistogramsList().stream()
                                .filter(sample -> times.test(sample.getTimestamp()))
                                .toList())
                        .build())
                .toList();
    }
}
