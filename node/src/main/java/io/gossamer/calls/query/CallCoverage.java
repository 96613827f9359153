package io.gossamer.calls.query;

import io.gossamer.mirror.HostQuery;
import io.gossamer.proto.LocalCallsReply;
import io.gossamer.proto.QueryCoverage;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/** Says which nodes' calls a reply lacks, and how its figures are limited. */
final class CallCoverage {
    static final String COARSE =
            "Some of the range was read from the series, so its latencies are rough and its errors have no text.";
    static final String OVERFLOW =
            "There are too many pairs of programs; some are counted as " + CallPair.OTHER.callee() + ".";

    private static final String STOPPED = "The observer of calls has stopped on %s. Run `gossamer status` there.";

    private static final int NAMED_MAX = 10;

    private CallCoverage() {}

    /** The nodes that answered, but measured nothing in the range. */
    static List<String> unobserved(List<LocalCallsReply> nodes) {
        return names(nodes, node -> node.getStepsCount() == 0);
    }

    static QueryCoverage.Builder of(HostQuery.Replies<LocalCallsReply> replies) {
        List<LocalCallsReply> nodes = replies.replies();
        QueryCoverage.Builder coverage = QueryCoverage.newBuilder()
                .setAsked(nodes.size() + replies.unreached().size());
        replies.unreached()
                .forEach(each -> coverage.addMissingBuilder()
                        .setNode(each.getNode().getName())
                        .setReason(each.getReason()));

        Predicate<LocalCallsReply> off =
                node -> node.getStepsCount() == 0 && !node.getObserving() && !node.getBesideAgent();
        nodes.stream()
                .filter(off)
                .map(LocalCallsReply::getFix)
                .distinct()
                .sorted()
                .forEach(fix -> warn(
                        coverage,
                        names(nodes, off.and(node -> node.getFix().equals(fix))),
                        ("Calls are not measured on %s. " + fix).strip()));
        warn(
                coverage,
                names(nodes, node -> node.getStepsCount() == 0 && node.getObserving()),
                "Calls were not measured on %s in this time range.");
        warn(coverage, stopped(nodes), STOPPED);
        if (nodes.stream().anyMatch(LocalCallsReply::getCoarse)) {
            coverage.addWarnings(COARSE);
        }
        return coverage;
    }

    /** What to add to a reply that also has other sources, and already names some nodes as missing. */
    static List<String> gaps(HostQuery.Replies<LocalCallsReply> replies, Collection<String> knownMissing) {
        QueryCoverage.Builder coverage = QueryCoverage.newBuilder();
        warn(
                coverage,
                replies.unreached().stream()
                        .map(each -> each.getNode().getName())
                        .filter(node -> !knownMissing.contains(node))
                        .sorted()
                        .toList(),
                "The calls that were measured on %s are missing; see `gossamer calls`.");
        warn(coverage, stopped(replies.replies()), STOPPED);
        if (replies.replies().stream().anyMatch(LocalCallsReply::getCoarse)) {
            coverage.addWarnings(
                    "Some calls were read from the series, so the latencies that come from packets are rough.");
        }
        return coverage.getWarningsList();
    }

    /** The nodes whose figures end before a range that reaches the present. */
    private static List<String> stopped(List<LocalCallsReply> nodes) {
        return names(nodes, node -> node.getStepsCount() > 0 && node.getPresent() && !node.getObserving());
    }

    /** @param sentence with {@code %s} for the nodes; it is left out if there are none */
    private static void warn(QueryCoverage.Builder coverage, List<String> nodes, String sentence) {
        if (!nodes.isEmpty()) {
            coverage.addWarnings(sentence.replace(
                    "%s",
                    String.join(", ", nodes.subList(0, Math.min(NAMED_MAX, nodes.size())))
                            + (nodes.size() > NAMED_MAX ? " and " + (nodes.size() - NAMED_MAX) + " more" : "")));
        }
    }

    private static List<String> names(List<LocalCallsReply> nodes, Predicate<LocalCallsReply> wanted) {
        return nodes.stream()
                .filter(wanted)
                .map(LocalCallsReply::getNode)
                .sorted()
                .toList();
    }
}
