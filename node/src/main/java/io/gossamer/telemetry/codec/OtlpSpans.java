package io.gossamer.telemetry.codec;

import com.google.protobuf.WireFormat;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.ByteSource;
import io.gossamer.storage.trace.EncodedAttribute;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.SpanRecord;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Reads an OTLP protobuf trace request into flat spans. Only the fields that have columns are decoded here; the rest go to the generated code. */
public final class OtlpSpans {
    private static final int VARINT = WireFormat.WIRETYPE_VARINT;
    private static final int FIXED64 = WireFormat.WIRETYPE_FIXED64;
    private static final int BYTES = WireFormat.WIRETYPE_LENGTH_DELIMITED;
    private static final int RESOURCE_SPANS = TracesData.RESOURCE_SPANS_FIELD_NUMBER << 3 | BYTES;
    private static final int SCOPE_SPANS = ResourceSpans.SCOPE_SPANS_FIELD_NUMBER << 3 | BYTES;
    private static final int SPANS = ScopeSpans.SPANS_FIELD_NUMBER << 3 | BYTES;
    private static final int STRING_VALUE = AnyValue.STRING_VALUE_FIELD_NUMBER << 3 | BYTES;
    private static final int INT_VALUE = AnyValue.INT_VALUE_FIELD_NUMBER << 3 | VARINT;
    /** The nesting level of a span in a request. */
    private static final int SPAN_DEPTH = 3;

    private static final RepeatCache<String> NAMES = new RepeatCache<>(256, (in, budget) -> in.text(in.remaining()));
    private static final RepeatCache<EncodedAttribute> ATTRIBUTES = new RepeatCache<>(256, OtlpSpans::readAttribute);
    /** Usually just flags and a status. */
    private static final RepeatCache<Span> RESTS = new RepeatCache<>(
            32,
            (in, budget) -> OtlpProto.read(in.view(), Span.newBuilder(), budget, SPAN_DEPTH)
                    .build());

    private static final RepeatCache<Sender> SENDERS = new RepeatCache<>(64, 4_096, OtlpSpans::readSender);

    /** A resource, which a process repeats in every request, and the origins of its scopes. */
    private record Sender(ResourceSpans resource, RepeatCache<Origin> origins) {}

    private final ByteSource in;
    private final DecodeBudget budget;
    private final SpanFields span = new SpanFields();
    private final SpanSlices.Sink<SpanRecord> sink;
    /** The fields of the current message that are left to the generated code. */
    private byte[] others = new byte[256];

    private int othersSize;

    private OtlpSpans(ByteSource in, DecodeBudget budget, SpanSlices.Sink<SpanRecord> sink) {
        this.in = in;
        this.budget = budget;
        this.sink = sink;
    }

    public static void read(ByteSource in, DecodeBudget budget, SpanSlices.Sink<SpanRecord> sink)
            throws IOException, StorageException {
        OtlpSpans reader = new OtlpSpans(in, budget, sink);
        while (reader.skipTo(RESOURCE_SPANS)) {
            reader.readResource();
        }
    }

    private void readResource() throws IOException, StorageException {
        int outer = in.enter();
        ByteSource fields = fieldsExcept(SCOPE_SPANS);
        // The elements of a large request are counted whether or not they are cached.
        Sender sender = budget.isLimited() ? readSender(fields, budget) : SENDERS.decode(fields, budget);
        ResourceSpans resource = sender.resource();
        while (skipTo(SCOPE_SPANS)) {
            budget.spendScopes(resource.getResource(), resource.getSchemaUrl(), 1);
            readScope(sender);
        }
        in.leave(outer);
    }

    private static Sender readSender(ByteSource in, DecodeBudget budget) throws IOException {
        ResourceSpans resource = OtlpProto.read(in.view(), ResourceSpans.newBuilder(), budget, SPAN_DEPTH - 2)
                .build();
        return new Sender(resource, new RepeatCache<>(16, 128, (fields, scopeBudget) -> {
            ScopeSpans.Builder scope =
                    OtlpProto.read(fields.view(), ScopeSpans.newBuilder(), scopeBudget, SPAN_DEPTH - 1);
            return Otlp.origin(resource.getResource(), resource.getSchemaUrl(), scope.getScope(), scope.getSchemaUrl());
        }));
    }

    private void readScope(Sender sender) throws IOException, StorageException {
        int outer = in.enter();
        Origin origin = sender.origins().decode(fieldsExcept(SPANS), budget);
        while (skipTo(SPANS)) {
            sink.accept(readSpan(origin));
        }
        in.leave(outer);
    }

    private boolean skipTo(int wanted) throws IOException {
        while (in.hasMore()) {
            int tag = in.varint32();
            if (tag == wanted) {
                return true;
            }
            in.skipField(tag);
        }
        return false;
    }

    /** Looks ahead, because a resource or scope may follow its spans. */
    private ByteSource fieldsExcept(int unwanted) throws IOException {
        othersSize = 0;
        for (ByteSource ahead = new ByteSource(in.view()); ahead.hasMore(); ) {
            int start = ahead.position();
            int tag = ahead.varint32();
            ahead.skipField(tag);
            if (tag != unwanted) {
                addOther(start, ahead.position() - start);
            }
        }
        return new ByteSource(others, 0, othersSize);
    }

    private void addOther(int start, int length) {
        if (length > others.length - othersSize) {
            others = Arrays.copyOf(others, Math.max(2 * others.length, othersSize + length));
        }
        System.arraycopy(in.array(), start, others, othersSize, length);
        othersSize += length;
    }

    private SpanRecord readSpan(Origin origin) throws IOException {
        budget.spend(1);
        int outer = in.enter();
        span.clear();
        othersSize = 0;
        while (in.hasMore()) {
            int start = in.position();
            int tag = in.varint32();
            switch (tag) {
                case Span.TRACE_ID_FIELD_NUMBER << 3 | BYTES -> span.traceId(in, in.varint32(), false);
                case Span.SPAN_ID_FIELD_NUMBER << 3 | BYTES -> span.spanId(in, in.varint32());
                case Span.PARENT_SPAN_ID_FIELD_NUMBER << 3 | BYTES -> span.parentId(in, in.varint32());
                case Span.NAME_FIELD_NUMBER << 3 | BYTES -> span.name = NAMES.read(in, budget);
                case Span.KIND_FIELD_NUMBER << 3 | VARINT -> span.kind = in.varint32();
                case Span.START_TIME_UNIX_NANO_FIELD_NUMBER << 3 | FIXED64 -> span.startNanos = in.fixed64();
                case Span.END_TIME_UNIX_NANO_FIELD_NUMBER << 3 | FIXED64 -> span.endNanos = in.fixed64();
                case Span.ATTRIBUTES_FIELD_NUMBER << 3 | BYTES -> {
                    budget.spend(2);
                    span.add(ATTRIBUTES.read(in, budget));
                }
                default -> {
                    in.skipField(tag);
                    addOther(start, in.position() - start);
                }
            }
        }
        in.leave(outer);

        return span.build(origin, RESTS.decode(new ByteSource(others, 0, othersSize), budget));
    }

    /** Recognises a key followed by a string or an integer and nothing else. */
    private static EncodedAttribute readAttribute(ByteSource in, DecodeBudget budget) throws IOException {
        int start = in.position();
        int length = in.remaining();
        if (isNext(in, KeyValue.KEY_FIELD_NUMBER)) {
            String key = NAMES.read(in, budget);
            int tag = isLast(in, KeyValue.VALUE_FIELD_NUMBER) && in.hasMore() ? in.varint32() : 0;
            if (tag == STRING_VALUE && in.varint32() == in.remaining()) {
                return EncodedAttribute.of(key, in.text(in.remaining()));
            }
            if (tag == INT_VALUE) {
                long value = in.varint();
                if (!in.hasMore()) {
                    return EncodedAttribute.of(key, value);
                }
            }
        }
        ByteBuffer whole = ByteBuffer.wrap(in.array(), start, length);
        return EncodedAttribute.of(OtlpProto.read(whole, KeyValue.newBuilder(), budget, SPAN_DEPTH + 1)
                .build());
    }

    private static boolean isNext(ByteSource in, int field) throws IOException {
        return in.hasMore() && in.varint32() == (field << 3 | BYTES);
    }

    private static boolean isLast(ByteSource in, int field) throws IOException {
        return isNext(in, field) && in.varint32() == in.remaining();
    }
}
