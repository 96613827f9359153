package io.gossamer.detect.link;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.detect.NodeFate;
import io.gossamer.detect.Pair;
import io.gossamer.detect.Rules;
import io.gossamer.detect.Verdict;
import io.gossamer.model.LinkId;
import io.gossamer.model.NodeId;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What became of a link: over when an end left or was forgotten or replaced, else what fresh evidence says, else nothing is known. */
final class LinkFate {
    private LinkFate() {}

    /** {@code isGood} must be true only on fresh evidence. */
    static Verdict of(MeshPicture picture, Pair pair, Predicate<LinkId> isGood) {
        for (NodeId end : List.of(pair.low(), pair.high())) {
            if (NodeFate.of(picture, end) instanceof Verdict.Cleared fate && fate.forGood()) {
                return Verdict.over(fate.reason());
            }
        }
        if (hasReplacedEnd(picture, pair)) {
            return Verdict.over("replaced");
        }
        boolean good = isGood.test(pair.forward()) || isGood.test(pair.reverse());
        return good ? Verdict.cleared("recovered") : Verdict.blind();
    }

    /** An end's identity is gone from the member list, yet live members have both names that the alert gives. */
    private static boolean hasReplacedEnd(MeshPicture picture, Pair pair) {
        boolean missing = Stream.of(pair.low(), pair.high())
                .anyMatch(end -> picture.membership().member(end).isEmpty());
        return missing
                && Rules.OF_LINKS.stream()
                        .flatMap(rule -> picture.control().open(rule, pair.key()).stream())
                        .anyMatch(alert -> NodeFate.isNameInUse(picture, alert.getLabelsOrDefault("from", ""))
                                && NodeFate.isNameInUse(picture, alert.getLabelsOrDefault("to", "")));
    }
}
