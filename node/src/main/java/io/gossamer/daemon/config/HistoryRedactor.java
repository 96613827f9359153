package io.gossamer.daemon.config;

import io.gossamer.config.ConfigException;
import io.gossamer.config.RuleFiles;
import io.gossamer.config.SharedConfig;
import io.gossamer.control.ControlState;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.model.Capability;
import io.gossamer.model.MembershipView;
import io.gossamer.proto.Command;
import io.gossamer.proto.MeshConfigRecord;
import io.gossamer.proto.MeshConfigState;
import java.util.Optional;
import java.util.function.Supplier;

/** On the leader, masks the credentials of earlier versions that the current one no longer has. Runs on the files thread. */
final class HistoryRedactor {
    private final NodeContext context;
    private final ReplicationModule replication;
    private final KeptSections kept;
    private final Supplier<MembershipView> members;
    private MeshConfigState checked = MeshConfigState.getDefaultInstance();

    HistoryRedactor(
            NodeContext context, ReplicationModule replication, KeptSections kept, Supplier<MembershipView> members) {
        this.context = context;
        this.replication = replication;
        this.kept = kept;
        this.members = members;
    }

    /** Waits until every member is upgraded, because an older one would roll back to a mask as if it were a password. */
    void check() {
        MeshConfigState history = replication.control().meshConfig();
        if (history.equals(checked)
                || !replication.consensus().view().leader().equals(Optional.of(context.self()))
                || !Capability.CONFIG_REDACTION.onAllMembers(members.get())) {
            return;
        }
        for (MeshConfigRecord version : history.getVersionsList()) {
            Optional<MeshConfigRecord> redacted = redacted(version, kept.current(history));
            if (redacted.isPresent()) {
                commit(redacted.get());
                return;
            }
        }
        checked = history;
    }

    private static Optional<MeshConfigRecord> redacted(MeshConfigRecord version, MeshConfigRecord current) {
        try {
            SharedConfig stored = SharedConfig.stored(version.getDocument());
            SharedConfig masked = Credentials.withoutReplaced(stored, SharedConfig.stored(current.getDocument()));
            return masked.yaml().equals(stored.yaml())
                    ? Optional.empty()
                    : Optional.of(MeshConfigRecord.newBuilder()
                            .setVersion(version.getVersion())
                            .setDocument(RuleFiles.pack(masked))
                            .build());
        } catch (ConfigException unreadable) {
            return Optional.empty();
        }
    }

    /** After a failure, the next check tries again. */
    private void commit(MeshConfigRecord redacted) {
        replication
                .decisions()
                .decide(stamp -> Command.newBuilder()
                        .setVersion(ControlState.VERSION)
                        .setStamp(stamp)
                        .setRedactMeshConfig(redacted)
                        .build())
                .thenRunAsync(this::check, context.scheduler().files());
    }
}
