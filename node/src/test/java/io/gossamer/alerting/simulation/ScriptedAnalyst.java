package io.gossamer.alerting.simulation;

import com.google.protobuf.util.Timestamps;
import io.gossamer.alerting.simulation.Scenario.Analysis;
import io.gossamer.alerting.simulation.Scenario.Fault;
import io.gossamer.alerting.simulation.Scenario.Kind;
import io.gossamer.alerting.simulation.Scenario.Stack;
import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.Explanation;
import io.gossamer.diagnosis.cause.Locus;
import io.gossamer.diagnosis.cause.Phrases;
import io.gossamer.diagnosis.cause.Reach;
import io.gossamer.diagnosis.incident.Analyst;
import io.gossamer.diagnosis.incident.Findings;
import io.gossamer.diagnosis.incident.SymptomAlerts;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.ServiceId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains symptoms from the injected faults, as well and as soon as the scenario says. */
final class ScriptedAnalyst implements Analyst {
    private static final int PERIOD_SECONDS = 4;
    private static final int LATE_SECONDS = 50;

    private final Scenario scenario;
    private final IntSupplier clock;
    private Findings findings = Findings.NONE;
    private Optional<Findings> running = Optional.empty();
    private int readyAt;

    ScriptedAnalyst(Scenario scenario, IntSupplier clock) {
        this.scenario = scenario;
        this.clock = clock;
    }

    @Override
    public void watch(Request request) {
        int now = clock.getAsInt();
        if (request.isEmpty() || scenario.analysis == Analysis.ABSENT) {
            findings = Findings.NONE;
            running = Optional.empty();
        } else if (running.isEmpty()) {
            running = Optional.of(findings.next(request, explain(request, now), now * 1_000_000_000L));
            readyAt = now + (scenario.analysis == Analysis.LATE ? LATE_SECONDS : PERIOD_SECONDS / 2);
        } else if (now >= readyAt) {
            findings = running.get();
            running = Optional.empty();
        }
    }

    @Override
    public Findings findings() {
        return findings;
    }

    private Explanation explain(Request request, int now) {
        Map<String, Reach> reach = new HashMap<>();
        Map<Fault, List<AlertRecord>> blamed = new LinkedHashMap<>();
        for (AlertRecord symptom : Stream.concat(request.symptoms().stream(), request.programs().stream())
                .toList()) {
            String name = SymptomAlerts.service(symptom).name();
            reach.put(SymptomAlerts.id(symptom), reach(symptom, name));
            scenario.faults.stream()
                    .filter(fault -> fault.start() <= now && scenario.analysis != Analysis.EMPTY)
                    .filter(fault -> (scenario.analysis == Analysis.WRONG
                                    && request.symptoms().contains(symptom))
                            || shows(fault, symptom, name))
                    .min(Comparator.comparing((Fault fault) -> !seemsOn(fault, now))
                            .thenComparingInt(fault -> seemsOn(fault, now) ? fault.start() : -fault.end()))
                    .ifPresent(fault -> blamed.computeIfAbsent(fault, first -> new ArrayList<>())
                            .add(symptom));
        }
        List<Cause> causes = new ArrayList<>();
        blamed.forEach((fault, own) -> causes.add(cause(fault, own, now)));
        return new Explanation(causes, new Facts(), reach);
    }

    /** Behind a shared proxy, a site seems to call the services of every system. */
    private Reach reach(AlertRecord symptom, String name) {
        String id = name.substring(name.length() - 2);
        Entity own = SymptomAlerts.entity(symptom);
        Set<Entity> sure = new HashSet<>(Set.of(own));
        Set<Entity> likely = new HashSet<>();
        if (name.startsWith("shop") || name.startsWith("blog")) {
            sure.addAll(List.of(
                    Entity.service("api" + id),
                    Entity.instance("host" + id, "app" + id),
                    Entity.instance("spare" + id, "app" + id),
                    Entity.instance("host" + id, "proxy")));
            scenario.stacks.stream()
                    .filter(stack -> scenario.sharedProxy)
                    .forEach(stack -> likely.add(Entity.service(stack.name("api"))));
        }
        if (!name.startsWith("mailer") || scenario.connectedMailer) {
            sure.add(Entity.instance("host" + id, "db" + id));
        }
        likely.addAll(sure);
        boolean site = name.startsWith("shop") || name.startsWith("blog");
        return new Reach(site ? Set.of(own, Entity.instance("host" + id, "proxy")) : Set.of(own), likely, sure);
    }

    private boolean seemsOn(Fault fault, int now) {
        return fault.isOn(now) || scenario.analysis == Analysis.STALE;
    }

    private static boolean shows(Fault fault, AlertRecord symptom, String name) {
        Stack stack = fault.stack();
        return switch (symptom.getRule()) {
            case "error_flood" -> fault.kind() == Kind.LOG_FLOOD && name.equals(stack.name("mailer"));
            case "program_stuck" -> fault.kind() == Kind.QUEUES_FULL && name.equals(stack.name("app"));
            case "program_down" -> false;
            case "program_crash_loop", "unit_failed" ->
                fault.kind() == Kind.DATABASE_CRASH && name.endsWith(stack.name(""));
            case "target_down" -> name.equals(stack.name("home")) && fault.hurts(stack.name("shop"));
            default -> fault.hurts(name);
        };
    }

    private Cause cause(Fault fault, List<AlertRecord> symptoms, int now) {
        Stack stack = fault.stack();
        String host = stack.name("host");
        List<String> affected = symptoms.stream()
                .map(symptom -> SymptomAlerts.service(symptom).name())
                .distinct()
                .sorted()
                .toList();
        CauseSuspect.Builder suspect = CauseSuspect.newBuilder()
                .setSymptom("errors")
                .setConfidence(Cause.HIGH)
                .setOnset(Timestamps.fromMillis(SimulatedMesh.unixMillis(fault.start())))
                .setService(affected.get(0))
                .addAllAffectedServices(affected)
                .addAllAffectedSubjects(affected)
                .addNodes(host);
        String program = "";
        switch (fault.kind()) {
            case SITE_BUG, SERVICE_BUG -> {
                String service = stack.name(fault.kind() == Kind.SITE_BUG ? "shop" : "api");
                suspect.setKind(Cause.SERVICE).setSubject(service).setService(service);
            }
            case LOSSY_LINK ->
                suspect.setKind(Cause.NETWORK)
                        .addNodes(stack.name("spare"))
                        .setSubject(Phrases.link(suspect.getNodesList()));
            case HOST_LOST -> suspect.setKind(Cause.HOST).setSubject(host);
            default -> {
                program = stack.name(
                        fault.kind() == Kind.LOG_FLOOD ? "mailer" : fault.kind() == Kind.REPLICAS_EXIT ? "app" : "db");
                suspect.setKind(Cause.PROGRAM)
                        .setSubject(program + " on " + host)
                        .setMechanism(
                                switch (fault.kind()) {
                                    case LOG_FLOOD -> "error";
                                    case DISK_FULL, DATABASE_FULL -> "limit";
                                    case QUEUES_FULL, DATABASE_HANG -> "no_answer";
                                    default -> "crashed";
                                });
            }
        }
        suspect.setIdentity(suspect.getSubject()).setDescription(suspect.getSubject() + " is at fault");
        double loss = stack.sites().stream()
                .filter(affected::contains)
                .mapToDouble(site -> Math.min(1, 2 * fault.failedShare(site, now)))
                .max()
                .orElse(0);
        return new Cause(
                Phrases.summarise(suspect).build(),
                ServiceId.of(suspect.getService()),
                symptoms.stream().collect(Collectors.toMap(SymptomAlerts::id, symptom -> 1.0)),
                seemsOn(fault, now),
                true,
                loss,
                Set.of(),
                false,
                program.isEmpty()
                        ? Locus.UNKNOWN
                        : new Locus(Entity.instance(host, program), Locus.Nature.EXPLAINED, List.of()));
    }
}
