package io.gossamer.swim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import com.google.protobuf.ByteString;
import io.gossamer.model.NodeId;
import io.gossamer.wire.record.Notice;
import io.gossamer.wire.record.Update;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SwimPartsTest {
    private final Random random = new Random(1);

    private static final long SECOND = SimMesh.SECOND;

    @Test
    void whoHearsOthersInLessThanHalfOfThePeriodHearsPoorlyUntilItHearsAgain() {
        Hearing hearing = new Hearing(0, SECOND, true);
        assertThat(hearing.isPoor(0, 10)).as("who has just started").isFalse();
        long now = 0;
        for (int i = 0; i < 20; i++) {
            // Fifty milliseconds of every 562.
            now += 512 * SECOND / 1000;
            hearing.heard(now, Pace.STEADY);
            now += 50 * SECOND / 1000;
            hearing.heard(now, Pace.STEADY);
        }
        assertThat(hearing.isPoor(now, 10)).isTrue();
        assertThat(hearing.isPoor(now, 3))
                .as("of three others so much is enough")
                .isFalse();
        assertThat(hearing.isRestored(now, 10)).isFalse();
        for (int i = 0; i < 10; i++) {
            now += SECOND / 10;
            hearing.heard(now, Pace.STEADY);
        }
        assertThat(hearing.isRestored(now, 10)).isTrue();
        assertThat(hearing.isRestored(now, 10)).as("once").isFalse();
        assertThat(hearing.isPoor(now + SECOND * 9 / 8, 2))
                .as("no eighth of a whole period in which anything came")
                .isTrue();
        assertThat(hearing.isPoor(now + SECOND, 1))
                .as("the other one may be the dead one")
                .isFalse();
    }

    @Test
    void whoWasTakenForAStrangerIsAnsweredAsAnObserverOnceItIsOne() {
        OwnAccusers accusers = new OwnAccusers();
        NodeId accuser = new NodeId(1, 1);
        assertThat(accusers.isWorthRefuting(0, accuser, false, 20, random)).isTrue();
        assertThat(accusers.isWorthRefuting(SECOND, accuser, false, 20, random)).isFalse();
        assertThat(accusers.isWorthRefuting(SECOND, accuser, true, 20, random)).isTrue();
    }

    /** A liar could say it to each member's face, and everybody would pass on everybody's answer. */
    @Test
    void ofALargeMeshOnlySomeAnswerALoneStrangerAndAllAnswerTwo() {
        int answers = 0;
        for (int member = 0; member < 5_000; member++) {
            OwnAccusers accusers = new OwnAccusers();
            answers += accusers.isWorthRefuting(0, new NodeId(1, 1), false, 5_000, random) ? 1 : 0;
            assertThat(accusers.isWorthRefuting(0, new NodeId(2, 2), false, 5_000, random))
                    .isTrue();
        }
        assertThat(answers).isBetween(5, 50);
    }

    /**
     * Lifeguard's timeout is max(min, max - (max - min) * log(C + 1) / log(K + 1)) for C of K confirmations. With K = 7 the quotient
     * is 1/3 at C = 1 and 2/3 at C = 3; with K = 8 it is 1/2 at C = 2; with the shipped K = 2 it is 0.63093 at C = 1.
     */
    @ParameterizedTest
    @CsvSource({
        "0, 7, 3, 21, 21",
        "1, 7, 3, 21, 15",
        "3, 7, 3, 21, 9",
        "7, 7, 3, 21, 3",
        "9, 7, 3, 21, 3",
        "2, 8, 1, 11, 6",
        "1, 2, 2, 12, 5.6907",
        "0, 0, 5, 12, 5"
    })
    void suspicionFollowsTheLogarithmicCurve(int confirmations, int needed, int min, int max, double seconds) {
        assertThat(Suspicion.timeoutNanos(confirmations, needed, min * SECOND, max * SECOND) / 1e9)
                .isCloseTo(seconds, within(0.0001));
    }

    /** Who does not reach it may have said so long ago, without its hearing of it. */
    @Test
    void theSuspectMayAnswerTheWordThatIsEnough() {
        Suspicion suspicion = new Suspicion(0, 2 * SECOND, 12 * SECOND, Suspicion.ANSWER_NANOS, true);
        assertThat(suspicion.remainingNanos(5 * SECOND, 1, 2)).isPositive();
        assertThat(suspicion.remainingNanos(6 * SECOND, 2, 2)).isEqualTo(Suspicion.ANSWER_NANOS);
        assertThat(suspicion.remainingNanos(6 * SECOND + Suspicion.ANSWER_NANOS, 3, 2))
                .as("further ones give no further time")
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({"1, 10", "24, 10", "25, 15", "100, 15", "999, 15", "5000, 20"})
    void newsIsRepeatedInProportionToTheLogarithmOfTheMesh(int members, int transmits) {
        assertThat(BroadcastQueue.transmitsMax(members)).isEqualTo(transmits);
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "2, 2", "3, 2", "4, 3", "5, 3", "10, 3"})
    void aVerdictNeedsAMajorityOfTheObserversThreeAtMostAndTwoAtLeast(int eligible, int needed) {
        assertThat(Verdicts.needed(eligible)).isEqualTo(needed);
    }

    @Test
    void whoWasLateSparesItselfForTenSeconds() {
        long second = 1_000_000_000L;
        LocalHealth health = new LocalHealth(true);
        assertThat(health.isLate(5 * second)).isFalse();
        health.onLateness(5 * second);
        assertThat(health.isLate(15 * second - 1)).isTrue();
        assertThat(health.isLate(15 * second)).isFalse();
    }

    @Test
    void healthRisesWithMissingNacksAndFallsWithAnswers() {
        LocalHealth health = new LocalHealth(true);
        health.onProbeFailed(3, 3);
        assertThat(health.score()).isZero();
        health.onProbeFailed(3, 0);
        assertThat(health.score()).isEqualTo(3);
        health.onProbeFailed(0, 0);
        health.onLateness(0);
        health.onProbeFailed(3, 0);
        assertThat(health.score()).isEqualTo(LocalHealth.SCORE_MAX);
        health.onProbeAnswered();
        assertThat(health.scaled(10)).isEqualTo(70);
    }

    private static List<Update> news(int count) {
        List<Update> news = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            news.add(Notice.sign(SimKeys.signer(i), Notice.Kind.ACCUSATION, new NodeId(i, 1), new NodeId(i, 2), 3));
        }
        return news;
    }

    @Test
    void aNewerEntryAboutTheSameSubjectReplacesTheOlder() {
        BroadcastQueue queue = new BroadcastQueue();
        for (Update update : news(50)) {
            queue.offer(BroadcastQueue.Topic.DOWN, new NodeId(1, 1), List.of(update));
        }
        assertThat(queue.size()).isEqualTo(1);
    }

    @Test
    void aFloodInOneClassLeavesTheOthersTheirShare() {
        BroadcastQueue queue = new BroadcastQueue();
        news(500).forEach(update -> queue.offer(BroadcastQueue.Topic.ALIVE, update.origin(), List.of(update)));
        Update quiet = news(1).get(0);
        Notice row = Notice.sign(SimKeys.signer(9), Notice.Kind.FORGOTTEN, quiet.origin(), quiet.subject(), 9);
        queue.offer(BroadcastQueue.Topic.OTHER, row.subject(), List.of(row));
        List<Update> sent = new ArrayList<>();
        for (int packet = 0; packet < 6; packet++) {
            List<Update> into = new ArrayList<>();
            assertThat(queue.fill(into, 1000, 32, 5000, true)).isLessThanOrEqualTo(1000);
            sent.addAll(into);
        }
        assertThat(sent).contains(row);
    }

    @Test
    void anEntryGoesOutSoOftenAndNoMore() {
        BroadcastQueue queue = new BroadcastQueue();
        queue.offer(BroadcastQueue.Topic.DOWN, new NodeId(1, 1), news(1));
        int sent = 0;
        for (int packet = 0; packet < 20; packet++) {
            List<Update> into = new ArrayList<>();
            queue.fill(into, 1000, 32, 99, true);
            sent += into.size();
        }
        assertThat(sent).isEqualTo(15);
        assertThat(queue.isEmpty()).isTrue();
    }

    @Test
    void whatIsSentToOneWhoMayBeDeadIsNotCounted() {
        BroadcastQueue queue = new BroadcastQueue();
        queue.offer(BroadcastQueue.Topic.DOWN, new NodeId(1, 1), news(1));
        for (int packet = 0; packet < 20; packet++) {
            List<Update> into = new ArrayList<>();
            queue.fill(into, 1000, 32, 4, false);
            assertThat(into).hasSize(1);
        }
        int heard = 0;
        while (!queue.isEmpty()) {
            queue.fill(new ArrayList<>(), 1000, 32, 4, true);
            heard++;
        }
        assertThat(heard).isEqualTo(BroadcastQueue.transmitsMax(4));
    }

    @Test
    void manySuspectsAtOnceFreezeTheMeshAndItThaws() {
        MassSuspicionFreeze freeze = new MassSuspicionFreeze(0, 60 * SECOND, true);
        assertThat(freeze.onSuspect(SECOND, 10)).isFalse();
        assertThat(freeze.onSuspect(SECOND, 10)).isFalse();
        assertThat(freeze.onSuspect(2 * SECOND, 10)).isTrue();
        assertThat(freeze.isFrozen(61 * SECOND)).isTrue();
        assertThat(freeze.isFrozen(62 * SECOND)).isFalse();
        assertThat(freeze.thaw(62 * SECOND)).isTrue();
        assertThat(freeze.thaw(62 * SECOND)).isFalse();
        assertThat(freeze.onSuspect(80 * SECOND, 10))
                .as("the first three are long past")
                .isFalse();
    }

    @Test
    void observersAndSubjectsAreTheSameRelationSeenFromBothEnds() {
        SimMesh mesh = new SimMesh(1);
        MemberTable table = new MemberTable(10, id -> 0);
        List<MemberEntry> entries = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            SimMesh.Node node = mesh.add("n" + i);
            var record = io.gossamer.wire.record.MemberRecord.sign(
                    SimKeys.signer(i), 1, io.gossamer.wire.record.Lifecycle.RUNNING, 1, node.profile());
            entries.add(table.add(0, record, io.gossamer.model.MemberState.ALIVE));
            if (i % 7 == 0) {
                table.ring().observersOf(entries.get(0));
            }
        }
        table.setState(0, entries.get(5), io.gossamer.model.MemberState.DEAD);
        table.remove(entries.get(6), java.util.Optional.empty());
        for (MemberEntry a : entries) {
            if (a == entries.get(5) || a == entries.get(6)) {
                continue;
            }
            assertThat(table.ring().subjectsOf(a)).hasSizeBetween(5, 10).doesNotContain(a, entries.get(5));
            for (MemberEntry subject : table.ring().subjectsOf(a)) {
                assertThat(table.ring().observersOf(subject)).contains(a);
            }
        }
        assertThat(table.ring().observersOf(entries.get(5)))
                .as("also of who is not on it")
                .isNotEmpty();
    }

    @Test
    void periodsThatCannotWorkAreRefusedInWords() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SwimConfig.of(
                        Duration.ofSeconds(1),
                        Duration.ofMillis(500),
                        Duration.ofSeconds(12),
                        Duration.ofSeconds(15),
                        Duration.ofMillis(200),
                        Duration.ofSeconds(10),
                        Duration.ofHours(72)))
                .withMessageContaining("suspicion_min");
    }

    @Test
    void theWordAboutSeveralCrashesFillsSeveralPacketsAndLostAnswersDoNot() {
        BroadcastQueue queue = new BroadcastQueue();
        for (int subject = 0; subject < 20; subject++) {
            offer(queue, subject, Verdicts.ACCUSERS_ENOUGH - 1);
        }
        assertThat(queue.packetsOfCrashes()).isEqualTo(1);
        offer(queue, 0, 5);
        assertThat(queue.packetsOfCrashes()).isEqualTo(1);
        for (int subject = 1; subject < 4; subject++) {
            offer(queue, subject, 5);
        }
        assertThat(queue.packetsOfCrashes()).isEqualTo(3);
    }

    private static void offer(BroadcastQueue queue, int subject, int accusers) {
        NodeId about = new NodeId(7, subject);
        List<Update> accusations = new ArrayList<>();
        for (int accuser = 0; accuser < accusers; accuser++) {
            accusations.add(new Notice(
                    Notice.Kind.ACCUSATION, new NodeId(8, accuser), about, 1, ByteString.copyFrom(new byte[64])));
        }
        queue.offer(BroadcastQueue.Topic.DOWN, about, accusations);
    }
}
