package io.gossamer.host.alerts;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.alerting.paging.Relation;
import io.gossamer.config.RuleNames;
import io.gossamer.control.ControlView;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.NodeFate;
import io.gossamer.detect.RuleDefinition;
import io.gossamer.detect.Rules;
import io.gossamer.detect.Verdict;
import io.gossamer.inventory.HostRule;
import io.gossamer.model.Finding;
import io.gossamer.model.NodeId;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.HostCondition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The leader's view of what each host reported, as detectors. Reports arrive on any thread; detectors run on the alert thread. */
public final class HostReports {
    /** Three report periods and some slack. */
    private static final long FRESH_NANOS = Duration.ofSeconds(35).toNanos();

    /** @param clients of each condition, by its id */
    private record Received(List<HostCondition> conditions, Map<String, Clients> clients, long atNanos) {
        Clients clientsOf(HostCondition condition) {
            return Objects.requireNonNull(clients.get(condition.getId()));
        }
    }

    private final Map<NodeId, Received> received = new ConcurrentHashMap<>();

    private volatile Set<String> enabled = Set.of();

    /** Sets the rules that this node evaluates. */
    void enable(Set<String> rules) {
        enabled = rules;
    }

    /** An alert's key starts with its node, so that a drain silences it. */
    static String key(NodeId node, String id) {
        return node + "|" + id;
    }

    /** @param lookUp is called once for each condition that is new */
    void receive(NodeId node, List<HostCondition> conditions, Function<HostCondition, Clients> lookUp, long nowNanos) {
        Received before = received.get(node);
        Map<String, Clients> clients = new HashMap<>();
        for (HostCondition condition : conditions) {
            Clients known = before == null ? null : before.clients().get(condition.getId());
            clients.computeIfAbsent(condition.getId(), id -> known != null ? known : lookUp.apply(condition));
        }
        received.put(node, new Received(conditions, clients, nowNanos));
    }

    void expire(long nowNanos) {
        received.values().removeIf(report -> nowNanos - report.atNanos() > FRESH_NANOS);
    }

    Detector detector(HostRule rule, RuleDefinition definition) {
        String name = rule.label();
        return new Detector() {
            @Override
            public String rule() {
                return name;
            }

            @Override
            public RuleDefinition definition() {
                return definition;
            }

            @Override
            public List<Detection> detect(MeshPicture picture) {
                List<Detection> found = new ArrayList<>();
                received.forEach((node, report) -> report.conditions().stream()
                        .filter(condition -> condition.getRule().equals(name))
                        .filter(condition -> report.clientsOf(condition).areKnown()
                                || picture.control()
                                        .open(name, key(node, condition.getId()))
                                        .isPresent())
                        .forEach(condition ->
                                found.add(detection(picture, node, condition, report.clientsOf(condition)))));
                found.sort(Comparator.comparing(detection -> detection.finding().key()));
                return found;
            }

            // Only the host's own word ends an alert: a disk does not empty because its node fell silent.
            @Override
            public Verdict judge(MeshPicture picture, String key) {
                NodeId node = HostRule.nodeOf(key);
                if (received.containsKey(node)) {
                    return find(name, key).isPresent()
                            ? Verdict.blind()
                            : Verdict.cleared("its host reports that it is over");
                }
                if (NodeFate.of(picture, node) instanceof Verdict.Cleared fate && fate.forGood()) {
                    return fate;
                }
                boolean replaced = picture.membership().member(node).isEmpty()
                        && picture.control()
                                .open(name, key)
                                .filter(alert -> NodeFate.isNameInUse(picture, alert.getLabelsOrDefault("node", "")))
                                .isPresent();
                return replaced ? Verdict.over("replaced") : Verdict.blind();
            }
        };
    }

    private static Detection detection(MeshPicture picture, NodeId node, HostCondition condition, Clients clients) {
        Map<String, String> labels = new TreeMap<>(condition.getLabelsMap());
        labels.putAll(picture.labelsOf(node));
        labels.replaceAll((name, tag) -> name.equals("node") ? tag : condition.getLabelsOrDefault(name, tag));
        Finding finding = new Finding(
                condition.getRule(),
                key(node, condition.getId()),
                condition.getSubject(),
                clients.addTo(condition.getSummary()),
                labels,
                (condition.getEvidenceCount() == 0
                                ? Stream.of(Finding.Evidence.BARE)
                                : condition.getEvidenceList().stream())
                        .map(statement -> new Finding.Evidence(node, statement, false))
                        .toList());
        return new Detection(finding, true);
    }

    private Optional<HostCondition> find(String rule, String key) {
        NodeId node = HostRule.nodeOf(key);
        return Optional.ofNullable(received.get(node)).stream()
                .flatMap(report -> report.conditions().stream())
                .filter(condition -> condition.getRule().equals(rule)
                        && key(node, condition.getId()).equals(key))
                .findFirst();
    }

    /** The condition of the same host that has caused this one. */
    Optional<Relation> relationOf(MeshPicture picture, String rule, String key) {
        ControlView view = picture.control();
        if (rule.equals(Rules.NODE_STORAGE)) {
            return view.open().values().stream()
                    .filter(alert -> alert.getKey().startsWith(key + "|")
                            && alert.containsLabels(HostAlertsModule.DATA_DIRECTORY_LABEL))
                    .findFirst()
                    .map(disk -> new Relation.ExplainedBy(disk.getId()));
        }
        if (key.indexOf('|') != 2 * NodeId.BYTES || !RuleNames.OF_HOSTS.contains(rule)) {
            return Optional.empty();
        }
        NodeId node = HostRule.nodeOf(key);
        if (!received.containsKey(node)) {
            // After a restart or failover the host has not reported yet.
            return view.open(rule, key)
                    .flatMap(alert -> causeOf(view, alert))
                    .map(cause -> new Relation.ExplainedBy(cause.getId()));
        }
        return find(rule, key)
                .filter(effect -> enabled.contains(effect.getCauseRule()))
                .flatMap(effect -> view.open(effect.getCauseRule(), key(node, effect.getCauseId()))
                        .<Relation>map(cause -> new Relation.ExplainedBy(cause.getId()))
                        .or(() -> find(effect.getCauseRule(), key(node, effect.getCauseId()))
                                .map(cause -> new Relation.Awaits("the alert " + cause.getRule()))));
    }

    /** The open alert of the same host that explains this one. */
    static Optional<AlertRecord> causeOf(ControlView view, AlertRecord effect) {
        return Optional.ofNullable(view.open().get(effect.getCauseId()))
                .filter(cause -> cause.getKey().startsWith(key(HostRule.nodeOf(effect.getKey()), ""))
                        && RuleNames.OF_HOSTS.contains(cause.getRule()));
    }
}
