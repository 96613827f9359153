package io.gossamer.alerting.state;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.alerting.mute.Silences;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.ControlView;
import io.gossamer.detect.Detection;
import io.gossamer.detect.LostNodes;
import io.gossamer.detect.Rules;
import io.gossamer.detect.target.TargetDetector;
import io.gossamer.model.Finding;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.NodeId;
import io.gossamer.proto.AlertRecord;
import io.gossamer.text.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Adds what this side of the mesh sees failing to an alert that is decided without a quorum, since no other alert can report it. */
@NullMarked
final class LocalFailures {
    /** Leaves room for the state of five voters. */
    private static final int EVIDENCE_MAX = 7;

    private LocalFailures() {}

    /**
     * Each new failure makes the alert grow, which sends an update.
     *
     * @param reported the critical trouble of the hosts and services of this side
     * @param local the local alerts, silences and drains, on the picture's clock
     */
    static Detection addTo(Detection detection, List<Finding> reported, MeshPicture picture, ControlView local) {
        Finding found = detection.finding();
        NavigableSet<NodeId> lost = new TreeSet<>(detection.lostNodes());
        if (found.kind().equals(Rules.NO_QUORUM)) {
            Optional<AlertRecord> firing = local.open(found.kind(), found.key()).filter(AlertRecord::hasFiringAt);
            picture.members().stream()
                    .filter(member -> isLost(member, firing, picture))
                    .map(Member::id)
                    .filter(node -> !local.isDrained(node, picture.nowNanos()))
                    .forEach(lost::add);
        }
        List<Finding> targets = TargetDetector.down().detect(picture).stream()
                .map(Detection::finding)
                .filter(target -> !isSilenced(target, local, picture.nowNanos()))
                .toList();
        List<Finding> others = reported.stream()
                .filter(each -> !isSilenced(each, local, picture.nowNanos()))
                .toList();
        targets.forEach(target -> lost.add(LostNodes.ofTarget(target.key())));
        others.forEach(other -> lost.add(LostNodes.ofTarget(other.kind() + " " + other.key())));
        List<Finding.Evidence> evidence = new ArrayList<>(found.evidence());
        Stream.concat(others.stream(), targets.stream())
                .limit(EVIDENCE_MAX)
                .forEach(failure -> evidence.add(new Finding.Evidence(picture.self(), failure.summary(), false)));
        String failures = list("; down: ", targets) + list("; critical: ", others);
        String summary = failures.isEmpty()
                ? found.summary()
                : ControlLimits.joined(found.summary(), ControlLimits.ending(failures));
        return new Detection(
                new Finding(found.kind(), found.key(), found.subject(), summary, found.labels(), evidence),
                detection.ripe(),
                detection.sides(),
                lost,
                detection.pairs(),
                detection.known());
    }

    private static String list(String heading, List<Finding> failures) {
        return failures.isEmpty()
                ? ""
                : heading
                        + Names.firstFew(failures.stream()
                                .map(Finding::subject)
                                .distinct()
                                .toList());
    }

    /** A small side takes long to reach its verdicts. One about a host that was silent before the page is no new failure. */
    private static boolean isLost(Member member, Optional<AlertRecord> firing, MeshPicture picture) {
        if (member.state() == MemberState.UNREACHABLE || member.state() == MemberState.DEAD) {
            return true;
        }
        return firing.map(alert -> LostNodes.has(alert, member.id()))
                .orElseGet(() -> member.state() == MemberState.SUSPECT
                        || picture.stateOf(new LinkId(picture.self(), member.id())) == LinkState.DOWN);
    }

    private static boolean isSilenced(Finding target, ControlView local, long nowNanos) {
        AlertRecord alert = AlertRecord.newBuilder()
                .setRule(target.kind())
                .setKey(target.key())
                .setSubject(target.subject())
                .putAllLabels(target.labels())
                .build();
        return !Silences.silencedBy(local, alert, Optional.empty(), nowNanos).isEmpty();
    }
}
