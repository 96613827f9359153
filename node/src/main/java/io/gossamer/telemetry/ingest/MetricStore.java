package io.gossamer.telemetry.ingest;

import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.series.SeriesStore;
import io.gossamer.storage.trace.MetricOutcome;
import io.gossamer.storage.trace.MetricSample;
import io.gossamer.storage.trace.internal.MetricSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Keeps the metrics that arrive by OTLP. Its methods may block. */
public interface MetricStore {
    void append(List<MetricSample> points, int streamsMax, BiConsumer<MetricSample, MetricOutcome> outcomes)
            throws StorageException;

    void sync() throws StorageException;

    Optional<MetricSource> reader(long sinceNanos);

    MetricSource reader(SeriesStore copy, long sinceNanos);
}
