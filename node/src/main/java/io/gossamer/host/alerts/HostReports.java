package io.gossamer.host.alerts;

import io.gossamer.aggregate.MeshPicture;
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
import io.gossamer.proto.AlertPhase;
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

            /** Only the host's own word ends an alert: a disk does not empty because its node fell silent. */
            @Override
            public Verdict judge(MeshPicture picture, String key) {
                NodeId node = HostRule.nodeOf(key);
                if (received.containsKey(node)) {
                    return find(name, key).isPresent()
                            ? Verdict.blind()
                            : Verdict.cleared("the host no longer reports it");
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
                                ? Stream.of("observed this on its own host")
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

    /** The id of the alert that speaks for this one, words if that alert is about to open, or empty. A silenced alert speaks for none. */
    String inhibitedBy(MeshPicture picture, String rule, String key) {
        if (rule.equals(Rules.NODE_STORAGE)) {
            return picture.control().open().values().stream()
                    .filter(alert -> alert.getKey().startsWith(key + "|")
                            && alert.containsLabels(HostAlertsModule.DATA_DIRECTORY_LABEL)
                            && speaks(alert))
                    .map(AlertRecord::getId)
                    .findFirst()
                    .orElse("");
        }
        if (key.indexOf('|') != 2 * NodeId.BYTES || !RuleNames.OF_HOSTS.contains(rule)) {
            return "";
        }
        if (!received.containsKey(HostRule.nodeOf(key))) {
            // After a restart or failover the host has not reported yet, so what spoke for the alert still does.
            return picture.control()
                    .open(rule, key)
                    .flatMap(alert -> causeOf(picture.control(), alert))
                    .filter(HostReports::speaks)
                    .map(AlertRecord::getId)
                    .orElse("");
        }
        HostCondition effect =
                find(rule, key).filter(found -> !found.getCauseRule().isEmpty()).orElse(null);
        if (effect == null) {
            return "";
        }
        String causeKey = key(HostRule.nodeOf(key), effect.getCauseId());
        Optional<AlertRecord> cause = picture.control().open(effect.getCauseRule(), causeKey);
        if (cause.isPresent()) {
            return speaks(cause.get()) ? cause.get().getId() : "";
        }
        boolean opening = enabled.contains(effect.getCauseRule())
                && find(effect.getCauseRule(), causeKey).isPresent();
        return opening ? effect.getCauseRule() : "";
    }

    /** The open alert of the same host that inhibits this one. */
    static Optional<AlertRecord> causeOf(ControlView view, AlertRecord effect) {
        String host = key(HostRule.nodeOf(effect.getKey()), "");
        return effect.getInhibitedBy().isEmpty()
                ? Optional.empty()
                : view.open().values().stream()
                        .filter(cause -> cause.getId().equals(effect.getInhibitedBy())
                                && cause.getKey().startsWith(host)
                                && RuleNames.OF_HOSTS.contains(cause.getRule()))
                        .findFirst();
    }

    private static boolean speaks(AlertRecord alert) {
        return alert.getPhase() == AlertPhase.PHASE_FIRING
                && alert.getSilencedBy().isEmpty();
    }
}
