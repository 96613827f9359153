package io.gossamer.history.hosts;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.membership.MemberDirectory;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Fanout;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.core.time.TimeRange;
import io.gossamer.history.series.HistorySteps;
import io.gossamer.mirror.Copy;
import io.gossamer.mirror.CopyReads;
import io.gossamer.model.Member;
import io.gossamer.model.NodeId;
import io.gossamer.proto.HostFinding;
import io.gossamer.proto.HostFindingsReply;
import io.gossamer.proto.HostFindingsRequest;
import io.gossamer.proto.HostHistoryReply;
import io.gossamer.proto.HostHistoryRequest;
import io.gossamer.proto.HostSample;
import io.gossamer.proto.HostsGrpc;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.Unreached;
import io.gossamer.storage.database.StorageException;
import io.gossamer.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/** Answers questions about hosts. A question about another host is passed to it, or to the holder of its copy. */
final class HostService implements HostEvidence {
    private static final Duration DEFAULT_RANGE = Duration.ofHours(1);
    private static final Duration DEFAULT_BASELINE = Duration.ofMinutes(15);
    private static final int DEFAULT_STEPS = 360;
    /** Six hours at full resolution. */
    private static final int STEPS_MAX = 2200;

    private static final int FINDINGS_MAX = 1000;

    /** Well within the time that a node waits for this one's answer. */
    private static final Duration PREDECESSOR_WAIT = Duration.ofSeconds(1);

    private final Clock clock;
    private final MemberDirectory members;
    private final Fanout fanout;
    private final WorkerPool readers;
    private final HostLog log;
    private final CopyReads.Query<HostHistoryRequest, HostHistoryReply> copies;

    HostService(Clock clock, MemberDirectory members, Fanout fanout, WorkerPool readers, HostLog log, CopyReads reads) {
        this.clock = clock;
        this.members = members;
        this.fanout = fanout;
        this.readers = readers;
        this.log = log;
        copies = reads.declare("host", HostHistoryRequest.parser(), HostHistoryReply.parser(), this::history);
    }

    void register(RpcRegistry rpcs) {
        rpcs.async(HostsGrpc.getHostHistoryMethod(), Permission.READ, (request, caller) -> history(request));
        rpcs.async(HostsGrpc.getHostFindingsMethod(), Permission.READ, (request, caller) -> {
            request.getNodesList().forEach(members::resolve);
            long now = clock.wallMillis();
            TimeRange range = TimeRange.parse(request.getSince(), request.getUntil(), DEFAULT_RANGE, now);
            String baselineEnd = request.getBaselineUntil().isEmpty() ? range.since() : request.getBaselineUntil();
            return findings(
                    request.getNodesList(),
                    range,
                    TimeRange.parse(request.getBaselineSince(), baselineEnd, DEFAULT_BASELINE, now),
                    request.getLasting() || (request.getBaselineSince() + request.getBaselineUntil()).isEmpty());
        });
    }

    private TimeRange range(HostHistoryRequest request) {
        return TimeRange.parse(request.getSince(), request.getUntil(), DEFAULT_RANGE, clock.wallMillis());
    }

    private static long step(HostHistoryRequest request, TimeRange range) {
        long step = request.getStep().isEmpty() ? step(range, DEFAULT_STEPS) : HistorySteps.parse(request.getStep());
        if (range.steps(step) > STEPS_MAX) {
            throw CallFailure.invalid(
                    "the range has more than " + STEPS_MAX + " steps", "use a longer step or a shorter range");
        }
        return step;
    }

    private HostHistoryReply history(Copy copy, HostHistoryRequest request) throws StorageException {
        TimeRange range = range(request);
        TimeRange baseline = TimeRange.parse("", range.since(), DEFAULT_BASELINE, clock.wallMillis());
        long step = step(request, range);
        return HostHistoryReply.newBuilder()
                .setNode(copy.ref())
                .setCopyOn(self().getName())
                .setStepSeconds((int) (step / 1000))
                .addAllSamples(HostSampleFeed.samples(copy, range, step))
                .addAllFindings(HostFindings.of(
                        copy.origin().getName(),
                        HostSampleFeed.samples(copy, range, step(range, STEPS_MAX)),
                        HostSampleFeed.samples(copy, baseline, HostLog.PERIOD_MILLIS),
                        true))
                .build();
    }

    private CompletableFuture<HostHistoryReply> fromCopy(
            String node, HostHistoryRequest request, CallFailure otherwise) {
        return copies.ask(node, request).thenApply(reply -> reply.orElseThrow(() -> otherwise));
    }

    private CompletableFuture<HostHistoryReply> history(HostHistoryRequest request) {
        TimeRange range = range(request);
        long step = step(request, range);
        if (!request.getNode().isEmpty() && members.find(request.getNode()).isEmpty()) {
            return fromCopy(request.getNode(), request, CallFailure.noMember(request.getNode()));
        }
        NodeRef node = members.resolveOrSelf(request.getNode());
        if (members.isSelf(node)) {
            TimeRange baseline = TimeRange.parse("", range.since(), DEFAULT_BASELINE, clock.wallMillis());
            return read(() -> HostHistoryReply.newBuilder()
                            .setNode(node)
                            .setStepSeconds((int) (step / 1000))
                            .addAllSamples(log.read(range, step))
                            .addAllFindings(localReply(range, baseline, true).getFindingsList())
                            .build())
                    .thenCompose(own -> withPredecessor(own, request, range));
        }
        Optional<String> obstacle = obstacle(node);
        if (obstacle.isPresent()) {
            return fromCopy(
                    node.getId(),
                    request,
                    new CallFailure(
                            CallFailure.Kind.UNAVAILABLE,
                            node.getName() + " cannot be queried: " + obstacle.get(),
                            "no running node has a copy of its samples"));
        }
        return fanout.one(
                        node,
                        Fanout.call(
                                HostsGrpc.getHostHistoryMethod(),
                                request.toBuilder().setNode(node.getId()).build()))
                .exceptionallyCompose(failure -> fromCopy(node.getId(), request, fanout.refused(node, failure)));
    }

    /** Fills the time before this host's first sample from the copy of an earlier host of its name. */
    private CompletableFuture<HostHistoryReply> withPredecessor(
            HostHistoryReply own, HostHistoryRequest request, TimeRange range) {
        long first = own.getSamplesCount() == 0 ? range.endMillis() : HostSamples.startMillis(own.getSamples(0));
        if (first - range.startMillis() <= step(request, range)) {
            return CompletableFuture.completedFuture(own);
        }
        return copies.ask(own.getNode().getName(), request)
                .completeOnTimeout(Optional.empty(), PREDECESSOR_WAIT.toMillis(), TimeUnit.MILLISECONDS)
                .thenApply(
                        copy -> copy.map(earlier -> joined(earlier, own, first)).orElse(own));
    }

    private static HostHistoryReply joined(HostHistoryReply earlier, HostHistoryReply own, long firstMillis) {
        List<HostSample> before = earlier.getSamplesList().stream()
                .filter(sample -> HostSamples.startMillis(sample) < firstMillis)
                .toList();
        return before.isEmpty()
                ? own
                : own.toBuilder()
                        .clearSamples()
                        .addAllSamples(before)
                        .addAllSamples(own.getSamplesList())
                        .addAllFindings(earlier.getFindingsList())
                        .setReplacedAt(Timestamps.fromMillis(firstMillis))
                        .build();
    }

    @Override
    public CompletableFuture<HostFindingsReply> findings(
            Collection<String> nodes, TimeRange range, TimeRange baseline) {
        return findings(nodes, range, baseline, false);
    }

    private CompletableFuture<HostFindingsReply> findings(
            Collection<String> nodes, TimeRange range, TimeRange baseline, boolean lasting) {
        HostFindingsReply.Builder reply = HostFindingsReply.newBuilder();
        Set<NodeRef> wanted = new LinkedHashSet<>();
        if (nodes.isEmpty()) {
            wanted.add(self());
            wanted.addAll(members.others());
        }
        for (String name : nodes) {
            members.find(name)
                    .ifPresentOrElse(
                            wanted::add,
                            () -> reply.addUnreached(
                                    unreached(NodeRef.newBuilder().setName(name).build(), "it is not a member")));
        }
        CompletableFuture<HostFindingsReply> own = wanted.removeIf(members::isSelf)
                ? read(() -> localReply(range, baseline, lasting))
                        .exceptionally(failure -> HostFindingsReply.newBuilder()
                                .addUnreached(fanout.unreached(self(), failure))
                                .build())
                : CompletableFuture.completedFuture(HostFindingsReply.getDefaultInstance());
        List<NodeRef> peers = new ArrayList<>();
        for (NodeRef node : wanted) {
            obstacle(node)
                    .ifPresentOrElse(reason -> reply.addUnreached(unreached(node, reason)), () -> peers.add(node));
        }
        HostFindingsRequest request = HostFindingsRequest.newBuilder()
                .setSince(range.since())
                .setUntil(range.until())
                .setBaselineSince(baseline.since())
                .setBaselineUntil(baseline.until())
                .setLasting(lasting)
                .build();
        return fanout.each(
                        peers,
                        node -> Fanout.call(
                                HostsGrpc.getHostFindingsMethod(),
                                request.toBuilder().addNodes(node.getId()).build()),
                        (node, answer) -> reply.mergeFrom(answer))
                .thenCombine(own, (silent, local) -> {
                    List<HostFinding> ranked = reply.mergeFrom(local).getFindingsList().stream()
                            .sorted(HostFindings.MOST_SEVERE_FIRST)
                            .limit(FINDINGS_MAX)
                            .toList();
                    return reply.clearFindings()
                            .addAllFindings(ranked)
                            .addAllUnreached(silent)
                            .build();
                });
    }

    private HostFindingsReply localReply(TimeRange range, TimeRange baseline, boolean lasting) throws StorageException {
        List<HostSample> samples = localSamples(range);
        HostFindingsReply.Builder reply = HostFindingsReply.newBuilder();
        return samples.isEmpty()
                ? reply.addUnreached(unreached(self(), "it has no samples for this range"))
                        .build()
                : reply.addAllFindings(HostFindings.of(self().getName(), samples, localSamples(baseline), lasting))
                        .build();
    }

    @Override
    public List<HostFinding> localFindings(TimeRange range, TimeRange baseline) throws StorageException {
        return localReply(range, baseline, false).getFindingsList();
    }

    @Override
    public List<HostSample> localSamples(TimeRange range) throws StorageException {
        return log.read(range, step(range, STEPS_MAX));
    }

    /** Why a member is not worth asking. */
    private Optional<String> obstacle(NodeRef node) {
        Optional<Member> member = members.view().member(NodeId.parse(node.getId()));
        if (member.isEmpty()) {
            return Optional.of("it is not a member");
        }

        return member.filter(each -> !each.state().isCounted())
                .map(each -> "it is " + each.state().name().toLowerCase(Locale.ROOT));
    }

    static long step(TimeRange range, int stepsMax) {
        return LongStream.of(10, 30, 60, 300, 900, 3600, 3 * 3600, 6 * 3600, 86_400)
                .map(seconds -> seconds * 1000)
                .filter(step -> range.lengthMillis() <= stepsMax * step)
                .findFirst()
                .orElse(30 * TimeRange.DAY_MILLIS);
    }

    private NodeRef self() {
        return members.ref(members.self());
    }

    private static Unreached unreached(NodeRef node, String reason) {
        return Unreached.newBuilder().setNode(node).setReason(reason).build();
    }

    interface Read<T> {
        T get() throws StorageException;
    }

    <T> CompletableFuture<T> read(Read<T> work) {
        return readers.submit(() -> {
            try {
                return work.get();
            } catch (StorageException failed) {
                throw new CallFailure(
                        CallFailure.Kind.UNAVAILABLE,
                        "failed to read host history: " + failed.getMessage(),
                        "see the node's log",
                        failed);
            }
        });
    }
}
