package io.gossamer.metrics.series;

import io.gossamer.promql.model.Histogram;
import io.gossamer.promql.model.Labels;
import io.gossamer.storage.database.StorageException;
import io.gossamer.telemetry.clean.LabelMasker;
import java.util.Optional;

/** Takes samples and descriptions of metrics. */
public interface SampleSink {
    void add(Labels labels, long timeMillis, double value) throws StorageException;

    /** An invalid histogram is left out and reported. */
    void add(Labels labels, long timeMillis, Histogram histogram) throws StorageException;

    /** The type is one of Prometheus' words, such as "counter". */
    void describe(String metric, String type, String unit, String help) throws StorageException;

    /** What the labels of another program's series must pass before they are added. */
    default Optional<LabelMasker> masker() {
        return Optional.empty();
    }
}
