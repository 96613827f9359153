package io.gossamer.daemon.config;

import io.gossamer.alerting.config.NotificationConfig;
import io.gossamer.config.GossamerConfig;
import io.gossamer.control.ControlState;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.model.MembershipView;
import io.gossamer.notify.receiver.InertNotifier;
import io.gossamer.notify.receiver.ReceiverSettings;
import io.gossamer.proto.MeshConfigRecord;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Puts the mesh-wide configuration in force on this node, through the same reload as a change of the host's file. */
public final class MeshConfigModule implements NodeModule {

    private static final Logger LOG = LoggerFactory.getLogger(MeshConfigModule.class);

    /** How soon a file that was missing, or a reload that was refused, is tried again. */
    private static final Duration RETRY = Duration.ofSeconds(10);

    private final NodeContext context;
    private final ReplicationModule replication;
    private final MeshConfigReplica replica;
    private final Function<GossamerConfig, String> reload;
    private final KeptSections kept = new KeptSections();
    private final MeshConfigService service;
    private final HistoryRedactor redactor;
    private volatile GossamerConfig local;
    private volatile InForce inForce;
    private volatile List<String> failures = List.of();

    private record InForce(MeshConfigRecord record, HostView view) {}

    /** {@code reload} applies a configuration to all modules and describes the result, or throws. */
    public MeshConfigModule(
            NodeContext context,
            ReplicationModule replication,
            Supplier<MembershipView> members,
            MeshConfigReplica replica,
            GossamerConfig local,
            Function<GossamerConfig, String> reload) {
        this.context = context;
        this.replication = replication;
        this.replica = replica;
        this.local = local;
        this.reload = reload;
        this.inForce = new InForce(replica.current(), MeshConfigReplica.view(replica.current(), local));
        this.redactor = new HistoryRedactor(context, replication, kept, members);
        this.service = new MeshConfigService(context, replication, replica, kept, () -> this.local, this::catchUp);
    }

    @Override
    public void register(Registry registry) {
        service.register(registry.rpcs());
        registry.addProblems(() -> inForce.view().problems());
        registry.addProblems(() -> failures);
        registry.addStatusFields(status -> {
            InForce now = inForce;
            if (!now.view().sections().isEmpty()) {
                status.setMeshConfig(
                        "mesh-wide version " + now.record().getVersion() + " overrides this host's file for: "
                                + String.join(", ", now.view().sections()));
            }
        });
    }

    @Override
    public void start() {
        replication.stateChanges().subscribe(view -> follow());
        replication.consensus().onViewChanged(raft -> follow());
        follow();
        context.scheduler().every(context.scheduler().files(), RETRY, "mesh-wide configuration", this::retry);
    }

    /** After the host's own file was read again. */
    public synchronized String reload(GossamerConfig wanted) {
        MeshConfigRecord record = replica.current();
        HostView view = MeshConfigReplica.view(record, wanted);
        String result = reload.apply(view.config());
        local = wanted;
        inForce = new InForce(record, view);
        return view.sections().isEmpty()
                ? result
                : result + "; the mesh-wide configuration overrides the file for: "
                        + String.join(", ", view.sections());
    }

    /** For a node that leaves: its copy on disk holds the mesh's credentials. */
    public synchronized void deleteCopy() {
        try {
            replica.delete();
        } catch (IOException e) {
            LOG.warn("Failed to delete the mesh-wide configuration, which may hold credentials: {}", e.toString());
        }
    }

    private boolean offer() {
        ControlState control = replication.control();
        long index = control.view().index();
        return replica.offer(
                kept.current(control.meshConfig()),
                index,
                replication.consensus().view());
    }

    private void follow() {
        if (offer()) {
            context.scheduler()
                    .after(context.scheduler().files(), Duration.ZERO, "mesh-wide configuration", this::catchUp);
        }
    }

    private void retry() {
        offer();
        redactor.check();
        InForce now = inForce;
        List<String> missing = unavailable(now.view());
        update(!missing.isEmpty() && !missing.equals(unavailable(MeshConfigReplica.view(now.record(), local))));
    }

    private static List<String> unavailable(HostView view) {
        return view.config().section(NotificationConfig.SECTION).receivers().stream()
                .filter(receiver -> receiver.type().equals(InertNotifier.UNAVAILABLE))
                .map(ReceiverSettings::name)
                .toList();
    }

    /** Blocks on the disk. */
    private void catchUp() {
        offer();
        update(false);
        redactor.check();
    }

    private synchronized void update(boolean filesChanged) {
        List<String> failed = new ArrayList<>();
        try {
            if (filesChanged || !inForce.record().equals(replica.current())) {
                reload(local);
                LOG.info(
                        "Mesh-wide configuration version {} is in force for: {}",
                        inForce.record().getVersion(),
                        inForce.view().sections());
                inForce.view().problems().forEach(LOG::warn);
            }
        } catch (RuntimeException refused) {
            failed.add("Failed to put the mesh-wide configuration in force; retrying: " + refused.getMessage());
        }
        try {
            replica.save();
        } catch (IOException unwritable) {
            failed.add("Failed to save the mesh-wide configuration; retrying: " + unwritable.getMessage());
        }
        failed.stream().filter(failure -> !failures.contains(failure)).forEach(LOG::warn);
        failures = List.copyOf(failed);
    }
}
