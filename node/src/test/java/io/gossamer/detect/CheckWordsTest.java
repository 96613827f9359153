package io.gossamer.detect;

import static io.gossamer.proto.CheckOutcome.CHECK_ANSWERS;
import static io.gossamer.proto.CheckOutcome.CHECK_HANGS;
import static io.gossamer.proto.CheckOutcome.CHECK_NOT_PERMITTED;
import static io.gossamer.proto.CheckOutcome.CHECK_NO_ROUTE;
import static io.gossamer.proto.CheckOutcome.CHECK_REFUSED;
import static io.gossamer.proto.CheckOutcome.CHECK_SERVES;
import static io.gossamer.proto.CheckOutcome.CHECK_SILENT;
import static io.gossamer.proto.CheckOutcome.CHECK_UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.aggregate.CheckEvidence;
import io.gossamer.aggregate.MeshPicture;
import io.gossamer.alerting.state.PaperMesh;
import io.gossamer.control.ControlView;
import io.gossamer.detect.CheckWords.Facts;
import io.gossamer.detect.node.NodeUnreachableDetector;
import io.gossamer.model.Finding;
import io.gossamer.model.MemberState;
import io.gossamer.model.NodeId;
import io.gossamer.proto.CheckAnswer;
import io.gossamer.proto.CheckOutcome;
import io.gossamer.proto.PeerCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class CheckWordsTest {
    /** What one witness found out by TCP and ICMP, and the sentence. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "CHECK_SERVES  | CHECK_ANSWERS       | its daemon answers over TCP but not over UDP: UDP is blocked (n1)",
                "CHECK_SERVES  | CHECK_SILENT        | its daemon answers over TCP but not over UDP: UDP is blocked (n1)",
                "CHECK_HANGS   | CHECK_ANSWERS       | its host accepts connections but the daemon does not respond: it hangs or is stopped (n1)",
                "CHECK_ANSWERS | CHECK_UNKNOWN       | TCP connects but UDP is not answered: UDP is blocked, or the daemon hangs (n1)",
                "CHECK_REFUSED | CHECK_ANSWERS       | its host answers ICMP but its API port refuses connections: the daemon is not running (n1)",
                "CHECK_REFUSED | CHECK_NOT_PERMITTED | its host answers but its API port refuses connections: the daemon is not running (n1)",
                "CHECK_REFUSED | CHECK_SILENT        | its host answers but its API port refuses connections: the daemon is not running (n1)",
                "CHECK_SILENT  | CHECK_ANSWERS       | its host answers ICMP, but neither TCP nor UDP: the host is up, its ports are blocked or it hangs (n1)",
                "CHECK_SILENT  | CHECK_SILENT        | no response to TCP or ICMP: host or network failure (n1)",
                "CHECK_NO_ROUTE| CHECK_NO_ROUTE      | no response to TCP or ICMP: host or network failure (n1)",
                "CHECK_SILENT  | CHECK_NOT_PERMITTED | no response to TCP, and ICMP is not permitted: host or network failure (n1)",
                "CHECK_SILENT  | CHECK_UNKNOWN       | ''",
                "CHECK_UNKNOWN | CHECK_ANSWERS       | ''",
                "CHECK_UNKNOWN | CHECK_UNKNOWN       | ''",
            })
    void oneWitnessesFactsAreOneSentence(CheckOutcome tcp, CheckOutcome icmp, String sentence) {
        assertThat(CheckWords.ofNode(List.of(new Facts("n1", tcp, icmp)))).isEqualTo(sentence);
    }

    @Test
    void witnessesWhoSayTheSameAreNamedTogetherAndTheRestCounted() {
        List<Facts> facts = new ArrayList<>();
        for (int number = 1; number <= 5; number++) {
            facts.add(new Facts("n" + number, CHECK_REFUSED, CHECK_ANSWERS));
        }
        assertThat(CheckWords.ofNode(facts)).endsWith("(n1, n2, n3 and 2 more)");
    }

    @Test
    void whoGetsNothingIsNamedBesideWhoGetsThrough() {
        assertThat(CheckWords.ofNode(List.of(
                        new Facts("n1", CHECK_SILENT, CHECK_SILENT),
                        new Facts("n2", CHECK_SERVES, CHECK_UNKNOWN),
                        new Facts("n3", CHECK_NO_ROUTE, CHECK_SILENT))))
                .isEqualTo(
                        "its daemon answers over TCP but not over UDP: UDP is blocked (n2); n1, n3 get no answer at all");
    }

    @Test
    void silenceOverALossyLinkIsNoConclusion() {
        for (CheckOutcome icmp : List.of(CHECK_SILENT, CHECK_ANSWERS, CHECK_NOT_PERMITTED)) {
            List<Facts> lossy = List.of(new Facts("n1", CHECK_SILENT, icmp));
            assertThat(CheckWords.ofNode(List.of(), lossy))
                    .isEqualTo(
                            "the cause is not known yet: checks from n1 crossed a link that was already losing packets");
            assertThat(CheckWords.ofNode(List.of(new Facts("n2", CHECK_REFUSED, CHECK_ANSWERS)), lossy))
                    .endsWith("the daemon is not running (n2)");
        }
        assertThat(CheckWords.ofNode(List.of(), List.of(new Facts("n1", CHECK_REFUSED, CHECK_SILENT))))
                .endsWith("the daemon is not running (n1)");
    }

    @Test
    void aLinkWasLossyIfItLostProbesBeforeTheWindowInWhichTheNodeDied() {
        PaperMesh mesh = new PaperMesh("n1", "n2", "n3");
        mesh.state("n3", MemberState.UNREACHABLE, "n1", "n2");
        mesh.checked("n1", "n3", CHECK_HANGS);
        Supplier<String> summary = () -> {
            MeshPicture picture = mesh.picture(mesh.id("n1"), mesh.id("n1"), ControlView.EMPTY);
            return CheckWords.with(
                            picture,
                            new NodeUnreachableDetector().detect(picture).get(0))
                    .toString();
        };
        mesh.lossyWindows = OptionalInt.of(0b1);
        mesh.loss("n1", "n3", 8, 60, null);
        assertThat(summary.get()).contains("it hangs or is stopped");
        mesh.lossyWindows = OptionalInt.of(0b101);
        mesh.loss("n1", "n3", 8, 60, null);
        assertThat(summary.get()).contains("the cause is not known yet");
    }

    @ParameterizedTest
    @EnumSource(Pair.Direction.class)
    void aLinksSummaryQuotesWholeTraceroutesOfItsFaultyDirectionsOnly(Pair.Direction direction) {
        PaperMesh mesh = new PaperMesh("n1", "n2", "n3");
        String conclusion = "the loss begins between the source and the target 10.59.0.1 (hop 1)";
        mesh.traced("n1", "n2", conclusion);
        mesh.traced("n2", "n1", conclusion);
        MeshPicture picture = mesh.picture(mesh.id("n1"), mesh.id("n1"), ControlView.EMPTY);
        Pair pair = Pair.of(mesh.link("n1", "n2"));
        Map<String, String> labels = pair.labels(picture, direction);
        Finding loss = new Finding(Rules.LINK_LOSS, pair.key(), "link", "loss", labels, List.of());

        assertThat(CheckWords.with(picture, new Detection(loss, true)).finding().summary())
                .isEqualTo("loss; %s → %s: %s", labels.get("from"), labels.get("to"), conclusion);
    }

    @Test
    void aConnectAloneNeverSaysThatTheDaemonIsWell() {
        for (CheckOutcome icmp : List.of(CHECK_UNKNOWN, CHECK_ANSWERS, CHECK_SILENT, CHECK_NOT_PERMITTED)) {
            assertThat(CheckWords.ofNode(List.of(new Facts("n1", CHECK_ANSWERS, icmp))))
                    .doesNotContain("daemon answers");
            assertThat(CheckWords.ofNode(List.of(new Facts("n1", CHECK_HANGS, icmp))))
                    .doesNotContain("UDP is blocked");
        }
    }

    @Test
    void anAnswerOfAMinuteAgoIsNoFact() {
        PeerCheck check = PeerCheck.newBuilder()
                .setTcp(CheckAnswer.newBuilder().setOutcome(CHECK_REFUSED).setAgeSeconds(40))
                .build();
        NodeId node = new NodeId(1, 1);
        assertThat(Facts.of("n1", new CheckEvidence(node, node, check, 10_000_000_000L))
                        .tcp())
                .isEqualTo(CHECK_REFUSED);
        assertThat(Facts.of("n1", new CheckEvidence(node, node, check, 30_000_000_000L))
                        .tcp())
                .isEqualTo(CHECK_UNKNOWN);
    }
}
