package io.gossamer.metrics.ingest;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.airlift.compress.MalformedInputException;
import io.airlift.compress.snappy.SnappyDecompressor;
import io.gossamer.metrics.series.SampleSink;
import io.gossamer.promql.model.Buckets;
import io.gossamer.promql.model.Histogram;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Samples;
import io.gossamer.proto.RemoteWriteMetadata;
import io.gossamer.proto.RemoteWriteSeries;
import io.gossamer.storage.database.StorageException;
import io.gossamer.telemetry.clean.LabelMasker;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Reads a request of Prometheus' remote write 1.0, one series at a time. Exemplars are skipped. */
final class RemoteWriteDecoder {
    static final int BODY_BYTES_MAX = 16 << 20;

    /** Over 10,000 samples. A parsed series takes many times its size on the heap. */
    private static final int SERIES_BYTES_MAX = 256 << 10;

    private static final int SERIES_TAG = 1 << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
    private static final int METADATA_TAG = 3 << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
    private static final List<String> TYPES =
            List.of("unknown", "counter", "gauge", "histogram", "gaugehistogram", "summary", "info", "stateset");

    private RemoteWriteDecoder() {}

    /** Throws {@link IOException} for a malformed request. */
    static void read(byte[] compressed, SampleSink sink) throws IOException, StorageException {
        Optional<LabelMasker> masker = sink.masker();
        CodedInputStream in = CodedInputStream.newInstance(decompress(compressed));
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (tag == SERIES_TAG) {
                add(RemoteWriteSeries.parseFrom(part(in)), masker, sink);
            } else if (tag == METADATA_TAG) {
                RemoteWriteMetadata metadata = RemoteWriteMetadata.parseFrom(part(in));
                int type = metadata.getType();
                sink.describe(
                        metadata.getMetricFamilyName(),
                        TYPES.get(type >= 0 && type < TYPES.size() ? type : 0),
                        metadata.getUnit(),
                        metadata.getHelp());
            } else if (!in.skipField(tag)) {
                throw new IOException("unexpected end of a group");
            }
        }
    }

    private static byte[] decompress(byte[] compressed) throws IOException {
        int length = CodedInputStream.newInstance(compressed).readRawVarint32();
        if (length < 0 || length > BODY_BYTES_MAX) {
            throw new IOException("it has more than " + BODY_BYTES_MAX + " bytes after decompression");
        }
        byte[] body = new byte[length];
        try {
            new SnappyDecompressor().decompress(compressed, 0, compressed.length, body, 0, length);
        } catch (MalformedInputException | IllegalArgumentException malformed) {
            throw new IOException("it is not in Snappy's block format", malformed);
        }
        return body;
    }

    private static byte[] part(CodedInputStream in) throws IOException {
        int length = in.readRawVarint32();
        if (length > SERIES_BYTES_MAX) {
            throw new IOException("one series has more than " + SERIES_BYTES_MAX + " bytes");
        }
        return in.readRawBytes(length);
    }

    private static void add(RemoteWriteSeries series, Optional<LabelMasker> masker, SampleSink sink)
            throws IOException, StorageException {
        String[] pairs = new String[2 * series.getLabelsCount()];
        int withValue = 0;
        for (int i = 0; i < series.getLabelsCount(); i++) {
            pairs[2 * i] = series.getLabels(i).getName();
            pairs[2 * i + 1] = series.getLabels(i).getValue();
            withValue += pairs[2 * i + 1].isEmpty() ? 0 : 1;
        }
        Labels labels = Labels.of(pairs);
        if (labels.size() != withValue) {
            // The store refuses and reports a series with an unnamed label, and the rest of the request is kept.
            labels = labels.with("", "a label is repeated");
        } else if (masker.isPresent()) {
            String[] masked = masker.get().mask(pairs);
            labels = masked.length == pairs.length ? labels : Labels.of(masked);
        }
        for (RemoteWriteSeries.Sample sample : series.getSamplesList()) {
            sink.add(labels, sample.getTimestamp(), sample.getValue());
        }
        for (RemoteWriteSeries.Histogram histogram : series.getHistogramsList()) {
            if (Samples.isStale(histogram.getSum())) {
                sink.add(labels, histogram.getTimestamp(), Samples.STALE);
            } else {
                sink.add(labels, histogram.getTimestamp(), histogram(histogram));
            }
        }
    }

    private static Histogram histogram(RemoteWriteSeries.Histogram in) throws IOException {
        return new Histogram(
                        in.getSchema(),
                        in.getCountInt() + in.getCountFloat(),
                        in.getSum(),
                        in.getZeroThreshold(),
                        in.getZeroCountInt() + in.getZeroCountFloat(),
                        buckets(in.getPositiveSpansList(), in.getPositiveDeltasList(), in.getPositiveCountsList()),
                        buckets(in.getNegativeSpansList(), in.getNegativeDeltasList(), in.getNegativeCountsList()),
                        List.copyOf(in.getCustomValuesList()),
                        in.getResetHint() == 3
                                ? Histogram.Hint.GAUGE
                                : in.getResetHint() == 1 ? Histogram.Hint.RESET : Histogram.Hint.UNKNOWN)
                .withSupportedSchema();
    }

    private static Buckets buckets(List<RemoteWriteSeries.Span> spans, List<Long> deltas, List<Double> counts)
            throws IOException {
        if (spans.stream()
                                .mapToLong(span -> Integer.toUnsignedLong(span.getLength()))
                                .sum()
                        != Math.max(deltas.size(), counts.size())
                || (!deltas.isEmpty() && !counts.isEmpty())) {
            throw new IOException("a histogram's spans do not match its buckets");
        }
        Buckets.Builder buckets = new Buckets.Builder();
        long index = 0;
        long count = 0;
        int position = 0;
        for (int i = 0; i < spans.size(); i++) {
            index += spans.get(i).getOffset();
            if (Math.abs(index) >= 1 << 30 || (i > 0 && spans.get(i).getOffset() < 0)) {
                throw new IOException("a histogram's spans are out of order or range");
            }
            for (int left = spans.get(i).getLength(); left > 0; left--, position++) {
                count += deltas.isEmpty() ? 0 : deltas.get(position);
                buckets.add((int) index++, deltas.isEmpty() ? counts.get(position) : (double) count);
            }
        }
        return buckets.build();
    }
}
