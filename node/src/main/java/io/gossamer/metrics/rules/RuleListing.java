package io.gossamer.metrics.rules;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Fanout;
import io.gossamer.model.RaftView;
import io.gossamer.proto.QueryRulesGrpc;
import io.gossamer.proto.RuleGroupsReply;
import io.gossamer.proto.RuleGroupsRequest;
import io.gossamer.proto.RuleStatus;
import io.gossamer.text.Escape;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Lists the rules with their state, which only the leader has. */
final class RuleListing {
    private final RuleScheduler scheduler;
    private final MembershipModule membership;
    private final Supplier<RaftView> raft;

    RuleListing(RuleScheduler scheduler, MembershipModule membership, Supplier<RaftView> raft) {
        this.scheduler = scheduler;
        this.membership = membership;
        this.raft = raft;
    }

    /** Without the leader's answer, this node's rules are listed with the health "unknown". */
    CompletableFuture<RuleGroupsReply> groups(RuleGroupsRequest request) {
        RaftView view = raft.get();
        if (view.isLeader() || request.getLocalOnly() || scheduler.groups().isEmpty()) {
            return CompletableFuture.completedFuture(local(request).build());
        }
        return view.leader()
                .map(leader -> membership
                        .fanout()
                        .one(
                                membership.directory().ref(leader),
                                Fanout.call(
                                        QueryRulesGrpc.getRuleGroupsMethod(),
                                        request.toBuilder().setLocalOnly(true).build())))
                .orElseGet(() -> CompletableFuture.failedFuture(
                        new CallFailure(CallFailure.Kind.UNAVAILABLE, "the mesh has no leader", "")))
                .exceptionally(failure -> local(request)
                        .addWarnings("the state of the rules is not known: "
                                + CallFailure.of(failure).getMessage())
                        .build());
    }

    private RuleGroupsReply.Builder local(RuleGroupsRequest request) {
        RuleGroupsReply.Builder reply = RuleGroupsReply.newBuilder();
        long bytes = 0;
        for (RuleScheduler.Scheduled scheduled : scheduler.groups()) {
            RuleGroup group = scheduled.runner.group;
            RuleGroupsReply.Group.Builder out = reply.addGroupsBuilder()
                    .setName(group.name())
                    .setIntervalSeconds(group.interval().toMillis() / 1e3)
                    .setLimit(group.limit())
                    .setEvaluationSeconds(scheduled.tookNanos / 1e9);
            if (scheduled.evaluatedAt != 0) {
                out.setEvaluatedAt(Timestamps.fromMillis(scheduled.evaluatedAt));
            }
            for (RuleState state : scheduled.runner.states) {
                RuleGroupsReply.Rule.Builder rule = rule(state, scheduled.evaluatedAt != 0);
                for (ActiveAlert alert :
                        request.getWithAlerts() ? state.alerts().values() : List.<ActiveAlert>of()) {
                    if (alert.match().isPresent() && bytes <= RuleLimits.REPLY_BYTES_MAX) {
                        RuleGroupsReply.Alert listed =
                                alert(alert, alert.match().get());
                        bytes += listed.getSerializedSize();
                        rule.addAlerts(listed);
                    }
                }
                out.addRules(rule);
            }
        }
        return bytes > RuleLimits.REPLY_BYTES_MAX ? reply.addWarnings("there are too many alerts to list all") : reply;
    }

    private static RuleGroupsReply.Rule.Builder rule(RuleState state, boolean evaluated) {
        Rule rule = state.rule;
        Map<String, ActiveAlert> alerts = state.alerts();
        int firing = (int) alerts.values().stream().filter(ActiveAlert::firing).count();
        return RuleGroupsReply.Rule.newBuilder()
                .setName(rule.name())
                .setType(rule.records() ? "recording" : "alerting")
                .setQuery(rule.telemetry().isEmpty() ? rule.query().text() : rule.describe())
                .setSource(rule.telemetry()
                        .map(source -> source.traceQl().isEmpty() ? "logs" : "traceql")
                        .orElse("promql"))
                .setForSeconds(rule.holdFor().toMillis() / 1e3)
                .setKeepFiringForSeconds(rule.keepFiringFor().toMillis() / 1e3)
                .putAllLabels(Rule.written(rule.labels()))
                .putAllAnnotations(Rule.written(rule.annotations()))
                .setHealth(!evaluated ? "unknown" : state.error.isEmpty() ? "ok" : "err")
                .setError(Escape.truncate(state.error, 1_000))
                .setWarning(state.warning)
                .setBlind(state.isBlind())
                .setPerNode(state.isPerNode())
                .setPending(alerts.size() - firing)
                .setFiring(firing);
    }

    private static RuleGroupsReply.Alert alert(ActiveAlert alert, ActiveAlert.Match match) {
        return RuleGroupsReply.Alert.newBuilder()
                .putAllLabels(match.labels().toMap())
                .putAllAnnotations(match.annotations())
                .setState(alert.state())
                .setActiveAt(Timestamps.fromMillis(alert.activeAt()))
                .setValue(match.sample().value())
                .build();
    }

    /** The rows that {@code gossamer rules} adds to the built-in rules. */
    static List<RuleStatus> rows(RuleGroupsReply reply) {
        List<RuleStatus> rows = new ArrayList<>();
        reply.getGroupsList()
                .forEach(group -> group.getRulesList().forEach(rule -> {
                    Map<String, String> parameters = new TreeMap<>(Map.of(
                            "group", group.getName(),
                            "type", rule.getType(),
                            "source", rule.getSource(),
                            "runs_on", rule.getPerNode() ? "each node" : "leader",
                            "health", rule.getHealth(),
                            "pending", Integer.toString(rule.getPending()),
                            "firing", Integer.toString(rule.getFiring()),
                            "error", rule.getError(),
                            "warning", reply.getWarningsCount() > 0 ? reply.getWarnings(0) : rule.getWarning()));
                    parameters.values().removeIf(String::isEmpty);
                    rows.add(RuleStatus.newBuilder()
                            .setName(rule.getName())
                            .setSeverity(
                                    rule.getType().equals("recording")
                                            ? ""
                                            : RuleAlerts.severity(rule.getLabelsOrDefault("severity", "")))
                            .setForSeconds(rule.getForSeconds())
                            .setKeepFiringForSeconds(rule.getKeepFiringForSeconds())
                            .putAllParameters(parameters)
                            .setEnabled(true)
                            .setHelp(rule.getQuery())
                            .build());
                }));
        return rows;
    }
}
