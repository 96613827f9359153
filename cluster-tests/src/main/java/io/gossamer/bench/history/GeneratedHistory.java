package io.gossamer.bench.history;

import io.gossamer.core.environment.SystemClock;
import io.gossamer.core.identity.DataDirectory;
import io.gossamer.core.identity.DataDirectoryException;
import io.gossamer.core.identity.NodeKeys;
import io.gossamer.model.DelayHistogram;
import io.gossamer.model.LinkDetail;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.NodeId;
import io.gossamer.model.PathTraits;
import io.gossamer.model.ProbeCounts;
import io.gossamer.model.Quantiles;
import io.gossamer.storage.LocalStorage;
import io.gossamer.storage.archive.HistoryArchive;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.database.StorageLimits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.LongStream;

/** Writes made-up windows into the data directory of a stopped node, in the format of the previous release. */
public final class GeneratedHistory implements AutoCloseable {
    private final LocalStorage storage;
    private final Path dataDirectory;
    private final List<LinkSummary> batch = new ArrayList<>();
    private final Random random = new Random(1);

    public GeneratedHistory(Path dataDirectory) throws StorageException {
        this.dataDirectory = dataDirectory;
        storage = LocalStorage.open(
                dataDirectory.resolve("history"),
                new StorageLimits(Duration.ofDays(3650), Duration.ofMinutes(1), 0, Duration.ofHours(1), 1 << 20),
                new SystemClock());
    }

    /** Creates a node's identity ahead of its first start. */
    public static NodeId identity(Path dataDirectory) throws DataDirectoryException {
        try (DataDirectory directory = DataDirectory.open(dataDirectory)) {
            return NodeKeys.loadOrCreate(directory).id();
        }
    }

    /** Adds a window of ten probes, whose round trips are log-normal around a median. The link is down if all are lost. */
    public LinkSummary add(LinkId link, long startMillis, int lengthMillis, int lost, double medianMillis)
            throws StorageException {
        long[] rtt = LongStream.generate(() -> (long) (medianMillis * 1e6 * Math.exp(0.1 * random.nextGaussian())))
                .limit(10 - lost)
                .sorted()
                .toArray();
        LinkDetail none = LinkDetail.NONE;
        LinkSummary window = new LinkSummary(
                link,
                1,
                new LinkSummary.Window(startMillis, lengthMillis),
                new ProbeCounts(10, rtt.length, lost, OptionalInt.empty(), OptionalInt.empty(), 0, 0, 0),
                lost == 10
                        ? Optional.empty()
                        : Optional.of(new Quantiles(
                                rtt[0],
                                rtt[(rtt.length - 1) / 2],
                                OptionalLong.empty(),
                                OptionalLong.empty(),
                                rtt[rtt.length - 1])),
                Optional.empty(),
                OptionalLong.empty(),
                lost == 10 ? LinkState.DOWN : lost > 0 ? LinkState.DEGRADED : LinkState.UP,
                startMillis,
                false,
                true,
                PathTraits.NONE,
                new LinkDetail(
                        lost,
                        none.jitterNanos(),
                        none.oneWay(),
                        none.path(),
                        none.reordering(),
                        DelayHistogram.of(rtt, rtt.length),
                        false));
        batch.add(window);
        if (batch.size() == 1000) {
            storage.history().append(batch);
            batch.clear();
        }
        return window;
    }

    public HistoryArchive openArchive() throws StorageException {
        return HistoryArchive.open(dataDirectory.resolve("archive"), storage, new SystemClock());
    }

    @Override
    public void close() throws StorageException {
        try (storage) {
            storage.history().append(batch);
        }
    }
}
