package io.gossamer.detect.target;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.aggregate.TargetEvidence;
import io.gossamer.detect.Detection;
import io.gossamer.detect.LostNodes;
import io.gossamer.detect.Verdict;
import io.gossamer.model.Finding;
import io.gossamer.model.NodeId;
import io.gossamer.proto.TargetRecord;
import io.gossamer.proto.TargetSummaryRecord;
import io.gossamer.text.Names;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Folds the targets whose names got no answer from DNS into one detection, under the rule that they would have fired. */
@NullMarked
final class ResolverFailure {
    static final String KEY = "(dns resolver)";
    private static final String SUBJECT = "DNS resolver ";
    /** At the default interval, every affected target has failed by then. */
    private static final long GATHER_MILLIS = 15_000;

    private static final int EVIDENCE_MAX = 5;

    private final List<Finding> targets = new ArrayList<>();
    private final SortedSet<String> resolvers = new TreeSet<>();
    private long lastedMillis;

    static boolean explains(TargetJudgement judgement) {
        return 2 * unresolved(judgement).count() > judgement.fails().size();
    }

    private static Stream<TargetEvidence> unresolved(TargetJudgement judgement) {
        return judgement.fails().stream()
                .filter(each -> !each.summary().getSilentResolver().isEmpty());
    }

    void add(Finding target, TargetJudgement judgement) {
        targets.add(target);
        unresolved(judgement).forEach(each -> {
            TargetSummaryRecord summary = each.summary();
            resolvers.add(summary.getSilentResolver());
            long reportedMillis = summary.getWindowStartUnixMillis() + summary.getWindowMillis();
            // Negative if the reporter's clock was set back, which must not hold up the page.
            lastedMillis = Math.max(
                    lastedMillis,
                    Math.abs(reportedMillis - summary.getReachSinceUnixMillis()) + each.ageNanos() / 1_000_000);
        });
    }

    /** A single target keeps its own subject and labels, because the fault may lie with its domain. */
    Optional<Detection> detection(MeshPicture picture) {
        if (targets.isEmpty()) {
            return Optional.empty();
        }
        Finding first = targets.get(0);
        boolean shared = targets.size() > 1
                || picture.control()
                        .open(first.kind(), KEY)
                        .filter(alert -> alert.getSubject().startsWith(SUBJECT))
                        .isPresent();
        Finding finding = shared
                ? ofResolver(first)
                : new Finding(first.kind(), KEY, first.subject(), first.summary(), first.labels(), first.evidence());
        SortedSet<NodeId> lost = new TreeSet<>();
        targets.forEach(target -> lost.add(LostNodes.ofTarget(target.key())));
        return Optional.of(new Detection(finding, lastedMillis >= GATHER_MILLIS, List.of(), lost));
    }

    /** It has the labels that all its targets share, so that routes by team still apply. */
    private Finding ofResolver(Finding first) {
        Map<String, String> labels = new TreeMap<>(first.labels());
        targets.forEach(target -> labels.entrySet().retainAll(target.labels().entrySet()));
        labels.remove("target");
        String subject = SUBJECT + Names.firstFew(List.copyOf(resolvers));
        return new Finding(
                first.kind(),
                KEY,
                subject,
                subject + " gives no answer, so these targets cannot be probed: "
                        + Names.firstFew(targets.stream().map(Finding::subject).toList()),
                labels,
                targets.stream()
                        .limit(EVIDENCE_MAX)
                        .map(target ->
                                new Finding.Evidence(target.evidence().get(0).reporter(), target.summary(), false))
                        .toList());
    }

    static Verdict judge(MeshPicture picture, String rule) {
        Collection<TargetRecord> all = picture.control().targets().values();
        if (all.isEmpty()) {
            return Verdict.over("the targets were removed");
        }
        List<TargetJudgement> present = all.stream()
                .map(target -> TargetJudgement.of(picture, target))
                .filter(judgement -> judgement.heard() > 0)
                .toList();
        return present.isEmpty()
                ? Verdict.blind()
                : Witnesses.of(picture, rule, KEY, present.stream())
                        .filter(witnesses -> witnesses.heard().isEmpty())
                        .flatMap(witnesses -> witnesses.awaitUnheard(picture))
                        .orElseGet(() -> Verdict.cleared("names resolve again"));
    }
}
