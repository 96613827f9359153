package io.gossamer.swarm;

import com.google.protobuf.ByteString;
import io.gossamer.alerting.rule.AlertRules;
import io.gossamer.control.ControlView;
import io.gossamer.model.Arrivals;
import io.gossamer.model.DelayRise;
import io.gossamer.model.LinkDetail;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.LossDetail;
import io.gossamer.model.NodeId;
import io.gossamer.model.PathTraits;
import io.gossamer.model.ProbeCounts;
import io.gossamer.model.Quantiles;
import io.gossamer.model.StorageHealth;
import io.gossamer.network.links.WindowReporter;
import io.gossamer.proto.Excursion;
import io.gossamer.proto.FindingRecord;
import io.gossamer.proto.RuleRecord;
import io.gossamer.proto.SeriesReport;
import io.gossamer.proto.SummaryContent;
import io.gossamer.wire.summary.ArrivalCodec;
import io.gossamer.wire.summary.StorageCodec;
import io.gossamer.wire.summary.SummaryCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Makes up every member's ten-second windows from the {@link Faults}, and reports them as a daemon would. */
@NullMarked
final class SummaryFeed implements AutoCloseable {
    private static final int WINDOW_MILLIS = 10_000;
    private static final int PROBES = 10;
    private static final long NEAR_NANOS = 250_000;
    private static final long FAR_NANOS = 2_000_000;

    /** Members close their windows within this long of each other, which also spreads the swarm's own work. */
    private static final int SKEW_MILLIS = 2_000;

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(work -> {
        Thread feed = new Thread(work, "swarm-summaries");
        feed.setDaemon(true);
        return feed;
    });
    private final List<SwarmMember> members;
    private final Map<NodeId, String> zones = new HashMap<>();
    private final Faults faults;
    private final SwarmUplinks uplinks;
    private final ControlView shippedRules = shippedRules();
    private final Random random = new Random(11);

    SummaryFeed(List<SwarmMember> members, Faults faults, SwarmUplinks uplinks) {
        this.members = members;
        this.faults = faults;
        this.uplinks = uplinks;
        members.forEach(member -> zones.put(member.id(), member.zone()));
    }

    private static ControlView shippedRules() {
        TreeMap<String, RuleRecord> rules = new TreeMap<>();
        AlertRules.shipped(Duration.ZERO).records().forEach(rule -> rules.put(rule.getName(), rule));
        ControlView none = ControlView.EMPTY;
        return new ControlView(
                0,
                0,
                0,
                0,
                none.open(),
                none.resolved(),
                none.silences(),
                none.drains(),
                none.departures(),
                rules,
                none.receivers(),
                none.counts(),
                none.targets());
    }

    void start() {
        long untilNextWindow = WINDOW_MILLIS - System.currentTimeMillis() % WINDOW_MILLIS;
        long firstStart = System.currentTimeMillis() + untilNextWindow - WINDOW_MILLIS;
        for (int i = 0; i < members.size(); i++) {
            Reporter reporter = new Reporter(members.get(i), firstStart / WINDOW_MILLIS * WINDOW_MILLIS);
            var unused = thread.scheduleAtFixedRate(
                    reporter::closeWindow,
                    untilNextWindow + (long) i * SKEW_MILLIS / members.size(),
                    WINDOW_MILLIS,
                    TimeUnit.MILLISECONDS);
        }
    }

    /** One member's reports. */
    private final class Reporter {
        private final SwarmMember member;
        private final WindowReporter judge;
        private final long upSince;
        private final Map<NodeId, LossyLink> lossy = new HashMap<>();
        private long windowStart;
        private long sequence;

        Reporter(SwarmMember member, long firstWindowStart) {
            this.member = member;
            this.judge = new WindowReporter(member.id());
            this.upSince = firstWindowStart - 3_600_000;
            this.windowStart = firstWindowStart;
        }

        void closeWindow() {
            LinkSummary.Window window = new LinkSummary.Window(windowStart, WINDOW_MILLIS);
            windowStart += WINDOW_MILLIS;
            if (faults.isDown(member.id())) {
                return;
            }
            List<LinkSummary> links =
                    member.targets().stream().map(peer -> measure(peer, window)).toList();
            WindowReporter.Report report = judge.report(links, uplinks.isRelayed(), members.size() + 1, shippedRules);
            SummaryContent.Builder content = SummaryContent.newBuilder()
                    .setArrivals(ArrivalCodec.encode(arrivals(window)))
                    .setStorage(StorageCodec.encode(new StorageHealth(1L << 36, 1L << 28, true, true)));
            report.detailed().forEach(summary -> content.addSummaries(SummaryCodec.encode(summary)));
            report.healthy().ifPresent(content::setHealthy);
            var unused = thread.schedule(() -> send(content), report.delay().toMillis(), TimeUnit.MILLISECONDS);
            List<FindingRecord> findings = excursions(window);
            if (!findings.isEmpty()) {
                send(SummaryContent.newBuilder().addAllFindings(findings));
            }
        }

        private void send(SummaryContent.Builder content) {
            uplinks.push(
                    member,
                    member.sign(
                            content.setOrigin(ByteString.copyFrom(member.id().bytes()))
                                    .setEpoch(SwarmMember.EPOCH)
                                    .setSequence(++sequence)));
        }

        private Arrivals arrivals(LinkSummary.Window window) {
            List<Arrivals.OfPeer> peers = new ArrayList<>();
            for (NodeId from : member.observers()) {
                int count = faults.isDown(from) ? 0 : PROBES;
                peers.add(new Arrivals.OfPeer(from, count, count, 0, 0));
            }
            return new Arrivals(window, false, peers);
        }

        private long baseline(NodeId peer) {
            return member.zone().equals(zones.get(peer)) ? NEAR_NANOS : FAR_NANOS;
        }

        private Faults.Delay delay(NodeId peer) {
            return faults.delay(member.zone(), zones.getOrDefault(peer, ""));
        }

        private LinkSummary measure(NodeId peer, LinkSummary.Window window) {
            LinkId link = new LinkId(member.id(), peer);
            boolean down = faults.isDown(peer);
            LossyLink.Window losses = down ? LossyLink.Window.HEALTHY : losses(link);
            int forward = losses.lostForward();
            int reverse = losses.lostReverse();
            int lost = down ? PROBES : forward + reverse;
            boolean directed = !down && lost > 0;
            long extra = delay(peer).roundTripNanos();
            long p50 = baseline(peer) - 50_000 + random.nextInt(100_000) + extra;
            OptionalLong none = OptionalLong.empty();
            return new LinkSummary(
                    link,
                    SwarmMember.EPOCH,
                    window,
                    new ProbeCounts(
                            PROBES,
                            PROBES - lost,
                            lost,
                            directed ? OptionalInt.of(forward) : OptionalInt.empty(),
                            directed ? OptionalInt.of(reverse) : OptionalInt.empty(),
                            0,
                            0,
                            0),
                    down ? Optional.empty() : Optional.of(new Quantiles(p50 - 50_000, p50, none, none, p50 + 200_000)),
                    down ? Optional.empty() : Optional.of(new Quantiles(0, 30_000, none, none, 200_000)),
                    OptionalLong.of(baseline(peer)),
                    down ? LinkState.DOWN : extra > 0 ? LinkState.DEGRADED : LinkState.UP,
                    upSince,
                    false,
                    true,
                    new PathTraits(
                            extra > 0 ? DelayRise.BOTH : DelayRise.UNKNOWN,
                            false,
                            Optional.empty(),
                            List.of(),
                            losses.detail()),
                    LinkDetail.NONE);
        }

        /** Only a link with a fault gets extra probes: a loss test for every link would cost the swarm more than the leader. */
        private LossyLink.Window losses(LinkId link) {
            double ratio = faults.loss(link);
            if (ratio > Faults.BACKGROUND_LOSS) {
                return lossy.computeIfAbsent(link.to(), peer -> new LossyLink(peer, member.targets(), ratio, random))
                        .nextWindow(PROBES);
            }
            int forward = lost(PROBES, ratio);
            return new LossyLink.Window(forward, lost(PROBES - forward, ratio), LossDetail.NONE);
        }

        private int lost(int packets, double ratio) {
            int lost = 0;
            for (int i = 0; i < packets; i++) {
                lost += random.nextDouble() < ratio ? 1 : 0;
            }
            return lost;
        }

        /** What a member's change detection says of its delayed links. */
        private List<FindingRecord> excursions(LinkSummary.Window window) {
            List<FindingRecord> findings = new ArrayList<>();
            for (NodeId peer : member.targets()) {
                Faults.Delay delay = delay(peer);
                long sustainedMillis = window.startUnixMillis() - delay.sinceUnixMillis();
                if (delay.roundTripNanos() > 0 && sustainedMillis > 0 && !faults.isDown(peer)) {
                    findings.add(FindingRecord.newBuilder()
                            .setKind("analysis")
                            .setReport(SeriesReport.newBuilder()
                                    .setTo(ByteString.copyFrom(peer.bytes()))
                                    .setBaselineSeconds(baseline(peer) / 1e9)
                                    .setSinceUnixMillis(delay.sinceUnixMillis())
                                    .setRtt(Excursion.newBuilder()
                                            .setOnsetUnixMillis(delay.sinceUnixMillis())
                                            .setBeforeSeconds(baseline(peer) / 1e9)
                                            .setNowSeconds((baseline(peer) + delay.roundTripNanos()) / 1e9)
                                            .setNoiseSeconds(0.000_03)
                                            .setSustainedSeconds(sustainedMillis / 1e3)))
                            .build());
                }
            }
            return findings;
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
