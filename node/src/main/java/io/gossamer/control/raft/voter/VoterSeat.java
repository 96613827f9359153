package io.gossamer.control.raft.voter;

import io.gossamer.control.raft.AppliedState;
import io.gossamer.control.raft.ConsensusSetup;
import io.gossamer.control.raft.GroupHeader;
import io.gossamer.control.raft.GroupKey;
import io.gossamer.control.raft.ratis.IdleCandidate;
import io.gossamer.control.raft.ratis.LogLimits;
import io.gossamer.control.raft.ratis.RaftMeta;
import io.gossamer.control.raft.ratis.RatisDivision;
import io.gossamer.control.raft.ratis.RatisDivision.Peer;
import io.gossamer.control.raft.ratis.RatisSettings;
import io.gossamer.control.raft.ratis.UnreadableLog;
import io.gossamer.control.raft.voter.RaftHome.StoredGroup;
import io.gossamer.model.NodeProfile.RaftSeat;
import io.gossamer.model.RaftView;
import io.gossamer.model.Tally;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's place among the voters, while it has one: starts, watches, rebuilds and gives up its Raft server.
 *
 * <p>A division that closed itself (disk error, long pause, voted out) is rebuilt, since Ratis never does; a log that
 * cannot be read is moved aside, and this node comes back as a new peer that gets its data from the leader.
 *
 * <p>Everything that changes runs on the control thread; what only reads may be called by any.
 */
public final class VoterSeat {
    private static final Logger LOG = LoggerFactory.getLogger(VoterSeat.class);
    private static final long RETRY_NANOS_MIN = 1_000_000_000L;
    /** Of a disk that has space again nobody is told. */
    private static final long RETRY_NANOS_MAX = 8_000_000_000L;

    private final ConsensusSetup setup;
    private final LogLimits limits;
    private final int port;
    private final RaftHome home;
    private final AppliedState applied;
    private final Tally tally;
    private final Runnable changed;
    private final Seed seed;
    private final VoterConnections connections;
    private final VoterAddresses addresses;
    private final IdleCandidate idleCandidate = new IdleCandidate();

    private volatile Optional<StoredGroup> stored = Optional.empty();
    private volatile Optional<RatisDivision> division = Optional.empty();
    private volatile String problem = "";
    private long retryNanos = RETRY_NANOS_MIN;
    private long retryAtNanos;
    private long startedNanos;
    private long termSeen;

    private final TermNotes termNotes;
    private volatile boolean wasVoter;
    private Optional<Long> invitedNanos = Optional.empty();

    public VoterSeat(
            ConsensusSetup setup,
            LogLimits limits,
            int port,
            RaftHome home,
            AppliedState applied,
            Tally tally,
            Runnable changed) {
        this.setup = setup;
        this.limits = limits;
        this.port = port;
        this.home = home;
        this.applied = applied;
        this.tally = tally;
        this.changed = changed;
        this.seed = new Seed(home, changed);
        this.termNotes = new TermNotes(home);
        this.connections = new VoterConnections(setup, tally);
        this.addresses = new VoterAddresses(setup);
    }

    public Optional<GroupKey> key() {
        return stored.map(StoredGroup::key);
    }

    public Optional<RatisDivision> division() {
        return division;
    }

    public String problem() {
        return problem;
    }

    public String peerId() {
        return home.peerId();
    }

    public Peer self() {
        return new Peer(home.peerId(), address());
    }

    public String address() {
        io.gossamer.model.Endpoint advertised = setup.advertisedRaft().get();
        return (advertised.port() == 0 ? advertised.withPort(port) : advertised).toString();
    }

    public Optional<RatisDivision.Status> status() {
        return division.filter(RatisDivision::isAlive).map(RatisDivision::status);
    }

    /** What this voter says of the group; empty while it is none, or has a group to seed first. */
    public Optional<GroupHeader> header() {
        if (seed.isPending()) {
            return Optional.empty();
        }
        return status().filter(status -> status.isVoter(home.peerId())).map(status -> {
            List<RaftView.Voter> voters = new ArrayList<>();
            for (Peer voter : status.voters()) {
                RaftHome.nodeOf(voter.id())
                        .ifPresent(node -> voters.add(new RaftView.Voter(node, voter.id(), voter.address())));
            }
            GroupKey key = key().orElseThrow();
            return new GroupHeader(
                    key.groupId(),
                    key.epoch(),
                    applied.index(),
                    status.term(),
                    status.leader().flatMap(RaftHome::nodeOf),
                    List.copyOf(voters),
                    hasQuorum(status),
                    division.map(RatisDivision::lastIndex).orElse(0L));
        });
    }

    private boolean hasQuorum(RatisDivision.Status status) {
        long freshMillis = 2 * setup.config().electionTimeoutMax().toMillis();
        return Quorum.isSeen(status, home.peerId(), setup.membership().get(), freshMillis);
    }

    /** In the group's own list of voters; a prepared node is not yet. */
    public boolean isVoter() {
        return division.filter(RatisDivision::isAlive)
                .map(running -> running.isVoter(home.peerId()))
                .orElse(false);
    }

    public Optional<RaftSeat> published() {
        return isVoter() ? key().map(key -> new RaftSeat(key.groupId(), key.epoch(), home.peerId())) : Optional.empty();
    }

    /** How long this server has been up, in or out of the group. */
    public long upNanos() {
        return setup.clock().monotonicNanos() - startedNanos;
    }

    /** Was this server ever among the voters since it was started? */
    public boolean wasVoter() {
        return wasVoter;
    }

    /** A leader is about to add this peer again, with the log that it still has. */
    void invite() {
        invitedNanos = Optional.of(setup.clock().monotonicNanos());
    }

    boolean wasInvitedSince(long nanos) {
        return invitedNanos.filter(at -> at - nanos >= 0).isPresent();
    }

    /** Goes on with the group whose log is on the disk, if there is one. */
    public void resume() throws IOException {
        stored = home.group();
        if (stored.isPresent()) {
            start(stored.get());
        }
    }

    /** Takes part in founding a group; the same call after a crash goes on with it. */
    public void found(GroupKey key, List<Peer> firstVoters) throws IOException {
        StoredGroup group = new StoredGroup(key, firstVoters, false);
        home.storeGroup(group);
        stored = Optional.of(group);
        setup.hooks().meshFounded(key.meshId(), firstVoters.size() == 1 && isAlone());
        start(group);
    }

    private boolean isAlone() {
        return setup.membership().get().members().stream()
                .allMatch(member -> member.id().equals(setup.self()));
    }

    /** Waits, with an empty group, until a leader adds this node. */
    public void prepare(GroupKey key) throws IOException {
        StoredGroup group = new StoredGroup(key, List.of(), false);
        home.storeGroup(group);
        stored = Optional.of(group);
        start(group);
    }

    private void start(StoredGroup group) throws IOException {
        Map<String, String> newer = addresses.ofGossip(group.key());
        List<Peer> firstVoters = new ArrayList<>();
        for (Peer voter : group.firstVoters()) {
            firstVoters.add(new Peer(voter.id(), newer.getOrDefault(voter.id(), voter.address())));
        }
        List<Peer> elsewhere = new ArrayList<>();
        newer.forEach((id, address) -> elsewhere.add(new Peer(id, address)));

        RatisSettings settings = new RatisSettings(
                home.peerId(),
                setup.bindHost(),
                port,
                home.logDir(),
                setup.config().electionTimeoutMin(),
                setup.config().electionTimeoutMax(),
                limits,
                setup.security());
        RaftMeta.mend(home.logDir().resolve(group.key().uuid().toString()), termNotes.reached(termSeen));
        seed.look(group.key());
        applied.enter(group.key().groupId());
        RatisDivision started = RatisDivision.start(
                settings,
                group.key().uuid(),
                firstVoters,
                elsewhere,
                !home.hasLog(group.key()),
                new StateSink(applied, group.key(), changed, tally));
        if (!group.started()) {
            noteStarted(group, started);
        }
        startedNanos = setup.clock().monotonicNanos();
        addresses.dial(newer, startedNanos);
        wasVoter = false;
        problem = "";
        division = Optional.of(started);

        changed.run();
    }

    /** Whoever starts again must know that its log was there once. */
    private void noteStarted(StoredGroup group, RatisDivision running) throws IOException {
        StoredGroup now = new StoredGroup(group.key(), group.firstVoters(), true);
        try {
            home.storeGroup(now);
        } catch (IOException | RuntimeException disk) {
            running.close(); // nobody else knows of it, and it holds the port
            throw disk;
        }
        stored = Optional.of(now);
    }

    private void noteTerm(long term) {
        if (term == termSeen) {
            return;
        }
        termSeen = term;
        termNotes.put(term);
    }

    /** The watchdog: called a few times a second. */
    public void watch() {
        if (stored.isEmpty()) {
            return;
        }
        long now = setup.clock().monotonicNanos();
        boolean isIdle = idleCandidate.is(division, now);
        if (division.isPresent() && (isIdle || !division.get().isAlive())) {
            tally.count("divisions_closed");
            LOG.warn(
                    "Restarting the Raft server: {}",
                    isIdle ? "it is a candidate but is not holding elections" : "it closed unexpectedly");
            stop();
            retryAtNanos = now + retryNanos;
        } else if (division.isPresent()) {
            division.get().boundLog(applied.secretsDroppedIndex());
            noteTerm(division.get().term());
            wasVoter |= isVoter();
            division.ifPresent(running -> connections.check(running, now));
        } else if (now - retryAtNanos >= 0) {
            rebuild(now);
        }
    }

    /** Starts a closed server again without the watchdog's delay. */
    void reopen() {
        stop();
        rebuild(setup.clock().monotonicNanos());
    }

    private void rebuild(long now) {
        try {
            start(stored.get());
            tally.count("divisions_rebuilt");
            retryNanos = RETRY_NANOS_MIN;
        } catch (IOException | RuntimeException failure) {
            startFailed(failure, now);
        }
    }

    /** Moves an unreadable log aside; anything else is tried again, ever more slowly. */
    public void startFailed(Exception failure, long now) {
        tally.count("starts_failed");
        if (UnreadableLog.isCauseOf(failure)) {
            try {
                LOG.error("the Raft log cannot be read; moved to {}", home.quarantine(), failure);
                stored = Optional.empty();
                problem =
                        "this node's Raft log could not be read and was moved to raft-quarantine/: it rejoins as a new"
                                + " voter; if it was the only one: gossamer raft bootstrap";
                return;
            } catch (IOException disk) {
                failure.addSuppressed(disk);
            }
        }
        retryNanos = Math.min(RETRY_NANOS_MAX, 2 * retryNanos);
        retryAtNanos = now + retryNanos;
        String said = "the Raft server failed to start: " + failure.getMessage();
        if (!said.equals(problem)) {
            LOG.error("{}; retrying every few seconds", said, failure);
        }
        problem = said;
    }

    /** A recovered group starts from the state that its founder kept. */
    public void sow() {
        division.ifPresent(seed::sow);
    }

    public boolean isSeeding() {
        return seed.isPending();
    }

    /** Does gossip know a voter under another address than this server dials? Only a restart makes Ratis dial it. */
    boolean isOutOfDate(long nowNanos) {
        return division.isPresent()
                && stored.isPresent()
                && addresses.hasMoved(
                        stored.get().key(),
                        home.peerId(),
                        division.get().status().voters(),
                        nowNanos);
    }

    void restart() {
        tally.count("voters_moved");
        stop();
        retryAtNanos = setup.clock().monotonicNanos();
    }

    /** This node was voted out, or prepared and never added. */
    public void retire() throws IOException {
        stop();
        home.retire();
        stored = Optional.empty();
        problem = "";
        changed.run();
    }

    /** This node gives the group up for another one. */
    public void archive(String why) throws IOException {
        stop();
        home.archive(why);
        stored = Optional.empty();
        problem = "";
        changed.run();
    }

    /** The group goes on in a newer epoch, with this node alone and that state. An IOException: the old one is as it was, or a start fails. */
    public void succeed(GroupKey newer, byte[] state) throws IOException {
        stop();
        String why = stored.map(group -> "epoch-" + group.key().epoch()).orElse("observed");
        try {
            home.succeed(why, newer, address(), state);
        } catch (IOException | RuntimeException disk) {
            if (stored.isPresent()) {
                applied.forget(); // it may be ahead of what was decided; the log tells it anew
            }
            throw disk;
        }
        stored = home.group();
        setup.hooks().meshFounded(newer.meshId(), isAlone());
        start(stored.orElseThrow());
    }

    /** Another node has the seat that this one lost with its log. */
    public void forgetProblem() {
        problem = "";
    }

    /** A newer epoch has replaced this node's group, whose log is kept. */
    public void yieldTo(GroupKey newer) throws IOException {
        long own = key().orElseThrow().epoch();
        home.renounceBefore(newer);
        archive("epoch-" + own);
        LOG.warn("epoch {} has replaced epoch {}, whose log is in raft-archive/", newer.epoch(), own);
    }

    public void stop() {
        Optional<RatisDivision> running = division;

        division = Optional.empty();
        wasVoter = false;
        running.ifPresent(dying -> {
            dying.close();
            termSeen = Math.max(termSeen, dying.term());
        });
    }
}
