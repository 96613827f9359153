package io.gossamer.diagnosis.spans;

import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.proto.CauseSampleReply;
import io.gossamer.proto.HostFinding;
import io.gossamer.services.SymptomLimits;
import io.gossamer.topology.Entity;
import io.gossamer.topology.ServiceId;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Weighs the hypotheses against what is known beneath the spans: links, hosts, control groups and the SDKs' metrics. */
final class Hosts {
    /** Each look at the network reads example traces and probe history. */
    private static final int NETWORK_CHECKS_MAX = 6;

    private static final int EXAMPLES = 7;

    /** Shortages that slow every process of a host. */
    private static final List<String> HOST_WIDE =
            List.of("cpu", "steal", "memory", "conntrack", Infrastructure.OVERLOAD);

    /** Kinds of saturation that stop a process from running. */
    private static final List<String> STALLING = List.of("gc", "event_loop");

    private record Edge(Entity caller, Entity callee) {}

    private final Hypotheses hypotheses;
    private final Entities entities;
    private final Infrastructure infrastructure;
    private final Map<Edge, Hypothesis> faultyEdges = new HashMap<>();
    private final List<HostFinding> shortages;

    Hosts(Hypotheses hypotheses, Infrastructure infrastructure) {
        this.hypotheses = hypotheses;
        this.infrastructure = infrastructure;
        entities = hypotheses.entities;
        Set<String> nodes = entities.nodes();
        hypotheses.all().forEach(each -> nodes.addAll(entities.nodesOf(each.place)));
        shortages = hypotheses.all().isEmpty()
                ? List.of()
                : infrastructure.shortages(nodes).stream()
                        .filter(each -> each.getSeverity() >= CauseThresholds.SHORTAGE_SEVERITY
                                && !each.getKind().equals("retransmits"))
                        .toList();
    }

    /** Gives the calls that probes or an outage explain to that link or host. */
    void blameNetwork() {
        Map<Edge, List<Charge>> byEdge = hypotheses.all().stream()
                .flatMap(each -> each.charges.stream())
                .filter(charge -> charge.isTimedByCaller()
                        && (charge.isWaiting() || charge.kind() != Charge.Kind.CALL || charge.isUnreachable()))
                .collect(Collectors.groupingBy(
                        charge -> new Edge(charge.span().place(), charge.place()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        byEdge.entrySet().stream()
                .filter(edge -> edge.getValue().size() >= CauseThresholds.CHARGES_MIN)
                .sorted(Comparator.comparingInt(edge -> -edge.getValue().size()))
                .limit(NETWORK_CHECKS_MAX)
                .forEach(edge -> infrastructure
                        .explain(calls(edge.getKey(), edge.getValue()))
                        .ifPresent(component -> {
                            Hypothesis cause = hypotheses.at(
                                    component.kind().equals(Cause.HOST)
                                            ? Entity.host(component.subject())
                                            : Entity.link(
                                                    component.nodes().get(0),
                                                    component.nodes().get(1)));
                            Set<SampledSpan> spans =
                                    edge.getValue().stream().map(Charge::span).collect(Collectors.toSet());
                            cause.charges.addAll(cause.absorb(
                                    hypotheses.at(edge.getKey().callee()), charge -> spans.contains(charge.span())));
                            cause.measured = true;
                            cause.nodes.addAll(component.nodes());
                            if (cause.condition.isEmpty()) {
                                cause.condition = component.condition();
                                cause.note(component.kind(), component.evidence());
                            }
                            faultyEdges.put(edge.getKey(), cause);
                        }));
    }

    private Infrastructure.Calls calls(Edge edge, List<Charge> charges) {
        Hypothesis own = new Hypothesis(edge.callee());
        own.charges.addAll(charges);
        return new Infrastructure.Calls(
                edge.caller().service().name(),
                edge.callee().isService() ? edge.callee().service().name() : entities.name(edge.callee()),
                SampledSpan.examples(charges.stream().map(Charge::span), own.onsetNanos(), EXAMPLES),
                own.share(Charge::failed) >= 0.5,
                own.share(charge -> charge.failed() && charge.span().answer() == null) >= 0.5,
                own.millis() / 1e3,
                own.onsetNanos(),
                Stream.concat(
                                charges.stream()
                                        .map(charge -> charge.span().peer.node())
                                        .filter(node -> !node.isEmpty()),
                                entities.nodesOf(edge.callee()).stream())
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    Optional<Hypothesis> faultyLink(Entity caller, Entity callee) {
        return Optional.ofNullable(faultyEdges.get(new Edge(caller, callee)));
    }

    /** The services that are known to lack CPU time. */
    Set<Entity> starved() {
        Set<Entity> starved = new TreeSet<>();
        for (HostFinding shortage : shortages) {
            entities.servicesOn(shortage.getNode()).stream()
                    .filter(service -> isHostWide(shortage) || isThrottled(service, shortage))
                    .forEach(starved::add);
        }
        hypotheses.profile.sample.saturations().stream()
                .filter(each -> STALLING.contains(each.getKind()))
                .forEach(each -> starved.add(service(each)));
        return starved;
    }

    private static Entity service(CauseSampleReply.Saturation saturation) {
        return Entity.service(
                new ServiceId(saturation.getService(), saturation.getEnvironment(), saturation.getNamespace()));
    }

    /** Hosts that share a kernel all report the same shortage, which then picks out none of them. */
    private boolean isHostWide(HostFinding shortage) {
        return HOST_WIDE.contains(shortage.getKind())
                && shortages.stream()
                        .noneMatch(other -> other.getKind().equals(shortage.getKind())
                                && other.getSeverity() >= CauseThresholds.MOST * shortage.getSeverity()
                                && !other.getNode().equals(shortage.getNode()));
    }

    private boolean isThrottled(Entity service, HostFinding shortage) {
        return shortage.getKind().equals("throttling")
                && (shortage.getServicesList().contains(service.service().name())
                        || (shortage.getServicesCount() == 0
                                && entities.servicesOn(shortage.getNode()).equals(List.of(service))));
    }

    /** Says what each place is short of, and blames a host if most of its services are slow while it is short of something. */
    void blameShortages() {
        for (Hypothesis hypothesis : hypotheses.all()) {
            locate(hypothesis);
            shortages.stream()
                    .filter(each -> hypothesis.nodes.contains(each.getNode()))
                    .forEach(each -> annotate(hypothesis, each));
            addSaturation(hypothesis);
        }
        shortages.stream().filter(this::isHostWide).forEach(this::promote);
    }

    /** Finds the nodes on which a good part of its trouble lies. */
    private void locate(Hypothesis hypothesis) {
        if (!hypothesis.nodes.isEmpty()) {
            return;
        }
        Map<String, Long> counts = hypothesis.charges.stream()
                .flatMap(charge -> node(charge, hypothesis.place).stream())
                .collect(Collectors.groupingBy(node -> node, Collectors.counting()));
        counts.forEach((node, count) -> {
            if (count >= CauseThresholds.SHARE_MIN / 2 * hypothesis.charges.size()) {
                hypothesis.nodes.add(node);
            }
        });
        if (hypothesis.nodes.isEmpty()) {
            hypothesis.nodes.addAll(entities.nodesOf(hypothesis.place));
        }
    }

    private static Optional<String> node(Charge charge, Entity place) {
        SampledSpan span = charge.span();
        return Stream.of(span, span.answer())
                .filter(each -> each != null && each.place().equals(place))
                .map(each -> each.source.node)
                .findFirst()
                .or(() -> Optional.of(span.peer.node()).filter(node -> !node.isEmpty() && !place.isService()));
    }

    private void annotate(Hypothesis hypothesis, HostFinding shortage) {
        boolean named =
                shortage.getServicesList().contains(hypothesis.place.service().name());
        if (!named
                && (shortage.getServicesCount() > 0
                        || (shortage.getKind().equals("throttling") && !hypothesis.isWaiting()))) {
            return;
        }
        hypothesis.note("host", shortage.getSummary());
        if (isThrottled(hypothesis.place, shortage) && hypothesis.isWaiting()) {
            hypothesis.condition = "it is throttled by its CPU limit";
        } else if (shortage.getKind().equals("oom") && named) {
            hypothesis.condition = "it was killed for lack of memory";
        }
    }

    private void addSaturation(Hypothesis hypothesis) {
        for (CauseSampleReply.Saturation saturation : hypotheses.profile.sample.saturations()) {
            Entity service = service(saturation);
            boolean own = service.equals(hypothesis.place);
            if (own
                    || hypothesis.covered.stream()
                            .anyMatch(bad -> bad.span().place().equals(service))) {
                hypothesis.note("saturation", entities.name(service) + ": " + saturation.getCondition() + ".");
            }
            if (own
                    && hypothesis.condition.isEmpty()
                    && (hypothesis.isWaiting() || saturation.getKind().equals("heap"))) {
                hypothesis.condition = saturation.getCondition();
            }
        }
    }

    private void promote(HostFinding shortage) {
        String node = shortage.getNode();
        List<Hypothesis> victims = hypotheses.all().stream()
                .filter(each -> each.isWaiting()
                        && each.charges.size() >= CauseThresholds.CHARGES_MIN
                        && !each.condition.contains("throttled")
                        && each.place.kind() != Entity.Kind.LINK
                        && each.place.kind() != Entity.Kind.HOST
                        && each.nodes.equals(Collections.singleton(node)))
                .toList();
        Set<Entity> residents = new TreeSet<>(entities.servicesOn(node));
        victims.forEach(victim -> residents.add(victim.place));
        // A service that mostly waits for a neighbour has few charges of its own, so its own time has to tell.
        long suffering = residents.stream()
                .filter(place ->
                        victims.stream().anyMatch(victim -> victim.place.equals(place)) || isSlowItself(place, node))
                .count();
        if (victims.isEmpty() || 2 * suffering <= residents.size()) {
            return;
        }
        Hypothesis host = hypotheses.at(Entity.host(node));
        host.nodes.add(node);
        host.condition = host.condition.isEmpty() ? condition(shortage) : host.condition;
        for (Hypothesis victim : victims) {
            host.charges.addAll(host.absorb(victim, charge -> true));
            victim.notes.forEach(note -> host.note(note.getSignal(), note.getText()));
        }
    }

    private static String condition(HostFinding shortage) {
        return switch (shortage.getKind()) {
            case "cpu" -> "the host is short of CPU";
            case "steal" -> "the hypervisor withholds CPU time from the host";
            case "memory" -> "the host is short of memory";
            case "conntrack" -> "the host's connection tracking table is full";
            default -> "the host is overloaded";
        };
    }

    private boolean isSlowItself(Entity service, String node) {
        IdentityHashMap<SampledSpan, Double> added = new IdentityHashMap<>();
        hypotheses.profile.series.forEach((key, all) -> {
            boolean own = key.signal() == Signal.SELF_TIME
                    ? key.service().equals(service)
                    : key.signal() == Signal.TRANSIT && key.peer().equals(service);
            for (Observation each : own ? all : List.<Observation>of()) {
                SampledSpan request = Objects.requireNonNullElse(each.span().answer(), each.span())
                        .request();
                if (request.source.node.equals(node)) {
                    added.merge(request, each.value() - hypotheses.baseline.meanMillis(key), Double::sum);
                }
            }
        });
        return added.size() >= CauseThresholds.TRACES_MIN
                && added.values().stream()
                                .filter(millis -> millis > SymptomLimits.slowMillis(0) / 2)
                                .count()
                        >= CauseThresholds.SLOW_SHARE_FELT * added.size();
    }
}
