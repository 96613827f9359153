package io.gossamer.alerting.simulation;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.aggregate.TargetEvidence;
import io.gossamer.alerting.simulation.Scenario.Fault;
import io.gossamer.alerting.simulation.Scenario.Kind;
import io.gossamer.alerting.simulation.Scenario.Stack;
import io.gossamer.alerting.state.PaperMesh;
import io.gossamer.control.ControlView;
import io.gossamer.host.alerts.ReportingHosts;
import io.gossamer.inventory.HostRule;
import io.gossamer.model.MemberState;
import io.gossamer.model.NodeId;
import io.gossamer.proto.HostCondition;
import io.gossamer.proto.ServiceBaseline;
import io.gossamer.proto.ServiceHealthReport;
import io.gossamer.proto.TargetReach;
import io.gossamer.proto.TargetRecord;
import io.gossamer.proto.TargetSummaryRecord;
import io.gossamer.services.Processes;
import io.gossamer.services.RequestCounter;
import io.gossamer.services.ServiceAlertConfig;
import io.gossamer.services.ServiceMonitor;
import io.gossamer.services.requests.LoggedRequest;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.time.Clock;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What a scenario's hosts measure: requests, probes, membership and their own conditions. */
final class FaultySystem {
    private static final String LEADER = "leader";
    private static final int REQUESTS_PER_TICK = 10;

    /** The baselines of all services after a healthy half hour. */
    private static List<ServiceBaseline> usual = List.of();

    private final Scenario scenario;
    private final ServiceAlertConfig config;
    private final Clock clock;
    private final PaperMesh mesh;
    private RequestCounter counter;
    private final Map<String, Origin> origins = new HashMap<>();
    /** By service, the failures that are due but have not filled a whole request yet. */
    private final Map<String, Double> owedFailures = new HashMap<>();

    private List<Fault> networkFaults = List.of();
    private MeshPicture network;
    private int second;

    FaultySystem(Scenario scenario, ServiceAlertConfig config, Clock clock) {
        this.scenario = scenario;
        this.config = config;
        this.clock = clock;
        mesh = new PaperMesh(Stream.concat(
                        Stream.of(LEADER, "witness1", "witness2"),
                        scenario.stacks.stream().flatMap(stack -> Stream.of(stack.name("host"), stack.name("spare"))))
                .toArray(String[]::new));
        counter = new RequestCounter(() -> config, clock, Processes.UNKNOWN);
        measureNetwork();
    }

    /** Gives the services a healthy past, without which a few failures would be taken for usual. */
    void restoreBaselines() {
        synchronized (FaultySystem.class) {
            usual = usual.isEmpty() ? learn(config) : usual;
            counter.restore(usual.stream()
                    .filter(baseline -> scenario.stacks.stream()
                            .anyMatch(stack -> stack.sites().contains(baseline.getService())
                                    || stack.name("api").equals(baseline.getService())))
                    .toList());
        }
    }

    /** A daemon keeps only its baselines. */
    void restart() {
        List<ServiceBaseline> stored = counter.baselines();
        counter = new RequestCounter(() -> config, clock, Processes.UNKNOWN);
        counter.restore(stored);
    }

    private static List<ServiceBaseline> learn(ServiceAlertConfig config) {
        Scenario healthy = new Scenario();
        Scenario.STACKS.forEach(id -> healthy.stacks.add(new Stack(id, 2, false)));
        long[] unixNanos = {SimulatedMesh.unixMillis(-1_800) * 1_000_000};
        FaultySystem past = new FaultySystem(healthy, config, new Clock() {
            @Override
            public long monotonicNanos() {
                return unixNanos[0];
            }

            @Override
            public long wallNanos() {
                return unixNanos[0];
            }
        });
        for (int second = 0; second < 1_800; second += SimulatedMesh.TICK_SECONDS) {
            unixNanos[0] += SimulatedMesh.TICK_SECONDS * 1_000_000_000L;
            healthy.stacks.forEach(past::serve);
            past.counter.step(true);
        }
        return past.counter.baselines();
    }

    List<TargetRecord> targets() {
        return scenario.stacks.stream()
                .filter(Stack::hasTarget)
                .map(stack -> TargetRecord.newBuilder()
                        .setName(stack.name("home"))
                        .setUrl("http://" + stack.name("home"))
                        .setFrom("1 any")
                        .setEveryNanos(1)
                        .setTimeoutNanos(1)
                        .putLabels("service", stack.name("shop"))
                        .build())
                .toList();
    }

    void step(int now, ServiceMonitor monitor, ReportingHosts hosts) {
        second = now;
        for (Stack stack : scenario.stacks) {
            serve(stack);
            for (String role : List.of("host", "spare")) {
                if (role.equals("spare") || !isOn(Kind.HOST_LOST, stack)) {
                    hosts.report(mesh.id(stack.name(role)), conditions(stack, role), clock.monotonicNanos());
                }
            }
        }
        RequestCounter.Report report = counter.step(true);
        if (report.urgent() || second % config.interval().toSeconds() == 0) {
            monitor.receive(
                    mesh.id(LEADER),
                    ServiceHealthReport.newBuilder()
                            .setStepMillis((int) config.step().toMillis())
                            .addAllRequests(report.requests())
                            .build());
        }
        List<Fault> current = scenario.faults.stream()
                .filter(fault ->
                        (fault.kind() == Kind.HOST_LOST || fault.kind() == Kind.LOSSY_LINK) && fault.isReported(second))
                .toList();
        if (!current.equals(networkFaults) || second % 10 == 0) {
            networkFaults = current;
            measureNetwork();
        }
    }

    private boolean isOn(Kind kind, Stack stack) {
        return networkFaults.stream()
                .anyMatch(fault -> fault.kind() == kind && fault.stack().equals(stack));
    }

    private int failures(String service) {
        double due =
                owedFailures.getOrDefault(service, 0.0) + REQUESTS_PER_TICK * scenario.failedShare(service, second);
        owedFailures.put(service, due % 1);
        return (int) due;
    }

    private void serve(Stack stack) {
        stack.sites().forEach(this::serveSite);
        serveService(stack.name("api"));
    }

    private void serveSite(String site) {
        List<LoggedRequest> requests = new ArrayList<>();
        for (int i = 0, failures = failures(site); i < REQUESTS_PER_TICK; i++) {
            requests.add(
                    new LoggedRequest(site, "", "GET /", i < failures ? 500 : 200, OptionalDouble.empty(), "", ""));
        }
        counter.addLogged(requests);
    }

    /** Its spans have a parent, so it is no entry service. */
    private void serveService(String service) {
        Origin origin = origins.computeIfAbsent(
                service,
                first -> new Origin(
                        Resource.newBuilder()
                                .addAttributes(Attributes.of("service.name", service))
                                .build(),
                        "",
                        InstrumentationScope.getDefaultInstance(),
                        ""));
        Span.Builder span = Span.newBuilder()
                .setTraceId(new TraceId(1, 1).bytes())
                .setParentSpanId(new TraceId(1, 1).bytes().substring(0, 8))
                .setName("GET /")
                .setKind(Span.SpanKind.SPAN_KIND_SERVER)
                .setStartTimeUnixNano(clock.wallNanos() - 1_000_000)
                .setEndTimeUnixNano(clock.wallNanos());
        SpanRecord good = new SpanRecord(origin, span.build());
        SpanRecord bad = new SpanRecord(
                origin,
                span.setStatus(Status.newBuilder().setCode(Status.StatusCode.STATUS_CODE_ERROR))
                        .build());
        List<SpanRecord> spans = new ArrayList<>();
        for (int i = 0, failures = failures(service); i < REQUESTS_PER_TICK; i++) {
            spans.add(i < failures ? bad : good);
        }
        counter.add(spans);
    }

    private List<HostCondition> conditions(Stack stack, String role) {
        Map<String, HostCondition> found = new TreeMap<>();
        String host = stack.name(role);
        for (Fault fault : scenario.faults) {
            // The second replica follows the first.
            if (!fault.stack().equals(stack)
                    || !fault.isOn(second)
                    || !fault.isReported(second - (role.equals("spare") ? 8 : 0))) {
                continue;
            }
            List<HostCondition.Builder> own = switch (fault.kind()) {
                case REPLICAS_EXIT -> List.of(ofProgram(HostRule.PROGRAM_DOWN, stack.name("app"), host));
                case QUEUES_FULL -> List.of(ofProgram(HostRule.PROGRAM_STUCK, stack.name("app"), host));
                default -> role.equals("host") ? ofFirstHost(fault, host) : List.of();
            };
            own.forEach(condition -> found.putIfAbsent(condition.getRule() + condition.getId(), condition.build()));
        }
        dependants(stack, role).forEach(condition -> found.put(condition.getRule(), condition.build()));
        return List.copyOf(found.values());
    }

    /** The worker may be noticed before its database is. The timer's unit stays failed until its next run. */
    private List<HostCondition.Builder> dependants(Stack stack, String role) {
        List<HostCondition.Builder> found = new ArrayList<>();
        for (Fault fault : scenario.faults) {
            if (scenario.dependants
                    && role.equals("spare")
                    && fault.stack().equals(stack)
                    && fault.kind() == Kind.DATABASE_CRASH) {
                if (second >= fault.start() + 6 && second < fault.end() + 20) {
                    found.add(ofProgram(HostRule.PROGRAM_CRASH_LOOP, stack.name("worker"), stack.name(role)));
                }
                if (second >= fault.start() + 45 && second < fault.end() + 60) {
                    found.add(ofProgram(HostRule.UNIT_FAILED, stack.name("report"), stack.name(role)));
                }
            }
        }
        return found;
    }

    private static List<HostCondition.Builder> ofFirstHost(Fault fault, String host) {
        String database = fault.stack().name("db");
        return switch (fault.kind()) {
            case DATABASE_CRASH -> List.of(ofProgram(HostRule.PROGRAM_DOWN, database, host));
            case LOG_FLOOD ->
                List.of(ofProgram(HostRule.ERROR_FLOOD, fault.stack().name("mailer"), host));
            case DISK_FULL ->
                List.of(
                        HostRule.HOST_DISK_FULL
                                .condition("/var", "/var on " + host, "/var is full; it holds the files of " + database)
                                .putLabels("mount", "/var")
                                .putLabels("program", database),
                        ofProgram(HostRule.PROGRAM_DOWN, database, host)
                                .setCauseRule(HostRule.HOST_DISK_FULL.label())
                                .setCauseId("/var"));
            default -> List.of();
        };
    }

    private static HostCondition.Builder ofProgram(HostRule rule, String program, String host) {
        String subject = program + " on " + host;
        return rule.condition(program, subject, subject + " has a fault").putLabels("program", program);
    }

    private void measureNetwork() {
        mesh.nowNanos = clock.monotonicNanos();
        for (Stack stack : scenario.stacks) {
            if (isOn(Kind.HOST_LOST, stack)) {
                mesh.state(stack.name("host"), MemberState.UNREACHABLE, LEADER, "witness1", "witness2");
            } else {
                mesh.state(stack.name("host"), MemberState.ALIVE);
            }
            int lost = isOn(Kind.LOSSY_LINK, stack) ? 24 : 0;
            mesh.loss(stack.name("host"), stack.name("spare"), lost, 80, lost);
            mesh.loss(stack.name("spare"), stack.name("host"), lost, 80, 0);
        }
        network = mesh.picture(mesh.id(LEADER), mesh.id(LEADER), ControlView.EMPTY);
    }

    MeshPicture picture(ControlView view) {
        NodeId prober = mesh.id(LEADER);
        SortedMap<String, List<TargetEvidence>> probes = new TreeMap<>();
        view.targets().forEach((name, target) -> {
            boolean fails = scenario.failedShare(target.getLabelsOrThrow("service"), second) > 0.5;
            TargetSummaryRecord summary = TargetSummaryRecord.newBuilder()
                    .setTarget(name)
                    .setTargetStateNanos(target.getAt().getStateNanos())
                    .setReach(fails ? TargetReach.REACH_FAILS : TargetReach.REACH_ANSWERS)
                    .setLastError(fails ? "status 500" : "")
                    .build();
            probes.put(name, List.of(new TargetEvidence(prober, summary, 0)));
        });
        return new MeshPicture(
                clock.monotonicNanos(),
                clock.wallMillis(),
                network.startedNanos(),
                network.membership(),
                network.raft(),
                network.links(),
                network.rows(),
                view,
                false,
                probes,
                network.checks(),
                network.storage());
    }
}
