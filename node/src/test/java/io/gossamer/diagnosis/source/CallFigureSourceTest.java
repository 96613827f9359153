package io.gossamer.diagnosis.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.CallFailures;
import io.gossamer.proto.CallParty;
import io.gossamer.proto.CallWindow;
import io.gossamer.topology.CallTotals;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.PairCalls;
import java.util.List;
import org.junit.jupiter.api.Test;

class CallFigureSourceTest {
    private final CallFigureSource source = new CallFigureSource("web1");
    private long now = 1_000_000;

    private static CallParty program(String name) {
        return CallParty.newBuilder()
                .setKind(CallParty.Kind.PROGRAM)
                .setNode("web1")
                .setProgram(name)
                .build();
    }

    private void run(int seconds, int succeeded, int failed) {
        for (int window = 0; window < seconds / 2; window++) {
            now += 2_000;
            CallWindow.Builder calls = CallWindow.newBuilder()
                    .setAtMillis(now)
                    .setDurationMillis(2_000)
                    .setWatchedShare(1);
            if (succeeded + failed > 0) {
                calls.addPairsBuilder()
                        .setCaller(program("shop"))
                        .setCallee(program("Redis"))
                        .getCountsBuilder()
                        .setSucceeded(succeeded)
                        .addFailuresBuilder()
                        .setKind(CallFailures.Kind.ERROR)
                        .setCount(failed);
            }
            source.add(calls.build());
        }
    }

    private List<PairCalls> since(long onsetMillis) {
        Facts facts = new Facts();
        source.observe(new Inquiry(onsetMillis, now), facts);
        return facts.calls();
    }

    @Test
    void thePresentBeginsAtTheOnset() {
        run(300, 10, 0);
        long onset = now;
        run(20, 4, 6);

        PairCalls pair = since(onset).getFirst();
        assertThat(pair.seconds()).isEqualTo(20);
        assertThat(pair.now().getSucceeded()).isEqualTo(40);
        assertThat(CallTotals.failed(pair.now())).isEqualTo(60);
        assertThat(pair.usual().getSucceeded() / pair.usualSeconds()).isEqualTo(5);
    }

    @Test
    void anOutageThatIsAnalysedDoesNotBecomeTheUsual() {
        run(300, 10, 0);
        long onset = now;
        for (int analysis = 0; analysis < 10; analysis++) {
            run(30, 0, 10);
            since(onset);
        }
        run(100, 10, 0);

        assertThat(CallTotals.failed(since(now - 10_000).getFirst().usual())).isZero();
    }

    @Test
    void callsThatHaveStoppedAreListedUntilTheyAreForgotten() {
        run(300, 10, 0);
        run(30, 0, 0);
        assertThat(since(now - 30_000))
                .singleElement()
                .satisfies(pair -> assertThat(pair.now().getSucceeded()).isZero());

        run(1_900, 0, 0);
        assertThat(since(now - 30_000)).isEmpty();
    }

    @Test
    void anObserverThatHasStoppedShowsNoCallsAsMissing() {
        run(300, 10, 0);
        now += 30_000;
        assertThat(since(now - 40_000)).isEmpty();
    }
}
