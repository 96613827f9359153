package io.gossamer.control.raft.node;

import io.gossamer.control.raft.AppliedState;
import io.gossamer.control.raft.CapabilityGuard;
import io.gossamer.control.raft.CommandLog;
import io.gossamer.control.raft.ConsensusSetup;
import io.gossamer.control.raft.GroupKey;
import io.gossamer.control.raft.PeerCalls;
import io.gossamer.control.raft.RefusedException;
import io.gossamer.control.raft.founding.Bootstrap;
import io.gossamer.control.raft.founding.Founding;
import io.gossamer.control.raft.founding.Recovery;
import io.gossamer.control.raft.observer.ControlFeed;
import io.gossamer.control.raft.observer.ControlFollower;
import io.gossamer.control.raft.ratis.LogLimits;
import io.gossamer.control.raft.ratis.RatisDivision;
import io.gossamer.control.raft.voter.Autopilot;
import io.gossamer.control.raft.voter.Candidacy;
import io.gossamer.control.raft.voter.HandOver;
import io.gossamer.control.raft.voter.MovedVoters;
import io.gossamer.control.raft.voter.NewerEpoch;
import io.gossamer.control.raft.voter.Orphan;
import io.gossamer.control.raft.voter.RaftArchives;
import io.gossamer.control.raft.voter.RaftHome;
import io.gossamer.control.raft.voter.Resignation;
import io.gossamer.control.raft.voter.StopCheck;
import io.gossamer.control.raft.voter.Succession;
import io.gossamer.control.raft.voter.VoteQuery;
import io.gossamer.control.raft.voter.VoterManager;
import io.gossamer.control.raft.voter.VoterSeat;
import io.gossamer.core.rpc.RelayPlan;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodeProfile.RaftSeat;
import io.gossamer.model.NodeTrait;
import io.gossamer.model.RaftView;
import io.gossamer.model.Tally;
import io.grpc.BindableService;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's part in the mesh's one Raft group, whichever part that is: voter, observer, or waiting for a group.
 *
 * <p>Who founds a group: a node without {@code join}, {@code founders}, mesh and log founds a mesh of one, at once; nodes
 * named in {@code founders} found one together ({@link Founding}); a node with only {@code join} never does, unless a
 * person says {@code gossamer raft bootstrap}. A node that has a log goes on with it. One whose log was wiped is another
 * peer to Raft and waits to be added.
 *
 * <p>Two threads: {@code raft-control} decides and may wait for Ratis for seconds; {@code raft-work} appends proposals and
 * feeds observers. Every method here may be called from any thread and none blocks, except {@link #start} and {@link
 * #close}.
 */
public final class ConsensusNode implements CommandLog {
    private static final Logger LOG = LoggerFactory.getLogger(ConsensusNode.class);
    private static final long TICK_MILLIS = 250;
    /** Once nothing has changed for {@link #SETTLED_NANOS}: what Ratis or gossip says calls a tick by itself. */
    private static final long QUIET_TICK_MILLIS = 1_000;

    private static final long SETTLED_NANOS = 30_000_000_000L;
    private static final long BEAT_MILLIS = 1_500;
    /** Starting a Raft server takes a second or two; a disk that hangs takes for ever. */
    private static final long PREPARE_WAIT_MILLIS = 2_000;

    private final ConsensusSetup setup;
    private final Tally tally = new Tally("consensus");
    private final AppliedState applied;
    private final int port;
    private final ControlThread control;
    private final ScheduledExecutorService work = ControlThread.executor("raft-work");
    private final AtomicBoolean ticking = new AtomicBoolean();
    private final AtomicBoolean pushing = new AtomicBoolean();
    private final List<Consumer<Optional<RaftSeat>>> seatListeners = new CopyOnWriteArrayList<>();
    private final List<Consumer<RaftView>> viewListeners = new CopyOnWriteArrayList<>();

    private final ControlFollower follower;
    private final ControlFeed feed;
    private final ControlFeed relayFeed;
    private final Proposals proposals;
    private final ConsensusService service;
    private final RaftHome home;
    private final RaftArchives archives;
    private final VoterSeat seat;
    private final Founding founding;
    private final Autopilot autopilot;
    private final Orphan orphan;
    private final VoterManager voters;
    private final Candidacy candidacy;
    private final StopCheck stopCheck;
    private final NewerEpoch newerEpoch;
    private final Recovery recovery;
    private final Resignation resignation;
    private final Bootstrap bootstrap;
    private final Succession succession;
    private final HandOver handOver;
    private final MovedVoters movedVoters;
    private final MeshChange meshChange;
    private final ConsensusView views;
    private final ControlWatch controlWatch = new ControlWatch();
    private Optional<RaftSeat> publishedSeat = Optional.empty();
    private long viewChangedNanos;
    private volatile boolean closed;
    private volatile boolean stopping;

    public ConsensusNode(ConsensusSetup setup) {
        this(setup, LogLimits.SHIPPED);
    }

    ConsensusNode(ConsensusSetup setup, LogLimits limits) {
        this.setup = setup;
        this.viewChangedNanos = setup.clock().monotonicNanos();
        this.control = new ControlThread(tally, setup.clock());
        this.port = setup.raftPort() == 0 ? RatisDivision.freePort() : setup.raftPort();
        this.applied = new AppliedState(setup.state(), tally);
        PeerCalls peers = new PeerCalls(setup.self(), setup.channels());
        this.home = new RaftHome(setup.self(), setup.dataDir());
        this.archives = new RaftArchives(setup.dataDir(), setup.clock());
        this.seat = new VoterSeat(setup, limits, port, home, applied, tally, this::changed);
        this.follower = new ControlFollower(setup, peers, applied, tally, this::changed);
        this.feed = new ControlFeed(applied, seat::header, tally);
        this.relayFeed = new ControlFeed(applied, follower::relayHeader, tally);
        this.founding = new Founding(setup, home, seat, peers, follower::epochSeen, control::run);
        this.autopilot = new Autopilot(setup, peers, tally, this::changed);
        this.handOver = new HandOver(setup, seat, work, tally);
        this.voters = new VoterManager(setup, seat, autopilot, handOver);
        VoteQuery votes = new VoteQuery(setup, seat, peers, request -> control.ask(() -> voters.answer(request)));
        this.stopCheck = new StopCheck(setup, seat, peers, votes);
        this.orphan = new Orphan(setup, seat, peers, votes, control::run);
        this.newerEpoch = new NewerEpoch(setup, seat, peers, tally, control::run);
        this.recovery = new Recovery(setup, home, seat, follower, peers, applied);
        this.bootstrap = new Bootstrap(setup, seat, founding);
        this.candidacy = new Candidacy(setup, home, seat, follower::epochHeard);
        this.succession = new Succession(setup, seat, peers, tally);

        this.movedVoters = new MovedVoters(setup, seat, handOver);
        this.meshChange = new MeshChange(seat, candidacy, follower, archives);
        this.resignation = new Resignation(setup, seat, votes, this::view);
        this.views = new ConsensusView(setup, seat, follower, founding, applied, orphan::isVouchedFor);
        this.proposals = new Proposals(setup.self(), peers, seat::division, views::leader, work, tally);
        this.service = new ConsensusService(
                feed, relayFeed, proposals, new ControlSeats(control, candidacy, founding, voters));
        applied.onApplied(this::pushSoon);
    }

    /** Throws with a sentence for a person if the port is taken or the directory cannot be used. */
    public void start() throws IOException {
        RatisDivision.checkPort(setup.bindHost(), port);
        home.open();
        try {
            // On the control thread like everything else that changes the seat: its watchdog must not see half of it.
            control.ask(() -> {
                        begin();
                        return true;
                    })
                    .join();
        } catch (CompletionException failure) {
            throw failure.getCause() instanceof IOException io ? io : new IOException(failure.getCause());
        }
        control.repeat(() -> {
            tick();
            return isSettled() ? QUIET_TICK_MILLIS : TICK_MILLIS;
        });
        work.scheduleWithFixedDelay(this::beat, BEAT_MILLIS, BEAT_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void beat() {
        feed.beatAll();
        relayFeed.beatAll();
        if (controlWatch.look(control.busyNanos())) {
            tellView();
        }
    }

    private void begin() throws IOException {
        Optional<GroupKey> stored = home.group().map(RaftHome.StoredGroup::key);
        Optional<NodeId> mesh = setup.hooks().meshId();
        if (stored.isPresent()
                && mesh.isPresent()
                && !mesh.get().equals(stored.get().meshId())) {
            home.archive("mesh-" + stored.get().meshId()); // the crash came between gossip's word and ours
            stored = Optional.empty();
        }
        if (stored.isPresent()) {
            if (mesh.isEmpty()) {
                setup.hooks().meshFounded(stored.get().meshId(), false);
            }
            resume();
        } else if (mesh.isEmpty()
                && !setup.hasJoin()
                && !setup.hooks().hasLeft()
                && setup.config().founders().isEmpty()) {
            bootstrap.found(0);
        }
    }

    private void resume() {
        try {
            seat.resume();
        } catch (IOException | RuntimeException failure) {
            seat.startFailed(failure, setup.clock().monotonicNanos());
        }
    }

    // ---- the control thread ----------------------------------------------------------------------

    /** Something may have changed: look soon. Called on any thread, also Ratis's. */
    private void changed() {
        if (ticking.compareAndSet(false, true)) {
            control.run(this::tick);
        }
    }

    private void tick() {
        ticking.set(false);
        if (closed) {
            return;
        }
        try {
            seat.watch();
            movedVoters.check();
            seat.sow();
            followOrFound(); // first, because retiring the Raft server takes a while
            orphan.check();
            newerEpoch.check();
            succession.check();
            voters.tick();
            publish();
            if (applied.pollSecretDropped()) {
                archives.deleteAll();
            }
            archives.expire();
        } catch (IOException | RuntimeException | Error failure) {
            tally.count("ticks_failed");
            LOG.error("Consensus step failed; continuing", failure);
        }
    }

    private boolean isSettled() {
        RaftView now = views.view();
        return !succession.isOpen()
                && now.quorum()
                && now.leader().isPresent()
                && setup.clock().monotonicNanos() - viewChangedNanos > SETTLED_NANOS;
    }

    /** Why this node, as the leader, last failed to add a voter. */
    public Optional<String> promotionFailure() {
        return autopilot.lastFailure();
    }

    private boolean neverVotes() {
        return NodeTrait.NON_VOTER.isOn(setup.membership().get(), setup.self());
    }

    private static CompletableFuture<String> refuseAsNonVoter() {
        return CompletableFuture.failedFuture(
                new RefusedException(
                        "this node is configured to never vote: use another node, or unset raft.never_vote and node.ephemeral"));
    }

    private void followOrFound() {
        Optional<NodeId> mesh = setup.hooks().meshId();
        if (founding.goesOn(mesh)) {
            founding.tick();
        }
        if (seat.isVoter() || (seat.wasVoter() && seat.status().isEmpty())) {
            follower.stop();
        } else {
            follower.tick(mesh);
            if (follower.isFresh() && seat.key().isEmpty()) {
                seat.forgetProblem();
            }
        }
    }

    private void publish() {
        Optional<RaftSeat> now = seat.published();
        if (!now.equals(publishedSeat)) {
            publishedSeat = now;
            seatListeners.forEach(listener -> listener.accept(now));
        }
        if (views.refresh()) {
            viewChangedNanos = setup.clock().monotonicNanos();
            tellView();
            beatSoon();
        }
    }

    private void tellView() {
        RaftView view = view();
        viewListeners.forEach(listener -> listener.accept(view));
    }

    /** Observers send their writes to the leader that they last heard of. */
    private void beatSoon() {
        try {
            work.execute(this::beat);
        } catch (RejectedExecutionException closing) {
            tally.count("pushes_dropped", "stopping");
        }
    }

    private void pushSoon() {
        if (feed.readers() + relayFeed.readers() > 0 && pushing.compareAndSet(false, true)) {
            try {
                work.execute(() -> {
                    pushing.set(false);
                    feed.pushAll();
                    relayFeed.pushAll();
                });
            } catch (RejectedExecutionException stopping) {
                tally.count("pushes_dropped", "stopping");
            }
        }
    }

    // ---- the face -----------------------------------------------------------------------------------

    /** The Raft port that is listened on once this node is a voter. */
    public int raftPort() {
        return port;
    }

    /** In a large mesh, makes this node follow the replicated state through a relay. */
    public void useRelays(Supplier<RelayPlan> plans) {
        follower.useRelays(plans);
    }

    /** The gRPC service gossamer.v1.Consensus, for the server on 7404. */
    public BindableService service() {
        return service;
    }

    /** Told at each change of {@link #seat}, on a thread of consensus. */
    public void onSeatChanged(Consumer<Optional<RaftSeat>> listener) {
        seatListeners.add(listener);
    }

    /** Told at each change of role, leader, term or problem, on a thread of consensus. */
    public void onViewChanged(Consumer<RaftView> listener) {
        viewListeners.add(listener);
    }

    /** Gossip says that somebody is gone, or back: look at once for what follows from that. */
    public void memberGoneOrBack() {
        control.run(() -> {
            follower.hurry();
            tick();
        });
    }

    /** Gossip says that this node belongs to that mesh: an own group of one is archived, and this node observes. */
    public void meshAdopted(NodeId newMeshId) {
        control.run(() -> meshChange.adopt(newMeshId));
    }

    /** {@code gossamer raft bootstrap}: completes with a sentence; refused when any group is known. */
    public CompletableFuture<String> bootstrap() {
        if (neverVotes()) {
            return refuseAsNonVoter();
        }
        return control.ask(bootstrap::ask)
                .thenCompose(ballot -> ballot)
                .thenCompose(ballot -> control.ask(() -> bootstrap.run(ballot)));
    }

    /** {@code gossamer raft recover}: completes with a sentence; refused while a quorum answers. See {@link Recovery}. */
    public CompletableFuture<String> recover(List<NodeId> gone) {
        if (neverVotes()) {
            return refuseAsNonVoter();
        }
        return control.ask(() -> {
            NodeId mesh = setup.hooks().meshId().orElseThrow(() -> new IOException("this node has not joined a mesh"));
            views.refresh();
            return recovery.recover(mesh, gone, views.view().quorum());
        });
    }

    /** A leader gives leadership to the best of the fit followers (SIGTERM, sick leader); completes with whether it did. */
    public CompletableFuture<Boolean> handOver(String reason, Predicate<NodeId> isFit) {
        return handOver.run(reason, isFit);
    }

    /** Before a shutdown: hands over leadership, and gives this node's vote to a spare if there is one. Blocks for seconds. */
    public void prepareToStop() throws InterruptedException {
        stopping = true;
        endCandidacy();
        if (resignation.beforeStop()) {
            control.run(orphan::released);
        }
    }

    /**
     * Before {@code leave}: blocks until the group no longer counts on this node. See {@link Resignation#beforeLeave}.
     *
     * @return whether the mesh ends with this node
     */
    public boolean prepareToLeave() throws RefusedException, InterruptedException {
        endCandidacy();
        try {
            resignation.beforeLeave();
            return resignation.isLastMember();
        } catch (RefusedException refused) {
            if (!stopping) {
                candidacy.resume();
            }
            throw refused;
        }
    }

    /** Also waits for a promotion that the control thread is accepting just now. */
    private void endCandidacy() {
        candidacy.end();
        control.ask(() -> true)
                .exceptionally(busy -> false)
                .completeOnTimeout(false, PREPARE_WAIT_MILLIS, TimeUnit.MILLISECONDS)
                .join();
    }

    /** Completes with why stopping a host now could cost the quorum, or empty if it is safe. */
    public CompletableFuture<Optional<String>> stopRisk() {
        return stopCheck.risk(view());
    }

    /** After {@link #prepareToLeave}: deletes the Raft logs, or the next start would go on with the group. */
    public CompletableFuture<Boolean> leaveGroup() {
        return control.ask(meshChange::leave);
    }

    public Tally tally() {
        return tally;
    }

    @Override
    public CompletableFuture<Long> propose(byte[] command) {
        Optional<String> refusal =
                CapabilityGuard.refusal(command, view(), setup.membership().get());
        if (refusal.isPresent()) {
            tally.count("proposals_refused", "capability");
            return CompletableFuture.failedFuture(new NotAppliedException(refusal.get(), Optional.empty()));
        }
        return proposals.propose(command);
    }

    @Override
    public RaftView view() {
        return controlWatch.over(views.view());
    }

    /** Ends as a killed process does: nothing is handed over, nobody is told. For tests. */
    void crash() {
        closed = true;
        work.shutdownNow();
        control.end(true);
        follower.stop();
        seat.stop();
    }

    /** For tests. */
    VoterSeat voterSeat() {
        return seat;
    }

    /** Hands leadership over if it has it, then stops; takes seconds at most. */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        if (!stopping) {
            handOver("this node is stopping", node -> true).join();
        }
        closed = true;
        control.end(false);
        follower.stop();
        feed.closeAll();
        relayFeed.closeAll();
        work.shutdown();
        seat.stop();
    }
}
