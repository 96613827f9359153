package io.gossamer.metrics.export;

import com.google.protobuf.ByteString;
import io.gossamer.config.GossamerConfig;
import io.gossamer.metrics.copy.SeriesFeed;
import io.gossamer.metrics.scrape.ScrapeConfig;
import io.gossamer.metrics.series.StoredSeries;
import io.gossamer.mirror.Copy;
import io.gossamer.mirror.Feed;
import io.gossamer.mirror.SnapshotFeed;
import io.gossamer.proto.CopyPage;
import io.gossamer.proto.UnsentSamples;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.series.SeriesCopy;
import io.gossamer.text.Escape;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the partner since when samples wait for each destination. On adoption, the partner takes them from its copy of the series.
 *
 * @param directory of the {@link AdoptedBacklog}
 * @param losses counts the backlogs that could not be taken over whole
 */
record UnsentFeed(
        Supplier<UnsentSamples> own,
        Supplier<GossamerConfig> config,
        Path directory,
        LongSupplier bytesMax,
        AtomicLong losses)
        implements Feed {
    private static final Logger LOG = LoggerFactory.getLogger(UnsentFeed.class);

    @Override
    public String name() {
        return "unsent";
    }

    @Override
    public CopyPage.Builder read(ByteString cursor) {
        return new SnapshotFeed(name(), period(), () -> Optional.of(own.get())).read(cursor);
    }

    @Override
    public void adopt(Copy copy) throws StorageException {
        Optional<SeriesCopy> stored = SeriesFeed.stored(copy);
        UnsentSamples unsent = copy.newest(name(), UnsentSamples.parser()).orElse(UnsentSamples.getDefaultInstance());
        for (Map.Entry<String, Long> since : unsent.getSinceMillisMap().entrySet()) {
            if (stored.isEmpty()
                    || !adopt(copy, new StoredSeries(stored.get().readable()), since.getKey(), since.getValue())) {
                losses.incrementAndGet();
                LOG.warn(
                        "Remote write {} lacks samples of {} from {} on, because this node has no such destination or no room for them",
                        Escape.line(since.getKey()),
                        Escape.line(copy.origin().getName()),
                        Instant.ofEpochMilli(since.getValue()));
            }
        }
    }

    /** Returns whether all the samples now wait here. */
    private boolean adopt(Copy copy, StoredSeries series, String name, long sinceMillis) throws StorageException {
        RemoteWriteConfig.Destination destination =
                config.get().section(RemoteWriteConfig.SECTION).destinations().get(name);
        if (destination == null) {
            return false;
        }
        Map<String, String> external =
                config.get().section(ScrapeConfig.SECTION).externalLabels();
        AdoptedBacklog.Source source = out -> series.select(
                List.of(),
                sinceMillis,
                Long.MAX_VALUE,
                (labels, samples) -> RemoteWriteEncoder.parts(samples)
                        .forEach(part -> RemoteWriteEncoder.series(labels, part, destination, external)
                                .ifPresent(out)));
        try {
            return new AdoptedBacklog(directory, name)
                    .add(copy.receivedMillis() + "-" + copy.id(), source, bytesMax.getAsLong());
        } catch (IOException | UncheckedIOException e) {
            throw new StorageException("cannot write to " + directory + ": " + e.getMessage(), e);
        }
    }
}
