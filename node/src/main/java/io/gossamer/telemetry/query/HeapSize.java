package io.gossamer.telemetry.query;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import io.gossamer.proto.AppLog;
import io.gossamer.proto.AppMetricSeries;
import io.gossamer.proto.LogRangePart;
import io.gossamer.proto.ShardReply;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.RecordBudget;
import io.gossamer.storage.trace.SpanRecord;
import java.io.IOException;
import java.util.List;

/** Estimates of heap use, for {@link ReadBudget}. Two encoded bytes can become a whole object, so encoded sizes are no guide. */
public final class HeapSize {
    private static final int MESSAGE_BYTES = 48;
    private static final int STRING_BYTES = 44;

    private HeapSize() {}

    public static long of(String text) {
        return STRING_BYTES + 2L * text.length();
    }

    /** The heap that parsing an encoded message would take. Allocates nothing per field. */
    public static long parsed(Descriptor type, ByteString encoded) throws IOException {
        return encoded.size() + objects(type, encoded.newCodedInput(), 0);
    }

    /** The heap of parsed spans that share their origin. */
    public static long parsed(List<SpanRecord> spans) {
        long elements = RecordBudget.elements(spans.get(0).origin());
        for (SpanRecord span : spans) {
            elements += 2 + RecordBudget.elements(span);
        }
        return encoded(spans) + elements * 2 * (MESSAGE_BYTES + STRING_BYTES);
    }

    /** About the size of the same spans in OTLP. */
    public static int encoded(List<SpanRecord> spans) {
        Origin origin = spans.get(0).origin();
        int bytes = origin.resource().getSerializedSize() + origin.scope().getSerializedSize();
        for (SpanRecord span : spans) {
            bytes += span.span().getSerializedSize();
        }
        return bytes;
    }

    private static long objects(Descriptor type, CodedInputStream in, int depth) throws IOException {
        long bytes = MESSAGE_BYTES;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            boolean delimited = WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED;
            if (delimited && field != null && field.getType() == FieldDescriptor.Type.MESSAGE && depth < 100) {
                int outer = in.pushLimit(in.readRawVarint32());
                bytes += objects(field.getMessageType(), in, depth + 1);
                in.popLimit(outer);
            } else {
                bytes += delimited || field == null ? STRING_BYTES : 0;
                in.skipField(tag);
            }
        }
        return bytes;
    }

    /** Spans are still encoded in a reply; they are charged when they are parsed. */
    static long of(ShardReply reply) {
        long entries = (long) reply.getHitsCount() + reply.getSpansPerMinuteCount() + reply.getWindowsCount();
        for (AppLog log : reply.getLogsList()) {
            entries += 4 + 2L * (log.getAttributesCount() + log.getResourceCount());
            entries += log.getExtractedCount() + log.getStreamCount() + log.getMetadataCount();
        }
        for (LogRangePart.Series series : reply.getLogRange().getSeriesList()) {
            entries += 1 + (series.getLabelsCount() + series.getCellsCount()) / 2;
        }
        for (AppMetricSeries series : reply.getMetrics().getSeriesList()) {
            entries += series.getPointsCount() + series.getAttributesCount();
        }
        return reply.getSerializedSize() * 3L / 2 + 128 * entries;
    }
}
