package io.gossamer.metrics.rules;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.alerting.rule.QueryAlerts;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.ControlView;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Verdict;
import io.gossamer.model.Finding;
import io.gossamer.model.NodeId;
import io.gossamer.promql.model.Formats;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.template.Template;
import io.gossamer.proto.AlertDetails;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.AlertSources;
import io.gossamer.text.Escape;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Hands the rules' alerts to the alert pipeline, and takes them over from it after a failover. */
final class RuleAlerts implements QueryAlerts {
    static final String GROUP_LABEL = "rule_group";

    private static final List<String> CRITICAL = List.of("critical", "page", "error", "fatal", "emergency", "high");
    private static final List<String> INFO = List.of("info", "none", "low", "notice", "debug");
    private static final int ANNOTATION_LINES_MAX = 9;

    private final Supplier<Map<String, RuleState>> states;

    RuleAlerts(Supplier<Map<String, RuleState>> states) {
        this.states = states;
    }

    /** The rule's id and the alert's. */
    private static List<String> ids(String key) {
        MatchResult parts = KEY.matcher(key).results().findFirst().orElseThrow();
        return List.of(parts.group(1), parts.group(2));
    }

    /** A rule's open alerts. They keep the time for which they have been pending, less any time without a leader. */
    static Map<String, ActiveAlert> inherited(ControlView view, String rule, long stateNanos, long nowMillis) {
        Map<String, ActiveAlert> alerts = new HashMap<>();
        for (AlertRecord open : view.open().values()) {
            if (QueryAlerts.owns(open.getKey()) && ids(open.getKey()).get(0).equals(rule) && !open.hasClearSince()) {
                alerts.put(
                        ids(open.getKey()).get(1),
                        new ActiveAlert(
                                Optional.empty(),
                                open.hasSources()
                                        ? Optional.of(
                                                Set.copyOf(open.getSources().getNodesList()))
                                        : Optional.empty(),
                                open.hasFiringAt()
                                        ? open.getPendingAt().getWallUnixMillis()
                                        : nowMillis
                                                - (stateNanos
                                                                - open.getPendingAt()
                                                                        .getStateNanos())
                                                        / 1_000_000,
                                nowMillis,
                                open.getPhase() == AlertPhase.PHASE_FIRING,
                                OptionalLong.empty(),
                                ""));
            }
        }
        return alerts;
    }

    @Override
    public List<Detection> detect(MeshPicture picture) {
        List<RuleState> active = states.get().values().stream()
                .filter(state -> state.withoutRoom > 0 || !state.alerts().isEmpty())
                .toList();
        if (active.isEmpty() || !picture.raft().isLeader()) {
            return List.of();
        }
        Map<List<String>, String> keys = new HashMap<>();
        Map<String, Integer> openByRule = new HashMap<>();
        picture.control().open().values().stream()
                .map(AlertRecord::getKey)
                .filter(QueryAlerts::owns)
                .forEach(key -> {
                    keys.put(ids(key), key);
                    openByRule.merge(ids(key).get(0), 1, Integer::sum);
                });
        Map<String, NodeId> members = new HashMap<>();
        picture.members().forEach(member -> members.put(member.name(), member.id()));
        List<Detection> detections = new ArrayList<>();
        int open = keys.size();
        for (RuleState state : active) {
            String rule = state.rule.id();
            int withoutRoom = 0;
            for (Map.Entry<String, ActiveAlert> entry : state.alerts().entrySet()) {
                ActiveAlert alert = entry.getValue();
                String key = keys.get(List.of(rule, entry.getKey()));
                int ofRule = openByRule.getOrDefault(rule, 0);
                boolean fits = alert.firing()
                        ? open < RuleLimits.OPEN_MAX && ofRule < RuleLimits.OPEN_PER_RULE_MAX
                        : open < RuleLimits.OPEN_WITH_PENDING_MAX && ofRule < RuleLimits.OPEN_PER_RULE_MAX / 2;
                if (key == null && !fits && !state.rule.name().equals(GroupRunner.FAILING)) {
                    withoutRoom += alert.firing() ? 1 : 0;
                } else if (alert.match().isPresent()) {
                    Optional<NodeId> node = nodeOf(alert.match().get().labels(), members);
                    if (key == null) {
                        key = node.map(id -> id + "|").orElse("") + rule + "-" + entry.getKey() + KEY_SUFFIX;
                        open++;
                        openByRule.put(rule, ofRule + 1);
                    }
                    detections.add(new Detection(finding(picture, key, node, state, alert), alert.firing())
                            .with(details(alert.match().get())));
                }
            }
            state.withoutRoom = withoutRoom;
        }
        return detections;
    }

    /** The shortest annotations first. One that does not fit is left out, because half a link is of no use. */
    private static AlertDetails.Builder details(ActiveAlert.Match match) {
        AlertDetails.Builder details = AlertDetails.newBuilder();
        int bytes = 0;
        for (Map.Entry<String, String> annotation : match.annotations().entrySet().stream()
                .sorted(Comparator.comparingInt(each -> each.getValue().length()))
                .toList()) {
            byte[] text = annotation.getValue().getBytes(StandardCharsets.UTF_8);
            bytes += text.length + annotation.getKey().getBytes(StandardCharsets.UTF_8).length;
            if (bytes <= RuleLimits.ANNOTATION_BYTES_MAX) {
                details.putAnnotations(storable(annotation.getKey()), new String(text, StandardCharsets.UTF_8));
            }
        }
        return details;
    }

    private static Optional<NodeId> nodeOf(Labels labels, Map<String, NodeId> members) {
        String instance = labels.get("instance");
        String host = instance.contains(":") ? instance.substring(0, instance.lastIndexOf(':')) : instance;
        return Optional.ofNullable(members.get(labels.get("node").isEmpty() ? host : labels.get("node")));
    }

    private static Finding finding(
            MeshPicture picture, String key, Optional<NodeId> node, RuleState state, ActiveAlert alert) {
        ActiveAlert.Match match = alert.match().orElseThrow();
        Map<String, String> given = new TreeMap<>(node.isPresent() ? picture.labelsOf(node.get()) : Map.of());
        given.putAll(state.group.externalLabels().toMap());
        given.putAll(match.labels().toMap());
        given.remove("alertname");
        String ownGroup = given.put(GROUP_LABEL, state.group.name());
        if (ownGroup != null && !ownGroup.equals(state.group.name())) {
            given.put("exported_" + GROUP_LABEL, ownGroup);
        }
        String severity = severity(match.labels().get("severity"));
        String written = given.put("severity", severity);
        if (written != null && !written.equals(severity)) {
            given.put("rule_severity", written);
        }
        Map<String, String> labels = new TreeMap<>();
        int length = 0;
        // The shortest first, so that one huge label does not displace those that routes use.
        for (Map.Entry<String, String> label : given.entrySet().stream()
                .sorted(Comparator.comparingInt(
                        each -> each.getKey().length() + each.getValue().length()))
                .toList()) {
            String value = storable(label.getValue());
            length += label.getKey().length() + value.length();
            if (length <= RuleLimits.LABELS_LENGTH_MAX) {
                labels.put(storable(label.getKey()), value);
            }
        }
        NodeId reporter = node.orElse(picture.self());
        return new Finding(
                state.rule.name(),
                key,
                storable(subject(state, match)),
                summary(state.rule, match),
                labels,
                evidence(state, alert, match).stream()
                        .map(line -> new Finding.Evidence(reporter, Escape.line(line), false))
                        .toList());
    }

    /** Text that came back changed from the replicated state, as invalid UTF-8 does, would be proposed again every second. */
    private static String storable(String text) {
        return new String(ControlLimits.shortened(text).getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }

    static String severity(String label) {
        String word = label.toLowerCase(Locale.ROOT);
        return CRITICAL.contains(word) ? "critical" : INFO.contains(word) ? "info" : "warning";
    }

    /** The labels that tell the rule's alerts apart. */
    private static String subject(RuleState state, ActiveAlert.Match match) {
        Labels labels = match.labels();
        List<String> first = List.of("service", "objective", "instance");
        String subject = Stream.concat(
                        first.stream(),
                        match.sample().labels().withoutMetadata().toMap().keySet().stream()
                                .filter(name ->
                                        !List.of("job", "zone", "alertname").contains(name)))
                .map(labels::get)
                .filter(value -> !value.isEmpty())
                .distinct()
                .collect(Collectors.joining(" "));
        return Escape.line(
                !subject.isEmpty() ? subject : labels.get("job").isEmpty() ? state.group.name() : labels.get("job"));
    }

    static String summary(Rule rule, ActiveAlert.Match match) {
        return Stream.of("summary", "message", "description")
                .flatMap(name -> match.annotations().getOrDefault(name, "").lines())
                .filter(line -> !line.isBlank())
                .findFirst()
                .map(line -> Escape.line(line.strip()))
                .orElseGet(() -> Escape.line(rule.name() + ": "
                        + (match.sample().labels().size() == 0
                                ? "the value is "
                                        + Formats.general(match.sample().value()) + " in "
                                        + Escape.truncate(rule.describe(), 120)
                                : describe(match.sample()))));
    }

    private static String describe(Template.Sample sample) {
        Labels labels = sample.labels().withoutMetadata();
        return sample.labels().metricName() + (labels.size() == 0 ? "" : labels.toString()) + " = "
                + Formats.general(sample.value());
    }

    private static List<String> evidence(RuleState state, ActiveAlert alert, ActiveAlert.Match match) {
        List<String> lines = new ArrayList<>();
        if (!alert.doubt().isEmpty()) {
            lines.add("Kept open, because " + alert.doubt());
        } else if (!state.warning.isEmpty() && state.rule.partition().isEmpty()) {
            lines.add("Incomplete: " + state.warning);
        }
        List<String> named = new ArrayList<>();
        match.annotations().forEach((name, text) -> {
            if (!name.equals("summary") && !name.equals("description")) {
                named.add(name + ": " + text.replace('\n', ' '));
            }
        });
        Stream<String> description = match.annotations()
                .getOrDefault("description", "")
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .limit(Math.max(1, ANNOTATION_LINES_MAX - named.size()));
        Stream.concat(description, named.stream()).limit(ANNOTATION_LINES_MAX).forEach(lines::add);
        if (!state.rule.name().equals(GroupRunner.FAILING)) {
            lines.add(
                    match.sample().labels().size() == 0
                            ? "Value: " + Formats.general(match.sample().value())
                            : "Series: " + describe(match.sample()));
            lines.add("Query: " + state.rule.describe());
        }
        return lines;
    }

    @Override
    public Verdict judge(MeshPicture picture, String key) {
        RuleState state = states.get().get(ids(key).get(0));
        if (state == null) {
            return picture.isYoung() ? Verdict.blind() : Verdict.over("the rule was removed");
        }
        return state.alerts == null || state.alerts().containsKey(ids(key).get(1))
                ? Verdict.blind()
                : Verdict.cleared("the rule no longer finds it");
    }

    @Override
    public Optional<AlertSources> sources(String key) {
        return Optional.ofNullable(states.get().get(ids(key).get(0)))
                .map(state -> state.alerts().get(ids(key).get(1)))
                .flatMap(ActiveAlert::sources)
                .filter(nodes -> nodes.size() <= RuleLimits.SOURCES_MAX)
                .map(nodes -> AlertSources.newBuilder()
                        .addAllNodes(new TreeSet<>(nodes))
                        .build());
    }
}
