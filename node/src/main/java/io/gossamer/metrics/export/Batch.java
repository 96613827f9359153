package io.gossamer.metrics.export;

import com.google.protobuf.ByteString;
import io.gossamer.metrics.series.LocalSeries;
import io.gossamer.metrics.series.StoredSeries;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Samples;
import io.gossamer.proto.RemoteWriteSeries;
import io.gossamer.storage.series.LogFollowers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * Packs series into requests, and requests into shards. A series lies in one shard, so shards can be sent at the same time. The same
 * series always give the same requests. Not thread-safe.
 */
final class Batch {
    /** Prometheus' default. */
    static final int SAMPLES_PER_REQUEST = 2_000;

    /** The samples that travel in one round trip. */
    static final int SAMPLES = 24 * SAMPLES_PER_REQUEST;

    /** Before compression. Histograms and long labels reach it first. */
    private static final int BYTES_PER_REQUEST = 2 << 20;

    /** The compressed body of a request. */
    record Payload(ByteString body, int samples) {
        static Payload of(List<RemoteWriteSeries> series) {
            return new Payload(
                    RemoteWriteEncoder.request(series),
                    series.stream().mapToInt(RemoteWriteEncoder::count).sum());
        }

        long digest() {
            return UUID.nameUUIDFromBytes(body.toByteArray()).getLeastSignificantBits();
        }
    }

    private final List<List<Payload>> shards = new ArrayList<>();
    private final LongSummaryStatistics times = new LongSummaryStatistics();
    private final List<RemoteWriteSeries> unpacked = new ArrayList<>();
    private int unpackedSamples;
    private long unpackedBytes;
    private boolean continuesShard;

    static Batch of(
            LogFollowers.Page page, RemoteWriteConfig.Destination destination, Map<String, String> externalLabels) {
        // Relabelling may turn several series into one.
        Map<Labels, Samples> outgoing = new LinkedHashMap<>();
        for (LogFollowers.Entry entry : page.series()) {
            Labels stored = Labels.wrap(entry.labelPairs().toArray(String[]::new));
            if (!stored.metricName().equals(LocalSeries.HIDDEN)) {
                RemoteWriteEncoder.labels(stored, destination, externalLabels)
                        .ifPresent(labels -> outgoing.merge(
                                labels, StoredSeries.wrap(entry.points(), new Samples()), Samples::merge));
            }
        }
        Batch batch = new Batch();
        outgoing.forEach((labels, samples) -> {
            for (Samples part : RemoteWriteEncoder.parts(samples)) {
                RemoteWriteEncoder.series(labels, part, destination).ifPresent(batch::add);
            }
        });
        return batch;
    }

    /** The parts of one series must follow each other, in order of time. */
    void add(RemoteWriteSeries series) {
        if (!unpacked.isEmpty()) {
            boolean sameSeries =
                    unpacked.get(unpacked.size() - 1).getLabelsList().equals(series.getLabelsList());
            boolean full = unpackedSamples + RemoteWriteEncoder.count(series) > SAMPLES_PER_REQUEST
                    || unpackedBytes + series.getSerializedSize() > BYTES_PER_REQUEST;
            if (full) {
                pack();
                continuesShard = sameSeries;
            }
        }
        unpacked.add(series);
        unpackedSamples += RemoteWriteEncoder.count(series);
        unpackedBytes += series.getSerializedSize();
        series.getSamplesList().forEach(sample -> times.accept(sample.getTimestamp()));
        series.getHistogramsList().forEach(sample -> times.accept(sample.getTimestamp()));
    }

    private void pack() {
        if (!continuesShard) {
            shards.add(new ArrayList<>());
        }
        shards.get(shards.size() - 1).add(Payload.of(unpacked));
        unpacked.clear();
        unpackedSamples = 0;
        unpackedBytes = 0;
    }

    long samples() {
        return times.getCount();
    }

    OptionalLong oldestMillis() {
        return samples() == 0 ? OptionalLong.empty() : OptionalLong.of(times.getMin());
    }

    /** Each shard's requests, in the order in which to send them. Nothing may be added afterwards. */
    List<List<Payload>> shards() {
        if (!unpacked.isEmpty()) {
            pack();
        }
        return shards;
    }
}
