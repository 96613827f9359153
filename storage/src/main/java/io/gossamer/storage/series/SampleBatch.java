package io.gossamer.storage.series;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Samples that are written together. */
public final class SampleBatch {
    final List<LabelSet> labels = new ArrayList<>();
    final Points points = new Points();

    /** The labels are alternating names and values, in the order of their names. The store keeps no reference to the array. */
    public void add(String[] labelPairs, long timeMillis, double value) {
        add(labelPairs, timeMillis, value, null);
    }

    public void add(String[] labelPairs, long timeMillis, byte[] payload) {
        add(labelPairs, timeMillis, 0, payload);
    }

    @SuppressWarnings("ReferenceEquality") // identity is meant
    private void add(String[] labelPairs, long timeMillis, double value, byte @Nullable [] payload) {
        LabelSet previous = labels.isEmpty() ? null : labels.get(labels.size() - 1);
        labels.add(previous != null && previous.pairs == labelPairs ? previous : new LabelSet(labelPairs));
        points.add(timeMillis, value, payload);
    }

    public int size() {
        return points.size;
    }
}
