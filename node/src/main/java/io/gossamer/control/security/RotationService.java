package io.gossamer.control.security;

import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Caller;
import io.gossamer.core.rpc.Fanout;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.model.NodeId;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.RotateSecretReply;
import io.gossamer.proto.RotateSecretRequest;
import io.gossamer.proto.RotationStep;
import io.gossamer.proto.RotationStep.Phase;
import io.gossamer.proto.SecurityAck;
import io.gossamer.proto.SecurityGrpc;
import io.gossamer.proto.SecurityPeerGrpc;
import io.gossamer.proto.Unreached;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rotates the mesh secret in three rounds over mutual TLS. A round starts only after every member has stored the previous one, so any
 * two members always share a secret, wherever the rotation stops. The secret never enters the Raft log.
 */
final class RotationService {
    private static final Duration STEP_TIMEOUT = Duration.ofSeconds(20);

    /** Lets packets and calls under the old secret finish before it is refused. */
    private static final Duration DRAIN = Duration.ofSeconds(3);

    private static final String RESUME = "the mesh keeps working; run the same command again to finish";

    private final NodeContext context;
    private final MembershipModule membership;
    private final NodeSecurity security;
    private final Runnable installKeys;

    RotationService(NodeContext context, MembershipModule membership, NodeSecurity security, Runnable installKeys) {
        this.context = context;
        this.membership = membership;
        this.security = security;
        this.installKeys = installKeys;
    }

    void register(RpcRegistry rpcs) {
        rpcs.async(SecurityGrpc.getRotateSecretMethod(), Permission.ADMIN, this::rotate);
        rpcs.async(SecurityPeerGrpc.getApplyRotationStepMethod(), Permission.PEER, (step, caller) -> {
            if (security.transport.certified(caller).isEmpty()) {
                throw new CallFailure(CallFailure.Kind.FORBIDDEN, "a rotation needs mutual TLS", "");
            }
            return apply(step);
        });
    }

    private CompletableFuture<RotateSecretReply> rotate(RotateSecretRequest request, Caller caller) {
        MeshAccessPolicy.requireCredential(caller);
        String secret = Secrets.validated(request.getSecret());
        security.requireEnforcedTls();
        List<NodeRef> members = others();
        Set<NodeId> alive = Set.copyOf(membership.node().alive());
        List<NodeRef> live = members.stream()
                .filter(member -> alive.contains(NodeId.parse(member.getId())))
                .toList();
        List<String> down = members.stream()
                .filter(member -> !alive.contains(NodeId.parse(member.getId())))
                .map(NodeRef::getName)
                .sorted()
                .toList();
        if (!down.isEmpty() && !request.getSkipUnreachable()) {
            throw new CallFailure(
                    CallFailure.Kind.CONFLICT,
                    "these members are down and would be locked out: " + String.join(", ", down),
                    "start or forget them, or pass --skip-unreachable");
        }
        Executor afterDrain = CompletableFuture.delayedExecutor(
                DRAIN.plus(context.config().probe().timeout()).toMillis(),
                TimeUnit.MILLISECONDS,
                context.scheduler().workers());
        return round(Phase.INSTALL, secret, live)
                .thenRun(() -> requireNoNewcomer(members))
                .thenCompose(done -> round(Phase.USE, secret, live))
                .thenRunAsync(() -> requireNoNewcomer(members), afterDrain)
                .thenCompose(done -> round(Phase.RETIRE, secret, live))
                .thenApply(done -> RotateSecretReply.newBuilder()
                        .addAllRotated(Stream.concat(
                                        Stream.of(membership.profile().name()),
                                        live.stream().map(NodeRef::getName))
                                .sorted()
                                .toList())
                        .addAllSkipped(down)
                        .setSecretFingerprint(security.fingerprint())
                        .build());
    }

    private List<NodeRef> others() {
        return membership.directory().others().stream()
                .filter(member -> !security.transport.isEvicted(NodeId.parse(member.getId())))
                .toList();
    }

    private void requireNoNewcomer(List<NodeRef> members) {
        Set<String> known = members.stream().map(NodeRef::getId).collect(Collectors.toSet());
        for (NodeRef member : others()) {
            if (!known.contains(member.getId())) {
                throw new CallFailure(
                        CallFailure.Kind.CONFLICT,
                        member.getName() + " joined during the rotation",
                        "check that it is yours, then run the same command again to finish");
            }
        }
    }

    /** This node goes last, so that the caller's credential stays valid until the end. */
    private CompletableFuture<SecurityAck> round(Phase phase, String secret, List<NodeRef> members) {
        RotationStep step =
                RotationStep.newBuilder().setPhase(phase).setSecret(secret).build();
        return membership
                .fanout()
                .withTimeout(STEP_TIMEOUT)
                .all(members, Fanout.call(SecurityPeerGrpc.getApplyRotationStepMethod(), step))
                .thenCompose(all -> {
                    if (!all.unreached().isEmpty()) {
                        Unreached first = all.unreached().get(0);
                        throw new CallFailure(
                                CallFailure.Kind.CONFLICT,
                                "the rotation stopped at " + first.getNode().getName() + ": " + first.getReason(),
                                RESUME);
                    }
                    return apply(step);
                });
    }

    private CompletableFuture<SecurityAck> apply(RotationStep step) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        security.keyring.apply(step);
                    } catch (IOException unwritable) {
                        throw new CallFailure(
                                CallFailure.Kind.CONFLICT, String.valueOf(unwritable.getMessage()), "", unwritable);
                    }
                    installKeys.run();
                    return SecurityAck.getDefaultInstance();
                },
                context.scheduler().files());
    }
}
