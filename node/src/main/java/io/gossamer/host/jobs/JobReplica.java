package io.gossamer.host.jobs;

import com.google.protobuf.InvalidProtocolBufferException;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.identity.AtomicFile;
import io.gossamer.core.identity.DataDirectoryException;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.mirror.HostQuery;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.NodeId;
import io.gossamer.model.RaftView;
import io.gossamer.proto.JobRecords;
import io.gossamer.proto.JobWatchGrpc;
import io.gossamer.proto.NodeRef;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the table of jobs on the voters. A write counts once a majority has it, and a leader reads a majority before it judges, so it
 * knows every acknowledged report. This needs no Raft entry per run, and works during an election. Thread-safe; never blocks.
 */
final class JobReplica {
    private static final Logger LOG = LoggerFactory.getLogger(JobReplica.class);
    /** A leader repeats its exchange this often, which fills new voters and those that were away. */
    private static final long SYNC_NANOS = Duration.ofSeconds(20).toNanos();
    /** A voter whose disk hangs still has the report in memory. */
    private static final long SAVE_WAIT_MILLIS = 1_000;

    private final NodeContext context;
    private final MembershipModule membership;
    private final ReplicationModule replication;
    private final HostQuery<JobRecords, JobRecords> voters;
    private final JobTable table = new JobTable();
    private final AtomicFile file;
    private final CompletableFuture<Boolean> loaded = new CompletableFuture<>();
    private final AtomicBoolean syncing = new AtomicBoolean();
    private @Nullable CompletableFuture<Boolean> nextSave;
    private volatile long savedVersion;
    private volatile long syncedTerm = -1;
    private volatile long syncedNanos;

    JobReplica(NodeContext context, MembershipModule membership, ReplicationModule replication) {
        this.context = context;
        this.membership = membership;
        this.replication = replication;
        file = new AtomicFile(context.dataDirectory().resolve("jobs"), JobTable.BYTES_MAX);
        voters = new HostQuery<>(membership, JobWatchGrpc.getSyncJobsMethod(), this::receive);
    }

    void register(RpcRegistry rpcs) {
        voters.register(rpcs);
    }

    void start() {
        context.scheduler().after(context.scheduler().files(), Duration.ZERO, "loading jobs", () -> {
            try {
                table.merge(
                        JobRecords.parseFrom(file.read().orElse(new byte[0])).getRecordsList(),
                        context.clock().wallMillis());
                savedVersion = table.version();
            } catch (DataDirectoryException | InvalidProtocolBufferException e) {
                LOG.warn("Failed to read the stored jobs; using the other voters' copies: {}", e.getMessage());
            } finally {
                loaded.complete(true);
            }
        });
        context.scheduler().every(Duration.ofSeconds(2), "job sync", this::syncIfLeading);
    }

    private CompletableFuture<JobRecords> receive(JobRecords request) {
        return loaded.copy().orTimeout(SAVE_WAIT_MILLIS, TimeUnit.MILLISECONDS).thenCompose(ready -> {
            if (!table.merge(request.getRecordsList(), context.clock().wallMillis()) && !request.getWantAll()) {
                throw new CallFailure(
                        CallFailure.Kind.CONFLICT,
                        "the limit of 4,000 jobs is reached, with each host counted, or that of 3,000 for a new timer",
                        "remove some with `gossamer jobs rm`");
            }
            return save().thenApply(saved ->
                    request.getWantAll() ? table.records() : table.timersOf(request.getWantTimersOf()));
        });
    }

    /** Reports that arrive together share one write. */
    private synchronized CompletableFuture<Boolean> save() {
        if (table.version() == savedVersion) {
            return CompletableFuture.completedFuture(true);
        }
        if (nextSave == null) {
            CompletableFuture<Boolean> done =
                    new CompletableFuture<Boolean>().completeOnTimeout(false, SAVE_WAIT_MILLIS, TimeUnit.MILLISECONDS);
            nextSave = done;
            context.scheduler()
                    .after(context.scheduler().files(), Duration.ZERO, "saving jobs", () -> done.complete(write()));
        }
        return nextSave;
    }

    private boolean write() {
        synchronized (this) {
            nextSave = null;
        }
        long version = table.version();
        try {
            file.write(table.records().toByteArray());
            savedVersion = version;
            return true;
        } catch (DataDirectoryException e) {
            LOG.warn("Failed to store the jobs; they are kept in memory: {}", e.getMessage());
            return false;
        }
    }

    /** Sends records to all voters that can keep them, and fails unless a majority of those answers. */
    CompletableFuture<HostQuery.Replies<JobRecords>> exchange(JobRecords request) {
        List<NodeRef> nodes = replication.consensus().view().voterNodes().stream()
                .map(membership.directory()::ref)
                .toList();
        return voters.ask(nodes, request).thenApply(all -> {
            if (all.replies().size() <= all.unreached().size()) {
                throw new CallFailure(
                        CallFailure.Kind.UNAVAILABLE,
                        all.unreached().isEmpty()
                                ? "the node has just started, or no voter has release 0.4 or later"
                                : "most voters failed; "
                                        + all.unreached().get(0).getNode().getName() + ": "
                                        + all.unreached().get(0).getReason(),
                        "see `gossamer status`");
            }
            return all;
        });
    }

    @SuppressWarnings("FutureReturnValueIgnored") // A failed exchange is repeated at the next check.
    private void syncIfLeading() {
        RaftView raft = replication.consensus().view();
        long now = context.clock().monotonicNanos();
        boolean due = raft.term() != syncedTerm || (table.version() > 0 && now - syncedNanos > SYNC_NANOS);
        if (raft.isLeader() && due && syncing.compareAndSet(false, true)) {
            // A leader that is new may not know all members yet.
            if (raft.term() == syncedTerm) {
                Set<String> hosts = memberNames();
                table.retireHosts(host -> !hosts.contains(host), context.clock().wallMillis());
            }
            exchange(table.records().toBuilder().setWantAll(true).build())
                    .thenAccept(all -> {
                        all.replies()
                                .forEach(reply -> table.merge(
                                        reply.getRecordsList(), context.clock().wallMillis()));
                        syncedTerm = raft.term();
                        syncedNanos = now;
                    })
                    .whenComplete((done, failure) -> syncing.set(false));
        }
    }

    /** Of those that have neither left nor been forgotten. */
    private Set<String> memberNames() {
        Set<NodeId> departed = replication.control().view().departures().keySet();
        return membership.view().members().stream()
                .filter(member -> member.state() != MemberState.LEFT
                        && (member.state().isCounted() || !departed.contains(member.id())))
                .map(Member::name)
                .collect(Collectors.toSet());
    }

    /** The table, if this node has read a majority's in the given term. */
    Optional<JobTable> current(long term) {
        return term == syncedTerm ? Optional.of(table) : Optional.empty();
    }
}
