package io.gossamer.tracing.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.RequestStats;
import io.gossamer.services.requests.LoggedRequest;
import io.gossamer.storage.trace.StoreLimits;
import io.gossamer.storage.trace.TraceStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoggedTotalsTest {
    @Test
    void aMinuteAddsUpAcrossRestartsAndExpires(@TempDir Path directory) throws Exception {
        long now = Duration.ofDays(20_000).toMillis();
        for (OptionalDouble millis : List.of(OptionalDouble.empty(), OptionalDouble.of(250))) {
            try (TraceStore store = TraceStore.open(directory, StoreLimits.DEFAULT, () -> now)) {
                LoggedTotals totals = new LoggedTotals();
                totals.add(
                        List.of(new LoggedRequest(
                                "shop", "nginx", "GET /", millis.isEmpty() ? 500 : 200, millis, "", "")),
                        now);
                totals.save(store, now, Duration.ofDays(1));
            }
        }
        try (TraceStore store = TraceStore.open(directory, StoreLimits.DEFAULT, () -> now)) {
            RequestStats.Builder stats = RequestTally.of(
                            LoggedTotals.read(store, now / 60_000).get(0))
                    .describe(60);
            assertThat(List.of(stats.getCount(), stats.getErrors())).containsExactly(2L, 1L);
            assertThat(stats.getP50Seconds()).isEqualTo(0.25);
            assertThat(LoggedTotals.read(store, now / 60_000).get(0).getProgramsList())
                    .containsExactly("nginx");
            new LoggedTotals().save(store, now + Duration.ofDays(2).toMillis(), Duration.ofDays(1));
            assertThat(store.state("request")).isEmpty();
        }
    }
}
