package io.gossamer.tracing.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import zipkin2.Endpoint;

/** Reads Zipkin's proto3 {@code ListOfSpans} straight into OTLP spans, leaving invalid ids to cleaning. */
public final class ZipkinProto {
    private static final int VARINT = WireFormat.WIRETYPE_VARINT;
    private static final int FIXED64 = WireFormat.WIRETYPE_FIXED64;
    private static final int BYTES = WireFormat.WIRETYPE_LENGTH_DELIMITED;
    private static final List<String> KINDS = List.of("", "CLIENT", "SERVER", "PRODUCER", "CONSUMER");
    private static final RepeatCache<Origin> ORIGINS = new RepeatCache<>();
    private static final RepeatCache<List<KeyValue>> REMOTES = new RepeatCache<>();
    private static final RepeatCache<KeyValue> TAGS = new RepeatCache<>();
    private static final RepeatCache<String> NAMES = new RepeatCache<>();

    private final CodedInputStream in;
    private final DecodeBudget budget = new DecodeBudget();
    private final byte[] body;

    private ZipkinProto(byte[] body) {
        in = CodedInputStream.newInstance(body);
        this.body = body;
    }

    public static List<SpanRecord> read(byte[] body) throws IOException {
        return new ZipkinProto(body).readSpans();
    }

    private List<SpanRecord> readSpans() throws IOException {
        List<SpanRecord> spans = new ArrayList<>();
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (tag == (1 << 3 | BYTES)) {
                spans.add(readSpan());
            } else {
                in.skipField(tag);
            }
        }
        return spans;
    }

    private SpanRecord readSpan() throws IOException {
        budget.spend(2);
        int outer = in.pushLimit(in.readRawVarint32());
        ZipkinSpanBuilder span = new ZipkinSpanBuilder();
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (tag) {
                case 1 << 3 | BYTES -> span.traceId(in.readBytes());
                case 2 << 3 | BYTES -> span.span.setParentSpanId(in.readBytes());
                case 3 << 3 | BYTES -> span.span.setSpanId(in.readBytes());
                case 4 << 3 | VARINT -> {
                    int kind = in.readEnum();
                    span.kind(kind > 0 && kind < KINDS.size() ? KINDS.get(kind) : "");
                }
                case 5 << 3 | BYTES -> span.span.setName(NAMES.read(body, in, this::readName));
                case 6 << 3 | FIXED64 -> span.timestampMicros = in.readFixed64();
                case 7 << 3 | VARINT -> span.durationMicros = in.readUInt64();
                case 8 << 3 | BYTES -> span.origin = ORIGINS.read(body, in, () -> ZipkinMapper.origin(readEndpoint()));
                case 9 << 3 | BYTES ->
                    span.remote = REMOTES.read(body, in, () -> ZipkinMapper.remoteAttributes(readEndpoint()));
                case 10 << 3 | BYTES -> readAnnotation(span);
                case 11 << 3 | BYTES -> {
                    budget.spend(2);
                    span.tag(TAGS.read(body, in, this::readTag));
                }
                case 12 << 3 | VARINT -> span.debug = in.readBool();
                case 13 << 3 | VARINT -> span.shared = in.readBool();
                default -> in.skipField(tag);
            }
        }
        in.popLimit(outer);
        return span.build();
    }

    private void readAnnotation(ZipkinSpanBuilder span) throws IOException {
        budget.spend(1);
        int outer = in.pushLimit(in.readRawVarint32());
        long micros = 0;
        String value = "";
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (tag) {
                case 1 << 3 | FIXED64 -> micros = in.readFixed64();
                case 2 << 3 | BYTES -> value = in.readString();
                default -> in.skipField(tag);
            }
        }
        in.popLimit(outer);
        span.annotation(micros, value);
    }

    private String readName() throws IOException {
        return new String(in.readRawBytes(in.getBytesUntilLimit()), UTF_8).toLowerCase(Locale.ROOT);
    }

    private KeyValue readTag() throws IOException {
        String key = "";
        String value = "";
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (tag) {
                case 1 << 3 | BYTES -> key = in.readString();
                case 2 << 3 | BYTES -> value = in.readString();
                default -> in.skipField(tag);
            }
        }
        return Attributes.of(key, value);
    }

    private Endpoint readEndpoint() throws IOException {
        budget.spend(8);
        Endpoint.Builder endpoint = Endpoint.newBuilder();
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (tag) {
                case 1 << 3 | BYTES -> endpoint.serviceName(in.readString());
                case 2 << 3 | BYTES, 3 << 3 | BYTES -> endpoint.parseIp(in.readByteArray());
                case 4 << 3 | VARINT -> endpoint.port(ZipkinSpanBuilder.port(in.readInt32()));
                default -> in.skipField(tag);
            }
        }
        return endpoint.build();
    }
}
