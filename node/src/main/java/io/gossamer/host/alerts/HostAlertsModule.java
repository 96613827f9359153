package io.gossamer.host.alerts;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import io.gossamer.alerting.rule.DetectorRegistry;
import io.gossamer.config.GossamerConfig;
import io.gossamer.control.ControlView;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RelayedQuery;
import io.gossamer.detect.Detector;
import io.gossamer.inventory.HostRule;
import io.gossamer.model.NodeId;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.EvidenceRecord;
import io.gossamer.proto.HostCondition;
import io.gossamer.proto.HostConditions;
import io.gossamer.proto.HostWatchGrpc;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends this host's conditions to the leader, and turns all hosts' conditions into alerts while this node leads. A host that is well and
 * has no open alert sends nothing.
 */
public final class HostAlertsModule implements NodeModule {
    /** Marks the alert of the file system that holds the node's data directory. It speaks for {@code node_storage}. */
    public static final String DATA_DIRECTORY_LABEL = "data_directory";

    private static final String SOURCE = "host";
    private static final Duration CHECK_PERIOD = Duration.ofSeconds(2);
    private static final long REPORT_PERIOD_NANOS = Duration.ofSeconds(10).toNanos();
    private static final int CONDITIONS_MAX = 64;
    private static final int REPORT_BYTES_MAX = 256 << 10;

    private final NodeContext context;
    private final MembershipModule membership;
    private final ReplicationModule replication;
    private final DetectorRegistry rules;
    private final RelayedQuery<HostConditions, Empty> toLeader;
    private final HostReports reports = new HostReports();
    private final AtomicLong dropped = new AtomicLong();
    /** Null until the host has been examined, so that a restart resolves nothing. */
    private volatile @Nullable List<HostCondition> current;

    private volatile ClientLookup clients = (node, condition) -> CompletableFuture.completedFuture(List.of());
    private volatile UnaryOperator<List<HostCondition>> additions = UnaryOperator.identity();

    // The rest is confined to the background thread.
    private List<String> sent = List.of();
    private List<NodeId> sentTo = List.of();
    private long sentNanos;
    private final AtomicBoolean sendFailed = new AtomicBoolean();

    public HostAlertsModule(
            NodeContext context, MembershipModule membership, ReplicationModule replication, DetectorRegistry rules) {
        this.context = context;
        this.membership = membership;
        this.replication = replication;
        this.rules = rules;
        toLeader = membership.relays().declare(HostWatchGrpc.getReportHostConditionsMethod());
    }

    @Override
    public void register(Registry registry) {
        registry.rpcs()
                .unary(
                        HostWatchGrpc.getReportHostConditionsMethod(),
                        Permission.PEER,
                        (report, caller) -> receive(report));
        registry.limits()
                .watch(
                        CONDITIONS_MAX + " alerts per host",
                        "reports were cut short",
                        "see `gossamer programs` for the rest",
                        dropped::get);
        rules.relateWith(reports::relationOf);
        prepareReload(context.config()).run();
    }

    @Override
    public Runnable prepareReload(GossamerConfig config) {
        List<Detector> detectors = Stream.of(HostRule.values())
                .filter(rule -> !rule.label().startsWith("job_") && !rule.isOfWorkloads() && rule.isEnabled(config))
                .map(rule -> reports.detector(rule, rule.definition(config)))
                .toList();
        Runnable apply = rules.prepare(SOURCE, detectors);
        return () -> {
            reports.enable(detectors.stream().map(Detector::rule).collect(Collectors.toSet()));
            apply.run();
        };
    }

    @Override
    public void start() {
        context.scheduler().every(CHECK_PERIOD, "host report", this::report);
    }

    /** Lets the alerts about servers name their clients. */
    public void findClientsWith(ClientLookup lookup) {
        clients = lookup;
    }

    /** Lets another module add what it knows to the conditions of each scan. */
    public void completeWith(UnaryOperator<List<HostCondition>> more) {
        additions = more;
    }

    /** Replaces what is wrong on this host, most important first. Does not block. */
    public void set(List<HostCondition> conditions) {
        setOnly(additions.apply(conditions));
    }

    /** The same without the additions of other modules, for a host that is not scanned. */
    public void setOnly(List<HostCondition> conditions) {
        GossamerConfig config = context.config();
        List<HostCondition> enabled = conditions.stream()
                .filter(condition ->
                        HostRule.labelled(condition.getRule()).orElseThrow().isEnabled(config))
                .toList();
        if (enabled.size() > CONDITIONS_MAX) {
            dropped.incrementAndGet();
        }
        current = enabled.stream().limit(CONDITIONS_MAX).toList();
        if (!enabled.isEmpty()) {
            context.scheduler().soon("host report", this::report);
        }
    }

    /** This host's open alerts, or nothing while the replicated state is unknown. They outlive a restart of the daemon. */
    public Optional<List<HostCondition>> open() {
        ControlView view = replication.control().view();
        if (view.index() == 0 || replication.consensus().view().leader().isEmpty()) {
            return Optional.empty();
        }
        String prefix = HostReports.key(context.self(), "");
        return Optional.of(view.open().values().stream()
                .filter(alert -> alert.getKey().startsWith(prefix)
                        && SOURCE.equals(alert.getLabelsOrDefault(DetectorRegistry.SOURCE_LABEL, "")))
                .map(alert -> HostCondition.newBuilder()
                        .setRule(alert.getRule())
                        .setId(alert.getKey().substring(prefix.length()))
                        .setSubject(alert.getSubject())
                        .setSummary(alert.getSummary())
                        .putAllLabels(alert.getLabelsMap())
                        .addAllEvidence(alert.getEvidenceList().stream()
                                .map(EvidenceRecord::getStatement)
                                .toList())
                        .setCauseRule(HostReports.causeOf(view, alert)
                                .map(AlertRecord::getRule)
                                .orElse(""))
                        .setCauseId(HostReports.causeOf(view, alert)
                                .map(cause -> cause.getKey().substring(prefix.length()))
                                .orElse(""))
                        .build())
                .toList());
    }

    @SuppressWarnings("FutureReturnValueIgnored") // A failed report is sent again at the next check.
    private void report() {
        long now = context.clock().monotonicNanos();
        reports.expire(now);
        List<HostCondition> conditions = current;
        if (conditions == null
                || (conditions.isEmpty()
                        && sent.isEmpty()
                        && open().orElse(List.of()).isEmpty())) {
            return;
        }
        List<NodeId> recipients = replication.alertingNodes();
        List<String> ids = conditions.stream()
                .map(each -> each.getRule() + " " + each.getId() + " " + each.getCauseRule())
                .toList();
        if (recipients.isEmpty()
                || (ids.equals(sent)
                        && recipients.equals(sentTo)
                        && now - sentNanos < REPORT_PERIOD_NANOS
                        && !sendFailed.get())) {
            return;
        }
        sent = ids;
        sentTo = recipients;
        sentNanos = now;
        sendFailed.set(false);
        HostConditions report = HostConditions.newBuilder()
                .setNode(ByteString.copyFrom(context.self().bytes()))
                .addAllConditions(conditions)
                .build();
        for (NodeId recipient : recipients) {
            if (recipient.equals(context.self())) {
                receive(report);
            } else if (membership.view().member(recipient).isPresent()) {
                toLeader.sendToVoter(membership.directory().ref(recipient), report)
                        .thenAccept(unreached -> sendFailed.set(!unreached.isEmpty()));
            }
        }
    }

    private Empty receive(HostConditions report) {
        if (report.getNode().size() != NodeId.BYTES
                || report.getSerializedSize() > REPORT_BYTES_MAX
                || report.getConditionsCount() > CONDITIONS_MAX
                || membership
                        .view()
                        .member(NodeId.of(report.getNode().toByteArray()))
                        .isEmpty()) {
            throw CallFailure.invalid("the host report is malformed or not from a member", "");
        }
        NodeId node = NodeId.of(report.getNode().toByteArray());
        reports.receive(
                node,
                report.getConditionsList(),
                condition ->
                        new Clients(clients, membership.directory().ref(node).getName(), condition),
                context.clock().monotonicNanos());
        return Empty.getDefaultInstance();
    }
}
