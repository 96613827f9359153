package io.gossamer.control;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import io.gossamer.control.raft.CommandLog;
import io.gossamer.model.NodeId;
import io.gossamer.model.Tally;
import io.gossamer.proto.AcknowledgeAlert;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.Command;
import io.gossamer.proto.ControlSnapshot;
import io.gossamer.proto.LogDeletionRecord;
import io.gossamer.proto.MeshConfigState;
import io.gossamer.proto.NoteRecord;
import io.gossamer.proto.Precondition;
import io.gossamer.proto.RefreshTokenRecord;
import io.gossamer.proto.RuleSet;
import io.gossamer.proto.SecurityState;
import io.gossamer.proto.SignOut;
import io.gossamer.proto.StateMoment;
import io.gossamer.proto.StateStamp;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The state machine behind Raft: the same commands give the same state on every voter, whatever the bytes.
 *
 * <p>{@link #apply}, {@link #snapshot} and {@link #restore} are for one thread at a time, the log's (they exclude each
 * other); {@link #view} is for any. Nothing here reads a clock: the time of a command is the one it carries.
 */
public final class ControlState implements CommandLog.ReplicatedState {
    /** Of commands and snapshots; see docs/adr on versions. */
    public static final int VERSION = 1;

    private final Counts counts;
    private final AlertTable alerts;
    private final OperatorTable operators;
    private final TargetBook targets;
    private final Tally tally;
    private final List<Consumer<ControlView>> listeners = new ArrayList<>();
    private volatile SecurityState security = SecurityState.getDefaultInstance();
    private volatile List<SignOut> signOuts = List.of();
    private volatile MeshConfigState meshConfig = MeshConfigState.getDefaultInstance();
    private volatile List<RefreshTokenRecord> refreshTokens = List.of();
    private volatile List<NoteRecord> notes = List.of();
    private volatile List<LogDeletionRecord> logDeletions = List.of();
    private volatile long secretsDroppedIndex;
    private long index;
    private long restores;
    private long stateNanos;
    private long wallUnixMillis;
    private volatile ControlView view = ControlView.EMPTY;

    public ControlState(ControlLimits limits, Tally tally) {
        this.counts = new Counts(tally);
        this.alerts = new AlertTable(
                limits,
                counts,
                alert -> Quotations.erase(alert, alert.getPendingAt().getWallUnixMillis(), logDeletions));
        this.operators = new OperatorTable(limits, counts);
        this.targets = new TargetBook(limits, counts, () -> secretsDroppedIndex = index);
        this.tally = tally;
    }

    /** The state after the last command; never blocks. */
    public ControlView view() {
        return view;
    }

    /** Tokens and evictions after the last command; never blocks. */
    public SecurityState security() {
        return security;
    }

    /** The ended sessions of the web UI after the last command; never blocks. */
    public List<SignOut> signOuts() {
        return signOuts;
    }

    /** The mesh-wide configuration after the last command, with its credentials; never blocks. */
    public MeshConfigState meshConfig() {
        return meshConfig;
    }

    /** The OAuth2 refresh tokens that providers have replaced; never blocks. */
    public List<RefreshTokenRecord> refreshTokens() {
        return refreshTokens;
    }

    /** The notes on alerts, oldest first; never blocks. */
    public List<NoteRecord> notes() {
        return notes;
    }

    /** The deletions of logs, oldest first; never blocks. */
    public List<LogDeletionRecord> logDeletions() {
        return logDeletions;
    }

    /** Called on the applying thread after each command and restore; must be quick and must not throw. */
    public synchronized void onChange(Consumer<ControlView> listener) {
        listeners.add(listener);
    }

    @Override
    public long secretsDroppedIndex() {
        return secretsDroppedIndex;
    }

    @Override
    public synchronized void apply(long commandIndex, byte[] bytes) {
        index = commandIndex;
        try {
            Command command = Command.parseFrom(bytes);
            advance(command.getStamp());
            if (holds(command.getPrecondition())) {
                act(command);
            } else if (command.getPrecondition().hasTarget()) {
                secretsDroppedIndex = index; // the log now has credentials that the state does not
            }
            alerts.expire(stateNanos);
            notes = NoteTable.retain(notes, alerts::has);
            logDeletions = LogDeletionTable.expire(logDeletions, stateNanos);
            tally.count("applied");
        } catch (InvalidProtocolBufferException garbage) {
            counts.add("command_malformed");
        }
        publish();
    }

    private void advance(StateStamp stamp) {
        long reached = stamp.getBaseStateNanos() + stamp.getElapsedNanos();
        if (stamp.getBaseStateNanos() >= 0 && stamp.getElapsedNanos() >= 0 && reached > stateNanos) {
            stateNanos = reached;
        }
        if (stamp.getWallUnixMillis() != 0) {
            wallUnixMillis = stamp.getWallUnixMillis();
        }
    }

    private boolean holds(Precondition precondition) {
        return switch (precondition.getSeenCase()) {
            case TARGET -> targets.has(precondition.getTarget());
            case ACKNOWLEDGEMENT -> {
                AcknowledgeAlert seen = precondition.getAcknowledgement();
                AlertRecord alert = alerts.open().get(seen.getAlertId());
                yield alert == null
                        || !alert.hasAcknowledged()
                        || alert.getAcknowledged().equals(seen);
            }
            case SEEN_NOT_SET -> true;
        };
    }

    private void act(Command command) {
        StateMoment now = now();
        if (command.getManyTargets()) {
            targets.allowMany(true);
        }
        switch (command.getActionCase()) {
            case ALERTS ->
                command.getAlerts()
                        .getChangesList()
                        .forEach(change ->
                                alerts.change(change, command.getAlerts().getExtendedLimits(), now));
            case ACKNOWLEDGE -> alerts.acknowledge(command.getAcknowledge(), now);
            case ADD_NOTE -> notes = NoteTable.add(notes, command.getAddNote(), now);
            case DELETE_LOGS -> {
                logDeletions = LogDeletionTable.add(logDeletions, command.getDeleteLogs(), stateNanos);
                alerts.censorAll();
                secretsDroppedIndex = index;
            }
            case ADD_SILENCE -> operators.addSilence(command.getAddSilence(), now);
            case EXPIRE_SILENCE ->
                operators.expireSilence(command.getExpireSilence().getId(), now);
            case DRAIN -> operators.drain(command.getDrain(), now);
            case DEPARTURE -> operators.depart(command.getDeparture(), now);
            case RULES -> operators.setRules(command.getRules());
            case NOTIFIED -> command.getNotified().getOutcomesList().forEach(outcome -> alerts.settle(outcome, now));
            case ADD_TARGET -> targets.add(command.getAddTarget(), now);
            case CHANGE_TARGETS -> targets.change(command.getChangeTargets(), now);
            case REMOVE_TARGET -> targets.remove(command.getRemoveTarget().getName());
            case SECURITY -> security = SecurityTable.apply(security, command.getSecurity());
            case SIGN_OUTS ->
                signOuts = SignOutTable.merge(signOuts, command.getSignOuts().getSignOutsList(), wallUnixMillis);
            case MESH_CONFIG -> {
                int versions = meshConfig.getVersionsCount();
                meshConfig = MeshConfigTable.apply(meshConfig, command.getMeshConfig());
                if (meshConfig.getVersionsCount() <= versions) {
                    secretsDroppedIndex = index; // it was refused, or has pushed a version out
                }
            }
            case REDACT_MESH_CONFIG -> {
                meshConfig = MeshConfigTable.redact(meshConfig, command.getRedactMeshConfig());
                secretsDroppedIndex = index;
            }
            case REFRESH_TOKEN -> refreshTokens = RefreshTokenTable.apply(refreshTokens, command.getRefreshToken());
            case RETIME_MUTES -> operators.retime(command.getRetimeMutes(), stateNanos);
            case TICK -> {
                // its stamp was the message
            }
            case ACTION_NOT_SET -> counts.add("command_unknown");
        }
    }

    private StateMoment now() {
        return StateMoment.newBuilder()
                .setStateNanos(stateNanos)
                .setWallUnixMillis(wallUnixMillis)
                .build();
    }

    @Override
    public synchronized byte[] snapshot() {
        ControlSnapshot snapshot = ControlSnapshot.newBuilder()
                .setVersion(VERSION)
                .setStateNanos(stateNanos)
                .setWallUnixMillis(wallUnixMillis)
                .addAllOpen(alerts.open().values())
                .addAllResolved(alerts.resolved())
                .addAllSilences(operators.silences().values())
                .addAllDrains(operators.drains().values())
                .addAllDepartures(operators.departures().values())
                .setRules(RuleSet.newBuilder()
                        .addAllRules(operators.rules().values())
                        .addAllReceivers(operators.receivers()))
                .putAllCounts(counts.copy())
                .setUsesTargetChanges(targets.usesChanges())
                .setManyTargets(targets.allowsMany())
                .addAllRefreshTokens(refreshTokens)
                .addAllNotes(notes)
                .addAllLogDeletions(logDeletions)
                .addAllSignOuts(signOuts)
                .addAllTargets(targets.byName().values())
                .build();
        if (meshConfig.getVersionsCount() > 0) {
            snapshot = snapshot.toBuilder().setMeshConfig(meshConfig).build();
        }
        return deterministicBytes(
                security.getRevision() == 0
                        ? snapshot
                        : snapshot.toBuilder().setSecurity(security).build());
    }

    /** Map fields in key order, so that equal states are equal bytes. */
    private static byte[] deterministicBytes(ControlSnapshot snapshot) {
        byte[] bytes = new byte[snapshot.getSerializedSize()];
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        out.useDeterministicSerialization();
        try {
            snapshot.writeTo(out);
        } catch (IOException impossible) {
            throw new UncheckedIOException("serialization buffer is too small", impossible);
        }
        return bytes;
    }

    /** Throws IllegalArgumentException when the bytes are no snapshot: the log must not go on without its state. */
    @Override
    public synchronized void restore(long snapshotIndex, byte[] bytes) {
        ControlSnapshot snapshot;
        try {
            snapshot = ControlSnapshot.parseFrom(bytes);
        } catch (InvalidProtocolBufferException garbage) {
            throw new IllegalArgumentException("the snapshot of the replicated state is damaged", garbage);
        }
        index = snapshotIndex;
        restores++;
        // A snapshot does not say whether a secret was dropped before it, only whether one can have been.
        boolean heldSecrets = snapshot.getMeshConfig().getVersionsCount() > 1
                || snapshot.getUsesTargetChanges()
                || snapshot.getLogDeletionsCount() > 0;
        secretsDroppedIndex = heldSecrets ? snapshotIndex : 0;
        security = snapshot.getSecurity();
        signOuts = snapshot.getSignOutsList();
        meshConfig = snapshot.getMeshConfig();
        refreshTokens = snapshot.getRefreshTokensList();
        notes = snapshot.getNotesList();
        logDeletions = snapshot.getLogDeletionsList();
        stateNanos = snapshot.getStateNanos();
        wallUnixMillis = snapshot.getWallUnixMillis();
        counts.restore(new TreeMap<>(snapshot.getCountsMap()));
        alerts.restore(snapshot.getOpenList(), snapshot.getResolvedList());
        // The release that wrote it could not erase fields that it did not know.
        alerts.censorAll();
        operators.clear();
        snapshot.getSilencesList().forEach(silence -> operators.silences().put(silence.getId(), silence));
        snapshot.getDrainsList()
                .forEach(drain ->
                        operators.drains().put(NodeId.of(drain.getNode().toByteArray()), drain));
        snapshot.getDeparturesList()
                .forEach(gone ->
                        operators.departures().put(NodeId.of(gone.getNode().toByteArray()), gone));
        operators.setRules(snapshot.getRules());
        targets.restore(snapshot.getTargetsList(), snapshot.getUsesTargetChanges());
        targets.allowMany(snapshot.getManyTargets());
        publish();
    }

    private void publish() {
        view = new ControlView(
                index,
                restores,
                stateNanos,
                wallUnixMillis,
                new TreeMap<>(alerts.open()),
                alerts.resolved(),
                new TreeMap<>(operators.silences()),
                new TreeMap<>(operators.drains()),
                new TreeMap<>(operators.departures()),
                new TreeMap<>(operators.rules()),
                operators.receivers(),
                counts.copy(),
                targets.byName());
        listeners.forEach(listener -> listener.accept(view));
    }
}
