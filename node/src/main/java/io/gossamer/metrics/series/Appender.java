package io.gossamer.metrics.series;

import io.gossamer.promql.Wire;
import io.gossamer.promql.model.Histogram;
import io.gossamer.promql.model.Labels;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.series.Rejection;
import io.gossamer.storage.series.SampleBatch;
import io.gossamer.telemetry.clean.LabelMasker;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes samples to the store in batches. Not thread-safe. */
public final class Appender implements SampleSink {
    /** Bounds the heap of a request, and the time for which it holds the store's lock. */
    private static final int BATCH_SIZE = 2_000;

    private final LocalSeries series;
    private final boolean unlimited;
    private final Map<Rejection, Integer> rejected = new HashMap<>();
    private SampleBatch batch = new SampleBatch();
    private Labels lastLabels = Labels.EMPTY;
    private String[] lastPairs = {};

    Appender(LocalSeries series, boolean unlimited) {
        this.unlimited = unlimited;
        this.series = series;
    }

    @Override
    public void add(Labels labels, long timeMillis, double value) throws StorageException {
        batch.add(pairs(labels), timeMillis, value);
        writeIfFull();
    }

    @Override
    public void add(Labels labels, long timeMillis, Histogram histogram) throws StorageException {
        if (histogram.isValid()) {
            add(labels, timeMillis, Wire.toProto(histogram).toByteArray());
        } else {
            rejected.merge(new Rejection(Rejection.Reason.INVALID_HISTOGRAM, labels.get("job")), 1, Integer::sum);
        }
    }

    /** Only a {@linkplain LocalSeries#HIDDEN hidden} series may have other bytes than a histogram's. */
    public void add(Labels labels, long timeMillis, byte[] payload) throws StorageException {
        batch.add(pairs(labels), timeMillis, payload);
        writeIfFull();
    }

    @Override
    public void describe(String metric, String type, String unit, String help) throws StorageException {
        series.describe(metric, type, unit, help);
    }

    @Override
    public Optional<LabelMasker> masker() {
        return series.masker();
    }

    private String[] pairs(Labels labels) {
        if (!labels.equals(lastLabels)) {
            lastLabels = labels;
            lastPairs = labels.toArray();
        }
        return lastPairs;
    }

    private void writeIfFull() throws StorageException {
        if (batch.size() >= BATCH_SIZE) {
            write();
        }
    }

    private void write() throws StorageException {
        if (batch.size() > 0) {
            series.append(batch, unlimited)
                    .forEach((rejection, count) -> rejected.merge(rejection, count, Integer::sum));
            batch = new SampleBatch();
        }
    }

    /** Writes what is left. Returns a sentence for each reason for which samples were not stored, and shows them in the status too. */
    public List<String> commit() throws StorageException {
        write();
        List<String> reasons = series.report(rejected);
        rejected.clear();
        return reasons;
    }

    /** Like {@link #commit}, for a caller that has its own words. */
    public Set<Rejection.Reason> commitWithReasons() throws StorageException {
        write();
        Set<Rejection.Reason> reasons =
                rejected.keySet().stream().map(Rejection::reason).collect(Collectors.toSet());
        commit();
        return reasons;
    }
}
