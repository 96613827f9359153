package io.gossamer.aggregate.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.ByteString;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.NodeId;
import io.gossamer.model.ProbeCounts;
import io.gossamer.model.Quantiles;
import io.gossamer.model.Tally;
import io.gossamer.proto.HealthyLinksRecord;
import io.gossamer.proto.LossDetailRecord;
import io.gossamer.wire.summary.SummaryCodec;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A voter that is sent compact reports must know what one that is sent every link in full knows. */
class HealthyLinksTest {
    private static final NodeId ORIGIN = new NodeId(0, 1);
    private static final long START = 1_700_000_000_000L;
    private static final long WINDOW_NANOS = 10_000_000_000L;
    private static final LinkJudge.RttThreshold THRESHOLD = new LinkJudge.RttThreshold(2, 5_000_000);

    private static LinkSummary summary(int peer, int window, int lost, long p50) {
        Optional<Quantiles> delays =
                Optional.of(new Quantiles(p50 / 2, p50, OptionalLong.empty(), OptionalLong.empty(), 2 * p50));
        OptionalInt forward = lost > 0 ? OptionalInt.of(lost) : OptionalInt.empty();
        OptionalInt reverse = lost > 0 ? OptionalInt.of(0) : OptionalInt.empty();
        return new LinkSummary(
                new LinkId(ORIGIN, new NodeId(peer + 1, 0)),
                7,
                new LinkSummary.Window(START + window * 10_000L, 10_000),
                new ProbeCounts(10, 10 - lost, lost, forward, reverse, 0, 0, 0),
                delays,
                delays,
                OptionalLong.of(1_000_000),
                LinkState.UP,
                START,
                false,
                true);
    }

    private static List<LinkSummary> healthy() {
        return IntStream.range(0, 32)
                .mapToObj(peer -> summary(peer, 0, 0, 1_000_000))
                .toList();
    }

    @Test
    void compactReportsGiveTheSameEvidenceAsFullOnes() {
        Random random = new Random(1);
        LinkMatrix full = new LinkMatrix(new Tally("full"));
        LinkMatrix compact = new LinkMatrix(new Tally("compact"));
        LinkJudge judge = new LinkJudge();
        for (int window = 0; window < 200; window++) {
            int number = window;
            long now = window * WINDOW_NANOS;
            List<LinkSummary> links = IntStream.range(0, 16)
                    .mapToObj(peer -> summary(
                            peer,
                            number,
                            random.nextInt(30) == 0 ? 2 : 0,
                            random.nextInt(30) == 0 ? 9_000_000 : 1_000_000))
                    .toList();
            full.accept(ORIGIN, 7, links, false, now);
            LinkJudge.Report report = judge.judge(links, THRESHOLD, 1);
            compact.accept(ORIGIN, 7, report.detailed(), false, now);
            compact.acceptHealthy(ORIGIN, 7, HealthyLinks.decode(ORIGIN, report.healthy()), now);

            assertThat(compact.evidence(now)).as("window %d", window).isEqualTo(full.evidence(now));
            for (LinkSummary link : links) {
                assertThat(((Cell.Fresh) compact.cell(link.link(), now))
                                .latest()
                                .summary())
                        .isEqualTo(((Cell.Fresh) full.cell(link.link(), now))
                                .latest()
                                .summary());
            }
        }
    }

    @Test
    void aWindowThatLostOnlyExtraProbesIsSentInFullAndAtOnce() throws Exception {
        LinkSummary lossy = SummaryCodec.decode(SummaryCodec.encode(summary(0, 0, 0, 1_000_000)).toBuilder()
                .setLossDetail(LossDetailRecord.newBuilder().setExtraSent(50).setExtraLostReverse(3))
                .build());

        LinkJudge.Report report = new LinkJudge().judge(List.of(lossy), THRESHOLD, 0);

        assertThat(report.detailed()).containsExactly(lossy);
        assertThat(report.urgent()).isTrue();
    }

    @Test
    void aHealthyLinkTakesLessThanHalfTheBytes() {
        int inFull = healthy().stream()
                .mapToInt(summary -> SummaryCodec.encode(summary).getSerializedSize())
                .sum();

        assertThat(new LinkJudge().judge(healthy(), THRESHOLD, 0).healthy().getSerializedSize())
                .isLessThan(inFull / 2);
    }

    @Test
    void malformedTablesAreRefused() {
        HealthyLinksRecord valid =
                new LinkJudge().judge(healthy(), THRESHOLD, 0).healthy();
        for (HealthyLinksRecord.Builder malformed : List.of(
                valid.toBuilder().setColumns(3),
                valid.toBuilder().addValues(1),
                valid.toBuilder().setValues(0, 1_000_000),
                valid.toBuilder().setWindowMillis(0),
                valid.toBuilder().addClasses(64),
                valid.toBuilder().setPeers(ByteString.copyFrom(new byte[32 * NodeId.BYTES])))) {
            assertThatIllegalArgumentException().isThrownBy(() -> HealthyLinks.decode(ORIGIN, malformed.build()));
        }
        assertThatIllegalArgumentException().isThrownBy(() -> HealthyLinks.decode(new NodeId(1, 0), valid));
    }
}
