package io.gossamer.services;

import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.model.NodeId;
import io.gossamer.proto.ExplainPagingReply;
import io.gossamer.proto.ServiceHealthReport;
import io.gossamer.time.Clock;
import io.gossamer.topology.ServiceId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The leader's view of the services: it holds the nodes' latest reports and finds the symptoms in them. Thread-safe. */
public final class ServiceMonitor {
    /** A report counts for this many intervals. */
    private static final int FRESH_INTERVALS = 3;

    /** A dead host's alert names its services for this long. */
    private static final long REMEMBERED_NANOS = Duration.ofDays(1).toNanos();

    /** As long as a node that missed the retirement may report the service. */
    private static final long RETIRED_NANOS = Duration.ofDays(8).toNanos();

    private record Received(ServiceHealthReport report, long atNanos) {}

    private record Hosted(SortedSet<ServiceId> services, long atNanos) {}

    private final Supplier<ServiceAlertConfig> config;
    private final Clock clock;
    private final Map<NodeId, Received> received = new ConcurrentHashMap<>();
    private final Map<NodeId, Hosted> hosted = new ConcurrentHashMap<>();
    private final Map<ServiceId, Long> retiredNanos = new HashMap<>();
    private final AtomicBoolean changed = new AtomicBoolean();
    private final FiringAbsences absences = new FiringAbsences();
    private volatile Set<String> firing = Set.of();

    /** By {@link Symptom#id}. */
    private volatile Map<String, Assessment> assessments = Map.of();

    private Map<ServiceId, List<NodeRequests>> counted = Map.of();
    private final Backlogs backlogs = new Backlogs();
    private List<CallPair> called = List.of();
    private final Map<String, Trend> trends = new HashMap<>();
    private volatile List<Symptom> symptoms = List.of();
    private volatile Set<String> countedKeys = Set.of();
    private volatile Set<String> sites = Set.of();
    private volatile Map<String, String> links = Map.of();

    public ServiceMonitor(Supplier<ServiceAlertConfig> config, Clock clock) {
        this.config = config;
        this.clock = clock;
    }

    /** The rules that turn the symptoms into alerts. */
    public List<Detector> detectors(ServiceAlertConfig settings) {
        return Stream.of(ServiceRule.values())
                .<Detector>map(rule -> new ServiceDetector(rule, settings, this))
                .toList();
    }

    /** Adds to the alert about a lost host the services that ran on it. */
    public UnaryOperator<Detection> hostedServices() {
        return new HostedServices(this);
    }

    public void receive(NodeId node, ServiceHealthReport report) {
        long now = clock.monotonicNanos();
        received.put(node, new Received(report, now));
        hosted.put(
                node,
                new Hosted(
                        report.getRequestsList().stream()
                                .filter(requests -> requests.getCount() > 0)
                                .map(ServiceIds::of)
                                .collect(Collectors.toCollection(TreeSet::new)),
                        now));
        changed.set(true);
    }

    /** Ends a service's alerts, and ignores reports of it until it has requests again. */
    public synchronized void retire(ServiceId service) {
        retiredNanos.put(service, clock.monotonicNanos());
        changed.set(true);
    }

    /** Takes the ids of the absences whose alerts fire, and assesses again if one of them was not known as trouble. */
    void useFiringAbsences(Set<String> ids) {
        if (!ids.equals(firing)) {
            replaceFiring(ids);
        }
    }

    private synchronized void replaceFiring(Set<String> ids) {
        boolean missed = ids.stream().anyMatch(id -> !firing.contains(id) && !wasTroubled(id));
        firing = ids;
        absences.replace(ids);
        if (missed) {
            changed.set(true);
            evaluate();
        }
    }

    private boolean wasTroubled(String id) {
        return assessments.get(id) instanceof Assessment.Troubled;
    }

    boolean isIdle() {
        return received.isEmpty() && assessments.isEmpty();
    }

    Map<NodeId, ServiceHealthReport> reports() {
        Map<NodeId, ServiceHealthReport> reports = new TreeMap<>();
        received.forEach((node, each) -> reports.put(node, each.report()));
        return reports;
    }

    /** Assesses every service again, if a report has arrived or expired. */
    public synchronized void evaluate() {
        ServiceAlertConfig settings = config.get();
        long now = clock.monotonicNanos();
        boolean expired = received.values()
                .removeIf(each -> now - each.atNanos()
                        > FRESH_INTERVALS * settings.interval().toNanos());
        if (!changed.getAndSet(false) && !expired) {
            return;
        }
        hosted.values().removeIf(each -> now - each.atNanos() > REMEMBERED_NANOS);
        Map<ServiceId, List<NodeRequests>> byService = new TreeMap<>();
        new TreeMap<>(received)
                .forEach((node, each) -> each.report()
                        .getRequestsList()
                        .forEach(requests -> byService
                                .computeIfAbsent(ServiceIds.of(requests), first -> new ArrayList<>())
                                .add(new NodeRequests(
                                        node,
                                        requests,
                                        (now - each.atNanos()) / 1_000_000,
                                        each.report().getStepMillis()))));

        long unixMillis = clock.wallMillis();
        Absence absence = new Absence(byService.values(), settings);
        Map<String, Assessment> found = new LinkedHashMap<>();
        retiredNanos
                .entrySet()
                .removeIf(retired -> now - retired.getValue() > RETIRED_NANOS
                        || byService.getOrDefault(retired.getKey(), List.of()).stream()
                                .anyMatch(node -> node.idleMillis() < (now - retired.getValue()) / 1_000_000)
                        || isCalledAgain(retired.getKey().name(), now - retired.getValue(), settings));
        for (ServiceId id : retiredNanos.keySet()) {
            byService.remove(id);
            Stream.of(ServiceRule.values())
                    .forEach(rule -> found.put(Symptom.id(rule.ruleName, id.key()), new Assessment.Retired()));
        }
        byService.forEach((id, nodes) -> {
            Supplier<String> subject = () -> id.nameAmong(byService.keySet());
            ServiceCounts counts = new ServiceCounts(id, nodes, settings);
            for (ServiceRule rule : ServiceRule.values()) {
                found.put(
                        Symptom.id(rule.ruleName, id.key()),
                        rule == ServiceRule.ABSENT
                                ? continued(absence.assess(id, nodes, subject, unixMillis), id)
                                : counts.assess(rule, subject, unixMillis));
            }
        });
        CallAssessments calls = new CallAssessments(backlogs);
        new TreeMap<>(received)
                .forEach((node, each) -> calls.add(node, each.report(), (now - each.atNanos()) / 1_000_000));
        calls.assess(byService.values(), settings, this::wasTroubled, id -> absences.holds(id, now), unixMillis)
                .forEach(
                        (id, assessment) -> found.merge(id, assessment, (own, ofCalls) -> withCalls(id, own, ofCalls)));
        assessments = found;
        trends.clear();
        absences.update(found, now);
        counted = byService;
        countedKeys = byService.keySet().stream().map(ServiceId::key).collect(Collectors.toSet());
        called = calls.pairs();
        sites = byService.entrySet().stream()
                .filter(service -> service.getValue().stream()
                        .anyMatch(node ->
                                node.requests().getEntry() && !node.requests().hasJobs()))
                .map(service -> service.getKey().key())
                .collect(Collectors.toSet());
        symptoms = found.values().stream()
                .flatMap(each ->
                        each instanceof Assessment.Troubled troubled ? Stream.of(troubled.symptom()) : Stream.empty())
                .toList();
    }

    /** Nodes forget the pairs of a retired service, so any that is reported a window later has been established anew. */
    private boolean isCalledAgain(String name, long retiredNanos, ServiceAlertConfig settings) {
        return retiredNanos > settings.window().toNanos()
                && called.stream()
                        .anyMatch(pair ->
                                (pair.callee().equals(name) || pair.caller().equals(name))
                                        && pair.recentPerSecond() > 0);
    }

    /** Calls add the trouble that logs and spans do not show. They are no proof that failures are over, which TLS may hide. */
    private static Assessment withCalls(String id, Assessment counted, Assessment calls) {
        if (counted instanceof Assessment.Unknown && !id.startsWith(Symptom.id(ServiceRule.ERRORS.ruleName, ""))) {
            return calls;
        }
        if (counted instanceof Assessment.Retired
                || (counted instanceof Assessment.Troubled troubled
                        && troubled.symptom().ripe())) {
            return counted;
        }
        return calls instanceof Assessment.Troubled || calls instanceof Assessment.Recovering
                ? CallSymptoms.worse(counted, calls)
                : counted;
    }

    /** A few requests do not end an absence, nor make it less severe. */
    private Assessment continued(Assessment absence, ServiceId id) {
        Assessment earlier = assessment(ServiceRule.ABSENT, id.key());
        return absence instanceof Assessment.Recovering && earlier instanceof Assessment.Troubled ? earlier : absence;
    }

    /** What the latest evaluation made of the services with this name. */
    synchronized List<ExplainPagingReply.Condition> conditions(String name) {
        List<ExplainPagingReply.Condition> conditions = new ArrayList<>();
        counted.forEach((id, nodes) -> Stream.of(ServiceRule.values())
                .filter(rule -> id.name().equals(name))
                .forEach(rule -> conditions.add(ExplainPagingReply.Condition.newBuilder()
                        .setService(id.nameAmong(counted.keySet()))
                        .setRule(rule.ruleName)
                        .setCounts(ConditionText.counts(
                                rule,
                                nodes,
                                new ServiceCounts(id, nodes, config.get()),
                                config.get().window()))
                        .setVerdict(ConditionText.verdict(
                                rule, assessment(rule, id.key()), config.get().window()))
                        .build())));
        if (counted.keySet().stream().noneMatch(id -> id.name().equals(name))) {
            // A caller's troubles are filed under the servers that it calls.
            Stream.concat(
                            Stream.of(name),
                            called.stream()
                                    .filter(pair -> pair.caller().equals(name) && pair.isTroubled())
                                    .map(CallPair::callee))
                    .distinct()
                    .forEach(service -> Stream.of(ServiceRule.values())
                            .forEach(rule -> ofCalls(service, rule).ifPresent(conditions::add)));
        }
        return conditions;
    }

    private Optional<ExplainPagingReply.Condition> ofCalls(String name, ServiceRule rule) {
        boolean absent = rule == ServiceRule.ABSENT;
        List<CallPair> own = called.stream()
                .filter(pair -> name.equals(absent ? pair.caller() : pair.callee()))
                .filter(pair -> !absent || !pair.isTroubled())
                .toList();
        return own.isEmpty()
                ? Optional.empty()
                : Optional.of(ExplainPagingReply.Condition.newBuilder()
                        .setService(name)
                        .setRule(rule.ruleName)
                        .setCounts(ConditionText.calls(rule, own))
                        .setVerdict(ConditionText.verdict(
                                rule,
                                assessment(rule, ServiceId.of(name).key()),
                                config.get().window()))
                        .build());
    }

    /** The names of the services that are counted. */
    synchronized List<String> names() {
        return Stream.concat(
                        counted.keySet().stream().map(ServiceId::name),
                        called.stream().map(CallPair::callee))
                .distinct()
                .toList();
    }

    /** The symptoms of the latest evaluation. */
    public List<Symptom> symptoms() {
        return symptoms;
    }

    /** How the newest requests fare that a symptom is about, whether or not it is still found. */
    public synchronized Trend trend(ServiceRule rule, String key) {
        if (rule == ServiceRule.ABSENT) {
            return Trend.UNKNOWN;
        }
        return trends.computeIfAbsent(Symptom.id(rule.ruleName, key), first -> {
            ServiceAlertConfig settings = config.get();
            boolean ofCalls = assessment(rule, key) instanceof Assessment.Troubled troubled
                    ? !troubled.symptom().details().getLostCalls().isEmpty()
                    : !countedKeys.contains(key);
            Stream<ServiceCounts> sources = ofCalls
                    ? called.stream()
                            .filter(pair -> ServiceId.of(pair.callee()).key().equals(key))
                            .map(pair -> new ServiceCounts(ServiceId.of(pair.callee()), pair.nodes(), settings))
                    : counted.entrySet().stream()
                            .filter(service -> service.getKey().key().equals(key))
                            .map(service -> new ServiceCounts(service.getKey(), service.getValue(), settings));
            return sources.flatMap(counts -> counts.trend(rule).stream())
                    .reduce(Trend::worse)
                    .orElse(Trend.UNKNOWN);
        });
    }

    /** The keys of the services that take their requests from users. */
    public Set<String> sites() {
        return sites;
    }

    /** The services that had requests in a node's last report, even if it has stopped reporting since. */
    public SortedSet<ServiceId> servicesOn(NodeId node) {
        Hosted last = hosted.get(node);
        return last == null ? Collections.emptySortedSet() : Collections.unmodifiableSortedSet(last.services());
    }

    /** Whether some node reports its spans or its log, and not only its calls. */
    boolean isCounted(String key) {
        return countedKeys.contains(key);
    }

    Assessment assessment(ServiceRule rule, String key) {
        return assessments.getOrDefault(Symptom.id(rule.ruleName, key), Assessment.UNKNOWN);
    }

    /** Sets, by symptom id, the faulty link that explains its examples. */
    void useLinks(Map<String, String> bySymptom) {
        links = bySymptom;
    }

    Optional<String> link(Symptom symptom) {
        return Optional.ofNullable(links.get(symptom.id()));
    }
}
