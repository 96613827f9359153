package io.gossamer.alerting.analysis;

import com.google.protobuf.util.Timestamps;
import io.gossamer.alerting.rule.AlertRules;
import io.gossamer.control.ControlView;
import io.gossamer.core.membership.MemberDirectory;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Fanout;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RelayedQuery;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.detect.Rules;
import io.gossamer.detect.latency.LatencyLimits;
import io.gossamer.detect.locate.Localiser;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AnalysisGrpc;
import io.gossamer.proto.DiagnoseReply;
import io.gossamer.proto.DiagnoseRequest;
import io.gossamer.proto.LocalFindingsReply;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.OutlookReply;
import io.gossamer.proto.OutlookRequest;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The RPCs of the {@code Analysis} service. */
record AnalysisService(
        NodeContext context,
        MembershipModule membership,
        Supplier<ControlView> control,
        Function<String, NodeId> targetIds,
        NodeAnalyzer analyzer,
        RelayedQuery<DiagnoseRequest, LocalFindingsReply> findingsQuery) {
    private static final long CLOCK_SLACK_MILLIS = 60_000;
    /** A diagnosis is asked for when packets are being lost, so it leaves time for retransmissions. */
    private static final Duration TIMEOUT_MIN = Duration.ofSeconds(5);

    void register(RpcRegistry rpcs) {
        rpcs.async(AnalysisGrpc.getDiagnoseMethod(), Permission.READ, (request, caller) -> diagnose(request));
        rpcs.async(AnalysisGrpc.getOutlookMethod(), Permission.READ, (request, caller) -> outlook(request));
        rpcs.unary(AnalysisGrpc.getLocalFindingsMethod(), Permission.READ, (request, caller) -> localFindings(request));
    }

    CompletableFuture<DiagnoseReply> diagnose(DiagnoseRequest asked) {
        DiagnoseRequest request = asked.toBuilder()
                .setNode(canonical(asked.getNode()))
                .setPeer(canonical(asked.getPeer()))
                .build();
        String localiser = request.getLocaliser().isEmpty()
                ? context.config().section(AnalysisConfig.SECTION).localiser()
                : request.getLocaliser();
        if (!Localiser.NAMES.contains(localiser)) {
            throw CallFailure.invalid("unknown localiser '" + localiser + "'", "use statistical or neural");
        }
        long millis = time(request);
        MemberDirectory members = membership.directory();
        MembershipView view = members.view();
        Diagnosis diagnosis = new Diagnosis(
                node -> members.ref(node).getName(),
                node -> view.member(node)
                        .map(member -> member.profile().zone().path())
                        .orElse(""),
                scope(request));
        diagnosis.add(context.self(), localFindings(request));
        AlertRules rules = AlertRules.of(context.config().alerting(), Duration.ZERO);
        return findingsQuery
                .gather(
                        members.others(),
                        request,
                        Collections.max(
                                List.of(TIMEOUT_MIN, context.config().api().fanoutTimeout())),
                        (from, findings) ->
                                diagnosis.add(NodeId.parse(from.get(0).getId()), findings))
                .thenApplyAsync(
                        unreached -> diagnosis
                                .conclude(
                                        Localiser.named(localiser),
                                        LatencyLimits.of(rules.rule(Rules.LATENCY_CHANGE)::parameter),
                                        LatencyLimits.of(rules.rule(Rules.TARGET_LATENCY)::parameter))
                                .setAt(Timestamps.fromMillis(millis))
                                .setLocaliser(localiser)
                                .addAllAlerts(alerts(request, millis))
                                .addAllUnanswered(unreached.stream()
                                        .map(each -> each.getNode().getName())
                                        .sorted()
                                        .toList())
                                .build(),
                        context.scheduler().workers());
    }

    /** Alerts firing at that time, except those that are only about other nodes or targets. */
    private List<String> alerts(DiagnoseRequest request, long millis) {
        ControlView view = control.get();
        List<String> scope = scope(request);
        return Stream.concat(view.open().values().stream(), view.resolved().stream())
                .filter(alert -> request.hasAt()
                        ? alert.hasFiringAt()
                                && alert.getFiringAt().getWallUnixMillis() <= millis
                                && (!alert.hasResolvedAt()
                                        || millis <= alert.getResolvedAt().getWallUnixMillis())
                        : alert.getPhase() == AlertPhase.PHASE_FIRING)
                .filter(alert -> {
                    List<String> named = Stream.of("node", "from", "to", "target")
                            .filter(alert::containsLabels)
                            .map(alert::getLabelsOrThrow)
                            .toList();
                    return scope.isEmpty()
                            || named.isEmpty()
                            || alert.getRule().equals(Rules.SHARED_DOWN)
                            || !Collections.disjoint(named, scope);
                })
                .map(alert -> alert.getRule() + ": " + alert.getSummary())
                .toList();
    }

    private LocalFindingsReply localFindings(DiagnoseRequest request) {
        String self = membership.directory().ref(context.self()).getName();
        return analyzer.findings(
                time(request), !request.hasAt(), peer -> List.of(self, peer).containsAll(scope(request)));
    }

    private CompletableFuture<OutlookReply> outlook(OutlookRequest request) {
        if (request.getTo().isEmpty()) {
            throw CallFailure.invalid("`to` is missing", "give a node or a target");
        }
        MemberDirectory members = membership.directory();
        NodeRef from = members.resolveOrSelf(request.getFrom());
        String to = canonical(request.getTo());
        if (!members.isSelf(from)) {
            return membership
                    .fanout()
                    .one(
                            from,
                            Fanout.call(
                                    AnalysisGrpc.getOutlookMethod(),
                                    request.toBuilder().clearFrom().build()))
                    .exceptionally(failure -> OutlookReply.newBuilder()
                            .setUnanswered(
                                    membership.fanout().unreached(from, failure).getReason())
                            .build());
        }
        return CompletableFuture.completedFuture(analyzer.outlook(
                members.find(to).map(peer -> NodeId.parse(peer.getId())).orElseGet(() -> targetIds.apply(to))));
    }

    private String canonical(String name) {
        return name.isEmpty() || control.get().targets().containsKey(name)
                ? name
                : membership.directory().resolve(name).getName();
    }

    private static List<String> scope(DiagnoseRequest request) {
        return Stream.of(request.getNode(), request.getPeer())
                .filter(name -> !name.isEmpty())
                .toList();
    }

    private long time(DiagnoseRequest request) {
        long now = context.clock().wallMillis();
        if (!request.hasAt()) {
            return now;
        }
        if (!Timestamps.isValid(request.getAt()) || Timestamps.toMillis(request.getAt()) > now + CLOCK_SLACK_MILLIS) {
            throw CallFailure.invalid("the time is not in the past", "give an earlier time, or none for now");
        }
        return Timestamps.toMillis(request.getAt());
    }
}
