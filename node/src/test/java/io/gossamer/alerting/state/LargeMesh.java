package io.gossamer.alerting.state;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.aggregate.link.HealthyLinks;
import io.gossamer.aggregate.link.LinkJudge;
import io.gossamer.aggregate.link.LinkMatrix;
import io.gossamer.alerting.rule.AlertRules;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.ControlState;
import io.gossamer.control.StateTime;
import io.gossamer.model.Capability;
import io.gossamer.model.DelayRise;
import io.gossamer.model.LinkDetail;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodePorts;
import io.gossamer.model.NodeProfile;
import io.gossamer.model.PathMtu;
import io.gossamer.model.PathTraits;
import io.gossamer.model.ProbeCounts;
import io.gossamer.model.Quantiles;
import io.gossamer.model.RaftView;
import io.gossamer.model.Tally;
import io.gossamer.model.Zone;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.jspecify.annotations.NullMarked;

/** A leader's matrix, evaluator and state under a manual clock, fed by nodes {@code n0…} that judge their own links. */
@NullMarked
final class LargeMesh {
    static final int DEGREE = 16;
    static final int ZONES = 3;

    private static final long SECOND = 1_000_000_000L;
    private static final long BASELINE_NANOS = 1_000_000;
    private static final int PROBES = 10;

    /** A figure of the direction from one node to another, by their numbers. */
    interface PerWay {
        double of(int from, int to);
    }

    PerWay loss = (from, to) -> 0.0005;
    PerWay extraMillis = (from, to) -> 0;
    PerWay mtuBytes = (from, to) -> 1_500;
    IntPredicate silent = node -> false;
    IntPredicate impaired = node -> false;

    /** Every alert that fired and was not inhibited, as it last was. */
    final Map<String, AlertRecord> notified = new LinkedHashMap<>();

    final ControlState state = new ControlState(ControlLimits.SHIPPED, new Tally("control"));
    private final Random random = new Random(5);
    private final List<Member> members = new ArrayList<>();
    private final List<LinkJudge> judges = new ArrayList<>();
    private final LinkMatrix matrix = new LinkMatrix(new Tally("test"));
    private final Evaluator evaluator =
            new Evaluator(AlertRules.shipped(Duration.ofMinutes(5)), List.of(), Duration.ofHours(4), new StateTime());
    private final MembershipView view;
    private long nowNanos = 10_000 * SECOND;
    private long index;

    LargeMesh(int size) {
        for (int i = 0; i < size; i++) {
            NodeProfile profile = new NodeProfile(
                    "n" + i,
                    new Zone("z" + i % ZONES),
                    "10.0.0.1",
                    new NodePorts(1, 2, 3, 4, 5),
                    Map.of(),
                    "0.3.0",
                    0,
                    Optional.empty(),
                    Capability.all());
            members.add(new Member(
                    new NodeId(random.nextLong(), random.nextLong()), profile, MemberState.ALIVE, 1, 0, List.of(), 3));
            judges.add(new LinkJudge());
        }
        view = new MembershipView(1, id(0), id(0), members, Optional.empty(), false, 0);
    }

    NodeId id(int node) {
        return members.get(node).id();
    }

    int peer(int node, int link) {
        return (node + 1 + 7 * link) % members.size();
    }

    /** Runs whole windows, with an evaluation every five seconds. */
    void run(int windows) {
        for (int window = 0; window < windows; window++) {
            for (int node = 0; node < members.size(); node++) {
                if (!silent.test(node)) {
                    report(node);
                }
            }
            for (int step = 0; step < 2; step++) {
                nowNanos += 5 * SECOND;
                for (Command command : evaluator.onTick(picture(), true)) {
                    state.apply(++index, command.toByteArray());
                }
                firing().forEach(alert -> notified.put(alert.getId(), alert));
            }
        }
    }

    List<AlertRecord> firing() {
        return state.view().open().values().stream()
                .filter(alert -> alert.getPhase() == AlertPhase.PHASE_FIRING
                        && alert.getInhibitedBy().isEmpty())
                .toList();
    }

    private void report(int node) {
        List<LinkSummary> window = new ArrayList<>();
        for (int link = 0; link < DEGREE; link++) {
            window.add(measure(node, peer(node, link)));
        }
        LinkJudge.Report report = judges.get(node).judge(window, new LinkJudge.RttThreshold(2, 5_000_000), 1);
        matrix.accept(id(node), 1, report.detailed(), false, nowNanos);
        matrix.acceptHealthy(id(node), 1, HealthyLinks.decode(id(node), report.healthy()), nowNanos);
    }

    private LinkSummary measure(int from, int to) {
        int forward = lost(PROBES, loss.of(from, to));
        int reverse = lost(PROBES - forward, loss.of(to, from));
        long extra = (long) (1e6 * (extraMillis.of(from, to) + extraMillis.of(to, from)));
        long p50 = BASELINE_NANOS + extra;
        int mtu = (int) mtuBytes.of(from, to);
        return new LinkSummary(
                new LinkId(id(from), id(to)),
                1,
                new LinkSummary.Window(nowNanos / 1_000_000, 10_000),
                new ProbeCounts(
                        PROBES,
                        PROBES - forward - reverse,
                        forward + reverse,
                        OptionalInt.of(forward),
                        OptionalInt.of(reverse),
                        0,
                        0,
                        0),
                Optional.of(new Quantiles(p50, p50, OptionalLong.empty(), OptionalLong.empty(), p50)),
                Optional.empty(),
                OptionalLong.of(BASELINE_NANOS),
                LinkState.UP,
                0,
                impaired.test(from),
                true,
                new PathTraits(
                        extra > 0 ? DelayRise.BOTH : DelayRise.UNKNOWN,
                        Optional.of(new PathMtu(mtu, mtu == 1_500, false))),
                LinkDetail.NONE);
    }

    private int lost(int packets, double ratio) {
        int lost = 0;
        for (int i = 0; i < packets; i++) {
            lost += random.nextDouble() < ratio ? 1 : 0;
        }
        return lost;
    }

    MeshPicture picture() {
        RaftView raft = new RaftView(
                RaftView.Role.LEADER,
                1,
                Optional.of(id(0)),
                List.of(new RaftView.Voter(id(0), "p", "10.0.0.1:3")),
                Optional.of(id(0)),
                1,
                "p",
                index,
                index,
                0,
                Optional.of(nowNanos),
                true,
                "");
        return new MeshPicture(
                nowNanos,
                nowNanos / 1_000_000,
                0,
                view,
                raft,
                matrix.evidence(nowNanos),
                new TreeMap<>(),
                state.view(),
                false);
    }
}
