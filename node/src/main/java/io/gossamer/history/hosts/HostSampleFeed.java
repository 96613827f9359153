package io.gossamer.history.hosts;

import com.google.protobuf.ByteString;
import io.gossamer.core.time.TimeRange;
import io.gossamer.mirror.Copy;
import io.gossamer.mirror.Feed;
import io.gossamer.proto.CopyPage;
import io.gossamer.proto.HostHistoryReply;
import io.gossamer.proto.HostSample;
import io.gossamer.storage.database.StorageException;
import io.gossamer.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Copies this host's samples. The cursor is the start of the last one. */
public final class HostSampleFeed implements Feed {
    private static final String NAME = "host";
    private static final long PAGE_MILLIS = Duration.ofHours(3).toMillis();

    /** How far the origin's clock may be ahead of the holder's. */
    private static final long SKEW_MILLIS = Duration.ofHours(1).toMillis();

    private final HostLog log;
    private final Clock clock;
    private final Duration retention;

    HostSampleFeed(HostLog log, Clock clock, Duration retention) {
        this.log = log;
        this.clock = clock;
        this.retention = retention;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public CopyPage.Builder read(ByteString cursor) throws StorageException {
        long now = clock.wallMillis();
        long sent = cursor.isEmpty() ? 0 : Long.parseLong(cursor.toStringUtf8());
        // The clock may have been set back.
        long last = sent > now ? now - 3 * HostLog.PERIOD_MILLIS : Math.max(sent, now - retention.toMillis());
        CopyPage.Builder page = CopyPage.newBuilder().setNext(cursor).setKeepMillis(retention.toMillis());
        for (long from = last; from < now; from += PAGE_MILLIS) {
            List<HostSample> samples = log
                    .read(TimeRange.ofMillis(from, Math.min(now, from + PAGE_MILLIS)), HostLog.PERIOD_MILLIS, true)
                    .stream()
                    .filter(sample -> HostSamples.startMillis(sample) > last)
                    .toList();
            if (!samples.isEmpty()) {
                return page.setData(HostHistoryReply.newBuilder()
                                .addAllSamples(samples)
                                .build()
                                .toByteString())
                        .setNext(ByteString.copyFromUtf8(
                                Long.toString(HostSamples.startMillis(samples.get(samples.size() - 1)))))
                        .setMore(from + PAGE_MILLIS < now);
            }
        }
        return page;
    }

    /** The copied samples that overlap the range, oldest first, merged into steps if those are longer than 10 s. */
    public static List<HostSample> samples(Copy copy, TimeRange range, long stepMillis) throws StorageException {
        return samples(copy, range, stepMillis, false);
    }

    static List<HostSample> samples(Copy copy, TimeRange range, long stepMillis, boolean programs)
            throws StorageException {
        TreeMap<Long, HostSample> steps = new TreeMap<>();
        copy.read(NAME, HostHistoryReply.parser(), range.startMillis() - SKEW_MILLIS, page -> {
            page.getSamplesList().forEach(sample -> HostLog.addToStep(steps, sample, range, stepMillis, programs));
            return true;
        });
        return List.copyOf(steps.values());
    }

    /** The time from the first copied sample to the last, by the origin's clock. */
    public static Optional<TimeRange> span(Copy copy) throws StorageException {
        List<HostSample> oldest = new ArrayList<>();
        copy.read(NAME, HostHistoryReply.parser(), 0, page -> !oldest.addAll(page.getSamplesList()));
        return copy.newest(NAME, HostHistoryReply.parser())
                .filter(page -> page.getSamplesCount() > 0 && !oldest.isEmpty())
                .map(page -> TimeRange.ofMillis(
                        HostSamples.startMillis(oldest.get(0)),
                        HostSamples.endMillis(page.getSamples(page.getSamplesCount() - 1))));
    }
}
