package io.gossamer.control.security;

import io.gossamer.config.GossamerConfig;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.rpc.AccessPolicy;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.core.scheduler.Scheduler;
import io.gossamer.model.Tally;
import io.gossamer.proto.AuditEntry;
import io.gossamer.proto.SecurityGrpc;
import io.gossamer.wire.gossip.ClusterKey;
import io.gossamer.wire.stamp.StampTrust;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Access control, tokens, sign-in,  rotation, eviction and the audit log. */
public final class SecurityModule implements NodeModule {
    private static final Logger LOG = LoggerFactory.getLogger(SecurityModule.class);
    private static final Duration PERIOD = Duration.ofSeconds(2);

    private final Tally tally = new Tally("security");
    private final NodeContext context;
    private final NodeSecurity security;
    private final MembershipModule membership;
    private final ReplicationModule replication;
    private final Consumer<StampTrust> probes;
    private final String cluster;
    private final SignOuts signOuts;
    private final Sessions cookies;
    private final Authenticator authenticator;
    private final SessionService sessions;
    private final SingleSignOnService singleSignOn;
    private final SecurityLog log;
    private final EvictionService evictions;
    private final AuditService audit;
    private final SecurityStatus status;

    private volatile List<String> saveProblems = List.of();

    /** {@code probes} is given the probe keys now and whenever they change. */
    public SecurityModule(
            NodeContext context,
            NodeSecurity security,
            MembershipModule membership,
            ReplicationModule replication,
            Consumer<StampTrust> probes) {
        this.context = context;
        this.security = security;
        this.membership = membership;
        this.replication = replication;
        this.probes = probes;
        this.cluster = context.config().network().cluster();
        this.signOuts = new SignOuts(security.store, context.clock()::wallMillis);
        Seal seal = new Seal(security::sharedKeys);
        this.cookies = new Sessions(
                seal, () -> SignInConfig.of(context.config()).singleSignOn(), signOuts, context.clock()::wallMillis);

        this.authenticator = new Authenticator(context, membership, security, cookies);
        this.log = new SecurityLog(replication, security.replica, signOuts, this::onReplicaChanged);
        this.evictions = new EvictionService(membership, replication, security, log);
        this.audit = new AuditService(context, membership, replication, tally);
        this.sessions = new SessionService(context, security, authenticator, cookies, this::enforceSoon);
        this.singleSignOn = new SingleSignOnService(context, seal, cookies, sessions, audit, tally);
        this.status = new SecurityStatus(context, security);

        installDatagramKeys();
    }

    public AccessPolicy policy() {
        return new MeshAccessPolicy(context.configs(), security.transport, authenticator, tally);
    }

    @Override
    public void register(Registry registry) {
        RpcRegistry rpcs = registry.rpcs();
        sessions.register(registry);
        singleSignOn.register(registry.http());
        TokenService tokens = new TokenService(context.clock(), log, security.replica);
        tokens.register(rpcs);
        new OnboardingService(context, membership, security, tokens).register(rpcs);
        new RotationService(context, membership, security, () -> {
                    installDatagramKeys();
                    refreshCertificates();
                })
                .register(rpcs);
        audit.register(registry);
        rpcs.async(SecurityGrpc.getEvictMethod(), Permission.ADMIN, evictions::evict);
        rpcs.unary(SecurityGrpc.getSecurityStatusMethod(), Permission.READ, (request, caller) -> status.reply());

        registry.metrics().add(tally);
        registry.addProblems(status::problems);
        registry.addProblems(() -> saveProblems);
        registry.addStatusFields(reply -> reply.addAllSecurityWarnings(status.warnings()));
        replication.stateChanges().subscribe(view -> log.sync());
        replication.consensus().onViewChanged(raft -> security.addresses.setVoters(raft.voters()));
    }

    @Override
    public void start() {
        SecurityConfig.exposures(context.config()).forEach(exposure -> LOG.info("Security: {}", exposure));
        if (security.certificates.isPresent()) {
            refreshCertificates();
            Scheduler scheduler = context.scheduler();
            scheduler.every(PERIOD, "trust check", this::enforce);
            scheduler.every(scheduler.files(), PERIOD, "security state save", () -> {
                refreshCertificates();
                save();
            });
        }
    }

    @Override
    public Runnable prepareReload(GossamerConfig config) {
        SecurityConfig wanted = SecurityConfig.of(config);
        DowngradeGuard.checkReload(SecurityConfig.of(context.config()), wanted);
        if (security.certificates.isPresent()) {
            try {
                security.certificates.get().validate(wanted);
            } catch (IOException unusable) {
                throw new IllegalArgumentException(unusable.getMessage(), unusable);
            }
        } else if (wanted.keyNeedingSecret().isPresent()) {
            throw new IllegalArgumentException(wanted.keyNeedingSecret().get().path()
                    + " needs a restart, because this node was started without network.secret");
        }
        Optional<SingleSignOn> before = SignInConfig.of(context.config()).singleSignOn();
        Optional<SingleSignOn> after = SignInConfig.of(config).singleSignOn();
        return () -> {
            security.guard.record(wanted);
            before.ifPresent(settings -> cookies.endUnadmitted(settings, after));
            enforceSoon();
            installDatagramKeys();
            refreshCertificates();
            // Also covers SIGHUP, which no RPC announces.
            audit.record(AuditEntry.newBuilder()
                    .setPrincipal("daemon")
                    .setAction("apply-config")
                    .setOutcome("ok"));
        };
    }

    @Override
    public void close() {
        singleSignOn.close();
    }

    private void enforceSoon() {
        context.scheduler().soon("trust check", this::enforce);
    }

    private void onReplicaChanged() {
        enforceSoon();
        context.scheduler().after(context.scheduler().files(), Duration.ZERO, "security state save", this::save);
    }

    private void enforce() {
        log.sync();
        log.replicateSignOuts();
        evictions.enforce();
        security.transport.tls().ifPresent(tls -> tls.connections().recheck());
    }

    private void save() {
        try {
            security.replica.save();
            signOuts.save();

            saveProblems = List.of();
        } catch (IOException unwritable) {
            saveProblems = List.of("Failed to save the security state; retrying: " + unwritable.getMessage());
        }
    }

    private void refreshCertificates() {
        security.certificates.ifPresent(
                certificates -> certificates.refresh(membership.profile().host()));
    }

    private synchronized void installDatagramKeys() {
        List<String> secrets = security.keyring.secrets();
        if (security.certificates.isPresent()) {
            List<ClusterKey> keys = secrets.stream()
                    .map(secret -> ClusterKey.of(cluster, secret))
                    .toList();
            membership.node().envelope().rotate(keys.get(0), keys.subList(1, keys.size()));
        } else {
            secrets = List.of(
                    context.config().network().secret()); // A reload may add one, which only probes can use at once.
        }
        probes.accept(ProbeTrust.of(context.config().probe().authentication(), cluster, secrets));
    }
}
