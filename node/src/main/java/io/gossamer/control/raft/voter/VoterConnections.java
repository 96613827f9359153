package io.gossamer.control.raft.voter;

import io.gossamer.control.raft.ConsensusSetup;
import io.gossamer.control.raft.ratis.RatisDivision;
import io.gossamer.control.raft.ratis.RatisDivision.Peer;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.Tally;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes Ratis dial the voters anew that {@link Redial} names. On the control thread. */
final class VoterConnections {
    private static final Logger LOG = LoggerFactory.getLogger(VoterConnections.class);

    private final ConsensusSetup setup;
    private final Tally tally;
    private final Redial redial = new Redial();
    private final Set<String> disconnected = new HashSet<>();
    private long term = -1;
    private long termSinceNanos;

    VoterConnections(ConsensusSetup setup, Tally tally) {
        this.setup = setup;
        this.tally = tally;
    }

    void check(RatisDivision division, long nowNanos) {
        RatisDivision.Status status = division.status();
        if (status.term() != term) {
            term = status.term();
            termSinceNanos = nowNanos;
        }
        List<Redial.Voter> others = new ArrayList<>();
        for (Peer peer : status.voters()) {
            if (RaftHome.nodeOf(peer.id()).filter(setup.security()::isEvicted).isPresent()
                    && disconnected.add(peer.id())) {
                dialInBackground(
                        division, peer.id()); // The new handshake fails, so an evicted voter gets no further entries.
            }
            RaftHome.nodeOf(peer.id())
                    .filter(node -> !node.equals(setup.self()))
                    .flatMap(node -> setup.membership().get().member(node))
                    .ifPresent(member -> others.add(voter(peer, member, status, nowNanos - termSinceNanos)));
        }
        for (String peer : redial.due(nowNanos, others)) {
            LOG.info(
                    "Voter {} is back; reconnecting",
                    VoterNames.of(setup.membership().get(), peer));
            tally.count("voters_redialled");
            dialInBackground(division, peer);
        }
    }

    /** One thread a voter: a connection takes seconds to end, and the others should not wait for it. */
    private static void dialInBackground(RatisDivision division, String peer) {
        Thread dialling = new Thread(() -> dial(division, peer), "raft-redial");
        dialling.setDaemon(true);
        dialling.start();
    }

    private static Redial.Voter voter(Peer peer, Member member, RatisDivision.Status status, long termAgeNanos) {
        MemberState state = member.state();
        return new Redial.Voter(
                peer.id(),
                state == MemberState.ALIVE,
                state == MemberState.UNREACHABLE || state == MemberState.DEAD,
                Optional.ofNullable(status.followerSilentMillis().get(peer.id()))
                        .map(millis -> Redial.silence(TimeUnit.MILLISECONDS.toNanos(millis), termAgeNanos)));
    }

    private static void dial(RatisDivision division, String peer) {
        try {
            division.redial(peer);
        } catch (RuntimeException closing) {
            LOG.debug("Failed to reconnect to voter {}: {}", peer, closing.toString());
        }
    }
}
