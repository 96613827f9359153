package io.gossamer.alerting;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.alerting.config.NotificationConfig;
import io.gossamer.alerting.rule.DetectorRegistry;
import io.gossamer.config.GossamerConfig;
import io.gossamer.control.ControlState;
import io.gossamer.control.security.SecurityConfig;
import io.gossamer.control.security.SignInConfig;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.events.Topic;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.detect.Detector;
import io.gossamer.model.Endpoint;
import io.gossamer.model.NodeProfile;
import io.gossamer.model.Tally;
import io.gossamer.network.links.LinksModule;
import io.gossamer.notify.Mailer;
import io.gossamer.notify.Notifier;
import io.gossamer.notify.Notifier.Delivery;
import io.gossamer.notify.email.EmailNotifier;
import io.gossamer.notify.receiver.ReceiverContext;
import io.gossamer.notify.receiver.RefreshTokens;
import io.gossamer.proto.Command;
import io.gossamer.proto.RefreshTokenRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Evaluates alert rules once a second and sends notifications. */
public final class AlertingModule implements NodeModule {
    private static final Logger LOG = LoggerFactory.getLogger(AlertingModule.class);
    /** While the leader lacks a receiver; shorter than the wait of a {@link Deputy}. */
    private static final Duration DEPUTY_PERIOD = Duration.ofSeconds(2);

    private static final Duration COMPARE_PERIOD = Duration.ofSeconds(15);

    private final NodeContext context;
    private final MembershipModule membership;
    private final ReplicationModule replication;
    private final Tally tally = new Tally("alert");
    private final Topic<MeshPicture> evaluations = new Topic<>("alert evaluations");
    private final DetectorRegistry detectors = new DetectorRegistry();
    private final ReceiverContext receiverContext;
    private final Deliveries deliveries;
    private final ReceiverService receivers;
    private final AlertLoop loop;
    private final MuteClock muteClock;
    private final AlertService service;

    public AlertingModule(
            NodeContext context, MembershipModule membership, ReplicationModule replication, LinksModule links) {
        this.context = context;
        this.membership = membership;
        this.replication = replication;
        this.receiverContext = new ReceiverContext(
                this::webUrl,
                context.clock()::wallMillis,
                System.getenv(),
                context.plugins().load(Notifier.class),
                new RefreshTokens(replication.control()::refreshTokens, this::proposeRefreshToken));
        this.muteClock = new MuteClock(context.clock(), membership, replication);
        this.deliveries = new Deliveries(context, membership, replication, tally);
        this.loop = new AlertLoop(new AlertLoop.Setup(
                context.clock(),
                replication.consensus(),
                links.pictures()::take,
                configure(context.config()),
                new LocalAlertKeeper(
                        context.environment().localAlertsFile(),
                        context.scheduler().files()),
                deliveries,
                evaluations::publish));
        this.receivers = new ReceiverService(context.clock(), membership, replication, deliveries, loop::parts);
        prepareRules(context.config(), loop.parts()).run();
        this.service = new AlertService(context, membership.directory(), membership.fanout(), replication, loop);
    }

    private AlertParts configure(GossamerConfig config) {
        return AlertParts.of(config, new ReceiverSet(config, receiverContext), detectors, replication.stateTime());
    }

    private Runnable prepareRules(GossamerConfig config, AlertParts parts) {
        NotificationConfig section = config.section(NotificationConfig.SECTION);
        List<Detector> rules = new ArrayList<>();
        section.thresholds().forEach(threshold -> rules.add(threshold.detector()));
        if (!parts.receivers().entries().isEmpty()) {
            rules.add(new ReceiverFailingDetector(parts.receivers(), deliveries.health(), section.failingAfter()));
        }
        return detectors.prepare("alerting", rules);
    }

    private void proposeRefreshToken(RefreshTokenRecord token) {
        var unused = replication
                .decisions()
                .decide(stamp -> Command.newBuilder()
                        .setVersion(ControlState.VERSION)
                        .setStamp(stamp)
                        .setRefreshToken(token)
                        .build());
    }

    /** Only the leader does this, because some providers revoke a grant whose token is used twice. */
    private void keepLoginsAlive() {
        if (!replication.consensus().view().isLeader()) {
            return;
        }
        for (ReceiverSet.Entry entry : loop.parts().receivers().entries().values()) {
            if (entry.notifier() instanceof EmailNotifier email) {
                var unused = email.keepLoginAlive().thenAccept(result -> {
                    if (!result.cause().isEmpty()) {
                        LOG.warn("Failed to renew the OAuth2 token of receiver {}: {}", email.name(), result.cause());
                    }
                });
            }
        }
    }

    private String webUrl() {
        NodeProfile self = membership.profile();
        String scheme = context.config().section(SecurityConfig.SECTION).authentication() ? "https://" : "http://";
        return SignInConfig.of(context.config())
                .linkBase()
                .orElseGet(() -> scheme + new Endpoint(self.host(), self.ports().http()));
    }

    /** Sends mail through the e-mail receivers of the configuration in force. */
    public Mailer mailer() {
        return (name, mail) -> loop.parts().receivers().notifier(name).orElse(null) instanceof EmailNotifier email
                ? email.sendMail(mail)
                : CompletableFuture.completedFuture(
                        new Delivery.Refused("alerting.receivers has no e-mail receiver named '" + name + "'"));
    }

    @Override
    public void register(Registry registry) {
        service.register(registry.rpcs());
        registry.addStatusFields(
                reply -> reply.setMaintenance(service.maintenance().line()));
        registry.metrics().add(tally);
        registry.metrics().addAll(loop::tallies);
        registry.limits()
                .watch(
                        "open alerts",
                        "problems got no alert",
                        "the limit is fixed (docs/scale.md): fix the common cause, or narrow the noisiest rule",
                        () -> loop.parts().evaluator().alertsNotOpened());
        receivers.register(registry);
        muteClock.register(registry.rpcs());
        new AlertmanagerApi(receiverContext, membership, replication, service, loop::parts).register(registry.http());
        membership.changes().subscribe(event -> loop.lookSoon());
    }

    @Override
    public void start() {
        replication.stateChanges().subscribe(new AlertEvents(context.events())::onControl);
        evaluations.subscribe(picture -> muteClock.check());
        loop.start();
        context.scheduler().every(COMPARE_PERIOD, "refresh token replication", receiverContext.refreshTokens()::save);
        context.scheduler().every(Duration.ofHours(12), "refresh token renewal", this::keepLoginsAlive);
        context.scheduler().every(COMPARE_PERIOD, "receiver comparison", receivers::compareVoters);
        context.scheduler().every(DEPUTY_PERIOD, "receiver lookup", () -> {
            if (deliveries.needsVoters()) {
                receivers.compareVoters();
            }
        });
    }

    @Override
    public Runnable prepareReload(GossamerConfig config) {
        AlertParts parts = configure(config);
        Runnable rules = prepareRules(config, parts);
        return () -> loop.use(parts, rules);
    }

    /** The snapshot of each evaluation. Published on every node, on the alert thread. */
    public Topic<MeshPicture> evaluations() {
        return evaluations;
    }

    /** Where other modules and plug-ins add their rules. */
    public DetectorRegistry detectors() {
        return detectors;
    }

    public AlertService service() {
        return service;
    }

    @Override
    public void close() {
        loop.close();
        for (Notifier plugin : receiverContext.plugins()) {
            try {
                plugin.close();
            } catch (RuntimeException | LinkageError failure) {
                LOG.warn(
                        "Failed to close plug-in receiver {}", plugin.getClass().getName(), failure);
            }
        }
    }
}
