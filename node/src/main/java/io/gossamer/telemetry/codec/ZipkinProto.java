package io.gossamer.telemetry.codec;

import com.google.protobuf.WireFormat;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.ByteSource;
import io.gossamer.storage.trace.EncodedAttribute;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import zipkin2.Endpoint;

/** Reads Zipkin's proto3 {@code ListOfSpans} into flat spans, leaving invalid ids to cleaning. */
public final class ZipkinProto {
    private static final int VARINT = WireFormat.WIRETYPE_VARINT;
    private static final int FIXED64 = WireFormat.WIRETYPE_FIXED64;
    private static final int BYTES = WireFormat.WIRETYPE_LENGTH_DELIMITED;
    private static final List<String> KINDS = List.of("", "CLIENT", "SERVER", "PRODUCER", "CONSUMER");

    private static final RepeatCache<Origin> ORIGINS =
            new RepeatCache<>(256, (in, budget) -> ZipkinMapper.origin(readEndpoint(in, budget)));
    private static final RepeatCache<EncodedAttribute[]> REMOTES =
            new RepeatCache<>(256, (in, budget) -> ZipkinMapper.remoteAttributes(readEndpoint(in, budget)));
    private static final RepeatCache<EncodedAttribute> TAGS = new RepeatCache<>(256, ZipkinProto::readTag);
    private static final RepeatCache<String> KEYS = new RepeatCache<>(256, (in, budget) -> in.text(in.remaining()));
    private static final RepeatCache<String> NAMES =
            new RepeatCache<>(256, (in, budget) -> in.text(in.remaining()).toLowerCase(Locale.ROOT));

    private ZipkinProto() {}

    public static void read(ByteSource in, DecodeBudget budget, SpanSlices.Sink<SpanRecord> sink)
            throws IOException, StorageException {
        while (in.hasMore()) {
            int tag = in.varint32();
            if (tag == (1 << 3 | BYTES)) {
                sink.accept(readSpan(in, budget));
            } else {
                in.skipField(tag);
            }
        }
    }

    private static SpanRecord readSpan(ByteSource in, DecodeBudget budget) throws IOException {
        budget.spend(2);
        int outer = in.enter();
        ZipkinSpanBuilder span = new ZipkinSpanBuilder();
        while (in.hasMore()) {
            int tag = in.varint32();
            switch (tag) {
                case 1 << 3 | BYTES -> span.traceId(in, in.varint32());
                case 2 << 3 | BYTES -> span.fields.parentId(in, in.varint32());
                case 3 << 3 | BYTES -> span.fields.spanId(in, in.varint32());
                case 4 << 3 | VARINT -> {
                    int kind = in.varint32();
                    span.kind(kind > 0 && kind < KINDS.size() ? KINDS.get(kind) : "");
                }
                case 5 << 3 | BYTES -> span.fields.name = NAMES.read(in, budget);
                case 6 << 3 | FIXED64 -> span.timestampMicros = in.fixed64();
                case 7 << 3 | VARINT -> span.durationMicros = in.varint();
                case 8 << 3 | BYTES -> span.origin = ORIGINS.read(in, budget);
                case 9 << 3 | BYTES -> span.remote = REMOTES.read(in, budget);
                case 10 << 3 | BYTES -> {
                    budget.spend(1);
                    readAnnotation(in, span);
                }
                case 11 << 3 | BYTES -> {
                    budget.spend(2);
                    span.tag(TAGS.read(in, budget));
                }
                case 12 << 3 | VARINT -> span.debug = in.varint() != 0;
                case 13 << 3 | VARINT -> span.shared = in.varint() != 0;
                default -> in.skipField(tag);
            }
        }
        in.leave(outer);
        return span.build();
    }

    private static void readAnnotation(ByteSource in, ZipkinSpanBuilder span) throws IOException {
        int outer = in.enter();
        long micros = 0;
        String value = "";
        while (in.hasMore()) {
            int tag = in.varint32();
            switch (tag) {
                case 1 << 3 | FIXED64 -> micros = in.fixed64();
                case 2 << 3 | BYTES -> value = in.string();
                default -> in.skipField(tag);
            }
        }
        in.leave(outer);
        span.annotation(micros, value);
    }

    private static EncodedAttribute readTag(ByteSource in, DecodeBudget budget) throws IOException {
        String key = "";
        String value = "";
        while (in.hasMore()) {
            int tag = in.varint32();
            switch (tag) {
                case 1 << 3 | BYTES -> key = KEYS.read(in, budget);
                case 2 << 3 | BYTES -> value = in.string();
                default -> in.skipField(tag);
            }
        }
        return EncodedAttribute.of(key, value);
    }

    private static Endpoint readEndpoint(ByteSource in, DecodeBudget budget) throws IOException {
        budget.spend(8);
        Endpoint.Builder endpoint = Endpoint.newBuilder();
        while (in.hasMore()) {
            int tag = in.varint32();
            switch (tag) {
                case 1 << 3 | BYTES -> endpoint.serviceName(in.string());
                case 2 << 3 | BYTES, 3 << 3 | BYTES -> endpoint.parseIp(in.copy(in.varint32()));
                case 4 << 3 | VARINT -> endpoint.port(ZipkinSpanBuilder.port(in.varint32()));
                default -> in.skipField(tag);
            }
        }
        return endpoint.build();
    }
}
