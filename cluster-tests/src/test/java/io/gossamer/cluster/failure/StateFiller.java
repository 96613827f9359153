package io.gossamer.cluster.failure;

import com.google.protobuf.ByteString;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.ControlState;
import io.gossamer.core.identity.DataDirectory;
import io.gossamer.core.identity.DataDirectoryException;
import io.gossamer.core.identity.NodeKeys;
import io.gossamer.core.tls.IdentityProof;
import io.gossamer.model.NodeId;
import io.gossamer.proto.AlertChange;
import io.gossamer.proto.AlertChanges;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.Command;
import io.gossamer.proto.ConsensusGrpc;
import io.gossamer.proto.DepartureRecord;
import io.gossamer.proto.DrainRecord;
import io.gossamer.proto.EvidenceRecord;
import io.gossamer.proto.ExpireSilenceAction;
import io.gossamer.proto.ProposeRequest;
import io.gossamer.proto.SilenceRecord;
import io.gossamer.proto.StatusRequest;
import io.gossamer.proto.TargetRecord;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Fills the replicated state of a running mesh to its limits, proposing commands as a member does. */
final class StateFiller {
    private static final ControlLimits LIMITS = ControlLimits.SHIPPED;
    private static final String PADDING = "x".repeat(ControlLimits.WORD_BYTES_MAX - 100);
    private static final long DAY_NANOS = Duration.ofDays(1).toNanos();

    private final List<ConsensusGrpc.ConsensusBlockingStub> voters = new ArrayList<>();
    private final int targetPort;
    private int leaderGuess;

    /** Calls are signed with the key of {@code stopped}, because only members may propose. */
    StateFiller(List<DaemonProcess> running, DaemonProcess stopped) throws DataDirectoryException {
        targetPort = running.get(0).port(4);
        try (DataDirectory directory = DataDirectory.open(stopped.dataDir())) {
            NodeKeys keys = NodeKeys.loadOrCreate(directory);
            for (DaemonProcess voter : running) {
                NodeId id = NodeId.parse(voter.api()
                        .status(StatusRequest.getDefaultInstance())
                        .getNode()
                        .getId());
                Metadata headers = new Metadata();
                headers.put(
                        Metadata.Key.of("gossamer-peer", Metadata.ASCII_STRING_MARSHALLER),
                        IdentityProof.PEER_CALL.sign(keys, id.bytes()));
                voters.add(ConsensusGrpc.newBlockingStub(voter.api().getChannel())
                        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers)));
            }
        }
    }

    void fillSilences() {
        for (int i = 0; i < LIMITS.silencesMax(); i++) {
            propose(Command.newBuilder()
                    .setAddSilence(SilenceRecord.newBuilder()
                            .setId("silence-" + i)
                            .putMatchers("node", PADDING)
                            .setForNanos(DAY_NANOS)));
        }
    }

    void fillOtherTables() {
        for (int i = 0; i < LIMITS.departuresMax(); i++) {
            propose(Command.newBuilder()
                    .setDeparture(
                            DepartureRecord.newBuilder().setNode(nodeId(i)).setBy(PADDING)));
        }
        for (int i = 0; i < LIMITS.drainsMax(); i++) {
            propose(Command.newBuilder()
                    .setDrain(DrainRecord.newBuilder()
                            .setNode(nodeId(i))
                            .setBy(PADDING)
                            .setForNanos(DAY_NANOS)));
        }
        for (int i = 0; i < LIMITS.targetsMax(); i++) {
            propose(Command.newBuilder()
                    .setAddTarget(TargetRecord.newBuilder()
                            .setName("target-" + i)
                            .setUrl("tcp://127.0.0.1:" + targetPort)
                            .setFrom("zone=none")
                            .setEveryNanos(DAY_NANOS)
                            .setTimeoutNanos(1_000_000_000)
                            .setBy(PADDING.substring(0, 3_900))));
        }
        for (int i = 0; i < LIMITS.resolvedMax() + LIMITS.alertsMax(); i++) {
            addAlert(i, i < LIMITS.resolvedMax());
        }
    }

    private void addAlert(int number, boolean resolved) {
        AlertRecord.Builder alert = AlertRecord.newBuilder()
                .setId("alert-" + number)
                .setRule("node_unreachable")
                .setKey("%032x".formatted(number))
                .setPhase(AlertPhase.PHASE_FIRING)
                .addEvidence(EvidenceRecord.newBuilder().setStatement("x".repeat(LIMITS.recordBytesMax() - 600)));
        AlertChanges.Builder changes =
                AlertChanges.newBuilder().addChanges(AlertChange.newBuilder().setAfter(alert));
        if (resolved) {
            changes.addChanges(AlertChange.newBuilder()
                    .setExpectedRevision(1)
                    .setAfter(alert.setPhase(AlertPhase.PHASE_RESOLVED)));
        }
        propose(Command.newBuilder().setAlerts(changes));
    }

    /** Appends 18 MB that change nothing, which is enough to trigger a snapshot and purge the log before it. */
    void overflowLog() {
        for (int i = 0; i < 450; i++) {
            propose(Command.newBuilder()
                    .setExpireSilence(ExpireSilenceAction.newBuilder().setId("x".repeat(40_000))));
        }
    }

    private static ByteString nodeId(int number) {
        return ByteString.copyFromUtf8("%016d".formatted(number));
    }

    private void propose(Command.Builder command) {
        ProposeRequest request = ProposeRequest.newBuilder()
                .setCommand(command.setVersion(ControlState.VERSION).build().toByteString())
                .build();
        Await.until("a command is committed", 60, () -> {
            boolean accepted = voters.get(leaderGuess)
                    .withDeadlineAfter(10, TimeUnit.SECONDS)
                    .propose(request)
                    .getAccepted();
            if (!accepted) {
                leaderGuess = (leaderGuess + 1) % voters.size();
            }
            return accepted;
        });
    }
}
