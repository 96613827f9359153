package io.gossamer.metrics.copy;

import com.google.protobuf.ByteString;
import io.gossamer.core.time.TimeRange;
import io.gossamer.history.hosts.HostSampleFeed;
import io.gossamer.metrics.builtin.HostSource;
import io.gossamer.metrics.scrape.SelfScraper;
import io.gossamer.metrics.series.LocalSeries;
import io.gossamer.mirror.Copy;
import io.gossamer.mirror.Feed;
import io.gossamer.mirror.PageStore;
import io.gossamer.mirror.Pages;
import io.gossamer.promql.model.SeriesSource;
import io.gossamer.proto.BackupPage;
import io.gossamer.proto.CopyPage;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.series.SampleBatch;
import io.gossamer.storage.series.SeriesCopy;
import io.gossamer.storage.series.SeriesStore;
import io.gossamer.time.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Copies the series store. Adoption merges a copy into this node's store, together with the host's samples as gauges. */
public record SeriesFeed(LocalSeries series, Clock clock) implements Feed {
    static final String NAME = "series";

    /** Host samples are read at full resolution for ranges of up to a day. */
    private static final long ADOPTED_AT_ONCE_MILLIS = Duration.ofHours(12).toMillis();

    private record Store(SeriesCopy copy) implements PageStore {
        @Override
        public ByteString cursor() throws StorageException {
            return copy.cursor();
        }

        @Override
        public void append(CopyPage page) throws StorageException {
            copy.apply(Pages.unpack(page.getData()), page.getNext());
        }

        @Override
        public boolean shrink() throws StorageException {
            return copy.shrink();
        }

        @Override
        public void close() {
            copy.close();
        }
    }

    /** Empty if the origin had no series, or they have been adopted. */
    public static Optional<SeriesCopy> stored(Copy copy) throws StorageException {
        return copy.isAdopted() ? Optional.empty() : copy.store(NAME).map(store -> ((Store) store).copy());
    }

    static SeriesSource hostSeries(Copy copy, Clock clock) {
        return new HostSource(
                () -> SelfScraper.labels(copy.origin().getName(), copy.origin().getZone()),
                clock,
                (range, step) -> HostSampleFeed.samples(copy, range, step));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public CopyPage.Builder read(ByteString cursor) {
        return series.ifUsed(store -> store.changes(cursor))
                .flatMap(page -> page)
                .map(page -> CopyPage.newBuilder()
                        .setData(page.data())
                        .setNext(page.next())
                        .setMore(page.more()))
                .orElseGet(() -> CopyPage.newBuilder().setDiverged(!cursor.isEmpty()));
    }

    @Override
    public PageStore open(Path directory, Clock time) throws StorageException {
        return new Store(new SeriesCopy(directory, time));
    }

    @Override
    public void adopt(Copy copy) throws StorageException {
        Optional<SeriesCopy> stored = stored(copy);
        if (stored.isPresent()) {
            SeriesStore source = stored.get().readable();
            ByteString cursor = ByteString.EMPTY;
            do {
                BackupPage page = source.page(cursor);
                series.open().restore(page);
                cursor = page.getNextCursor();
            } while (!cursor.isEmpty());
        }
        Optional<TimeRange> sampled = HostSampleFeed.span(copy);
        if (sampled.isPresent()) {
            adoptHostSeries(copy, sampled.get());
        }
        series.ifUsed(store -> store).ifPresent(SeriesStore::sync);
    }

    private void adoptHostSeries(Copy copy, TimeRange range) throws StorageException {
        long first = Math.max(
                range.startMillis(),
                range.endMillis() - series.config().limits().retention().toMillis());
        for (long from = first; from <= range.endMillis(); from += ADOPTED_AT_ONCE_MILLIS) {
            SampleBatch batch = new SampleBatch();
            hostSeries(copy, clock).select(List.of(), from, from + ADOPTED_AT_ONCE_MILLIS - 1, (labels, samples) -> {
                String[] pairs = labels.toArray();
                for (int i = 0; i < samples.size(); i++) {
                    batch.add(pairs, samples.time(i), samples.value(i));
                }
            });
            series.open().merge(batch);
        }
    }

    @Override
    public boolean outlivesAdoption() {
        return false;
    }
}
