package io.gossamer.network.targets;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.core.tls.Sha256;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.Member;
import io.gossamer.model.NodeId;
import io.gossamer.model.ProbeCounts;
import io.gossamer.model.Quantiles;
import io.gossamer.model.Tally;
import io.gossamer.network.targets.probe.TargetMeter;
import io.gossamer.network.targets.spec.VantageRule;
import io.gossamer.proto.TargetRecord;
import io.gossamer.proto.TargetSummaryRecord;
import io.gossamer.time.Clock;
import io.netty.channel.EventLoop;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Which targets this node probes, from the replicated list and the members, and where their windows go: to the history and to the
 * voters. Looks once a second on the desk's thread; the meter, and with it every class of the probes, is made with the first target.
 */
public final class TargetScheduler implements TargetMeter.Listener, AutoCloseable {
    private final NodeId self;
    private final long epoch;
    private final EventLoop loop;
    private final Executor names;
    private final Clock clock;
    private final BooleanSupplier selfImpaired;
    private final Consumer<List<LinkSummary>> windows;
    private final Consumer<List<LinkSummary>> history;
    private final Consumer<List<TargetSummaryRecord>> voters;
    private final Tally tally = new Tally("target");
    private List<TargetRecord> chosen = List.of();
    private Optional<TargetMeter> meter = Optional.empty();
    private final CutOffFilter cutOff = new CutOffFilter();
    private volatile List<TargetSummaryRecord> lastWindow = List.of();
    private boolean closed;
    private List<Long> chosenAt = List.of();

    /**
     * @param names may wait for a name server
     * @param history and voters must not block
     */
    public TargetScheduler(
            NodeId self,
            long epoch,
            EventLoop loop,
            Executor names,
            Clock clock,
            BooleanSupplier selfImpaired,
            Consumer<List<LinkSummary>> windows,
            Consumer<List<LinkSummary>> history,
            Consumer<List<TargetSummaryRecord>> voters) {
        this.self = self;
        this.epoch = epoch;
        this.loop = loop;
        this.names = names;
        this.clock = clock;
        this.selfImpaired = selfImpaired;
        this.windows = windows;
        this.history = history;
        this.voters = voters;
    }

    /** To be called about once a second. */
    public synchronized void onLook(MeshPicture picture) {
        store(cutOff.onTick(
                picture.membership().isolatedSinceNanos().isPresent()
                        && !picture.raft().quorum(),
                picture.nowNanos()));
        if (closed || (picture.control().targets().isEmpty() && chosen.isEmpty())) {
            return;
        }
        List<Long> versions = List.of(
                picture.membership().version(),
                picture.control().index(),
                picture.control().restores());
        Optional<Member> own = picture.membership().member(self);
        if (own.isEmpty() || versions.equals(chosenAt)) {
            return;
        }
        chosenAt = versions;
        List<Member> members = List.copyOf(picture.membership().members());
        Map<String, VantageRule> rules = new HashMap<>();
        List<TargetRecord> mine = new ArrayList<>();
        for (TargetRecord target : picture.control().targets().values()) {
            try {
                if (rules.computeIfAbsent(target.getFrom(), VantageRule::parse)
                        .chooses(own.get(), members, target.getName())) {
                    mine.add(target);
                }
            } catch (IllegalArgumentException newer) {
                tally.count("unknown"); // chosen by a rule that only another version knows
            }
        }
        if (mine.equals(chosen)) {
            return;
        }
        chosen = List.copyOf(mine);
        if (chosen.isEmpty()) {
            lastWindow = List.of();
        }
        meter().use(chosen);
    }

    synchronized TargetMeter meter() {
        if (meter.isEmpty()) {
            meter = Optional.of(new TargetMeter(
                    loop, names, clock, new Random(new SecureRandom().nextLong()), selfImpaired, this, tally));
        }
        return meter.get();
    }

    @Override
    public void onWindow(List<TargetSummaryRecord> window) {
        lastWindow = window;
        windows.accept(window.stream().map(this::row).toList());
        store(cutOff.onWindow(window, clock.monotonicNanos()));
        voters.accept(window);
    }

    private void store(List<TargetSummaryRecord> results) {
        if (!results.isEmpty()) {
            history.accept(results.stream().map(this::row).toList());
        }
    }

    /** The results of this node's last closed window. */
    List<TargetSummaryRecord> lastWindow() {
        return lastWindow;
    }

    @Override
    public void onChange(TargetSummaryRecord sofar) {
        voters.accept(List.of(sofar));
    }

    /** A window as the history keeps it, as if the target were a node. */
    private LinkSummary row(TargetSummaryRecord window) {
        int received = window.getSent() - window.getLost();
        return new LinkSummary(
                new LinkId(self, historyId(window.getTarget(), window.getTargetStateNanos())),
                epoch,
                new LinkSummary.Window(window.getWindowStartUnixMillis(), (int) TargetMeter.WINDOW_MILLIS),
                new ProbeCounts(
                        window.getSent(),
                        received,
                        window.getLost(),
                        OptionalInt.empty(),
                        OptionalInt.empty(),
                        0,
                        0,
                        0),
                window.hasRttNanosP50()
                        ? Optional.of(new Quantiles(
                                window.getRttNanosMin(),
                                window.getRttNanosP50(),
                                OptionalLong.empty(),
                                OptionalLong.empty(),
                                window.getRttNanosMax()))
                        : Optional.empty(),
                Optional.empty(),
                OptionalLong.empty(),
                switch (window.getReach()) {
                    case REACH_ANSWERS -> LinkState.UP;
                    case REACH_FAILS -> LinkState.DOWN;
                    default -> LinkState.UNKNOWN;
                },
                window.getReachSinceUnixMillis(),
                window.getSelfImpaired(),
                false);
    }

    /** Under which a target's windows lie in the history; another target of the same name later has another. */
    public static NodeId historyId(String name, long targetStateNanos) {
        return NodeId.of(Arrays.copyOf(Sha256.of(targetStateNanos + " " + name), NodeId.BYTES));
    }

    /** Probes of targets, and targets that are chosen by an unknown rule, counted. */
    public Tally tally() {
        return tally;
    }

    @Override
    public synchronized void close() {
        closed = true;
        store(cutOff.release(clock.monotonicNanos()));
        meter.ifPresent(TargetMeter::close);
    }
}
