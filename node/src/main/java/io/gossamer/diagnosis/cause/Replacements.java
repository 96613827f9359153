package io.gossamer.diagnosis.cause;

import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import io.gossamer.topology.SiteView;
import io.gossamer.topology.Topology;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Recognises the gap between a workload's old container and its new one. Its symptoms wait, and page only if they outlast it. */
@NullMarked
public final class Replacements {
    private static final String MECHANISM = "replacing";

    /** Docker gives the old container ten seconds to stop, and the new one must start. */
    private static final long GAP_MILLIS_MAX = 25_000;

    /** An alert outlasts its last bad request, but not by this long. */
    private static final long EXCUSED_MILLIS_MAX = 120_000;

    private Replacements() {}

    public static boolean excuses(Explanation explanation, String symptomId) {
        return explanation.causes().stream()
                .anyMatch(cause -> cause.suspect().getMechanism().equals(MECHANISM) && cause.share(symptomId) > 0);
    }

    /**
     * Empty unless the symptom began with a replacement, has not outlasted it, and has no other known reason.
     *
     * @param hasOtherReason takes the names of the replaced workloads
     */
    public static Optional<Cause> excuse(
            Topology topology,
            Inquiry inquiry,
            Complaint complaint,
            List<Cause> charged,
            Predicate<List<String>> hasOtherReason) {
        long onset = inquiry.onsetMillis();
        if (complaint.kind().equals("absence")
                || lastBadMillis(topology, inquiry, complaint) - onset > GAP_MILLIS_MAX
                || inquiry.nowMillis() - onset > EXCUSED_MILLIS_MAX
                || charged.stream().anyMatch(cause -> cause.locus().nature() != Locus.Nature.UNREACHED)) {
            return Optional.empty();
        }
        // By name, because a new pod may be on another node.
        Set<String> reached =
                topology.reach(complaint.entity()).stream().map(Entity::name).collect(Collectors.toSet());
        List<String> replaced = topology.observations()
                .filter(seen -> seen.is(Kind.REPLACED)
                        && reached.contains(seen.entity().name())
                        && Math.abs(seen.onsetMillis() - onset) <= CauseThresholds.SLACK_NANOS / 1_000_000)
                .filter(seen -> topology.about(seen.entity()).stream()
                        .noneMatch(end -> end.is(Kind.KILLED)
                                && end.onsetMillis()
                                        >= inquiry.earliestMillis() - CauseThresholds.TRIGGER_NANOS / 1_000_000))
                .map(seen -> seen.entity().name())
                .sorted()
                .toList();
        return hasOtherReason.test(replaced)
                ? Optional.empty()
                : replaced.stream().findFirst().map(name -> describe(name, inquiry, complaint));
    }

    /** Only access logs show when failures ended. */
    private static long lastBadMillis(Topology topology, Inquiry inquiry, Complaint complaint) {
        return topology.resolve(complaint.entity()).stream()
                .filter(entity -> complaint.kind().equals("errors"))
                .flatMap(new SiteView(topology, complaint.entity())::about)
                .filter(seen -> seen.is(Kind.FAILING))
                .mapToLong(Observation::lastMillis)
                .max()
                .orElse(inquiry.nowMillis());
    }

    private static Cause describe(String workload, Inquiry inquiry, Complaint complaint) {
        return Cause.harmless(
                Phrases.summarise(CauseSuspect.newBuilder()
                                .setIdentity(MECHANISM + " " + workload)
                                .setKind(Cause.PROGRAM)
                                .setMechanism(MECHANISM)
                                .setSubject(workload)
                                .setDescription(workload + " is being replaced")
                                .setService(complaint.service().name())
                                .setSymptom(complaint.kind())
                                .setOnset(Timestamps.fromMillis(inquiry.onsetMillis()))
                                .setConfidence(Cause.MEDIUM))
                        .build(),
                complaint.service());
    }
}
