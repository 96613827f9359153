package io.gossamer.network.targets;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.TargetStatus;
import io.gossamer.proto.TargetVerdict;
import io.gossamer.proto.TargetsReply;
import io.gossamer.proto.TargetsRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

class TargetPageTest {
    private static final List<TargetStatus> ALL = List.of(
            target("a", "db", TargetVerdict.TARGET_ANSWERS),
            target("b", "web", TargetVerdict.TARGET_UNKNOWN),
            target("c", "db", TargetVerdict.TARGET_DOWN));

    private static TargetStatus target(String name, String team, TargetVerdict verdict) {
        return TargetStatus.newBuilder()
                .setName(name)
                .putLabels("team", team)
                .setVerdict(verdict)
                .build();
    }

    private static List<String> names(TargetsRequest.Builder request) {
        return TargetPage.of(ALL, request.build()).getTargetsList().stream()
                .map(TargetStatus::getName)
                .toList();
    }

    @Test
    void withoutALimitAllKeepTheirOrder() {
        assertThat(names(TargetsRequest.newBuilder())).containsExactly("a", "b", "c");
    }

    @Test
    void pagesBeginWithTheWorst() {
        assertThat(names(TargetsRequest.newBuilder().setLimit(2))).containsExactly("c", "b");
        assertThat(names(TargetsRequest.newBuilder().setLimit(2).setOffset(2))).containsExactly("a");
        assertThat(names(TargetsRequest.newBuilder().setLimit(-1).setOffset(-1)))
                .isEmpty();
    }

    @Test
    void totalsCountAllThatMatch() {
        TargetsReply reply = TargetPage.of(
                ALL,
                TargetsRequest.newBuilder().setSearch("TEAM=db").setLimit(1).build());
        assertThat(List.of(reply.getTargetsCount(), reply.getTotal(), reply.getAnswering()))
                .containsExactly(1, 2, 1);
    }
}
