package io.gossamer.network.measure;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.NodeId;
import io.gossamer.network.measure.delay.ReceiveStamp;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is made of a reply, by whom its time of arrival was taken. */
class LinkMeasurementTest {
    private static final long MILLI = 1_000_000L;
    private static final long TIMEOUT = 1_000 * MILLI;
    private static final LinkId LINK = new LinkId(new NodeId(0, 1), new NodeId(0, 2));

    private final List<LinkCondition.Change> changes = new ArrayList<>();
    private final LinkMeasurement link = new LinkMeasurement(
            LINK,
            new LinkMeasurement.Settings(new LinkCondition.Limits(0.05, 1_000 * MILLI), TIMEOUT, 10 * TIMEOUT),
            100,
            0,
            changes::add);

    private String reply(int sequence, long receivedNanos, ReceiveStamp stamp, long heldNanos) {
        return link.receive(new LinkMeasurement.Arrival(
                sequence, receivedNanos, stamp, false, heldNanos, sequence, Transit.UNKNOWN, PathSigns.NONE));
    }

    private LinkSummary window() {
        return link.closeWindow(1, new LinkSummary.Window(0, 10_000), false, 60_000 * MILLI, 0);
    }

    @Test
    void theRoundTripCountsFromWhenTheProbeReallyLeft() {
        int sequence = link.send(10 * MILLI);
        link.sentAt(sequence, 12 * MILLI);
        assertThat(reply(sequence, 70 * MILLI, ReceiveStamp.KERNEL, 50 * MILLI)).isEqualTo("first");

        LinkSummary window = window();
        assertThat(window.rtt().orElseThrow().min()).isEqualTo(8 * MILLI);
        assertThat(window.kernelStamps()).isTrue();
    }

    @Test
    void aReplyWithoutATimeOfArrivalIsReceivedAndHasNoRoundTrip() {
        for (long i = 0; i < 5; i++) {
            assertThat(reply(link.send(i * 1_000 * MILLI), i * 1_000 * MILLI + 90 * MILLI, ReceiveStamp.VOID, 0))
                    .isEqualTo("first");
        }
        LinkSummary window = window();
        assertThat(window.counts().received()).isEqualTo(5);
        assertThat(window.counts().lost()).isZero();
        assertThat(window.rtt()).isEmpty();
        assertThat(window.ipdv()).isEmpty();
        assertThat(window.kernelStamps()).isFalse();
        assertThat(changes)
                .singleElement()
                .extracting(change -> change.to().name())
                .isEqualTo("UP");
    }

    @Test
    void aVoidSampleAmongOthersLeavesTheOthersAsTheyAre() {
        reply(link.send(0), 10 * MILLI, ReceiveStamp.KERNEL, 0);
        reply(link.send(1_000 * MILLI), 1_500 * MILLI, ReceiveStamp.VOID, 0);
        reply(link.send(2_000 * MILLI), 2_010 * MILLI, ReceiveStamp.KERNEL, 0);

        LinkSummary window = window();
        assertThat(window.counts().received()).isEqualTo(3);
        assertThat(window.rtt().orElseThrow().max()).isEqualTo(10 * MILLI);
        assertThat(window.ipdv()).as("no two consecutive delays").isEmpty();
        assertThat(window.kernelStamps()).isTrue();
    }

    @Test
    void oneUserStampMakesTheWindowsFiguresTheUsersOwn() {
        reply(link.send(0), 10 * MILLI, ReceiveStamp.KERNEL, 0);
        reply(link.send(1_000 * MILLI), 1_010 * MILLI, ReceiveStamp.USER, 0);

        assertThat(window().kernelStamps()).isFalse();
    }

    @Test
    void aReplyThatTheKernelSawTooLateIsLateThoughItIsReadInTime() {
        int sequence = link.send(0);
        assertThat(reply(sequence, TIMEOUT + MILLI, ReceiveStamp.KERNEL, 0)).isEqualTo("late");
        assertThat(reply(sequence, TIMEOUT + 2 * MILLI, ReceiveStamp.KERNEL, 0)).isEqualTo("duplicate");

        LinkSummary window = window();
        assertThat(window.counts().lost()).isEqualTo(1);
        assertThat(window.counts().late()).isEqualTo(1);
        assertThat(window.counts().duplicates()).isEqualTo(1);
        assertThat(window.counts().received()).isZero();
    }

    @Test
    void aReplyThatCameInTimeIsInTimeHoweverLateItIsRead() {
        int sequence = link.send(0);
        assertThat(reply(sequence, 20 * MILLI, ReceiveStamp.KERNEL, 0)).isEqualTo("first");
        link.tick(12 * TIMEOUT);

        assertThat(window().counts().lost()).isZero();
    }

    /** A probe a second, each answered when {@code answeredNanos} says, and a window each ten seconds. */
    private List<LinkSummary> windows(int seconds, LongUnaryOperator answeredNanos) {
        List<LinkSummary> windows = new ArrayList<>();
        TreeMap<Long, Integer> replies = new TreeMap<>();
        for (long now = 0; now < seconds * 1_000L * MILLI; now += 10 * MILLI) {
            while (!replies.isEmpty() && replies.firstKey() <= now) {
                Map.Entry<Long, Integer> next = replies.pollFirstEntry();
                reply(next.getValue(), next.getKey(), ReceiveStamp.KERNEL, 0);
            }
            link.tick(now);
            if (now % (1_000 * MILLI) == 0) {
                int sequence = link.send(now);
                replies.put(answeredNanos.applyAsLong(now) + sequence, sequence);
            }
            if (now % (10_000 * MILLI) == 9_990 * MILLI) {
                windows.add(link.closeWindow(1, new LinkSummary.Window(now / MILLI, 10_000), false, now, 0));
            }
        }
        return windows;
    }

    @ParameterizedTest
    @CsvSource({"1300, 0, DEGRADED", "3000, 0, DEGRADED", "12000, 10, DOWN"})
    void aLinkWhoseRoundTripJumpsOverTheTimeoutIsSeenToBeSlow(long slowMillis, int lost, LinkState state) {
        List<LinkSummary> windows = windows(180, sent -> sent + (sent < 80_000 * MILLI ? 20 : slowMillis) * MILLI);

        for (LinkSummary slow : windows.subList(10, 18)) {
            assertThat(slow.rtt().orElseThrow().p50()).isBetween(slowMillis * MILLI, slowMillis * MILLI + MILLI);
        }
        assertThat(windows.get(17).counts().lost())
                .as("where it can be waited for, its probes are no longer lost")
                .isEqualTo(lost);
        assertThat(windows.get(17).state()).isEqualTo(state);
    }

    @Test
    void aFewLateRepliesMoveNoMedianAndNoTimeout() {
        List<LinkSummary> windows =
                windows(120, sent -> sent + (sent % (20_000 * MILLI) == 3_000 * MILLI ? 2_500 : 20) * MILLI);

        LinkSummary mixed = windows.get(10);
        assertThat(mixed.counts().late()).isEqualTo(1);
        assertThat(mixed.rtt().orElseThrow().max()).isGreaterThanOrEqualTo(2_500 * MILLI);
        assertThat(mixed.rtt().orElseThrow().p50()).isLessThan(21 * MILLI);
        assertThat(mixed.state()).isEqualTo(LinkState.UP);
        assertThat(link.timeoutNanos()).isEqualTo(TIMEOUT);
    }

    @Test
    void answersThatAnOutageHeldBackMakeTheNextOneNoLonger() {
        long outage = 70_000 * MILLI;
        long end = 90_000 * MILLI;
        windows(100, sent -> sent >= outage && sent < end ? end : sent + 20 * MILLI);

        assertThat(link.timeoutNanos()).isLessThan(3 * TIMEOUT / 2);
    }

    @Test
    void aReplyThatCameAfterMinutesIsNoDelayOfTheWay() {
        int sequence = link.send(0);
        link.tick(2 * TIMEOUT);
        assertThat(reply(sequence, 61 * TIMEOUT, ReceiveStamp.KERNEL, 0)).isEqualTo("late");

        LinkSummary window = window();
        assertThat(window.counts().late()).isEqualTo(1);
        assertThat(window.rtt()).isEmpty();
    }

    @Test
    void theChangeDetectionsBaselineAppliesExceptOnANewPath() {
        link.useBaseline(20 * MILLI);
        assertThat(window().baselineRttNanos()).hasValue(20 * MILLI);

        link.forgetPath();
        link.useBaseline(20 * MILLI);
        assertThat(window().baselineRttNanos()).isEmpty();
    }
}
