package io.gossamer.control.raft.voter;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class SuccessionTest {
    private static long turn(String self, long ownLog, Map<String, Long> logs) {
        return Succession.turn(self, ownLog, new TreeSet<>(List.of("a", "c")), logs);
    }

    @Test
    void ofEqualLogsTheFirstByPeerIdStandsFirst() {
        assertThat(turn("b", 11, Map.of("a", 11L, "c", 11L))).isEqualTo(1);
        assertThat(turn("b", 11, Map.of("a", 10L, "c", 11L))).isZero();
    }

    @Test
    void whoLacksTheLastDecisionComesAfterThoseThatHaveIt() {
        assertThat(turn("b", 10, Map.of("a", 11L, "c", 11L))).isEqualTo(2);
    }

    @Test
    void nobodyStandsBeforeAMajorityWouldVoteForIt() {
        assertThat(Succession.isElectable(3, 11, Map.of())).isFalse();
        assertThat(Succession.isElectable(3, 11, Map.of("a", 12L))).isFalse();
        assertThat(Succession.isElectable(3, 11, Map.of("a", 11L))).isTrue();
        assertThat(Succession.isElectable(5, 11, Map.of("a", 11L, "b", 12L, "c", 9L)))
                .isTrue();
    }

    @Test
    void whoSaysNothingCountsAsAnEqual() {
        assertThat(turn("b", 11, Map.of())).isEqualTo(1);
    }
}
