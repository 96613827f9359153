package io.gossamer.diagnosis.cause;

import io.gossamer.topology.Entity;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Topology;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Keeps one application's outage from dating that of another, whose deploy would then seem to have come too late to be its trigger. */
@NullMarked
final class OwnOnset {
    private OwnOnset() {}

    /** The inquiry from the first complaint whose requests meet this one's. */
    static Inquiry of(Complaint complaint, List<Complaint> all, Topology topology, Inquiry common) {
        Set<Entity> reach = topology.reach(complaint.entity());
        List<Complaint> connected = all.stream()
                .filter(other -> !Collections.disjoint(reach, topology.reach(other.entity())))
                .toList();
        return connected.size() == all.size()
                ? common
                : new Inquiry(
                        connected.stream()
                                .mapToLong(Complaint::onsetMillis)
                                .min()
                                .orElseThrow(),
                        common.nowMillis(),
                        common.earliestMillis());
    }
}
