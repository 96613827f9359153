package io.gossamer.control.security;

import com.google.protobuf.Message;
import com.google.protobuf.util.Timestamps;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.http.message.HttpCall;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.Registry;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Caller;
import io.gossamer.core.rpc.Fanout;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.Rpc;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.model.NodeId;
import io.gossamer.model.Tally;
import io.gossamer.proto.AuditEntry;
import io.gossamer.proto.AuditReply;
import io.gossamer.proto.AuditRequest;
import io.gossamer.proto.BackupPage;
import io.gossamer.proto.ListTokensRequest;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.SecurityAck;
import io.gossamer.proto.SecurityGrpc;
import io.gossamer.proto.SecurityPeerGrpc;
import io.gossamer.text.Escape;
import io.grpc.Context;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records every change on the node that received it and copies the entry to the voters, so that it outlives that node. Raft is not used:
 * changes made without a quorum must be recorded too.
 */
final class AuditService {
    private static final Logger LOG = LoggerFactory.getLogger(AuditService.class);
    private static final int FILE_BYTES_MAX = 1 << 20;
    private static final int ENTRY_BYTES_MAX = 8 << 10;
    private static final int LIMIT_DEFAULT = 100;
    private static final int LIMIT_MAX = 1000;
    private static final int QUEUED_MAX = 4096;
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(8);

    private final AuditFiles files;
    private final PagedTransfers transfers = new PagedTransfers();
    private final Semaphore queue = new Semaphore(QUEUED_MAX);
    private final NodeContext context;
    private final MembershipModule membership;
    private final ReplicationModule replication;
    private final Tally tally;

    AuditService(NodeContext context, MembershipModule membership, ReplicationModule replication, Tally tally) {
        this.context = context;
        this.membership = membership;
        this.replication = replication;
        this.tally = tally;
        files = new AuditFiles(context.dataDirectory().resolve("audit"), FILE_BYTES_MAX);
    }

    void register(Registry registry) {
        RpcRegistry rpcs = registry.rpcs();
        registry.http().observeChanges(this::onHttpChange);
        rpcs.observeChanges(this::onChange);
        rpcs.async(SecurityGrpc.getAuditMethod(), Permission.READ, (request, caller) -> readMesh(request));
        rpcs.async(SecurityPeerGrpc.getReadAuditMethod(), Permission.PEER, (request, caller) -> readLocal(request));
        rpcs.unary(SecurityPeerGrpc.getCopyAuditMethod(), Permission.PEER, (entry, caller) -> {
            if (entry.getId().isEmpty()
                    || entry.getSerializedSize() > ENTRY_BYTES_MAX
                    || !Timestamps.isValid(entry.getAt())) {
                throw CallFailure.invalid("malformed audit entry", "");
            }
            store(entry);
            return SecurityAck.getDefaultInstance();
        });
    }

    private void onChange(Rpc<?, ?> rpc, Message request, Caller caller, @Nullable Throwable failure) {
        if (request instanceof ListTokensRequest) {
            return; // Needs the admin role, but changes nothing.
        }
        if (transfers.continues(caller.principal().orElse("") + " " + caller.remote(), request, failure != null)) {
            return;
        }
        record(by(caller)
                .setAction(rpc.path())
                .setDetail(request instanceof BackupPage ? "" : RequestSummary.of(request))
                .setOutcome(
                        failure == null
                                ? "ok"
                                : CallFailure.of(failure)
                                        .toStatus()
                                        .getCode()
                                        .name()
                                        .toLowerCase(Locale.ROOT)));
    }

    private void onHttpChange(HttpCall call, int status) {
        record(by(call.caller())
                .setAction(call.method() + " " + Escape.truncate(call.path(), 200))
                .setDetail(RequestSummary.ofJson(call.body()))
                .setOutcome(status < 400 ? "ok" : "http_" + status));
    }

    static AuditEntry.Builder by(Caller caller) {
        String address =
                caller.remote() instanceof InetSocketAddress socket ? NetUtil.toAddressString(socket.getAddress()) : "";
        String claimed = caller.header("x-forwarded-for")
                .map(client -> " (for " + Escape.truncate(client, 100) + ")")
                .orElse("");
        return AuditEntry.newBuilder()
                .setPrincipal(caller.principal().orElse("anonymous"))
                .setAddress(address + claimed);
    }

    void record(AuditEntry.Builder change) {
        AuditEntry entry = change.setId(Secrets.randomHex(8))
                .setAt(Timestamps.fromNanos(context.clock().wallNanos()))
                .setNode(membership.directory().ref(context.self()).getName())
                .build();
        store(entry);
        List<NodeRef> voters = replication.consensus().view().voterNodes().stream()
                .filter(this::keepsAudit)
                .map(membership.directory()::ref)
                .toList();
        // Outside the request's context, which is cancelled as soon as the reply is sent.
        Context.ROOT.run(() -> membership
                .fanout()
                .all(voters, Fanout.call(SecurityPeerGrpc.getCopyAuditMethod(), entry))
                .thenAccept(all -> all.unreached().forEach(voter -> tally.count("audit_copies_failed"))));
    }

    private boolean keepsAudit(NodeId node) {
        return !node.equals(context.self())
                && membership
                        .view()
                        .member(node)
                        .filter(member -> member.state().isCounted())
                        .isPresent();
    }

    private void store(AuditEntry entry) {
        if (!queue.tryAcquire()) {
            logUnstored(entry, "the disk is too slow");
            return;
        }
        context.scheduler().after(context.scheduler().files(), Duration.ZERO, "audit write", () -> {
            try {
                files.append(entry);
            } catch (IOException unwritable) {
                logUnstored(entry, unwritable.toString());
            } finally {
                queue.release();
            }
        });
    }

    private void logUnstored(AuditEntry entry, String cause) {
        tally.count("audit_writes_failed");
        LOG.warn("Failed to store an audit entry ({}): {}", cause, Escape.line(text(entry)));
    }

    private static String text(AuditEntry entry) {
        return String.join(
                " ",
                entry.getNode(),
                entry.getPrincipal(),
                entry.getAddress(),
                entry.getAction(),
                entry.getDetail(),
                entry.getOutcome());
    }

    private static int limit(AuditRequest request) {
        if (request.getLimit() < 0 || request.getLimit() > LIMIT_MAX) {
            throw CallFailure.invalid("the limit must be at most " + LIMIT_MAX, "read older entries with `until`");
        }
        return request.getLimit() == 0 ? LIMIT_DEFAULT : request.getLimit();
    }

    /** Returns one entry more than the limit, which shows that there are more. */
    private CompletableFuture<AuditReply> readLocal(AuditRequest request) {
        int limit = limit(request);
        String wanted = request.getContains().toLowerCase(Locale.ROOT);
        Predicate<AuditEntry> filter = entry -> Timestamps.compare(entry.getAt(), request.getSince()) >= 0
                && (!request.hasUntil() || Timestamps.compare(entry.getAt(), request.getUntil()) < 0)
                && text(entry).toLowerCase(Locale.ROOT).contains(wanted);
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return AuditReply.newBuilder()
                                .addAllEntries(files.read(filter, limit + 1))
                                .build();
                    } catch (IOException unreadable) {
                        throw new UncheckedIOException(unreadable);
                    }
                },
                context.scheduler().readers());
    }

    private CompletableFuture<AuditReply> readMesh(AuditRequest request) {
        int limit = limit(request);
        TreeSet<AuditEntry> newest = new TreeSet<>(AuditFiles.NEWEST_FIRST);
        List<NodeRef> asked = new ArrayList<>();
        AuditReply.Builder merged = AuditReply.newBuilder();
        for (NodeRef member : membership.directory().others()) {
            if (keepsAudit(NodeId.parse(member.getId()))) {
                asked.add(member);
            } else {
                merged.addUnanswered(member.getName());
            }
        }
        return membership
                .fanout()
                .withTimeout(READ_TIMEOUT)
                .each(asked, member -> Fanout.call(SecurityPeerGrpc.getReadAuditMethod(), request), (member, reply) -> {
                    newest.addAll(reply.getEntriesList());
                    while (newest.size() > limit + 1) {
                        newest.pollLast();
                    }
                })
                .thenCombine(readLocal(request), (unreached, local) -> {
                    newest.addAll(local.getEntriesList());
                    unreached.forEach(
                            member -> merged.addUnanswered(member.getNode().getName()));
                    return merged.addAllEntries(newest.stream().limit(limit).toList())
                            .setTruncated(newest.size() > limit)
                            .build();
                });
    }
}
