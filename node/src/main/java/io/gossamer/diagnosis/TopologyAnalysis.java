package io.gossamer.diagnosis;

import io.gossamer.control.ControlView;
import io.gossamer.detect.Rules;
import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.Complaint;
import io.gossamer.diagnosis.cause.Explanation;
import io.gossamer.diagnosis.cause.Phrases;
import io.gossamer.diagnosis.cause.Reach;
import io.gossamer.diagnosis.checks.Situation;
import io.gossamer.diagnosis.incident.SymptomAlerts;
import io.gossamer.diagnosis.locate.Locate;
import io.gossamer.diagnosis.locate.Located;
import io.gossamer.diagnosis.snapshot.Neighbours;
import io.gossamer.diagnosis.source.ChangeSource;
import io.gossamer.diagnosis.source.HostAlertSource;
import io.gossamer.diagnosis.source.LinkAlertSource;
import io.gossamer.diagnosis.source.TargetSource;
import io.gossamer.inventory.HostRule;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.TargetRecord;
import io.gossamer.proto.TopologyRequest;
import io.gossamer.services.ServiceMonitor;
import io.gossamer.services.ServiceRule;
import io.gossamer.services.Symptom;
import io.gossamer.text.HostNames;
import io.gossamer.time.Clock;
import io.gossamer.topology.Edge;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.ServiceId;
import io.gossamer.topology.Topology;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gathers the facts around the current symptoms, host by host along the calls, and ranks the causes. Blocking and thread-safe. */
public final class TopologyAnalysis {
    private static final Logger LOG = LoggerFactory.getLogger(TopologyAnalysis.class);
    private static final int ROUNDS_MAX = 5;
    private static final int NODES_MAX = 48;
    private static final int ADDRESSES_PER_ROUND_MAX = 256;
    private static final int ALERTS_MAX = 100;

    /** A service's worst hosts show what the others would. */
    private static final int NODES_PER_SYMPTOM_MAX = 4;

    /** A mesh of up to this size is asked whole, because no call leads to the host of a worker or a standby. */
    private static final int SMALL_MESH_NODES = 8;

    /** No further round begins after this time, so that the page does not wait. */
    private static final long GATHERING_NANOS_MAX = Duration.ofSeconds(5).toNanos();

    private static final int LOOKUPS_MAX = 4;

    /** A timer, or a worker that retries, runs into a lost server within this time. */
    private static final long DEPENDANT_LAG_MILLIS = Duration.ofMinutes(5).toMillis();

    /** The end of a server is dated by the next sample of its host. */
    private static final long SAMPLE_MILLIS = 10_000;

    /** Further victims of one wave share the findings of these. */
    private static final int LOCATED_MAX = 16;

    private final Clock clock;
    private final Supplier<ControlView> control;
    private final ServiceMonitor monitor;
    private final Neighbourhood mesh;
    private final OnsetTracker onsets = new OnsetTracker();

    public TopologyAnalysis(Clock clock, Supplier<ControlView> control, ServiceMonitor monitor, Neighbourhood mesh) {
        this.clock = clock;
        this.control = control;
        this.monitor = monitor;
        this.mesh = mesh;
    }

    ServiceMonitor monitor() {
        return monitor;
    }

    /**
     * Extends what the spans explain of these open alerts.
     *
     * @param dependants the alerts about programs, which may only have lost something that they call
     */
    Explanation explain(List<AlertRecord> alerts, List<AlertRecord> dependants, Explanation charged) {
        Map<String, Symptom> symptoms =
                monitor.symptoms().stream().collect(Collectors.toMap(Symptom::id, symptom -> symptom, (a, b) -> a));
        // A late symptom may have the cause of an old one, for as long as the sources remember what was usual before
        // that.
        boolean news = alerts.stream().anyMatch(alert -> ageMillis(alert) < Inquiry.AGE_MILLIS_MAX);
        List<AlertRecord> recent = alerts.stream()
                .filter(alert -> news && ageMillis(alert) < Inquiry.HISTORY_MILLIS - Inquiry.AGE_MILLIS_MAX)
                .sorted(Comparator.comparing(alert -> !SymptomAlerts.isSymptom(alert)))
                .limit(ALERTS_MAX)
                .toList();
        Explanation explanation = charged;
        Facts seen = new Facts();
        seen.addAll(charged.facts());
        Map<String, Located> located = new HashMap<>();
        List<List<AlertRecord>> waves = Waves.of(recent);
        for (int wave = 0; wave < waves.size(); wave++) {
            // A later symptom may have the cause of an earlier one, whose evidence is not new by its own onset.
            List<Cause> found = explanation.causes();
            List<AlertRecord> first = waves.get(wave);
            List<AlertRecord> open = waves.stream()
                    .skip(wave)
                    .flatMap(List::stream)
                    .filter(alert -> !hasOutlived(alert, first))
                    .filter(alert -> found.stream()
                            .noneMatch(cause -> cause.isConfident()
                                    && !cause.suspect().getMechanism().isEmpty()
                                    && cause.share(SymptomAlerts.id(alert)) > 0))
                    .toList();
            if (Collections.disjoint(open, waves.get(wave))) {
                continue;
            }
            List<Complaint> complaints = open.stream()
                    .map(alert -> complaint(alert, Optional.ofNullable(symptoms.get(SymptomAlerts.id(alert)))))
                    .toList();
            Inquiry inquiry = new Inquiry(
                    complaints.stream().mapToLong(Complaint::onsetMillis).min().orElseThrow(),
                    clock.wallMillis(),
                    IntStream.range(0, open.size())
                            .mapToLong(i -> OnsetTracker.earliestMillis(
                                    open.get(i), complaints.get(i).onsetMillis(), control.get(), clock.wallMillis()))
                            .min()
                            .orElseThrow());
            Facts facts = gather(inquiry, complaints, symptoms, charged.facts());
            seen.addAll(facts);
            Explanation before = explanation;
            explanation = rank(waves.get(wave), complaints, inquiry, facts, before);
            Optional<Inquiry> longer = sinceFirstFailure(open, inquiry, facts);
            if (longer.isPresent()
                    && explanation.causes().stream()
                            .noneMatch(cause -> cause.isConfident()
                                    && complaints.stream().anyMatch(each -> cause.share(each.id()) > 0))) {
                explanation = rank(
                        waves.get(wave),
                        complaints,
                        longer.get(),
                        gather(longer.get(), complaints, symptoms, charged.facts()),
                        before);
            }
            Map<String, Located> ranked = explanation.located();
            located.putAll(ranked);
            locate(
                    complaints.stream()
                            .filter(each -> !ranked.containsKey(each.id()))
                            .toList(),
                    inquiry,
                    facts,
                    located);
        }
        explanation = explainDependants(dependants, explanation, seen, located);
        Topology topology = new Topology(seen);
        Map<String, Reach> reach = new HashMap<>();
        Stream.concat(alerts.stream(), dependants.stream())
                .limit(2L * ALERTS_MAX)
                .forEach(alert -> reach.put(SymptomAlerts.id(alert), Reach.of(SymptomAlerts.entity(alert), topology)));
        return new Explanation(explanation.causes(), explanation.facts(), reach, located);
    }

    private static void locate(List<Complaint> complaints, Inquiry inquiry, Facts facts, Map<String, Located> located) {
        Topology topology = new Topology(facts);
        complaints.stream()
                .limit(LOCATED_MAX)
                .forEach(complaint -> located.put(
                        complaint.id(),
                        Locate.in(
                                Situation.of(new Neighbours(topology, complaint.entity()), inquiry),
                                complaint.trouble())));
    }

    /** A program that fails after a server which it calls has gone is explained by that, even if no request shows the loss. */
    private Explanation explainDependants(
            List<AlertRecord> alerts, Explanation known, Facts seen, Map<String, Located> located) {
        List<Complaint> complaints = alerts.stream()
                .filter(alert -> ageMillis(alert) < Inquiry.AGE_MILLIS_MAX)
                .limit(ALERTS_MAX)
                .map(alert -> complaint(alert, Optional.empty()))
                .toList();
        if (complaints.isEmpty()) {
            return known;
        }
        long onset = complaints.stream().mapToLong(Complaint::onsetMillis).min().orElseThrow();
        Inquiry inquiry = new Inquiry(onset, clock.wallMillis(), onset - DEPENDANT_LAG_MILLIS);
        Facts facts = gather(inquiry, complaints, Map.of(), known.facts());
        seen.addAll(facts);
        locate(complaints, inquiry, facts, located);
        Topology topology = new Topology(facts);
        List<Complaint> ofServers = complaints.stream()
                .flatMap(complaint -> lostServer(complaint, topology).stream())
                .toList();
        return ofServers.isEmpty() ? known : LocatedCauses.explain(topology, inquiry, ofServers, known);
    }

    private static Optional<Complaint> lostServer(Complaint complaint, Topology topology) {
        List<Entity> own = topology.resolve(complaint.entity());
        return topology.sureReach(own).stream()
                .filter(server -> !own.contains(server))
                .filter(server -> Stream.concat(
                                topology.about(server).stream(), topology.about(Entity.host(server.node())).stream())
                        .filter(seen -> seen.is(
                                Observation.Kind.LOST,
                                Observation.Kind.STOPPED,
                                Observation.Kind.CRASHED,
                                Observation.Kind.HALTED,
                                Observation.Kind.FROZEN))
                        .map(seen -> complaint.onsetMillis() + OnsetTracker.ALERT_LAG_MILLIS - seen.onsetMillis())
                        .anyMatch(laterMillis -> laterMillis >= -SAMPLE_MILLIS && laterMillis <= DEPENDANT_LAG_MILLIS))
                .findFirst()
                .map(server -> new Complaint(
                        complaint.id(),
                        complaint.service(),
                        server,
                        complaint.onsetMillis(),
                        complaint.kind(),
                        0,
                        complaint.lossText()));
    }

    /** A site that went on working while another failed is explained by what is new at its own onset. */
    private boolean hasOutlived(AlertRecord alert, List<AlertRecord> wave) {
        Set<String> sites = monitor.sites();
        return sites.contains(alert.getKey())
                && wave.stream().noneMatch(other -> other.getKey().equals(alert.getKey()))
                && wave.stream().anyMatch(other -> sites.contains(other.getKey()));
    }

    private Explanation rank(
            List<AlertRecord> wave, List<Complaint> complaints, Inquiry inquiry, Facts facts, Explanation known) {
        LOG.debug("Observed since {}: {}", inquiry.onsetMillis(), facts.observations());
        Topology topology = new Topology(facts);
        Set<Entity> reach = wave.stream()
                .flatMap(alert -> topology.reach(SymptomAlerts.entity(alert)).stream())
                .collect(Collectors.toSet());
        return LocatedCauses.explain(
                topology,
                inquiry,
                complaints.stream()
                        .filter(each -> !Collections.disjoint(reach, topology.reach(each.entity())))
                        .toList(),
                known);
    }

    /** Failures that grow slowly alert late, so that their errors seem usual by then. Their fault may have gone unseen for as long again. */
    private Optional<Inquiry> sinceFirstFailure(List<AlertRecord> alerts, Inquiry inquiry, Facts facts) {
        return alerts.stream()
                .filter(alert -> alert.getRule().equals(ServiceRule.ERRORS.ruleName))
                .flatMap(alert -> facts.observations().stream()
                        .filter(seen -> seen.is(Observation.Kind.SERVER_ERRORS)
                                && seen.entity().equals(SymptomAlerts.entity(alert)))
                        .map(seen -> Math.max(
                                OnsetTracker.healthyMillis(alert, control.get()),
                                2 * seen.onsetMillis() - inquiry.onsetMillis())))
                .filter(earliest -> earliest < inquiry.sinceMillis())
                .min(Long::compare)
                .map(earliest -> new Inquiry(inquiry.onsetMillis(), inquiry.nowMillis(), earliest));
    }

    private long ageMillis(AlertRecord alert) {
        return alert.hasFiringAt()
                ? clock.wallMillis()
                        - Math.max(
                                alert.getPendingAt().getWallUnixMillis(),
                                alert.getFiringAt().getWallUnixMillis())
                : 0;
    }

    private Complaint complaint(AlertRecord alert, Optional<Symptom> symptom) {

        ServiceId service = SymptomAlerts.service(alert);
        Entity entity = SymptomAlerts.entity(alert);
        boolean slow = alert.getRule().equals(ServiceRule.LATENCY.ruleName)
                || alert.getRule().equals(Rules.TARGET_LATENCY);
        boolean absent = alert.getRule().equals(ServiceRule.ABSENT.ruleName);
        String state = absent
                ? " serves no requests"
                : slow
                        ? " is slow"
                        : alert.getRule().equals(Rules.TARGET_DOWN)
                                ? " is down"
                                : alert.getRule().equals(HostRule.ERROR_FLOOD.label())
                                        ? " keeps logging errors"
                                        : " is failing";
        String lossText = symptom.map(Phrases::loss).orElse(entity.label() + state);
        return new Complaint(
                SymptomAlerts.id(alert),
                service,
                entity,
                onsets.onsetMillis(alert, symptom, control.get()),
                absent ? "absence" : slow ? "latency" : "errors",
                symptom.filter(each -> each.entry() && service.hasRealUsers())
                        .map(each -> Math.max(
                                slow ? each.certainShare() / 2 : 0, each.loss().certain()))
                        .orElse(0.0),
                lossText);
    }

    private Facts gather(Inquiry inquiry, List<Complaint> complaints, Map<String, Symptom> symptoms, Facts known) {
        Facts facts = new Facts();
        Set<String> wanted = new LinkedHashSet<>();
        ControlView view = control.get();
        for (Complaint complaint : complaints) {
            Entity entity = complaint.entity();
            Optional.ofNullable(symptoms.get(complaint.id())).stream()
                    .flatMap(symptom -> symptom.parts().stream().limit(NODES_PER_SYMPTOM_MAX))
                    .forEach(part -> wanted.add(mesh.nameOf(part.node())));
            TargetRecord target = view.targets().get(entity.name());
            if (entity.is(Entity.Kind.TARGET) && target != null) {
                Map<String, String> errors = mesh.probeErrors(entity.name());
                boolean down = view.open().values().stream()
                        .anyMatch(alert -> List.of(Rules.TARGET_DOWN, Rules.TARGET_UNREACHABLE_FROM)
                                        .contains(alert.getRule())
                                && SymptomAlerts.id(alert).equals(complaint.id()));
                new TargetSource(target, errors, down).observe(inquiry, facts);
                errors.keySet().stream().limit(NODES_PER_SYMPTOM_MAX).forEach(wanted::add);
            } else if (entity.is(Entity.Kind.INSTANCE)) {
                wanted.add(entity.node());
            }
        }
        // No connection leads to a server that is called over UDP, such as a name server.
        view.open().values().stream()
                .filter(alert -> alert.containsLabels("program")
                        && alert.containsLabels("node")
                        && alert.getPendingAt().getWallUnixMillis() >= inquiry.sinceMillis())
                .limit(NODES_PER_SYMPTOM_MAX)
                .forEach(alert -> wanted.add(alert.getLabelsOrThrow("node")));
        List<String> nodes = mesh.nodes();
        if (nodes.size() <= SMALL_MESH_NODES && !wanted.isEmpty()) {
            wanted.addAll(nodes);
        }
        facts.addAll(known);
        askAlongCalls(wanted, inquiry, facts);
        mesh.observeCluster(inquiry, facts);
        new HostAlertSource(view.open().values()).observe(inquiry, facts);
        mesh.stoppedHosts().observe(inquiry, facts);
        new LinkAlertSource(view.open().values()).observe(inquiry, facts);
        Topology around = new Topology(facts);
        if (complaints.stream()
                .anyMatch(complaint -> around.reach(complaint.entity()).stream()
                        .anyMatch(entity -> entity.is(Entity.Kind.INSTANCE)))) {
            new ChangeSource(mesh.changes(
                            inquiry.onsetMillis() - Duration.ofDays(1).toMillis(), inquiry.nowMillis() + 1))
                    .observe(inquiry, facts);
        }
        nameOutsiders(around, inquiry, facts);
        return facts;
    }

    /** Only addresses that sockets show to be in trouble are looked up. One in a log line may be a stranger's. */
    private void nameOutsiders(Topology topology, Inquiry inquiry, Facts facts) {
        topology.observations()
                .filter(each ->
                        each.is(Observation.Kind.WAITS, Observation.Kind.UNANSWERED, Observation.Kind.KEEPS_OPEN))
                .flatMap(each -> each.pointsAt().stream())
                .filter(other -> HostNames.isAddress(other.name())
                        && topology.hostOf(other).isEmpty())
                .distinct()
                .limit(LOOKUPS_MAX)
                .forEach(other -> mesh.nameAt(other.name())
                        .ifPresent(
                                name -> facts.add(Observation.of(other, Observation.Kind.NAMED, 0, inquiry.nowMillis())
                                        .quoting(name))));
    }

    private void askAlongCalls(Set<String> wanted, Inquiry inquiry, Facts facts) {
        long began = clock.monotonicNanos();
        Set<String> asked = new HashSet<>();
        Set<String> lookedUp = new HashSet<>();
        BiConsumer<String, String> resolved = (address, node) -> facts.add(
                Entity.endpoint("", address, 0), Edge.Kind.RESOLVES_TO, Entity.host(node), inquiry.nowMillis());
        for (int round = 0; ; round++) {
            facts.addresses().stream()
                    .filter(lookedUp::add)
                    .limit(ADDRESSES_PER_ROUND_MAX)
                    .forEach(address -> mesh.nodeAt(address).ifPresent(node -> {
                        resolved.accept(address, node);
                        wanted.add(node);
                    }));
            Set<String> next = wanted.stream()
                    .filter(node -> !asked.contains(node))
                    .limit(Math.min(NODES_MAX / 3, NODES_MAX - asked.size()))
                    .collect(Collectors.toSet());
            if (next.isEmpty() || round == ROUNDS_MAX || clock.monotonicNanos() - began > GATHERING_NANOS_MAX) {
                return;
            }
            asked.addAll(next);
            next.forEach(node -> resolved.accept(node, node));
            long now = clock.wallMillis();
            mesh.ask(
                            next,
                            TopologyRequest.newBuilder()
                                    .setOnsetAgeMillis(now - inquiry.earliestMillis())
                                    .build())
                    .forEach(part -> facts.addAll(part, now));
        }
    }
}
