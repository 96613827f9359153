package io.gossamer.control.service;

import io.gossamer.config.GossamerConfig;
import io.gossamer.control.Commands;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.ControlState;
import io.gossamer.control.ControlView;
import io.gossamer.control.StateTime;
import io.gossamer.control.raft.ConsensusSetup;
import io.gossamer.control.raft.node.ConsensusNode;
import io.gossamer.core.environment.StartupException;
import io.gossamer.core.events.Topic;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.membership.MembershipNode;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.scheduler.Scheduler;
import io.gossamer.core.tls.RaftSecurity;
import io.gossamer.model.Capability;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.RaftView;
import io.gossamer.model.Tally;
import io.gossamer.proto.ChangeReply;
import io.gossamer.proto.Command;
import io.gossamer.proto.MembersReply;
import io.gossamer.proto.MembersRequest;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.RaftReply;
import io.gossamer.proto.RaftVoter;
import io.gossamer.proto.SignedChange;
import io.gossamer.proto.StateStamp;
import io.gossamer.swim.MembershipEvent;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** This node's part in the Raft group, and the replicated state that other modules read and change. */
public final class ReplicationModule implements NodeModule {
    /** So many voters are tried before a reply goes out with what this node has. */
    private static final int VOTERS_ASKED_MAX = 2;

    private final NodeContext context;
    private final MembershipModule membership;
    private final Tally controlTally = new Tally("control");
    private final ControlState control = new ControlState(ControlLimits.SHIPPED, controlTally);
    private final StateTime stateTime = new StateTime();
    private final Topic<ControlView> stateChanges = new Topic<>("replicated state changes");
    private final MeshKeeper mesh;
    private final ConsensusNode consensus;
    private final Decisions decisions;
    private final RaftService raftService;
    private final MemberService memberService;
    private volatile Optional<String> reportedVoterProblem = Optional.empty();

    private volatile Predicate<Member> keptEphemeral = member -> false;

    public ReplicationModule(
            NodeContext context,
            MembershipModule membership,
            RaftSecurity security,
            Supplier<CompletableFuture<ChangeReply>> leaveMesh)
            throws StartupException {
        this.context = context;
        this.membership = membership;
        GossamerConfig config = context.config();
        this.mesh = MeshKeeper.open(
                context.environment().meshFile(),
                (meshId, solo) -> membership.node().change((swim, now) -> swim.setMesh(now, meshId, solo)));
        this.consensus = new ConsensusNode(new ConsensusSetup(
                context.self(),
                config.node().name(),
                config.network().cluster(),
                context.dataDirectory(),
                config.network().bind().orElse(""),
                config.network().ports().raft(),
                () -> membership.profile().raft(),
                config.raft(),
                !config.network().join().isEmpty(),
                context.clock(),
                control,
                membership::view,
                membership.channels()::channel,
                mesh,
                security));
        this.decisions = new Decisions(this::propose, control, this::supportsPreconditions);
        this.raftService = new RaftService(consensus, membership.directory(), context.clock());
        this.memberService = new MemberService(context.clock(), membership, this, decisions, leaveMesh);
    }

    @Override
    public void register(Registry registry) {
        consensus.useRelays(membership.relays()::plan);
        raftService.register(registry.rpcs());
        memberService.register(registry.rpcs());
        registry.rpcs().grpcOnly(consensus.service(), Permission.PEER);
        registry.addProblems(() -> voterProblem().stream().toList());
        registry.metrics().add(controlTally, consensus.tally());
        membership.changes().subscribe(this::onMembership);
        stateChanges.subscribe(view -> membership.setDepartures(view.departures()));
    }

    @Override
    public void start() throws StartupException {
        consensus.onSeatChanged(membership::advertiseRaftRole);
        consensus.onViewChanged(new RaftEvents(context.events(), membership.node())::onRaft);
        control.onChange(stateChanges::publish);
        EphemeralNodes ephemeral = new EphemeralNodes(context, memberService);
        context.scheduler().every(Duration.ofSeconds(5), "ephemeral node sweep", () -> {
            if (consensus.view().isLeader()) {
                ephemeral.sweep(membership.view(), keptEphemeral);
            }
        });
        context.scheduler().every(Duration.ofSeconds(5), "voter check", this::reportVoterProblem);
        try {
            consensus.start();
        } catch (IOException e) {
            throw new StartupException(e);
        }
    }

    private Optional<String> voterProblem() {
        return VoterShortage.problem(
                membership.view(),
                consensus.view(),
                consensus.promotionFailure(),
                context.clock().monotonicNanos());
    }

    private void reportVoterProblem() {
        Optional<String> problem = consensus.view().isLeader() ? voterProblem() : Optional.empty();
        if (!problem.equals(reportedVoterProblem)) {
            problem.ifPresent(text -> context.events().add("raft.problem", "raft", text));
        }
        reportedVoterProblem = problem;
    }

    /** The names of all nodes' tags and all targets' labels, which alerts carry as labels. */
    public Set<String> labelNames() {
        Set<String> names = new HashSet<>();
        membership
                .view()
                .members()
                .forEach(member -> names.addAll(member.profile().tags().keySet()));
        control.view()
                .targets()
                .values()
                .forEach(target -> names.addAll(target.getLabelsMap().keySet()));
        return names;
    }

    private void onMembership(MembershipEvent event) {
        Scheduler scheduler = context.scheduler();
        if (event instanceof MembershipEvent.MeshAdopted adopted) {
            scheduler.soon("mesh adoption", () -> {
                mesh.keep(adopted.mesh(), false);
                consensus.meshAdopted(adopted.mesh());
            });
        } else if (event instanceof MembershipEvent.SoloEnded) {
            mesh.meshId().ifPresent(id -> scheduler.soon("mesh id save", () -> mesh.keep(id, false)));
        } else if (event instanceof MembershipEvent.Left left
                && consensus.view().isLeader()) {
            membership.view().member(left.member()).ifPresent(this::recordDeparture);
        } else if (event instanceof MembershipEvent.Unreachable
                || (event instanceof MembershipEvent.Returned returned && !returned.brief())) {
            consensus.memberGoneOrBack();
        }
    }

    /** Replicated, so that a later leader does not mistake the departure for a failure. */
    private void recordDeparture(Member member) {
        context.scheduler()
                .soon(
                        "departure record",
                        () -> propose(stamp -> Commands.left(stamp, member.id(), member.incarnation())));
    }

    private CompletableFuture<Long> propose(Function<StateStamp, Command> command) {
        long now = context.clock().monotonicNanos();
        stateTime.observe(control.view(), now);
        return consensus.propose(
                command.apply(stateTime.stamp(now, context.clock().wallMillis()))
                        .toByteArray());
    }

    /** The replicated state's time, as this node reads it. */
    public long stateNanosNow() {
        long now = context.clock().monotonicNanos();
        stateTime.observe(control.view(), now);
        return stateTime.now(now);
    }

    public RaftReply raft() {
        return raftService.raft();
    }

    public MembersReply members() {
        return memberService.members(MembersRequest.getDefaultInstance());
    }

    /** Verifies and applies a change that another member forwarded. */
    public CompletableFuture<ChangeReply> applyForwarded(SignedChange change) {
        return memberService.applyForwarded(change);
    }

    /** The leader first, then who is most likely to answer; empty when this node is a voter: it has what they have. */
    public List<NodeRef> votersToAsk() {
        RaftReply raft = raft();
        List<RaftVoter> voters = new ArrayList<>(raft.getVotersList());
        String self = context.self().toString();
        if (voters.stream().anyMatch(voter -> voter.getNode().getId().equals(self))) {
            return List.of();
        }
        voters.sort(Comparator.comparing((RaftVoter voter) -> !voter.getLeader())
                .thenComparing(RaftVoter::getStateValue)
                .thenComparing(voter -> voter.getNode().getId()));
        return voters.stream().map(RaftVoter::getNode).limit(VOTERS_ASKED_MAX).toList();
    }

    /**
     * Where reports of trouble go: to the leader. Without a quorum, the live member with the lowest id pages for its side. An isolated node
     * pages for itself, and may still take the others for alive, so it gets its own reports too.
     */
    public List<NodeId> alertingNodes() {
        RaftView raft = consensus().view();
        if (raft.quorum()) {
            return raft.leader().stream().toList();
        }
        Optional<NodeId> lowest = membership.view().members().stream()
                .filter(member -> member.state() == MemberState.ALIVE)
                .map(Member::id)
                .min(Comparator.naturalOrder());
        return Stream.concat(Stream.of(context.self()), lowest.stream())
                .distinct()
                .toList();
    }

    public MembershipNode.StoredMesh storedMesh() {
        return new MembershipNode.StoredMesh(mesh.meshId(), mesh.solo());
    }

    /** Published on the thread that applies the log. */
    public Topic<ControlView> stateChanges() {
        return stateChanges;
    }

    /** Sets which absent ephemeral nodes the leader does not forget. */
    public void keepEphemeral(Predicate<Member> expected) {
        keptEphemeral = expected;
    }

    public Decisions decisions() {
        return decisions;
    }

    /** Members without a vote apply commands too. A voter whose record is unknown would get the command refused. */
    private boolean supportsPreconditions() {
        MembershipView members = membership.view();
        return Capability.PRECONDITIONS.onAllMembers(members)
                && Capability.PRECONDITIONS
                        .votersLacking(consensus().view(), members)
                        .isEmpty();
    }

    public ConsensusNode consensus() {
        return consensus;
    }

    public ControlState control() {
        return control;
    }

    public StateTime stateTime() {
        return stateTime;
    }

    @Override
    public void close() {
        consensus.close();
    }
}
