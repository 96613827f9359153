package io.gossamer.metrics.export;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.gossamer.metrics.scrape.RelabelRule;
import io.gossamer.mirror.Pages;
import io.gossamer.promql.model.Buckets;
import io.gossamer.promql.model.Histogram;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Samples;
import io.gossamer.proto.RemoteWriteRequest;
import io.gossamer.proto.RemoteWriteSeries;
import io.gossamer.storage.database.StorageException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleConsumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** Writes requests of Prometheus' remote write 1.0. */
final class RemoteWriteEncoder {
    private RemoteWriteEncoder() {}

    /** Empty if the destination gets nothing of the series. */
    static Optional<RemoteWriteSeries> series(
            Labels stored,
            Samples samples,
            RemoteWriteConfig.Destination destination,
            Map<String, String> externalLabels) {
        return labels(stored, destination, externalLabels).flatMap(labels -> series(labels, samples, destination));
    }

    /** The labels under which the destination gets a series, if it does. */
    static Optional<Labels> labels(
            Labels stored, RemoteWriteConfig.Destination destination, Map<String, String> externalLabels) {
        Map<String, String> labels = new HashMap<>(externalLabels);
        labels.putAll(stored.toMap());
        labels.values().removeIf(String::isEmpty);
        return RelabelRule.applyAll(destination.rules(), labels) && !labels.isEmpty()
                ? Optional.of(Labels.of(labels))
                : Optional.empty();
    }

    /** Empty if the destination takes none of these samples. */
    static Optional<RemoteWriteSeries> series(
            Labels labels, Samples samples, RemoteWriteConfig.Destination destination) {
        RemoteWriteSeries.Builder series = RemoteWriteSeries.newBuilder();
        String[] pairs = labels.toArray();
        for (int i = 0; i < pairs.length; i += 2) {
            series.addLabels(
                    RemoteWriteSeries.Label.newBuilder().setName(pairs[i]).setValue(pairs[i + 1]));
        }
        for (int i = 0; i < samples.size(); i++) {
            Histogram histogram = samples.histogram(i);
            if (histogram == null) {
                series.addSamples(RemoteWriteSeries.Sample.newBuilder()
                        .setTimestamp(samples.time(i))
                        .setValue(samples.value(i)));
            } else if (destination.histograms()) {
                series.addHistograms(histogram(histogram).setTimestamp(samples.time(i)));
            }
        }
        return series.getSamplesCount() + series.getHistogramsCount() == 0
                ? Optional.empty()
                : Optional.of(series.build());
    }

    private static RemoteWriteSeries.Histogram.Builder histogram(Histogram in) {
        RemoteWriteSeries.Histogram.Builder out = RemoteWriteSeries.Histogram.newBuilder()
                .setSchema(in.schema())
                .setCountFloat(in.count())
                .setSum(in.sum())
                .setZeroThreshold(in.zeroThreshold())
                .setZeroCountFloat(in.zeroCount())
                .addAllCustomValues(in.bounds())
                .setResetHint(in.isGauge() ? 3 : in.hint() == Histogram.Hint.RESET ? 1 : 0);
        addBuckets(in.positive(), out::addPositiveSpansBuilder, out::addPositiveCounts);
        addBuckets(in.negative(), out::addNegativeSpansBuilder, out::addNegativeCounts);
        return out;
    }

    private static void addBuckets(
            Buckets buckets, Supplier<RemoteWriteSeries.Span.Builder> spans, DoubleConsumer counts) {
        RemoteWriteSeries.Span.Builder span = null;
        int end = 0;
        for (int i = 0; i < buckets.size(); i++) {
            if (span == null || buckets.index(i) != end) {
                span = spans.get().setOffset(buckets.index(i) - end);
            }
            span.setLength(span.getLength() + 1);
            counts.accept(buckets.count(i));
            end = buckets.index(i) + 1;
        }
    }

    static ByteString request(List<RemoteWriteSeries> series) {
        return Pages.pack(
                RemoteWriteRequest.newBuilder().addAllSeries(series).build().toByteString());
    }

    static List<RemoteWriteSeries> decode(ByteString request) throws IOException {
        try {
            return RemoteWriteRequest.parseFrom(Pages.unpack(request)).getSeriesList();
        } catch (StorageException damaged) {
            throw new InvalidProtocolBufferException(damaged);
        }
    }

    /** Each fits a request. */
    static List<Samples> parts(Samples samples) {
        if (samples.size() <= Batch.SAMPLES_PER_REQUEST) {
            return List.of(samples);
        }
        List<Samples> parts = new ArrayList<>();
        for (int i = 0; i < samples.size(); i++) {
            if (i % Batch.SAMPLES_PER_REQUEST == 0) {
                parts.add(new Samples());
            }
            parts.get(parts.size() - 1).add(samples, i);
        }
        return parts;
    }

    static int count(RemoteWriteSeries series) {
        return series.getSamplesCount() + series.getHistogramsCount();
    }

    /** Of its floats and its histograms. */
    static LongStream times(RemoteWriteSeries series) {
        return LongStream.concat(
                series.getSamplesList().stream().mapToLong(RemoteWriteSeries.Sample::getTimestamp),
                series.getHistogramsList().stream().mapToLong(RemoteWriteSeries.Histogram::getTimestamp));
    }
}
