package io.gossamer.sim;

import io.gossamer.linkstate.BandScale;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.ProbeCounts;
import io.gossamer.model.Quantiles;
import io.gossamer.network.measure.HeardPeer;
import io.gossamer.network.measure.LinkCondition;
import io.gossamer.network.measure.LinkRows;
import io.gossamer.network.measure.OwnLink;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SplittableRandom;

/**
 * One node's links to some others: judged by the daemon's own {@link LinkCondition}, and told by its own {@link LinkRows}. Only
 * the round trips are made up.
 */
final class SimLinks {
    private static final LinkCondition.Limits LIMITS = new LinkCondition.Limits(0.05, Simulation.SECOND);

    /** Round trips of one to four milliseconds. */
    private static final int BAND_MIN = 21;

    private static final int BANDS = 6;

    private final Simulation simulation;
    private final SimNode node;
    private final List<SimNode> targets;
    private final List<SimNode> askers;
    private final int[] bands;
    private final LinkSummary[] windows;
    private final LinkCondition[] conditions;
    private final OptionalLong[] heardNanos;
    private final OptionalLong[] answeredNanos;
    private final long sinceNanos;
    private int boot;
    private LinkRows rows;
    private long viewVersion = -1;
    private LinkRows.Mesh mesh;

    /** @param askers who measures this node */
    SimLinks(
            Simulation simulation, SimNode node, List<SimNode> targets, List<SimNode> askers, SplittableRandom random) {
        this.simulation = simulation;
        this.node = node;
        this.targets = targets;
        this.askers = askers;
        this.sinceNanos = simulation.nowNanos();
        this.bands = random.ints(targets.size(), BAND_MIN, BAND_MIN + BANDS).toArray();
        this.windows = new LinkSummary[targets.size()];
        this.conditions = new LinkCondition[targets.size()];
        this.answeredNanos = new OptionalLong[targets.size()];
        this.heardNanos = new OptionalLong[askers.size()];
        begin();
    }

    /** A process that starts knows nothing of its links. */
    private void begin() {
        boot = node.boot();
        rows = new LinkRows(node.id(), 1, () -> Simulation.SECOND);
        Arrays.fill(windows, null);
        Arrays.fill(answeredNanos, OptionalLong.empty());
        Arrays.fill(heardNanos, OptionalLong.empty());
        for (int i = 0; i < conditions.length; i++) {
            conditions[i] = new LinkCondition(LIMITS, simulation.nowNanos());
        }
    }

    /** As if all had been well for so many seconds. */
    void warmUp(int seconds) {
        for (int second = seconds; second > 0; second--) {
            long at = simulation.nowNanos() - second * Simulation.SECOND;
            for (LinkCondition condition : conditions) {
                condition.answered(at);
            }
        }
        Arrays.fill(answeredNanos, OptionalLong.of(simulation.nowNanos()));
        Arrays.fill(heardNanos, OptionalLong.of(simulation.nowNanos()));
    }

    SimNode node() {
        return node;
    }

    List<SimNode> targets() {
        return targets;
    }

    void heard(int asker) {
        heardNanos[asker] = OptionalLong.of(simulation.nowNanos());
    }

    void settled(int target, boolean isAnswered) {
        if (isAnswered) {
            conditions[target].answered(simulation.nowNanos());
            answeredNanos[target] = OptionalLong.of(simulation.nowNanos());
        } else {
            conditions[target].lost(simulation.nowNanos());
        }
    }

    LinkState state(SimNode target) {
        int at = targets.indexOf(target);
        return at < 0 ? LinkState.UNKNOWN : conditions[at].state();
    }

    /** One band up or down. */
    void move(int target, int by) {
        bands[target] = Math.max(1, Math.min(BandScale.RTT.bands() - 1, bands[target] + by));
        windows[target] = null;
    }

    /** Publishes a row when the daemon would. */
    void publishWhenDue() {
        publishWhenDue(simulation.nowNanos());
    }

    /** As if it were another time. */
    void publishWhenDue(long nowNanos) {
        if (node.boot() != boot) {
            begin();
        }
        List<HeardPeer> peers = new ArrayList<>(askers.size());
        for (int i = 0; i < askers.size(); i++) {
            peers.add(new HeardPeer(askers.get(i).id(), sinceNanos, heardNanos[i], 0));
        }
        List<OwnLink> own = new ArrayList<>(targets.size());
        for (int i = 0; i < targets.size(); i++) {
            own.add(link(i));
        }
        rows.next(nowNanos, own, peers, Optional.of(SimRows.place(node.index())), mesh())
                .ifPresent(
                        due -> node.call(machine -> machine.publishRow(node.machineNanos(), due.row(), due.urgent())));
    }

    private LinkRows.Mesh mesh() {
        if (node.swim().view().version() != viewVersion) {
            viewVersion = node.swim().view().version();
            mesh = LinkRows.Mesh.of(node.swim().view());
        }
        return mesh;
    }

    private OwnLink link(int target) {
        LinkCondition condition = conditions[target];
        LinkId link = new LinkId(node.id(), targets.get(target).id());
        if (windows[target] == null || !windows[target].link().equals(link)) {
            windows[target] = window(link, bands[target]);
        }
        return new OwnLink(
                link,
                condition.state(),
                condition.sinceNanos(),
                0,
                "",
                Optional.of(windows[target]),
                new OwnLink.Running(
                        windows[target].counts(),
                        windows[target].rtt(),
                        true,
                        condition.recentProbes(),
                        condition.recentLost(),
                        answeredNanos[target],
                        simulation.nowNanos(),
                        OptionalLong.empty(),
                        OptionalLong.empty()));
    }

    private static LinkSummary window(LinkId link, int band) {
        return new LinkSummary(
                link,
                1,
                new LinkSummary.Window(0, 10_000),
                new ProbeCounts(10, 10, 0, OptionalInt.empty(), OptionalInt.empty(), 0, 0, 0),
                Optional.of(quantiles(BandScale.RTT.middle(band))),
                Optional.of(quantiles(BandScale.IPDV.middle(3))),
                OptionalLong.empty(),
                LinkState.UP,
                0,
                false,
                true);
    }

    private static Quantiles quantiles(double nanos) {
        return new Quantiles((long) nanos, (long) nanos, OptionalLong.empty(), OptionalLong.empty(), (long) nanos);
    }
}
