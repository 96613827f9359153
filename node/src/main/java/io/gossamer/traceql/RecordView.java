package io.gossamer.traceql;

import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.SpanView;
import io.gossamer.storage.trace.TraceId;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A span in memory, as conditions see it. */
public class RecordView implements SpanView {
    private final SpanRecord record;
    private final String node;

    public RecordView(SpanRecord record, String node) {
        this.record = record;
        this.node = node;
    }

    @Override
    public TraceId traceId() {
        return record.traceId();
    }

    @Override
    public long spanId() {
        return record.spanId();
    }

    @Override
    public long parentId() {
        return record.parentId();
    }

    @Override
    public long startNanos() {
        return record.startNanos();
    }

    @Override
    public long durationNanos() {
        return record.durationNanos();
    }

    @Override
    public boolean timed() {
        return record.startNanos() != 0;
    }

    @Override
    public Span.SpanKind kind() {
        return record.kind();
    }

    @Override
    public boolean shared() {
        return record.shared();
    }

    @Override
    public boolean error() {
        return record.error();
    }

    @Override
    public String service() {
        return record.service();
    }

    @Override
    public String operation() {
        return record.span().getName();
    }

    @Override
    public String remoteService() {
        return record.remoteService();
    }

    @Override
    public String node() {
        return node;
    }

    @Override
    public Origin origin() {
        return record.origin();
    }

    @Override
    public @Nullable AnyValue resourceAttribute(String key) {
        return Attributes.find(origin().resource().getAttributesList(), key);
    }

    @Override
    public @Nullable AnyValue attribute(String key) {
        return Attributes.find(attributes(), key);
    }

    @Override
    public List<KeyValue> attributes() {
        return record.span().getAttributesList();
    }

    @Override
    public Span details() {
        return record.span();
    }
}
