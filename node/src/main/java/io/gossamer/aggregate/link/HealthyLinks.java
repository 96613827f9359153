package io.gossamer.aggregate.link;

import com.google.protobuf.ByteString;
import io.gossamer.model.DelayRise;
import io.gossamer.model.LinkDetail;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.NodeId;
import io.gossamer.model.PathClass;
import io.gossamer.model.PathTraits;
import io.gossamer.model.ProbeCounts;
import io.gossamer.model.Quantiles;
import io.gossamer.proto.HealthyLinksRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/**
 * One window of the links that their measuring node judges healthy, as a table of numbers. A voter keeps only the newest table of each
 * node and does no work per link until somebody asks for one. Immutable.
 *
 * <p>The columns are described in {@code HealthyLinksRecord}.
 */
@NullMarked
public final class HealthyLinks {
    public static final HealthyLinks NONE = new HealthyLinks(HealthyLinksRecord.getDefaultInstance());

    private static final int WINDOWS = 0;
    private static final int SENT = 1;
    private static final int RTT_MIN = 2;
    private static final int RTT_P50 = 3;
    private static final int RTT_MAX = 4;
    private static final int BASELINE = 5;
    private static final int IPDV_MIN = 6;
    private static final int IPDV_P50 = 7;
    private static final int IPDV_MAX = 8;
    private static final int UP_SECONDS = 9;
    private static final int FLAGS = 10;
    private static final int COLUMNS = 11;

    private static final int MTU_MASK = 3;
    private static final int KERNEL_STAMPS = 4;
    private static final int CLASS_SHIFT = 3;
    private static final int DSCP_MAX = 63;
    private static final int WINDOW_MILLIS_MAX = 3_600_000;

    private final LinkSummary.Window window;
    private final long[] peers;
    private final int[] values;
    private final int[] classes;

    /** A link's newest window, and how many windows in a row have been healthy. */
    public record Entry(LinkSummary summary, int windows) {}

    private HealthyLinks(HealthyLinksRecord record) {
        window = new LinkSummary.Window(record.getWindowStartUnixMillis(), record.getWindowMillis());
        peers = new long[record.getPeers().size() / Long.BYTES];
        record.getPeers().asReadOnlyByteBuffer().asLongBuffer().get(peers);
        classes = new int[record.getClassesCount()];
        Arrays.setAll(classes, record::getClasses);
        values = new int[size() * COLUMNS];
        for (int i = 0; i < values.length; i++) {
            values[i] = record.getValues(i / COLUMNS * record.getColumns() + i % COLUMNS);
        }
    }

    /** Throws IllegalArgumentException if the record is malformed or names its own origin. */
    public static HealthyLinks decode(NodeId origin, HealthyLinksRecord record) {
        int size = record.getPeers().size() / NodeId.BYTES;
        boolean valid = record.getPeers().size() % NodeId.BYTES == 0
                && size <= LinkSummary.LINKS_MAX
                && record.getColumns() >= COLUMNS
                && record.getValuesCount() == (long) size * record.getColumns()
                && record.getWindowMillis() > 0
                && record.getWindowMillis() <= WINDOW_MILLIS_MAX
                && record.getClassesCount() <= PathClass.CLASSES_MAX
                && record.getClassesList().stream().allMatch(dscp -> dscp >= 0 && dscp <= DSCP_MAX);
        HealthyLinks links = valid ? new HealthyLinks(record) : NONE;
        for (int i = 0; valid && i < size; i++) {
            valid = (i == 0 || links.peer(i - 1).compareTo(links.peer(i)) < 0)
                    && !links.peer(i).equals(origin)
                    && links.windows(i) > 0
                    && links.windows(i) <= LinkTrack.WINDOWS
                    && links.value(i, SENT) > 0
                    && links.value(i, SENT) == PackedSummary.clip(links.value(i, SENT));
        }
        if (!valid) {
            throw new IllegalArgumentException("not a table of healthy links");
        }
        return links;
    }

    /** The entries are of one origin and window, and each has an RTT. */
    public static HealthyLinksRecord encode(LinkSummary.Window window, List<Entry> entries) {
        List<Integer> classes = entries.stream()
                .flatMap(entry -> entry.summary().traits().classes().stream())
                .map(PathClass::dscp)
                .distinct()
                .limit(PathClass.CLASSES_MAX)
                .toList();
        HealthyLinksRecord.Builder record = HealthyLinksRecord.newBuilder()
                .setWindowStartUnixMillis(window.startUnixMillis())
                .setWindowMillis(window.lengthMillis())
                .setColumns(COLUMNS)
                .addAllClasses(classes);
        ByteBuffer peers = ByteBuffer.allocate(entries.size() * NodeId.BYTES);
        List<Entry> ordered = new ArrayList<>(entries);
        ordered.sort(Comparator.comparing(entry -> entry.summary().link().to()));
        for (Entry entry : ordered) {
            peers.put(entry.summary().link().to().bytes());
            for (int value : row(entry, classes)) {
                record.addValues(value);
            }
        }
        return record.setPeers(ByteString.copyFrom(peers.array())).build();
    }

    private static int[] row(Entry entry, List<Integer> classes) {
        LinkSummary summary = entry.summary();
        int[] row = new int[COLUMNS];
        row[WINDOWS] = Math.min(LinkTrack.WINDOWS, entry.windows());
        row[SENT] = (int) PackedSummary.clip(summary.counts().sent());
        summary.rtt().ifPresent(rtt -> put(row, RTT_MIN, rtt));
        summary.ipdv().ifPresent(ipdv -> put(row, IPDV_MIN, ipdv));
        summary.baselineRttNanos().ifPresent(nanos -> row[BASELINE] = delay(nanos));
        long upSeconds = (summary.window().endUnixMillis() - summary.stateSinceUnixMillis()) / 1_000;
        row[UP_SECONDS] = (int) Math.max(0, Math.min(Integer.MAX_VALUE, upSeconds));
        row[FLAGS] = (int) PackedMtu.units(summary.traits().mtu()) | (summary.kernelStamps() ? KERNEL_STAMPS : 0);
        for (PathClass each : summary.traits().classes()) {
            int index = classes.indexOf(each.dscp());
            row[FLAGS] |= index < 0 ? 0 : 1 << (CLASS_SHIFT + index);
        }
        return row;
    }

    private static void put(int[] row, int firstColumn, Quantiles delays) {
        row[firstColumn] = delay(delays.min());
        row[firstColumn + 1] = delay(delays.p50());
        row[firstColumn + 2] = delay(delays.max());
    }

    private static int delay(long nanos) {
        return (int) (PackedSummary.units(OptionalLong.of(nanos)) + 1);
    }

    public int size() {
        return peers.length / 2;
    }

    LinkSummary.Window window() {
        return window;
    }

    NodeId peer(int index) {
        return new NodeId(peers[2 * index], peers[2 * index + 1]);
    }

    /** Negative if the link is not in the table. */
    int indexOf(NodeId peer) {
        for (int i = 0; i < peers.length; i += 2) {
            if (peers[i] == peer.high() && peers[i + 1] == peer.low()) {
                return i / 2;
            }
        }
        return -1;
    }

    int windows(int index) {
        return value(index, WINDOWS);
    }

    /** The link's window. An older one ({@code age} above 0) repeats the newest figures, which are all that is known of it. */
    LinkSummary summary(NodeId origin, long epoch, int index, int age) {
        int sent = value(index, SENT);
        return new LinkSummary(
                new LinkId(origin, peer(index)),
                epoch,
                new LinkSummary.Window(
                        window.startUnixMillis() - (long) age * window.lengthMillis(), window.lengthMillis()),
                new ProbeCounts(sent, sent, 0, OptionalInt.empty(), OptionalInt.empty(), 0, 0, 0),
                quantiles(index, RTT_MIN, RTT_P50, RTT_MAX),
                quantiles(index, IPDV_MIN, IPDV_P50, IPDV_MAX),
                nanos(index, BASELINE),
                LinkState.UP,
                window.endUnixMillis() - 1_000 * Integer.toUnsignedLong(value(index, UP_SECONDS)),
                false,
                (value(index, FLAGS) & KERNEL_STAMPS) != 0,
                traits(index),
                LinkDetail.NONE);
    }

    LinkEvidence evidence(NodeId origin, int index, long arrivedNanos) {
        int windows = windows(index);
        int recent = Math.min(windows, LinkTrack.WINDOWS / 2);
        int sent = value(index, SENT);
        int[] medians = new int[value(index, RTT_P50) == 0 ? 0 : windows];
        Arrays.fill(medians, value(index, RTT_P50) - 1);
        OptionalInt none = OptionalInt.empty();
        return new LinkEvidence(
                new LinkId(origin, peer(index)),
                Optional.of(
                        new LinkEvidence.Latest(LinkState.UP, arrivedNanos, sent, none, none, false, traits(index))),
                new LinkEvidence.Pooled(
                        windows,
                        windows * sent,
                        0,
                        none,
                        none,
                        0,
                        new LinkEvidence.Recent(recent * sent, 0, recent * window.lengthMillis())),
                new Medians(medians),
                nanos(index, BASELINE));
    }

    private PathTraits traits(int index) {
        int flags = value(index, FLAGS);
        List<PathClass> arriving = new ArrayList<>(classes.length);
        for (int i = 0; i < classes.length; i++) {
            if ((flags & (1 << (CLASS_SHIFT + i))) != 0) {
                arriving.add(new PathClass(classes[i], PathClass.Fate.ARRIVES));
            }
        }
        int mtu = flags & MTU_MASK;
        return new PathTraits(DelayRise.UNKNOWN, false, PackedMtu.of(mtu == MTU_MASK ? 0 : mtu), arriving);
    }

    private Optional<Quantiles> quantiles(int index, int min, int p50, int max) {
        OptionalLong median = nanos(index, p50);
        return median.isEmpty()
                ? Optional.empty()
                : Optional.of(new Quantiles(
                        nanos(index, min).orElse(median.getAsLong()),
                        median.getAsLong(),
                        OptionalLong.empty(),
                        OptionalLong.empty(),
                        nanos(index, max).orElse(median.getAsLong())));
    }

    private OptionalLong nanos(int index, int column) {
        int value = value(index, column);
        return value == 0 ? OptionalLong.empty() : PackedSummary.nanos(Integer.toUnsignedLong(value) - 1);
    }

    private int value(int index, int column) {
        return values[index * COLUMNS + column];
    }
}
