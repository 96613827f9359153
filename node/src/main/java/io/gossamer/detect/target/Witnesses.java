package io.gossamer.detect.target;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.aggregate.TargetEvidence;
import io.gossamer.detect.NodeFate;
import io.gossamer.detect.Verdict;
import io.gossamer.model.NodeId;
import io.gossamer.proto.AlertRecord;
import io.gossamer.text.Names;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The nodes that saw an alert's target fail, by whether they still report. The others always got answers, so they cannot end the alert. */
@NullMarked
record Witnesses(AlertRecord alert, List<NodeId> heard, List<NodeId> unheard) {
    /** A node that saw a target fail may never probe it again. */
    private static final long UNHEARD_NANOS_MAX = Duration.ofMinutes(10).toNanos();

    /** Empty if there is no open alert. */
    static Optional<Witnesses> of(MeshPicture picture, String rule, String key, Stream<TargetJudgement> present) {
        Set<NodeId> reporting = present.flatMap(each -> Stream.concat(each.answers().stream(), each.fails().stream()))
                .map(TargetEvidence::reporter)
                .collect(Collectors.toSet());
        return picture.control().open(rule, key).map(alert -> {
            Map<Boolean, List<NodeId>> nodes = alert.getEvidenceList().stream()
                    .filter(each -> !each.getClears() && each.getReporter().size() == NodeId.BYTES)
                    .map(each -> NodeId.of(each.getReporter().toByteArray()))
                    .distinct()
                    .collect(Collectors.partitioningBy(reporting::contains));
            return new Witnesses(alert, nodes.getOrDefault(true, List.of()), nodes.getOrDefault(false, List.of()));
        });
    }

    /** Whether none of them has seen a recovery, and the target would be down if the unheard ones still failed. */
    boolean keepItDown(TargetJudgement now) {
        return now.answers().stream().noneMatch(answer -> heard.contains(answer.reporter()))
                && 2 * (now.fails().size() + unheard.size()) > now.heard() + unheard.size();
    }

    /** Empty if all of them report. */
    Optional<Verdict> awaitUnheard(MeshPicture picture) {
        if (unheard.isEmpty()) {
            return Optional.empty();
        }
        String reason = "no longer measured from "
                + Names.firstFew(unheard.stream().map(picture::nameOf).toList());
        // If it stayed open, a pending alert could fire early, and a covered one would page once its cause has ended.
        if (!alert.hasFiringAt() || !alert.getCauseId().isEmpty()) {
            return Optional.of(Verdict.cleared(reason));
        }
        boolean expired = alert.hasUnjudgedSince()
                && picture.control().stateNanos() - alert.getUnjudgedSince().getStateNanos() > UNHEARD_NANOS_MAX
                && picture.upNanos() > TargetJudgement.FRESH_NANOS;
        // Nodes that have left for good will never report a recovery, and the remaining ones get answers.
        boolean departed = unheard.stream()
                .allMatch(node -> NodeFate.of(picture, node) instanceof Verdict.Cleared fate && fate.forGood());
        return Optional.of(!expired ? Verdict.blind() : departed ? Verdict.over(reason) : Verdict.lapsed(reason));
    }
}
