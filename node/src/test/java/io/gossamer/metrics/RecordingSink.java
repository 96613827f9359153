package io.gossamer.metrics;

import io.gossamer.metrics.series.SampleSink;
import io.gossamer.promql.model.Formats;
import io.gossamer.promql.model.Histogram;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Samples;
import java.util.ArrayList;
import java.util.List;

/** Writes down each sample as a line, such as {@code up{job="a"} 1 @5}. */
public final class RecordingSink implements SampleSink {
    public final List<String> lines = new ArrayList<>();
    public final List<String> descriptions = new ArrayList<>();

    @Override
    public void add(Labels labels, long timeMillis, double value) {
        add(labels, timeMillis, Samples.isStale(value) ? "stale" : Formats.general(value));
    }

    @Override
    public void add(Labels labels, long timeMillis, Histogram histogram) {
        add(labels, timeMillis, histogram.isValid() ? histogram.toString() : "invalid");
    }

    private void add(Labels labels, long timeMillis, String value) {
        lines.add(labels.metricName() + labels.with(Labels.NAME, "") + " " + value + " @" + timeMillis);
    }

    @Override
    public void describe(String metric, String type, String unit, String help) {
        descriptions.add(String.join("|", metric, type, unit, help));
    }
}
