package io.gossamer.tracing.blame;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.gossamer.model.DelayRise;
import io.gossamer.proto.CallAttribution;
import io.gossamer.proto.HostFinding;
import io.gossamer.proto.ProbeWindow;
import io.gossamer.storage.trace.Ids;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.telemetry.spans.Placement;
import io.gossamer.telemetry.spans.SpanNode;
import io.gossamer.telemetry.spans.SpanTree;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Verdicts and clock offsets for a call at second 25, given six windows of ten probes. */
final class AttributionTest {
    private static final long MILLI = 1_000_000;
    private static final long AT = 25_000 * MILLI;

    private final List<ProbeWindow.Builder> windows = LongStream.range(0, 6)
            .mapToObj(i -> ProbeWindow.newBuilder()
                    .setStartNanos(i * 10_000 * MILLI)
                    .setEndNanos((i + 1) * 10_000 * MILLI)
                    .setSent(10)
                    .setRttNanos(MILLI)
                    .setRttMaxNanos(2 * MILLI)
                    .setBaselineNanos(MILLI))
            .collect(Collectors.toCollection(ArrayList::new));
    private String measuredBy = "a";

    private List<ProbeWindow> built() {
        return windows.stream().map(ProbeWindow.Builder::build).toList();
    }

    private String judge(long clientMillis, long serverMillis) {
        CallAttribution call = Attribution.judge(
                new RemoteCall(
                        "a",
                        "b",
                        AT,
                        clientMillis * MILLI,
                        AT,
                        serverMillis * MILLI,
                        serverMillis > 0,
                        new RemoteCall.Details("front", "back", serverMillis == 0, 0, false, "")),
                (from, to, at) -> from.equals(measuredBy) ? built() : List.of());
        assertThat(call.getServerSeconds() + call.getNetworkSeconds() + call.getOtherSeconds())
                .isCloseTo(clientMillis / 1e3, within(1e-9));
        return (call.getVerdict() + " " + call.getCause() + " " + call.getDirection()
                        + call.getShortage().getKind())
                .strip();
    }

    @Test
    void aHealthyLinkIsNeverBlamed() {
        assertThat(judge(155, 153)).isEqualTo("application server");
        assertThat(judge(400, 5)).isEqualTo("application host");
        assertThat(judge(212, 5)).isEqualTo("unknown inconclusive");
        assertThat(judge(3_000, 0)).isEqualTo("unknown inconclusive");
    }

    @Test
    void delayIsBlamedOnlyForCallsThatItExplains() {
        windows.get(2).setRttNanos(150 * MILLI).setRttMaxNanos(151 * MILLI).setRise(DelayRise.FORWARD.code());
        assertThat(judge(157, 5)).isEqualTo("network delay forward");
        assertThat(judge(460, 5)).as("with handshakes").isEqualTo("network delay forward");
        assertThat(judge(2_150, 2_000)).isEqualTo("application server");
        assertThat(judge(4_000, 5)).isEqualTo("unknown inconclusive");
        measuredBy = "b";
        assertThat(judge(157, 5)).isEqualTo("network delay reverse");
    }

    @Test
    void aDelayThatBeginsLateInTheWindowCounts() {
        windows.get(3).setRttNanos(150 * MILLI);
        assertThat(judge(157, 5)).isEqualTo("application host");
        windows.get(2).setRttMaxNanos(150 * MILLI);
        assertThat(judge(157, 5)).isEqualTo("network delay");
    }

    @Test
    void aLongLinkIsDistanceAndNoFault() {
        windows.forEach(window -> window.setRttNanos(80 * MILLI).setBaselineNanos(79 * MILLI));
        assertThat(judge(86, 5)).isEqualTo("network distance");
    }

    @Test
    void lossNeedsAStallAndProbesThatNeverCameBack() {
        windows.get(1).setLost(3).setLostReverse(3);
        assertThat(judge(212, 5)).isEqualTo("network loss reverse");
        assertThat(judge(212, 210)).isEqualTo("application server");
        windows.get(2).setSelfImpaired(true);
        assertThat(judge(412, 5)).isEqualTo("unknown inconclusive");
        windows.get(3).setLate(3);
        assertThat(judge(312, 5)).isEqualTo("application host");
    }

    @Test
    void threeMillisecondsOfDelayCountInAShortCall() {
        windows.forEach(window -> window.setRttNanos(4 * MILLI).setRttMaxNanos(4 * MILLI));
        assertThat(judge(7, 3)).isEqualTo("network delay");
        assertThat(judge(54, 50)).isEqualTo("application server");
    }

    @Test
    void lightLossIsProvedByRetransmissions() {
        windows.get(2).setTcpSegments(10_000).setTcpRetransmits(2);
        assertThat(judge(212, 5)).isEqualTo("unknown inconclusive");
        windows.get(2).setTcpSegments(100);
        assertThat(judge(212, 5)).isEqualTo("network loss");
        assertThat(judge(800, 5)).as("no retransmission timeout").isEqualTo("unknown inconclusive");
    }

    @Test
    void retransmissionsAloneDoNotTurnASlowQueryIntoLoss() {
        windows.get(2).setTcpSegments(100).setTcpRetransmits(10);
        RemoteCall query = new RemoteCall(
                "a", "b", AT, 420 * MILLI, AT, 0, false, new RemoteCall.Details("front", "db", false, 0, false, ""));
        assertThat(Attribution.judge(query, (from, to, at) -> built()).getVerdict())
                .isEqualTo("unknown");
    }

    @Test
    void aQueueThatManyProbesMeetIsCongestionAndOneSpikeIsADoubt() {
        windows.get(2).setRttMaxNanos(90 * MILLI);
        assertThat(judge(85, 5)).isEqualTo("unknown inconclusive");
        windows.forEach(window -> window.setRttMaxNanos(90 * MILLI));
        assertThat(judge(85, 5)).isEqualTo("network congestion");
        assertThat(judge(85, 84)).isEqualTo("application server");
    }

    @Test
    void hostEvidenceSplitsTheHostVerdict() {
        measuredBy = "b";
        HostFinding.Builder shortage = HostFinding.newBuilder().setNode("b").setSeverity(1);
        windows.get(2).addShortages(shortage.clone().setKind("throttling").addServices("batch"));
        assertThat(judge(100, 5)).isEqualTo("application host");
        windows.get(2).addShortages(shortage.clone().setKind("cpu"));
        assertThat(judge(100, 5)).isEqualTo("application host cpu");
        windows.get(2).addShortages(shortage.clone().setKind("listen_queue"));
        assertThat(judge(1_020, 5)).isEqualTo("application host listen_queue");
        windows.get(2).addShortages(shortage.clone().setKind("throttling").addServices("back"));
        assertThat(judge(212, 5)).isEqualTo("application host throttling");
        assertThat(judge(212, 210)).isEqualTo("application server throttling");
    }

    @Test
    void aFailedCallOverADownLinkIsAnOutage() {
        windows.get(2).setLost(10).setDown(true).clearRttNanos();
        assertThat(judge(3, 0)).isEqualTo("network down");
    }

    @Test
    void theLinkIsNotClearedBeforeItsWindowCloses() {
        windows.subList(2, 6).clear();
        assertThat(judge(157, 5)).isEqualTo("unknown unmeasured");
        windows.clear();
        assertThat(judge(157, 5)).isEqualTo("unknown unmeasured");
    }

    @Test
    void theClockBoundCoversStepsAndDrift() {
        assertThat(ClockOffset.estimate(built(), AT)).isEmpty();
        windows.forEach(window -> window.setOffsetLowNanos(-MILLI).setOffsetHighNanos(2 * MILLI));
        assertThat(ClockOffset.estimate(built(), AT)).contains(new ClockOffset(0, 2 * MILLI));
        windows.forEach(window -> window.setOffsetLowNanos(499 * MILLI).setOffsetHighNanos(501 * MILLI));
        assertThat(ClockOffset.estimate(built(), AT)).contains(new ClockOffset(500 * MILLI, MILLI));
        assertThat(ClockOffset.estimate(built(), 60_000 * MILLI)).contains(new ClockOffset(500 * MILLI, 8 * MILLI));
        windows.get(3).setOffsetLowNanos(699 * MILLI).setOffsetHighNanos(701 * MILLI);
        assertThat(ClockOffset.estimate(built(), AT)).contains(new ClockOffset(600 * MILLI, 101 * MILLI));
    }

    private static SpanNode node(long id, Span.SpanKind kind, String host, long millis) {
        Span span = Span.newBuilder()
                .setSpanId(Ids.toBytes(id))
                .setParentSpanId(Ids.toBytes(id - 1))
                .setKind(kind)
                .setStartTimeUnixNano(AT)
                .setEndTimeUnixNano(AT + millis * MILLI)
                .build();
        return SpanNode.of(new SpanRecord(Origin.of("on-" + host), span), host);
    }

    @ParameterizedTest
    @CsvSource({"a, 156, 157, network", "b, 6, 157, network", "b, 2000, 2151, application"})
    void anInternalSpanBetweenClientAndServerHidesNoLink(String host, long internal, long client, String verdict) {
        windows.get(2).setRttNanos(150 * MILLI).setRttMaxNanos(151 * MILLI);
        SpanTree tree = new SpanTree(new ArrayList<>(List.of(
                node(1, Span.SpanKind.SPAN_KIND_CLIENT, "a", client),
                node(2, Span.SpanKind.SPAN_KIND_INTERNAL, host, internal),
                node(3, Span.SpanKind.SPAN_KIND_SERVER, "b", 5))));

        RemoteCall call = RemoteCall.of(tree.root(), new Placement(address -> Optional.empty()))
                .orElseThrow();

        assertThat(Attribution.judge(call, (from, to, at) -> built()).getVerdict())
                .isEqualTo(verdict);
    }

    /** A reply of 1 MB from b. */
    private String judgeLargeReply(long clientMillis, long serverMillis) {
        RemoteCall call = new RemoteCall(
                "a",
                "b",
                AT,
                clientMillis * MILLI,
                AT,
                serverMillis * MILLI,
                true,
                new RemoteCall.Details("front", "back", false, 1_000_000, false, ""));
        CallAttribution result =
                Attribution.judge(call, (from, to, at) -> from.equals(measuredBy) ? built() : List.of());
        assertThat(result.getOtherSeconds()).isNotNegative();
        return (result.getVerdict() + " " + result.getCause() + " " + result.getDirection()).strip();
    }

    @Test
    void aMeasuredCapacityDecidesALargeReply() {
        assertThat(judgeLargeReply(850, 10)).isEqualTo("unknown capacity reverse");
        windows.forEach(window -> window.setCapacityBitsPerSecond(10e6));
        assertThat(judgeLargeReply(850, 10))
                .as("measured in the other direction")
                .isEqualTo("unknown capacity reverse");

        measuredBy = "b";
        assertThat(judgeLargeReply(850, 10)).isEqualTo("network capacity reverse");
        assertThat(judgeLargeReply(850, 800)).as("streamed").isEqualTo("network capacity reverse");
        assertThat(judgeLargeReply(9_000, 8_150)).isEqualTo("application server");
        assertThat(judgeLargeReply(30, 28)).as("compressed").isEqualTo("application server");
        windows.forEach(window -> window.setCapacityBitsPerSecond(1e9));
        assertThat(judgeLargeReply(850, 10)).isEqualTo("unknown inconclusive");
    }
}
