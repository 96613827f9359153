package io.gossamer.alerting.simulation;

import com.google.protobuf.util.Timestamps;
import io.gossamer.alerting.simulation.Scenario.Analysis;
import io.gossamer.alerting.simulation.Scenario.Fault;
import io.gossamer.alerting.simulation.Scenario.Kind;
import io.gossamer.alerting.simulation.Scenario.Stack;
import io.gossamer.diagnosis.explain.Cause;
import io.gossamer.diagnosis.explain.Explanation;
import io.gossamer.diagnosis.explain.Locus;
import io.gossamer.diagnosis.explain.Phrases;
import io.gossamer.diagnosis.group.CauseDetector;
import io.gossamer.diagnosis.group.Findings;
import io.gossamer.diagnosis.group.SymptomAlerts;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.topology.Entity;
import io.gossamer.topology.ServiceId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;

/** Explains symptoms from the injected faults, as well and as soon as the scenario says. */
final class ScriptedAnalyst implements CauseDetector.Analyst {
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
    public void watch(List<AlertRecord> symptoms) {
        int now = clock.getAsInt();
        if (symptoms.isEmpty() || scenario.analysis == Analysis.ABSENT) {
            findings = Findings.NONE;
            running = Optional.empty();
        } else if (running.isEmpty()) {
            Set<String> examined = symptoms.stream()
                    .filter(alert -> SymptomAlerts.isFiring(alert) || !SymptomAlerts.isSymptom(alert))
                    .map(AlertRecord::getId)
                    .collect(Collectors.toSet());
            running = Optional.of(findings.next(examined, explain(symptoms, now), 0));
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

    private Explanation explain(List<AlertRecord> symptoms, int now) {
        Map<ServiceId, Integer> components = new HashMap<>();
        Map<Fault, List<AlertRecord>> blamed = new LinkedHashMap<>();
        for (AlertRecord symptom : symptoms) {
            String name = SymptomAlerts.service(symptom).name();
            int stack = Scenario.STACKS.indexOf(name.substring(name.length() - 1));
            components.put(
                    SymptomAlerts.service(symptom),
                    name.startsWith("mailer") && !scenario.connectedMailer
                            ? 10 + stack
                            : scenario.sharedProxy ? 0 : stack);
            scenario.faults.stream()
                    .filter(fault -> fault.start() <= now && scenario.analysis != Analysis.EMPTY)
                    .filter(fault -> scenario.analysis == Analysis.WRONG || shows(fault, symptom, name))
                    .min(Comparator.comparing((Fault fault) -> !fault.isOn(now))
                            .thenComparingInt(fault -> fault.isOn(now) ? fault.start() : -fault.end()))
                    .ifPresent(fault -> blamed.computeIfAbsent(fault, first -> new ArrayList<>())
                            .add(symptom));
        }
        List<Cause> causes = new ArrayList<>();
        blamed.forEach((fault, own) -> causes.add(cause(fault, own, now)));
        for (Cause cause : causes) {
            components.putIfAbsent(
                    cause.service(), components.get(ServiceId.of(cause.suspect().getAffectedServices(0))));
        }
        return new Explanation(causes, components);
    }

    private static boolean shows(Fault fault, AlertRecord symptom, String name) {
        Stack stack = fault.stack();
        return switch (symptom.getRule()) {
            case "error_flood" -> fault.kind() == Kind.LOG_FLOOD && name.equals(stack.name("mailer"));
            case "program_stuck" -> fault.kind() == Kind.QUEUES_FULL && name.equals(stack.name("app"));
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
                                    case DISK_FULL -> "limit";
                                    case QUEUES_FULL -> "no_answer";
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
                fault.isOn(now),
                true,
                loss,
                Set.of(),
                false,
                program.isEmpty()
                        ? Locus.UNKNOWN
                        : new Locus(Entity.instance(host, program), Locus.Nature.EXPLAINED, List.of()));
    }
}
