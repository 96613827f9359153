package io.gossamer.control.raft.voter;

import io.gossamer.control.raft.ConsensusSetup;
import io.gossamer.control.raft.PeerCalls;
import io.gossamer.control.raft.ratis.RatisDivision;
import io.gossamer.control.raft.ratis.RatisDivision.Peer;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.NodeId;
import io.gossamer.model.Tally;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has a follower stand for election once the mesh has concluded that the Raft leader is gone, instead of waiting for Raft's own
 * timeout.
 *
 * <p>Raft alone needs one to two election timeouts, and as many again when two followers stand at once and split the vote. So its
 * timeouts could not be longer than a second or two, and each voter had to hear and answer a heartbeat twice a second.
 *
 * <p>Whoever has the longest log stands first, of equals the first by peer id; the others only if nobody leads by their turn. A leader
 * often dies while it tells of a decision, and who has not got that one is not elected (Ongaro's thesis §3.6.1): its try would only raise the
 * term, after which Ratis lets nobody stand before a whole timeout. So the voters ask each other first, and nobody stands before a
 * majority has said that its log is no longer than the asker's. On the control thread.
 */
public final class Succession {
    private static final Logger LOG = LoggerFactory.getLogger(Succession.class);

    /**
     * Longer than the voters may be apart in seeing that the leader is gone: by a heartbeat that one of them still got, or by the way of
     * the news. Two that stand at once split the vote, and then nobody leads before Raft's own timeout.
     */
    private static final long TURN_NANOS = 1_000_000_000L;

    /** Voters that are well answer within milliseconds; of whoever does not, nothing is known, and it is asked again. */
    private static final long ASKED_NANOS = 300_000_000L;

    private static final long ASKED_AGAIN_NANOS = 500_000_000L;

    private final ConsensusSetup setup;
    private final VoterSeat seat;
    private final PeerCalls peers;
    private final Tally tally;
    private Optional<Long> vacantSinceNanos = Optional.empty();
    private long askedNanos;
    private long stoodInTerm = -1;

    /** How long the others' logs are, by peer id, as far as they have said so; a new map for each vacancy. */
    private Map<String, Long> logs = new ConcurrentHashMap<>();

    public Succession(ConsensusSetup setup, VoterSeat seat, PeerCalls peers, Tally tally) {
        this.setup = setup;
        this.seat = seat;
        this.peers = peers;
        this.tally = tally;
    }

    /** At each change of the membership, and a few times a second while {@link #isOpen}. */
    public void check() {
        Optional<RatisDivision.Status> vacant = seat.status().filter(this::isVacant);
        if (vacant.isEmpty()) {
            vacantSinceNanos = Optional.empty();
            return;
        }
        long nowNanos = setup.clock().monotonicNanos();
        SortedSet<String> others = alive(vacant.get());
        others.remove(seat.peerId());
        if (vacantSinceNanos.isEmpty()) {
            vacantSinceNanos = Optional.of(nowNanos);
            logs = new ConcurrentHashMap<>();
            ask(others, nowNanos);
        }
        long waitedNanos = nowNanos - vacantSinceNanos.get();
        boolean isTold = logs.keySet().containsAll(others) || waitedNanos >= ASKED_NANOS;
        if (!logs.keySet().containsAll(others) && nowNanos - askedNanos >= ASKED_AGAIN_NANOS) {
            ask(others, nowNanos);
        }
        long ownLog = seat.division().map(RatisDivision::lastIndex).orElse(0L);
        long term = vacant.get().term();
        boolean mayStand = isTold
                && term != stoodInTerm
                && isElectable(vacant.get().voters().size(), ownLog, logs);
        if (mayStand && waitedNanos >= turn(seat.peerId(), ownLog, others, logs) * TURN_NANOS) {
            boolean stands = seat.division().map(RatisDivision::stand).orElse(false);
            if (stands) {
                stoodInTerm = term;
                tally.count("successions");
                LOG.info("Starting an election: the leader is unreachable");
            }
        }
    }

    /** Is the leader gone, and its successor not yet known here? */
    public boolean isOpen() {
        return vacantSinceNanos.isPresent();
    }

    /**
     * Both must say so: gossip, and Raft itself, to which two heartbeats in a row did not come. Who sees no majority alive is cut off: its
     * calls for votes would only raise the term, and depose the others' leader when it is back.
     */
    private boolean isVacant(RatisDivision.Status status) {
        long silentMillis = status.leaderSilentMillis().orElse(0L);
        return status.role().equals("FOLLOWER")
                && status.isVoter(seat.peerId())
                && silentMillis > setup.config().electionTimeoutMin().toMillis()
                && status.leader()
                        .flatMap(this::memberOf)
                        .filter(leader -> !leader.state().isCounted())
                        .isPresent()
                && 2 * alive(status).size() > status.voters().size();
    }

    private void ask(SortedSet<String> others, long nowNanos) {
        askedNanos = nowNanos;
        Map<String, Long> answers = logs;
        for (String peerId : others) {
            RaftHome.nodeOf(peerId)
                    .ifPresent(node -> peers.header(node).thenAccept(header -> answers.put(peerId, header.logIndex())));
        }
    }

    /** Would a majority vote for this one? */
    static boolean isElectable(int voters, long ownLog, Map<String, Long> logs) {
        long votes = 1 + logs.values().stream().filter(log -> log <= ownLog).count();
        return 2 * votes > voters;
    }

    /** How many of the others come before this voter; whoever has not said how long its log is has one as long as this one's. */
    static long turn(String self, long ownLog, SortedSet<String> others, Map<String, Long> logs) {
        return others.stream()
                .filter(other -> {
                    long log = logs.getOrDefault(other, ownLog);
                    return log > ownLog || log == ownLog && other.compareTo(self) < 0;
                })
                .count();
    }

    private TreeSet<String> alive(RatisDivision.Status status) {
        TreeSet<String> alive = new TreeSet<>();
        for (Peer voter : status.voters()) {
            memberOf(voter.id())
                    .filter(member -> member.state() == MemberState.ALIVE)
                    .ifPresent(member -> alive.add(voter.id()));
        }
        return alive;
    }

    private Optional<Member> memberOf(String peerId) {
        Optional<NodeId> node = RaftHome.nodeOf(peerId);
        return node.flatMap(setup.membership().get()::member);
    }
}
