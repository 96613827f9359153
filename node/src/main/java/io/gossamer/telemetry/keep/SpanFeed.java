package io.gossamer.telemetry.keep;

import com.google.protobuf.ByteString;
import io.gossamer.mirror.Copy;
import io.gossamer.mirror.Feed;
import io.gossamer.proto.CopyPage;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.Tier;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.telemetry.ingest.StoreHolder;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Copies all recent spans. The cursor is a position in the store, and is empty while spans are not copied.
 *
 * @param everythingFor their retention, if they are copied
 */
public record SpanFeed(StoreHolder stores, Supplier<Optional<Duration>> everythingFor) implements Feed {
    static final String NAME = "spans";
    private static final int PAGE_RECORDS = 2048;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public CopyPage.Builder read(ByteString cursor) throws StorageException {
        Optional<Duration> retention = everythingFor.get();
        if (retention.isEmpty() || !stores.isUsed()) {
            return CopyPage.newBuilder()
                    .setReplaces(retention.isEmpty())
                    .setNext(retention.isEmpty() ? ByteString.EMPTY : cursor);
        }
        TraceStore store = stores.get();
        long position = cursor.isEmpty() ? 0 : Long.parseLong(cursor.toStringUtf8());
        long waiting = store.remaining(Tier.RECENT, position);
        TraceStore.Page page = Positions.read(store, Tier.RECENT, position, PAGE_RECORDS);
        return CopyPage.newBuilder()
                .setNext(ByteString.copyFromUtf8(Long.toString(page.next())))
                .setMore(page.next() != position && waiting > page.records().size())
                .setKeepMillis(retention.get().toMillis())
                .setData(TracesData.newBuilder()
                        .addAllResourceSpans(Otlp.resourceSpans(Otlp.only(SpanRecord.class, page.records())))
                        .build()
                        .toByteString());
    }

    @Override
    public void adopt(Copy copy) throws StorageException {
        if (!copy.origin().getHandedOver()) {
            copy.read(NAME, TracesData.parser(), 0, page -> {
                stores.get()
                        .appendSpans(Otlp.spans(page.getResourceSpansList()).stream()
                                .map(span ->
                                        new SpanRecord(CopiedTelemetry.attributed(span.origin(), copy), span.span()))
                                .toList());
                return true;
            });
        }
    }

    @Override
    public boolean outlivesAdoption() {
        return false;
    }
}
