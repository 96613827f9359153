package io.gossamer.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.model.Tally;
import io.gossamer.proto.Command;
import io.gossamer.proto.SignOut;
import io.gossamer.proto.SignOutList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SignOutTableTest {
    private static SignOut signOut(long owner, long opened) {
        return SignOut.newBuilder()
                .setOwner(owner)
                .setSession(opened)
                .setOpenedUnixMillis(opened)
                .setExpiresUnixMillis(opened + 1_000_000)
                .build();
    }

    private static boolean isEnded(List<SignOut> table, long owner, long opened) {
        return table.stream().anyMatch(record -> SignOutTable.ends(record, owner, opened, opened));
    }

    @Test
    void aRecordEndsOneSessionAndGoesWhenThatWouldHaveExpired() {
        List<SignOut> table = SignOutTable.merge(List.of(signOut(1, 20)), List.of(signOut(1, 20)), 30);
        assertThat(table).containsExactly(signOut(1, 20));
        assertThat(isEnded(table, 1, 20)).isTrue();
        assertThat(isEnded(table, 1, 10)).isFalse();
        assertThat(SignOutTable.merge(table, List.of(), 1_000_020)).isEmpty();
    }

    @Test
    void oneOwnersFloodRevivesNoSessionAndEndsNobodyElses() {
        int last = 100 + SignOutTable.RECORDS_MAX;
        List<SignOut> flood = LongStream.rangeClosed(100, last)
                .mapToObj(opened -> signOut(2, opened))
                .toList();
        List<SignOut> table = SignOutTable.merge(List.of(signOut(1, 20)), flood, 30);

        assertThat(table).hasSize(2).contains(signOut(1, 20));
        assertThat(flood).allMatch(record -> isEnded(table, 2, record.getOpenedUnixMillis()));
        assertThat(isEnded(table, 2, last + 1)).isFalse();
        assertThat(isEnded(table, 1, 10)).isFalse();
        assertThat(SignOutTable.merge(table, flood, 30)).isEqualTo(table);
    }

    @Test
    void staysBoundedWithMoreOwnersThanRecords() {
        List<SignOut> many = LongStream.rangeClosed(1, SignOutTable.RECORDS_MAX + 1)
                .mapToObj(owner -> signOut(owner, owner))
                .toList();
        assertThat(SignOutTable.merge(List.of(), many, 0)).isEqualTo(many.subList(1, many.size()));
    }

    @Test
    void signOutsAreInSnapshots() {
        byte[] command = Command.newBuilder()
                .setVersion(ControlState.VERSION)
                .setSignOuts(SignOutList.newBuilder().addSignOuts(signOut(1, 20)))
                .build()
                .toByteArray();
        ControlState state = new ControlState(ControlLimits.SHIPPED, new Tally("control"));
        state.apply(1, command);
        ControlState restored = new ControlState(ControlLimits.SHIPPED, new Tally("control"));
        restored.restore(1, state.snapshot());

        assertThat(restored.signOuts()).containsExactly(signOut(1, 20));
    }
}
