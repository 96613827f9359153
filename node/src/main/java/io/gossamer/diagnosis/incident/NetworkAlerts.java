package io.gossamer.diagnosis.incident;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.control.ControlView;
import io.gossamer.detect.Pair;
import io.gossamer.detect.Rules;
import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.Phrases;
import io.gossamer.model.LinkId;
import io.gossamer.model.NodeId;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CauseSuspect;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Relates the alerts about nodes and links to suspects. */
public final class NetworkAlerts {
    private static final List<String> OUTAGES =
            List.of(Rules.NODE_UNREACHABLE, Rules.NODE_STOPPED, Rules.PARTITION, Rules.SHARED_DOWN, Rules.LINK_DOWN);
    private static final List<String> DEGRADATIONS =
            List.of(Rules.LINK_LOSS, Rules.LINK_RTT, Rules.SHARED_LOSS, Rules.SHARED_RTT, Rules.LATENCY_CHANGE);

    /** An outage that began this long after calls started to fail is not their cause. */
    public static final long OUTAGE_LAG_MILLIS_MAX = 30_000;

    private NetworkAlerts() {}

    /** The alerts of any rule that were firing at some time in the range. */
    public static List<AlertRecord> firing(ControlView view, long fromMillis, long toMillis) {
        return Stream.concat(view.open().values().stream(), view.resolved().stream())
                .filter(alert -> alert.hasFiringAt()
                        && alert.getFiringAt().getWallUnixMillis() < toMillis
                        && (!alert.hasResolvedAt() || alert.getResolvedAt().getWallUnixMillis() > fromMillis))
                .toList();
    }

    public static boolean isOutage(AlertRecord alert) {
        return OUTAGES.contains(alert.getRule());
    }

    public static boolean isDegradation(AlertRecord alert) {
        return DEGRADATIONS.contains(alert.getRule());
    }

    /** What an alert says of a link, to complete "SUBJECT: …". */
    static String condition(AlertRecord alert) {
        boolean loss = List.of(Rules.LINK_LOSS, Rules.SHARED_LOSS).contains(alert.getRule());
        return Phrases.linkCondition(isOutage(alert) ? "down" : loss ? "loss" : "delay");
    }

    public static boolean isOutageOf(AlertRecord alert, String node) {
        return switch (alert.getRule()) {
            case Rules.NODE_UNREACHABLE, Rules.NODE_STOPPED -> nodes(alert).contains(node);
            case Rules.PARTITION ->
                List.of(alert.getLabelsOrDefault(Rules.CUT_OFF, "").split(", ?"))
                        .contains(node);
            default -> false;
        };
    }

    public static List<String> nodes(AlertRecord alert) {
        return Stream.of("node", "from", "to")
                .filter(alert::containsLabels)
                .map(alert::getLabelsOrThrow)
                .sorted()
                .toList();
    }

    /**
     * Whether the alert reports the same fault as the suspect.
     *
     * @param links the keys of the pairs that the alert stands for, if it is about many
     * @param link the key of the suspect's pair
     */
    static boolean reports(AlertRecord alert, Set<String> links, CauseSuspect suspect, String link) {
        if (suspect.getKind().equals(Cause.HOST)) {
            return isOutageOf(alert, suspect.getSubject())
                    || (alert.getRule().equals(Rules.NODE_IMPAIRED)
                            && nodes(alert).equals(suspect.getNodesList()));
        }
        if (!suspect.getKind().equals(Cause.NETWORK)) {
            return false;
        }
        return ((isOutage(alert) || DEGRADATIONS.contains(alert.getRule()))
                        && (nodes(alert).equals(suspect.getNodesList())
                                || links.contains(link)
                                || (isDegradation(alert)
                                        && suspect.getNodesList().contains(alert.getLabelsOrDefault("node", "")))))
                || suspect.getNodesList().stream().anyMatch(node -> isOutageOf(alert, node));
    }

    static String pairKey(MeshPicture picture, List<String> names) {
        List<NodeId> ends = picture.membership().members().stream()
                .filter(member -> names.contains(member.name()))
                .map(member -> member.id())
                .toList();
        return ends.size() == 2 ? Pair.of(new LinkId(ends.get(0), ends.get(1))).key() : "";
    }
}
