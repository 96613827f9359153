package io.gossamer.diagnosis.rank;

import io.gossamer.proto.HostFinding;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Connects resource shortages with the services that slowed down. A shortage alone proves no harm, so a host becomes the suspect only
 * if most of its services suffer and the other hosts do not report the same, as hosts that share a kernel would.
 */
final class HostBlame {
    private static final double SEVERE = 0.5;

    /** Shortages that slow every process of a host. */
    private static final List<String> HOST_WIDE = List.of("cpu", "steal", "memory", "conntrack");

    private HostBlame() {}

    static void apply(List<Candidate> candidates, Profile profile, Infrastructure infrastructure) {
        if (candidates.isEmpty()) {
            return;
        }
        Set<String> nodes = new TreeSet<>(profile.servicesByNode.keySet());
        candidates.forEach(candidate -> nodes.addAll(candidate.nodes));
        List<HostFinding> shortages = infrastructure.shortages(nodes).stream()
                .filter(shortage ->
                        shortage.getSeverity() >= SEVERE && !shortage.getKind().equals("retransmits"))
                .toList();
        for (HostFinding shortage : shortages) {
            for (Candidate candidate : candidates) {
                boolean named = shortage.getServicesList().contains(candidate.name);
                if (candidate.nodes.contains(shortage.getNode()) && (named || shortage.getServicesCount() == 0)) {
                    candidate.note("host", shortage.getSummary());
                    boolean alone = profile.servicesByNode
                            .getOrDefault(shortage.getNode(), Set.of())
                            .equals(Collections.singleton(candidate.name));
                    if (shortage.getKind().equals("throttling") && (named || alone) && isSlowed(candidate)) {
                        candidate.condition = "is throttled by its CPU limit";
                    } else if (shortage.getKind().equals("oom") && named) {
                        candidate.condition = "was killed for lack of memory";
                    }
                }
            }
        }
        for (HostFinding shortage : shortages) {
            boolean widespread = shortages.stream()
                    .anyMatch(other -> other.getKind().equals(shortage.getKind())
                            && other.getSeverity() >= 0.8 * shortage.getSeverity()
                            && !other.getNode().equals(shortage.getNode()));
            if (HOST_WIDE.contains(shortage.getKind()) && !widespread) {
                promote(shortage, candidates, profile);
            }
        }
    }

    private static void promote(HostFinding shortage, List<Candidate> candidates, Profile profile) {
        List<Candidate> victims = candidates.stream()
                .filter(candidate -> candidate.isService()
                        && candidate.condition.isEmpty()
                        && isSlowed(candidate)
                        && candidate.nodes.equals(Collections.singleton(shortage.getNode())))
                .toList();
        int services = profile.servicesByNode
                .getOrDefault(shortage.getNode(), Set.of())
                .size();
        if (victims.isEmpty() || 2 * victims.size() <= services) {
            return;
        }
        Candidate host = new Candidate(Ranked.HOST, shortage.getNode());
        host.nodes.add(shortage.getNode());
        host.condition = switch (shortage.getKind()) {
            case "cpu" -> "the host is short of CPU";
            case "steal" -> "the hypervisor withholds CPU time from the host";
            case "memory" -> "the host is short of memory";
            default -> "the host's connection tracking table is full";
        };
        for (Candidate victim : victims) {
            host.anomalies.addAll(victim.anomalies);
            host.victims.addAll(victim.victims);
            victim.notes.forEach(note -> host.note(note.getSignal(), note.getText()));
        }
        host.weigh();
        candidates.removeAll(victims);
        candidates.add(host);
    }

    private static boolean isSlowed(Candidate candidate) {
        Signal signal = candidate.headline().signal();
        return signal == Signal.SELF_TIME || signal == Signal.TRANSIT;
    }
}
