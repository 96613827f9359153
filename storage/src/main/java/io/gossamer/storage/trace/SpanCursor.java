package io.gossamer.storage.trace;

import io.gossamer.storage.trace.internal.Needle;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The spans of one segment as {@link SpanView}s. It loads only the parts that are asked for, and resolves an attribute key once. */
final class SpanCursor implements SpanView, Segment.Source {
    private static final int SHARED_ORIGINS_MAX = 1_024;
    private static final int SHARED_ORIGIN_BYTES_MAX = 4_096;

    private final SegmentRef ref;
    private final String node;
    private final Map<Long, Origin> sharedOrigins;
    private final @Nullable ByteBuffer[] parts = new ByteBuffer[Part.COMMON + 1];
    private final Segment row;
    private final Map<String, AttributeColumn> columns = new HashMap<>();
    private final Map<String, @Nullable AnyValue[]> resourceColumns = new HashMap<>();
    private final List<Origin> origins = new ArrayList<>();
    private @Nullable BitSet candidates;
    private String lastKey = "";
    private @Nullable AttributeColumn lastColumn;
    private Span details = Span.getDefaultInstance();
    private int detailsRow = -1;

    /** @param sharedOrigins decoded origins by hash, which consecutive segments mostly have in common */
    SpanCursor(SegmentRef ref, String node, Map<Long, Origin> sharedOrigins) throws IOException {
        this.ref = ref;
        this.node = node;
        this.sharedOrigins = sharedOrigins;
        row = new Segment(this);
    }

    @Override
    public ByteBuffer seekPoints() throws IOException {
        return ref.source().seekPoints();
    }

    @Override
    public ByteBuffer load(int part) throws IOException {
        ByteBuffer loaded = parts[part];
        if (loaded == null) {
            loaded = part == Part.COMMON && (!ref.sealed() || ref.info().spans < CommonAttributes.ROWS_MIN)
                    ? ByteBuffer.allocate(0)
                    : ref.source().load(part);
            parts[part] = loaded;
        }
        return loaded;
    }

    /**
     * Leaves out rows that cannot have an attribute with one of these texts. If the key may be elsewhere than in a span's own attributes,
     * none is left out.
     */
    void require(String key, List<String> texts, boolean nested) throws IOException {
        Needle name = new Needle(key, false, false, false);
        if (name.length() == 0
                || key.equals("error")
                || key.equals(Attributes.SERVICE_NAME)
                || mayContain(Part.ORIGINS, name)
                || (nested && mayContain(Part.DETAILS, name))) {
            return;
        }
        BitSet possible = column(key).rowsThatMayEqual(texts);
        if (candidates != null) {
            possible.and(candidates);
        }
        candidates = possible;
    }

    private boolean mayContain(int part, Needle text) throws IOException {
        ByteBuffer bytes = load(part);
        int end = bytes.arrayOffset() + bytes.limit();
        return text.find(bytes.array(), bytes.arrayOffset() + bytes.position(), end) < end;
    }

    void forEach(long from, long to, SpanScan.Visitor visitor) throws IOException {
        BitSet wanted = candidates;
        int end = wanted == null ? Integer.MAX_VALUE : wanted.length();
        while (row.row() + 1 < end && row.next()) {
            if ((wanted == null || wanted.get(row.row()))
                    && !row.isLog()
                    && row.startNanos() >= from
                    && row.startNanos() < to) {
                visitor.visit(this);
            }
        }
    }

    private AttributeColumn column(String key) throws IOException {
        AttributeColumn column = columns.get(key);
        if (column == null) {
            column = new AttributeColumn(key, this, ref.info().rows());
            columns.put(key, column);
        }
        return column;
    }

    @Override
    public @Nullable AnyValue attribute(String key) {
        try {
            if (lastColumn == null || !key.equals(lastKey)) {
                if (key.isEmpty()) {
                    return Attributes.find(attributes(), key);
                }
                lastColumn = column(key);
                lastKey = key;
            }
            return lastColumn.value(row.row());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public @Nullable AnyValue resourceAttribute(String key) {
        @Nullable AnyValue[] column = resourceColumns.get(key);
        if (column == null) {
            column = new AnyValue[origins().size()];
            for (int i = 0; i < column.length; i++) {
                column[i] = Attributes.find(origins.get(i).resource().getAttributesList(), key);
            }
            resourceColumns.put(key, column);
        }
        return column[row.shape().origin()];
    }

    @Override
    public Origin origin() {
        return origins().get(row.shape().origin());
    }

    private List<Origin> origins() {
        if (origins.isEmpty()) {
            try {
                for (ByteSource in = new ByteSource(load(Part.ORIGINS)); in.hasMore(); ) {
                    origins.add(decode(in.copy(in.varint32())).withNode(in.string()));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return origins;
    }

    private Origin decode(byte[] bytes) throws IOException {
        long hash = Hashes.of(bytes);
        Origin origin = sharedOrigins.get(hash);
        if (origin == null) {
            origin = OriginCache.decode(bytes, 0, bytes.length);
            if (sharedOrigins.size() == SHARED_ORIGINS_MAX) {
                sharedOrigins.clear();
            }
            if (bytes.length <= SHARED_ORIGIN_BYTES_MAX) {
                sharedOrigins.put(hash, origin);
            }
        }
        return origin;
    }

    @Override
    public List<KeyValue> attributes() {
        try {
            return row.details().attributes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Span details() {
        if (detailsRow != row.row()) {
            try {
                details = Span.parseFrom(row.details().remainder());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            detailsRow = row.row();
        }
        return details;
    }

    @Override
    public String node() {
        return origin().node().isEmpty() ? node : origin().node();
    }

    @Override
    public TraceId traceId() {
        return row.traceId();
    }

    @Override
    public long spanId() {
        return row.spanId();
    }

    @Override
    public long parentId() {
        return row.parentId();
    }

    @Override
    public long startNanos() {
        return row.startNanos();
    }

    @Override
    public long durationNanos() {
        return row.durationNanos();
    }

    @Override
    public boolean timed() {
        return row.timed();
    }

    @Override
    public Span.SpanKind kind() {
        return row.kind();
    }

    @Override
    public boolean shared() {
        return row.shared();
    }

    @Override
    public boolean error() {
        return row.error();
    }

    @Override
    public String service() {
        return row.service();
    }

    @Override
    public String operation() {
        return row.operation();
    }

    @Override
    public String remoteService() {
        return row.remoteService();
    }
}
