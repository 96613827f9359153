package io.gossamer.network.targets;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.TargetReach;
import io.gossamer.proto.TargetSummaryRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

class CutOffFilterTest {
    private static final long SECOND = 1_000_000_000L;

    /** The stored states of 12 windows of a target that fails in every one. */
    private static List<TargetReach> stored(IntPredicate isCutOff, IntPredicate isProbed) {
        CutOffFilter filter = new CutOffFilter();
        List<TargetSummaryRecord> rows = new ArrayList<>();
        for (int second = 0; second < 120; second++) {
            if (second % 10 == 0) {
                int probes = isProbed.test(second) ? 1 : 0;
                rows.addAll(filter.onWindow(
                        List.of(TargetSummaryRecord.newBuilder()
                                .setTarget("web")
                                .setReach(TargetReach.REACH_FAILS)
                                .setSent(probes)
                                .setLost(probes)
                                .build()),
                        second * SECOND));
            }
            rows.addAll(filter.onTick(isCutOff.test(second), second * SECOND));
        }
        return rows.stream().map(TargetSummaryRecord::getReach).toList();
    }

    @Test
    void aConnectedNodeStoresEveryFailure() {
        assertThat(stored(second -> false, second -> true)).hasSize(12).containsOnly(TargetReach.REACH_FAILS);
    }

    @Test
    void failuresAroundACutAreUnknownEvenBeforeItIsNoticed() {
        List<TargetReach> states = stored(second -> second >= 6 && second < 40, second -> true);
        assertThat(states.subList(0, 6)).containsOnly(TargetReach.REACH_UNKNOWN);
        assertThat(states.subList(6, 12)).containsOnly(TargetReach.REACH_FAILS);
    }

    @Test
    void aFailureDuringACutStaysUnknownUntilTheNextProbe() {
        assertThat(stored(second -> second < 10, second -> second == 0)).containsOnly(TargetReach.REACH_UNKNOWN);
    }
}
