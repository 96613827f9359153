package io.gossamer.network.targets;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.model.NodeId;
import io.gossamer.network.targets.spec.VantageRule;
import io.gossamer.proto.TargetReach;
import io.gossamer.proto.TargetRecord;
import io.gossamer.proto.TargetSummaryRecord;
import io.gossamer.text.Names;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds the targets that cannot be probed, for {@code status}. They raise no alert, so they would otherwise read as healthy. */
final class UnmeasuredTargets {
    private static final long FRESH_NANOS = Duration.ofSeconds(35).toNanos();
    private static final int REASONS_MAX = 4;

    private final Map<String, SortedSet<String>> targetsByReason = new TreeMap<>();
    private final Map<String, SortedSet<String>> nodesByReason = new TreeMap<>();

    private UnmeasuredTargets() {}

    /** One sentence per reason. {@code own} is this node's last window, which only a voter's picture contains. */
    static List<String> problems(MeshPicture picture, List<TargetSummaryRecord> own) {
        UnmeasuredTargets found = new UnmeasuredTargets();
        own.forEach(result -> found.add(picture, picture.self(), result));
        picture.targets().values().stream()
                .flatMap(List::stream)
                .filter(each -> each.ageNanos() <= FRESH_NANOS)
                .forEach(each -> found.add(picture, each.reporter(), each.summary()));
        List<String> problems = new ArrayList<>();
        found.targetsByReason.entrySet().stream()
                .limit(REASONS_MAX)
                .forEach(reason ->
                        problems.add(Names.firstFew(found.nodesByReason.getOrDefault(reason.getKey(), new TreeSet<>()))
                                + " cannot probe " + Names.firstFew(reason.getValue()) + ": " + reason.getKey()));
        Map<String, Boolean> selectsNobody = new HashMap<>();
        List<String> unselected = picture.control().targets().values().stream()
                .filter(target -> selectsNobody.computeIfAbsent(target.getFrom(), from -> selectsNobody(from, picture)))
                .map(TargetRecord::getName)
                .toList();
        if (!unselected.isEmpty() && !picture.isYoung()) {
            problems.add("no live node probes " + Names.firstFew(unselected)
                    + ": start a node that the target's --from selects, or change it");
        }
        return problems;
    }

    private void add(MeshPicture picture, NodeId node, TargetSummaryRecord result) {
        TargetRecord target = picture.control().targets().get(result.getTarget());
        boolean current = target != null && target.getAt().getStateNanos() == result.getTargetStateNanos();
        // After a first failure the state is unknown too, but only until the second probe.
        boolean inDoubt = result.getLost() > 0
                || result.getRecentProbes() == 1
                || !result.getSilentResolver().isEmpty();
        if (current
                && result.getReach() == TargetReach.REACH_UNKNOWN
                && !result.getLastError().isEmpty()
                && !inDoubt) {
            targetsByReason
                    .computeIfAbsent(result.getLastError(), reason -> new TreeSet<>())
                    .add(result.getTarget());
            nodesByReason
                    .computeIfAbsent(result.getLastError(), reason -> new TreeSet<>())
                    .add(picture.nameOf(node));
        }
    }

    private static boolean selectsNobody(String from, MeshPicture picture) {
        try {
            return VantageRule.parse(from)
                    .choose(picture.membership().members(), "")
                    .isEmpty();
        } catch (IllegalArgumentException newer) {
            return false; // a selector of a later release
        }
    }
}
