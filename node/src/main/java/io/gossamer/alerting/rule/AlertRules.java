package io.gossamer.alerting.rule;

import static java.util.Map.entry;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.alerting.paging.Relation;
import io.gossamer.config.GossamerConfig;
import io.gossamer.config.RuleNames;
import io.gossamer.control.ControlLimits;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.Rules;
import io.gossamer.detect.latency.LatencyChangeDetector;
import io.gossamer.detect.latency.LatencyLimits;
import io.gossamer.detect.latency.TargetLatencyDetector;
import io.gossamer.detect.link.DownLinks;
import io.gossamer.detect.link.LinkDownDetector;
import io.gossamer.detect.link.LinkLossDetector;
import io.gossamer.detect.link.LinkRttDetector;
import io.gossamer.detect.locate.Localiser;
import io.gossamer.detect.node.AloneDetector;
import io.gossamer.detect.node.NoQuorumDetector;
import io.gossamer.detect.node.NodeImpairedDetector;
import io.gossamer.detect.node.NodeStoppedDetector;
import io.gossamer.detect.node.NodeStorageDetector;
import io.gossamer.detect.node.NodeUnreachableDetector;
import io.gossamer.detect.node.PartitionDetector;
import io.gossamer.detect.node.TelemetryDroppedDetector;
import io.gossamer.detect.shared.BlackHoleDetector;
import io.gossamer.detect.shared.ClassDetector;
import io.gossamer.detect.shared.SharedDownDetector;
import io.gossamer.detect.shared.SharedLossDetector;
import io.gossamer.detect.shared.SharedRttDetector;
import io.gossamer.detect.target.CertificateDetector;
import io.gossamer.detect.target.TargetDetector;
import io.gossamer.model.Finding;
import io.gossamer.proto.RuleRecord;
import io.gossamer.text.Severities;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The rules in force, by name: the built-in ones below with the configuration's overrides ({@code alerting.rules.<name>}).
 *
 * <pre>
 *  name              severity  for   keep  parameters
 *  alone             critical   0 s   5 s  after_seconds 10
 *  no_quorum         critical  10 s   5 s
 *  partition         critical   0 s   5 s
 *  node_unreachable  critical   1 s   3 s                    pending from the first suspicion by who is in time, fires on the verdict
 *  node_stopped      warning    0 s   0 s                    after membership.stop_grace
 *  shared_down       critical   5 s  20 s
 *  shared_loss       warning   15 s  60 s  loss_ratio 0.003, samples_min 200
 *  shared_rtt        warning    5 s  60 s  factor 2, floor_seconds 0.005, windows 2
 *  latency_change    warning   15 s  30 s  see LatencyLimits; target_latency likewise
 *  mtu_black_hole    warning   10 s  30 s
 *  class_lost        warning   10 s  30 s
 *  class_remarked    warning   10 s  30 s
 *  node_impaired     warning   15 s  30 s
 *  node_storage      warning   15 s  30 s
 *  telemetry_dropped warning   30 s  60 s
 *  link_down         warning    5 s  20 s
 *  link_loss         warning   10 s  60 s  loss_ratio 0.015, samples_min 60
 *  link_rtt          warning   20 s  60 s  factor 2, floor_seconds 0.005, windows 3
 *  target_down       critical   5 s  15 s
 *  target_unreachable_from
 *                    warning   30 s  30 s
 *  certificate_expiring
 *                    warning    0 s  60 s  days 14
 *  many_alerts       its rule's 20 s  30 s
 * </pre>
 */
public final class AlertRules {
    private final SortedMap<String, AlertRule> configured;
    private final Duration stopGrace;
    private final DetectorRegistry registry;
    private volatile SortedMap<String, AlertRule> byName;

    private AlertRules(SortedMap<String, AlertRule> configured, Duration stopGrace) {
        this(configured, stopGrace, new DetectorRegistry());
    }

    private AlertRules(SortedMap<String, AlertRule> configured, Duration stopGrace, DetectorRegistry registry) {
        this.configured = Collections.unmodifiableSortedMap(configured);
        this.stopGrace = stopGrace;
        this.registry = registry;
        refreshContributed();
    }

    /** These rules plus whatever is registered in {@code contributed}, now or later. */
    public AlertRules with(DetectorRegistry contributed) {
        return new AlertRules(configured, stopGrace, contributed);
    }

    /** Adds the context that other features have for a detection. */
    public Detection annotate(Detection detection) {
        return registry.annotate(detection);
    }

    /** Says which alerts have a known cause, given all detections of an evaluation. */
    public CausePlan explain(List<Detection> detections) {
        return registry.explain(detections);
    }

    /** Adopts the registry's current rules and returns their detectors. Called before each evaluation, so rules never change during one. */
    public List<Detector> refreshContributed() {
        List<DetectorRegistry.Contribution> contributions = registry.contributions();
        SortedMap<String, AlertRule> all = new TreeMap<>(configured);
        contributions.forEach(each -> all.put(each.rule().name(), each.rule()));
        byName = Collections.unmodifiableSortedMap(all);
        return contributions.stream()
                .map(DetectorRegistry.Contribution::detector)
                .toList();
    }

    /** The critical trouble that the rules about hosts and services find in the reports which this node holds. */
    public List<Finding> criticalReported(MeshPicture picture) {
        return registry.contributions().stream()
                .filter(each -> each.source().equals("host") || each.source().equals("tracing"))
                .flatMap(each -> each.detector().detect(picture).stream()
                        .filter(Detection::ripe)
                        .filter(found -> Severities.max(
                                        each.rule().severity(), found.details().getSeverity())
                                .equals("critical")))
                .map(Detection::finding)
                .toList();
    }

    /** Throws IllegalArgumentException, in words for a person, on an unknown rule or parameter. */
    public static AlertRules of(GossamerConfig.Alerting alerting, Duration stopGrace) {
        SortedMap<String, AlertRule> rules = builtIn();
        for (Map.Entry<String, GossamerConfig.Rule> entry : new TreeMap<>(alerting.rules()).entrySet()) {
            if (RuleNames.OF_HOSTS.contains(entry.getKey())) {
                continue; // the module that contributes the rule applies its overrides
            }
            AlertRule rule = rules.get(entry.getKey());
            if (rule == null) {
                throw new IllegalArgumentException("alerting.rules has no rule '" + entry.getKey() + "'; valid rules: "
                        + String.join(", ", rules.keySet()));
            }
            rules.put(entry.getKey(), rule.with(entry.getValue()));
        }
        return new AlertRules(rules, stopGrace);
    }

    /** The built-in rules as they are. */
    public static AlertRules shipped(Duration stopGrace) {
        return new AlertRules(builtIn(), stopGrace);
    }

    private static SortedMap<String, AlertRule> builtIn() {
        TreeMap<String, AlertRule> rules = new TreeMap<>();
        add(
                rules,
                Rules.ALONE,
                "critical",
                0,
                5,
                List.of(entry("after_seconds", 10.0)),
                "a node receives nothing from any peer");
        add(rules, Rules.NO_QUORUM, "critical", 10, 5, List.of(), "a majority of Raft voters is unavailable");
        add(
                rules,
                Rules.PARTITION,
                "critical",
                0,
                5,
                List.of(),
                "the mesh is partitioned, or a group of nodes went silent together");
        add(
                rules,
                Rules.NODE_UNREACHABLE,
                "critical",
                1,
                3,
                List.of(),
                "a node does not respond to several of its observers");
        add(rules, Rules.NODE_STOPPED, "warning", 0, 0, List.of(), "a stopped node did not return in time");
        add(
                rules,
                Rules.NODE_IMPAIRED,
                "warning",
                15,
                30,
                List.of(),
                "a node is too overloaded to measure for two consecutive windows");
        add(
                rules,
                Rules.NODE_STORAGE,
                "warning",
                // Two windows say so: a disk that is about to be cleared pages nobody.
                15,
                30,
                List.of(),
                "a node cannot store history, or its data directory was emptied while running");
        add(
                rules,
                Rules.TELEMETRY_DROPPED,
                "warning",
                30,
                60,
                List.of(),
                "a node keeps refusing or dropping spans, logs or metrics, so service alerts are blind");
        addPathRules(rules);
        addTargetRules(rules);
        add(
                rules,
                Rules.MANY_ALERTS,
                "critical",
                20,
                30,
                List.of(),
                "one rule found too many problems for an alert each; has that rule's severity");
        add(
                rules,
                Rules.LATENCY_CHANGE,
                "warning",
                15,
                30,
                LatencyLimits.LINKS.parameters(),
                "RTT or jitter rose well above its own baseline, or is ramping towards a threshold");
        add(
                rules,
                Rules.TARGET_LATENCY,
                "warning",
                15,
                30,
                LatencyLimits.TARGETS.parameters(),
                "a target's response time or jitter rose well above its own baseline, or is ramping");
        return rules;
    }

    private static void addPathRules(SortedMap<String, AlertRule> rules) {
        add(
                rules,
                Rules.SHARED_DOWN,
                "critical",
                5,
                20,
                List.of(),
                "two groups of nodes cannot reach each other, but both reach other nodes");
        add(
                rules,
                Rules.SHARED_LOSS,
                "warning",
                15,
                60,
                List.of(entry("loss_ratio", 0.003), entry("samples_min", 200.0)),
                "packet loss on many links that share a node or a path between zones");
        add(
                rules,
                Rules.SHARED_RTT,
                "warning",
                5,
                60,
                rttParameters(2),
                "increased RTT on many links that share a node or a path between zones");
        add(
                rules,
                Rules.MTU_BLACK_HOLE,
                "warning",
                10,
                30,
                List.of(),
                "packets above a certain size are silently dropped");
        add(rules, Rules.CLASS_LOST, "warning", 10, 30, List.of(), "packets of one traffic class are dropped");
        add(
                rules,
                Rules.CLASS_REMARKED,
                "warning",
                10,
                30,
                List.of(),
                "packets of one traffic class have started to arrive with a different DSCP");
        add(rules, Rules.LINK_DOWN, "warning", 5, 20, List.of(), "two live nodes cannot reach each other");
        add(
                rules,
                Rules.LINK_LOSS,
                "warning",
                10,
                60,
                List.of(entry("loss_ratio", 0.015), entry("samples_min", 60.0)),
                "loss in one direction exceeds loss_ratio (lower bound of the Wilson interval)");
        add(
                rules,
                Rules.LINK_RTT,
                "warning",
                // Two windows: what it shares with others is known only once their windows, too, have ended.
                20,
                60,
                rttParameters(3),
                "a link's median RTT exceeds its baseline by both a factor and a minimum, for several consecutive windows");
    }

    private static List<Map.Entry<String, Double>> rttParameters(double windows) {
        return List.of(entry("factor", 2.0), entry("floor_seconds", 0.005), entry("windows", windows));
    }

    private static void addTargetRules(SortedMap<String, AlertRule> rules) {
        add(rules, Rules.TARGET_DOWN, "critical", 5, 15, List.of(), "a target is down from most vantage points");
        add(
                rules,
                Rules.TARGET_UNREACHABLE_FROM,
                "warning",
                30,
                30,
                List.of(),
                "a target is down from some vantage points and up from others");
        add(
                rules,
                Rules.CERTIFICATE_EXPIRING,
                "warning",
                0,
                60,
                List.of(entry("days", 14.0)),
                "a target's certificate expires soon");
    }

    private static void add(
            SortedMap<String, AlertRule> rules,
            String name,
            String severity,
            int holdSeconds,
            int keepSeconds,
            List<Map.Entry<String, Double>> parameters,
            String help) {
        TreeMap<String, Double> byParameter = new TreeMap<>();
        parameters.forEach(parameter -> byParameter.put(parameter.getKey(), parameter.getValue()));
        rules.put(
                name,
                new AlertRule(
                        name,
                        severity,
                        Duration.ofSeconds(holdSeconds),
                        Duration.ofSeconds(keepSeconds),
                        byParameter,
                        true,
                        help));
    }

    public SortedMap<String, AlertRule> byName() {
        return byName;
    }

    public AlertRule rule(String name) {
        return byName.get(name);
    }

    /** The rule of an alert. One of a rule group is not listed, and fires and resolves at once. */
    public AlertRule rule(String name, String key, Map<String, String> labels) {
        AlertRule listed = QueryAlerts.owns(key) ? null : byName.get(name);
        return listed != null
                ? listed
                : new AlertRule(
                        name,
                        labels.getOrDefault("severity", "warning"),
                        Duration.ZERO,
                        Duration.ZERO,
                        new TreeMap<>(),
                        true,
                        "");
    }

    /** The detections of rule groups. */
    public List<Detection> detectQueries(MeshPicture picture) {
        return registry.detectQueries(picture);
    }

    /** The source of the alerts of rule groups. */
    public Optional<QueryAlerts> queries() {
        return registry.queries();
    }

    /** What is replicated, so that every node shows the rules that the leader goes by. */
    public List<RuleRecord> records() {
        List<RuleRecord> records = new ArrayList<>();
        byName.values().forEach(rule -> records.add(rule.toRecord()));
        // Voters of every release refuse a longer table. Each node knows the host rules itself, so they can stay out.
        if (records.size() > ControlLimits.SHIPPED.rulesMax()) {
            records.removeIf(rule -> RuleNames.OF_HOSTS.contains(rule.getName()));
        }
        return records;
    }

    /** The replicated rules, with the host rules that {@link #records} left out of them. */
    public List<RuleRecord> complete(Map<String, RuleRecord> replicated) {
        Map<String, RuleRecord> all = new TreeMap<>(replicated);
        byName.values().stream()
                .filter(rule -> replicated.isEmpty()
                        || (RuleNames.OF_HOSTS.contains(rule.name())
                                && byName.size() > ControlLimits.SHIPPED.rulesMax()))
                .forEach(rule -> all.putIfAbsent(rule.name(), rule.toRecord()));
        return List.copyOf(all.values());
    }

    /** How a feature relates this trouble to others. */
    public Optional<Relation> relationOf(MeshPicture picture, String rule, String key) {
        return registry.relationOf(picture, rule, key);
    }

    /** One detector a rule that is enabled, causes before effects. {@code no_quorum} is not among them: see FallbackBook. */
    public List<Detector> detectors() {
        AlertRule loss = rule(Rules.LINK_LOSS);
        AlertRule shared = rule(Rules.SHARED_LOSS);
        AlertRule sharedRtt = rule(Rules.SHARED_RTT);
        AlertRule rtt = rule(Rules.LINK_RTT);
        DownLinks down = new DownLinks();
        Localiser localiser = problem -> registry.localiser().locate(problem);
        LatencyChangeDetector latency =
                new LatencyChangeDetector(LatencyLimits.of(rule(Rules.LATENCY_CHANGE)::parameter), localiser);
        SharedRttDetector sharedDelay = new SharedRttDetector(
                sharedRtt.parameter("factor"),
                (long) (sharedRtt.parameter("floor_seconds") * 1e9),
                (int) sharedRtt.parameter("windows"),
                latency::isExplainedByHop);
        List<Detector> all = new ArrayList<>(List.of(
                alone(),
                new PartitionDetector(),
                new NodeUnreachableDetector(),
                new NodeStoppedDetector(stopGrace.toNanos()),
                new SharedDownDetector(down),
                new SharedLossDetector(
                        shared.parameter("loss_ratio"), (int) shared.parameter("samples_min"), localiser),
                latency,
                sharedDelay,
                new BlackHoleDetector(),
                ClassDetector.lost(),
                ClassDetector.remarked(),
                new NodeImpairedDetector(),
                new NodeStorageDetector(),
                new TelemetryDroppedDetector(),
                new LinkDownDetector(down),
                new LinkLossDetector(loss.parameter("loss_ratio"), (int) loss.parameter("samples_min")),
                new LinkRttDetector(
                        rtt.parameter("factor"),
                        (long) (rtt.parameter("floor_seconds") * 1e9),
                        (int) rtt.parameter("windows"),
                        sharedDelay::explains,
                        latency::provenAloneNanos),
                TargetDetector.down(),
                TargetDetector.unreachableFromSome(),
                new TargetLatencyDetector(LatencyLimits.of(rule(Rules.TARGET_LATENCY)::parameter)),
                new CertificateDetector(rule(Rules.CERTIFICATE_EXPIRING).parameter("days"))));
        all.removeIf(detector -> !rule(detector.rule()).enabled());
        return all;
    }

    /** What a node without a leader still judges. */
    public List<Detector> fallbackDetectors() {
        List<Detector> all = new ArrayList<>(List.of(alone(), new NoQuorumDetector(stopGrace.toNanos())));
        all.removeIf(detector -> !rule(detector.rule()).enabled());
        return all;
    }

    private Detector alone() {
        return new AloneDetector((long) (rule(Rules.ALONE).parameter("after_seconds") * 1e9));
    }
}
