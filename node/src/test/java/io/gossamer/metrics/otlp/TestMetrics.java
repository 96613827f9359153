package io.gossamer.metrics.otlp;

import io.gossamer.metrics.series.LocalSeries;
import io.gossamer.metrics.series.SeriesConfig;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.series.SeriesLimits;
import io.gossamer.storage.trace.MetricOutcome;
import io.gossamer.storage.trace.MetricSample;
import io.gossamer.time.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A real series store for OTLP points, at a fixed time. */
public final class TestMetrics implements AutoCloseable, Clock {
    public final OtlpStore store;
    final LocalSeries series;
    int seriesMax = 100_000;
    int streamsMax = 100_000;
    private final long nowMillis;

    public TestMetrics(Path directory, long nowMillis) {
        this.nowMillis = nowMillis;
        Duration retention = Duration.ofDays(15);
        series = new LocalSeries(
                directory,
                this,
                () -> new SeriesConfig(
                        new SeriesLimits(retention, retention, 1L << 30, seriesMax, seriesMax),
                        0,
                        retention,
                        1_000_000));
        store = new OtlpStore(series, this, "n1");
    }

    public List<MetricOutcome> append(List<MetricSample> points) throws StorageException {
        List<MetricOutcome> outcomes = new ArrayList<>();
        store.append(points, streamsMax, (point, outcome) -> outcomes.add(outcome));
        return outcomes;
    }

    @Override
    public long monotonicNanos() {
        return 0;
    }

    @Override
    public long wallNanos() {
        return nowMillis * 1_000_000;
    }

    @Override
    public void close() {
        series.close();
    }
}
