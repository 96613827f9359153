package io.gossamer.diagnosis.snapshot;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.LogPattern;
import io.gossamer.proto.MeshSnapshot.Gap;
import io.gossamer.proto.MeshSnapshot.Log;
import io.gossamer.proto.SearchLogsRequest;
import io.gossamer.proto.SummarizeLogsReply;
import io.gossamer.proto.TraceQueryGrpc;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** Counts each log pattern of a range in the usual time too. */
final class LogFigures {
    private static final int PATTERNS_MAX = 1_000;

    /** The daemon writes about the trouble and is no part of it. The lines of access logs are counted as requests. */
    private static final String QUERY =
            "{service_name=~\".+\", service_name!=\"gossamer\"} | http_response_status_code=\"\"";

    private final Readings readings;
    private final Supplier<Optional<SummarizeLogsReply>> now;
    private final Supplier<Optional<SummarizeLogsReply>> usual;

    LogFigures(Readings readings, Periods periods) {
        this.readings = readings;
        now = ask(periods.range());
        usual = ask(periods.usual());
    }

    private Supplier<Optional<SummarizeLogsReply>> ask(TimeRange range) {
        return readings.ask(
                "logs",
                TraceQueryGrpc.getSummarizeLogsMethod(),
                SearchLogsRequest.newBuilder()
                        .setStart(Timestamps.fromMillis(range.startMillis()))
                        .setEnd(Timestamps.fromMillis(range.endMillis()))
                        .setQuery(QUERY)
                        .setLimit(PATTERNS_MAX)
                        .build());
    }

    List<Log> await() {
        Optional<SummarizeLogsReply> present = now.get();
        Optional<SummarizeLogsReply> earlier = usual.get();
        if (present.isEmpty() || earlier.isEmpty()) {
            return List.of();
        }
        readings.lack(present.get().getCoverage());
        Map<List<String>, Long> counts = new HashMap<>();
        earlier.get().getPatternsList().forEach(pattern -> counts.put(key(pattern), pattern.getRecords()));
        long unlisted = Math.min(
                earlier.get().getOtherRecords(),
                counts.values().stream().mapToLong(count -> count).min().orElse(0));
        if (present.get().getOtherRecords() + earlier.get().getOtherRecords() > 0) {
            readings.lack(Gap.Kind.PARTIAL_SOURCE, "logs");
        }
        return present.get().getPatternsList().stream()
                .map(pattern -> Log.newBuilder()
                        .setPattern(pattern)
                        .setUsualRecords(counts.getOrDefault(key(pattern), unlisted))
                        .build())
                .toList();
    }

    /** When the first line of the usual time was written. */
    OptionalLong firstUsualMillis() {
        return usual.get().stream()
                .flatMap(reply -> reply.getPatternsList().stream())
                .mapToLong(pattern -> Timestamps.toMillis(pattern.getFirst()))
                .min();
    }

    private static List<String> key(LogPattern pattern) {
        return List.of(pattern.getService(), pattern.getId());
    }
}
