package io.gossamer.core.membership;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodePorts;
import io.gossamer.model.NodeProfile;
import io.gossamer.model.Zone;
import io.gossamer.proto.KnownMembers;
import io.gossamer.wire.Signer;
import io.gossamer.wire.record.Lifecycle;
import io.gossamer.wire.record.MemberRecord;
import io.gossamer.wire.record.RecordCodec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MemberMemoryTest {
    private static final NodeId SELF = new NodeId(9, 9);

    private static NodeProfile profile(String name) {
        return profile(name, 0);
    }

    private static NodeProfile profile(String name, long startedMillis) {
        return new NodeProfile(
                name,
                Zone.NONE,
                "10.0.0.1",
                new NodePorts(1, 2, 3, 4, 5),
                Map.of(),
                "test",
                startedMillis,
                Optional.empty());
    }

    private static MemberRecord record(String name, int key) {
        Signer signer = new Signer() {
            @Override
            public ByteString publicKey() {
                return ByteString.copyFrom(new byte[31]).concat(ByteString.copyFrom(new byte[] {(byte) key}));
            }

            @Override
            public ByteString sign(ByteString content) {
                return ByteString.copyFrom(new byte[64]);
            }
        };
        return MemberRecord.sign(signer, 1, Lifecycle.RUNNING, 1, profile(name));
    }

    /** Its record is of the boot before this one. */
    private static Member member(NodeId id, String name) {
        return member(id, name, 1L << 32);
    }

    private static Member member(NodeId id, String name, long incarnation) {
        return new Member(id, profile(name), MemberState.ALIVE, incarnation, 0, List.of(), 1);
    }

    private static MembershipView view(Member... members) {
        return new MembershipView(1, SELF, new NodeId(7, 7), List.of(members), Optional.empty(), false, 0);
    }

    private static KnownMembers known(MemberRecord... records) {
        KnownMembers.Builder known = KnownMembers.newBuilder();
        for (MemberRecord record : records) {
            known.addRecords(RecordCodec.encode(record));
        }
        return known.build();
    }

    @Test
    void onlyWhoIsKnownInNoWayIsMissed() {
        MemberRecord here = record("here", 1);
        MemberRecord reinstalled = record("reinstalled", 2);
        MemberRecord forgotten = record("forgotten", 3);
        MemberRecord away = record("away", 4);
        MembershipView view = view(member(here.id(), "here"), member(SELF, "reinstalled"));
        assertThat(MemberMemory.missing(
                        known(here, reinstalled, forgotten, away),
                        view,
                        record -> record.id().equals(forgotten.id())))
                .containsExactly(away);
    }

    /** Its host has no clock that runs without power: it says that it started in 1970. */
    @Test
    void aHostThatStartsWithALateClockKeepsNobodyFromBeingMissed() {
        MemberRecord late = record("late", 1);
        MemberRecord away = record("away", 2);
        Member self =
                new Member(SELF, profile("self", 1_700_000_000_000L), MemberState.ALIVE, 1L << 32, 0, List.of(), 1);
        MembershipView view = view(self, member(late.id(), "late"));
        assertThat(MemberMemory.missing(known(late, away), view, record -> false))
                .containsExactly(away);
    }

    @Test
    void whoHasRunOnKnowsBetterThanAnyFile() {
        MemberRecord ranOn = record("ran on", 1);
        MemberRecord left = record("left", 2);
        MembershipView view = view(member(ranOn.id(), "ran on", ranOn.incarnation() + 5));
        assertThat(MemberMemory.missing(known(ranOn, left), view, record -> false))
                .isEmpty();
    }
}
