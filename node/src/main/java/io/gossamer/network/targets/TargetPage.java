package io.gossamer.network.targets;

import io.gossamer.proto.TargetStatus;
import io.gossamer.proto.TargetVerdict;
import io.gossamer.proto.TargetsReply;
import io.gossamer.proto.TargetsRequest;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Filters and pages the target list. */
@NullMarked
final class TargetPage {
    private static final List<TargetVerdict> WORST_FIRST = List.of(
            TargetVerdict.TARGET_DOWN,
            TargetVerdict.TARGET_PARTLY,
            TargetVerdict.TARGET_UNKNOWN,
            TargetVerdict.TARGET_ANSWERS);

    private TargetPage() {}

    /** Searches the statuses, whose credentials are masked, so that a search cannot reveal one. */
    static TargetsReply of(List<TargetStatus> all, TargetsRequest request) {
        String search = request.getSearch().toLowerCase(Locale.ROOT);
        List<TargetStatus> matching = all.stream()
                .filter(target -> search.isEmpty() || contains(target, search))
                .toList();
        Stream<TargetStatus> ordered = request.getLimit() == 0
                ? matching.stream()
                : matching.stream().sorted(Comparator.comparingInt(target -> WORST_FIRST.indexOf(target.getVerdict())));
        return TargetsReply.newBuilder()
                .addAllTargets(ordered.skip(Integer.toUnsignedLong(request.getOffset()))
                        .limit(request.getLimit() == 0 ? Long.MAX_VALUE : Integer.toUnsignedLong(request.getLimit()))
                        .toList())
                .setTotal(matching.size())
                .setAnswering((int) matching.stream()
                        .filter(target -> target.getVerdict() == TargetVerdict.TARGET_ANSWERS)
                        .count())
                .build();
    }

    private static boolean contains(TargetStatus target, String search) {
        return Stream.concat(
                        Stream.of(target.getName(), target.getUrl()),
                        target.getLabelsMap().entrySet().stream().map(label -> label.getKey() + "=" + label.getValue()))
                .anyMatch(text -> text.toLowerCase(Locale.ROOT).contains(search));
    }
}
