package io.gossamer.network.links;

import io.gossamer.aggregate.link.LinkJudge;
import io.gossamer.control.ControlView;
import io.gossamer.detect.Rules;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.NodeId;
import io.gossamer.proto.HealthyLinksRecord;
import io.gossamer.proto.RuleRecord;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Decides in what form, and how soon, one node's closed windows go to the voters. One thread. */
@NullMarked
public final class WindowReporter {
    /** The links of which voters keep a copy of the history, shared between the members. */
    public static final int REPLICATED_LINKS = 2_048;

    private final NodeId self;
    private final LinkJudge judge = new LinkJudge();

    /** @param delay spreads healthy windows, which all nodes close at the same moment, over half a window */
    public record Report(List<LinkSummary> detailed, Optional<HealthyLinksRecord> healthy, Duration delay) {}

    public WindowReporter(NodeId self) {
        this.self = self;
    }

    /** @param compact whether the mesh is large and every voter understands tables of healthy links */
    public Report report(List<LinkSummary> window, boolean compact, int members, ControlView control) {
        // A small mesh judges too, so that the streaks are known when it grows.
        LinkJudge.Report judged = judge.judge(
                window,
                new LinkJudge.RttThreshold(lowest(control, "factor"), (long) (1e9 * lowest(control, "floor_seconds"))),
                Math.max(1, REPLICATED_LINKS / Math.max(1, members - 1)));
        if (!compact) {
            return new Report(window, Optional.empty(), Duration.ZERO);
        }
        long delayMillis =
                Math.floorMod(self.high(), Math.max(1, window.get(0).window().lengthMillis() / 2));
        return new Report(
                judged.detailed(), Optional.of(judged.healthy()), Duration.ofMillis(judged.urgent() ? 0 : delayMillis));
    }

    /** Of the rules that the leader goes by. While they are unknown, 0 makes any rise abnormal. */
    private static double lowest(ControlView control, String parameter) {
        return Stream.of(Rules.LINK_RTT, Rules.SHARED_RTT)
                .map(name -> control.rules().get(name))
                .filter(Objects::nonNull)
                .mapToDouble((RuleRecord rule) -> rule.getParametersOrDefault(parameter, 0))
                .min()
                .orElse(0);
    }
}
