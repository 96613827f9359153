package io.gossamer.metrics.rules;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.protobuf.util.Timestamps;
import io.gossamer.core.http.HttpRoutes;
import io.gossamer.core.http.message.HttpCall;
import io.gossamer.core.http.message.HttpReply;
import io.gossamer.core.rpc.Permission;
import io.gossamer.promql.model.Formats;
import io.gossamer.proto.RuleGroupsReply;
import io.gossamer.proto.RuleGroupsRequest;
import io.netty.handler.codec.http.HttpMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** The endpoints {@code rules} and {@code alerts} of Prometheus' HTTP API. */
final class RulesApi {
    private static final Gson JSON = new GsonBuilder().disableHtmlEscaping().create();

    /** Prometheus' time of an evaluation that has not happened. */
    private static final String NEVER = "0001-01-01T00:00:00Z";

    private static final String FILE = "gossamer";

    private RulesApi() {}

    static void register(HttpRoutes routes, RuleListing listing) {
        add(
                routes,
                listing,
                "rules",
                (call, reply) -> Map.of(
                        "groups",
                        reply.getGroupsList().stream()
                                .filter(group -> isWanted(call, "rule_group[]", group.getName())
                                        && isWanted(call, "file[]", FILE))
                                .flatMap(group -> group(call, group).stream())
                                .toList()));
        add(
                routes,
                listing,
                "alerts",
                (call, reply) -> Map.of(
                        "alerts",
                        reply.getGroupsList().stream()
                                .flatMap(group -> group.getRulesList().stream())
                                .flatMap(rule -> alerts(rule).stream())
                                .toList()));
    }

    private static void add(
            HttpRoutes routes, RuleListing listing, String path, BiFunction<HttpCall, RuleGroupsReply, Object> data) {
        routes.add(
                HttpMethod.GET,
                "/prometheus/api/v1/" + path,
                Permission.READ,
                call -> listing.groups(RuleGroupsRequest.newBuilder()
                                .setWithAlerts(!call.parameter("exclude_alerts")
                                        .orElse("")
                                        .equals("true"))
                                .build())
                        .thenApply(reply -> {
                            List<String> warnings = new ArrayList<>(reply.getWarningsList());
                            Stream.of("match[]", "group_limit")
                                    .filter(call.parameters()::containsKey)
                                    .forEach(name -> warnings.add("the parameter " + name + " is not supported"));
                            Map<String, Object> body =
                                    new TreeMap<>(Map.of("status", "success", "data", data.apply(call, reply)));
                            if (!warnings.isEmpty()) {
                                body.put("warnings", warnings);
                            }
                            return HttpReply.json(JSON.toJson(body));
                        }));
    }

    private static boolean isWanted(HttpCall call, String parameter, String value) {
        return call.parameters().getOrDefault(parameter, List.of(value)).contains(value);
    }

    private static Optional<Map<String, Object>> group(HttpCall call, RuleGroupsReply.Group group) {
        String evaluated = group.hasEvaluatedAt() ? Timestamps.toString(group.getEvaluatedAt()) : NEVER;
        List<Map<String, Object>> rules = group.getRulesList().stream()
                .filter(rule -> isWanted(call, "rule_name[]", rule.getName())
                        && rule.getType().startsWith(call.parameter("type").orElse("")))
                .map(rule -> rule(rule, evaluated))
                .toList();
        return rules.isEmpty()
                ? Optional.empty()
                : Optional.of(Map.of(
                        "name", group.getName(),
                        "file", FILE,
                        "interval", group.getIntervalSeconds(),
                        "limit", group.getLimit(),
                        "lastEvaluation", evaluated,
                        "evaluationTime", group.getEvaluationSeconds(),
                        "rules", rules));
    }

    private static Map<String, Object> rule(RuleGroupsReply.Rule rule, String evaluated) {
        Map<String, Object> json = new TreeMap<>(Map.of(
                "type", rule.getType(),
                "name", rule.getName(),
                "query", rule.getQuery(),
                "labels", rule.getLabelsMap(),
                "health", rule.getHealth(),
                "lastError", rule.getError(),
                "lastEvaluation", evaluated,
                "evaluationTime", 0));
        if (rule.getType().equals("alerting")) {
            json.putAll(Map.of(
                    "state", rule.getFiring() > 0 ? "firing" : rule.getPending() > 0 ? "pending" : "inactive",
                    "duration", rule.getForSeconds(),
                    "keepFiringFor", rule.getKeepFiringForSeconds(),
                    "annotations", rule.getAnnotationsMap(),
                    "alerts", alerts(rule)));
        }
        return json;
    }

    private static List<Map<String, Object>> alerts(RuleGroupsReply.Rule rule) {
        return rule.getAlertsList().stream()
                .map(alert -> Map.<String, Object>of(
                        "labels", alert.getLabelsMap(),
                        "annotations", alert.getAnnotationsMap(),
                        "state", alert.getState(),
                        "activeAt", Timestamps.toString(alert.getActiveAt()),
                        "value", Formats.general(alert.getValue())))
                .toList();
    }
}
