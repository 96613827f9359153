package io.gossamer.lab.virtual;

import io.gossamer.alerting.analysis.NodeAnalyzer;
import io.gossamer.alerting.analysis.RouteSurvey;
import io.gossamer.config.GossamerConfig;
import io.gossamer.lab.fabric.Layout;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.NodeId;
import io.gossamer.model.Tally;
import io.gossamer.network.links.Intake;
import io.gossamer.network.measure.PathSigns;
import io.gossamer.network.measure.SelfJudge;
import io.gossamer.network.measure.delay.ReceiveStamp;
import io.gossamer.network.probe.LinkMeterListener;
import io.gossamer.network.probe.Prober;
import io.gossamer.network.probe.loop.ProbeLoop;
import io.gossamer.network.probe.loop.ProbeWire;
import io.gossamer.network.probe.packet.ProbePackets;
import io.gossamer.network.probe.packet.StampReply;
import io.gossamer.wire.stamp.ErrorEstimate;
import io.gossamer.wire.stamp.NtpTime;
import io.gossamer.wire.stamp.StampPacket;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** One node's prober and analysis, and its peers' reflectors, without sockets or threads. */
final class VirtualHost implements ProbeWire, LinkMeterListener {
    static final long SECOND = 1_000_000_000L;
    private static final int SOURCE_PORT = 40_000;
    private static final int STAMP_PORT = 7402;

    final NodeAnalyzer analyzer;
    private final int index;
    private final Mesh mesh;
    private final Prober prober;
    private final ReceiveStamp stamps;
    /** The replies that each peer has sent, by peer and session. */
    private final Map<List<Integer>, Integer> reflected = new HashMap<>();

    /** What all hosts share. */
    record Mesh(VirtualTime time, VirtualNetwork network, Random random, Intake leader, Tally tally) {}

    VirtualHost(int index, Mesh mesh, GossamerConfig.Probe config, NodeAnalyzer analyzer) {
        this.index = index;
        this.mesh = mesh;
        this.analyzer = analyzer;
        this.stamps = config.kernelStamps() ? ReceiveStamp.KERNEL : ReceiveStamp.USER;
        this.prober = new Prober(id(index), 1, config, mesh.time(), mesh.random(), this, () -> 0, this, mesh.tally());
        Map<NodeId, InetSocketAddress> targets = new TreeMap<>();
        // The port of a target's address stands for the host.
        IntStream.range(0, mesh.network().layout().hosts())
                .filter(peer -> peer != index)
                .forEach(peer -> targets.put(id(peer), InetSocketAddress.createUnresolved("virtual", peer)));
        prober.setTargets(targets);
        prober.onSamples((window, samples) -> {
            mesh.leader().analysis().accept(id(index), analyzer.addLinks(window, samples, VirtualHost::name), now());
            prober.useBaselines(analyzer.linkBaselines());
        });
        mesh.time().at(mesh.random().nextLong(ProbeLoop.SLOT_NANOS), this::tick);
    }

    static NodeId id(int index) {
        return new NodeId(0, index + 1L);
    }

    static String name(NodeId id) {
        return "n" + id.low();
    }

    private long now() {
        return mesh.time().monotonicNanos();
    }

    private void tick() {
        prober.tick(0);
        mesh.time().at(prober.nextTickNanos(now(), now()), this::tick);
    }

    /** Traces the next route that is due. */
    void trace() {
        analyzer.survey()
                .next(now())
                .ifPresent(request -> analyzer.survey()
                        .traced(
                                request,
                                IntStream.rangeClosed(1, request.routers())
                                        .mapToObj(ttl -> hop(request, ttl)
                                                .or(() -> hop(request, ttl))
                                                .orElse(""))
                                        .toList(),
                                now()));
    }

    private Optional<String> hop(RouteSurvey.Request request, int ttl) {
        return mesh.network()
                .send(now(), index, (int) request.peer().low() - 1, SOURCE_PORT + request.flow(), STAMP_PORT, ttl)
                .map(reply -> Layout.text(reply.source()));
    }

    @Override
    public long send(InetSocketAddress to, int sessionId, int sequence, ProbePackets.Question question) {
        long sent = NtpTime.ofUnixNanos(mesh.time().wallNanos());
        mesh.network()
                .send(now(), index, to.getPort(), port(sequence), STAMP_PORT, VirtualNetwork.TTL)
                .ifPresent(there -> mesh.time()
                        .at(
                                there.atNanos(),
                                () -> reflect(
                                        to.getPort(),
                                        sessionId,
                                        new StampPacket.Echo(
                                                sequence, sent, ErrorEstimate.UNVOUCHED_MILLISECOND, there.ttl()))));
        return now();
    }

    private static int port(int sequence) {
        return SOURCE_PORT + Math.floorMod(sequence, PORTS);
    }

    private void reflect(int peer, int sessionId, StampPacket.Echo echo) {
        long peerTime = NtpTime.ofUnixNanos(mesh.time().wallNanos() + (peer - index) * 7_000_000L);
        StampPacket.Reply reply = new StampPacket.Reply(
                reflected.merge(List.of(peer, sessionId), 1, Integer::sum) - 1,
                peerTime,
                ErrorEstimate.UNVOUCHED_MILLISECOND,
                sessionId,
                peerTime,
                echo);
        mesh.network()
                .send(now(), peer, index, STAMP_PORT, port(echo.sequence()), VirtualNetwork.TTL)
                .ifPresent(back ->
                        mesh.time().at(back.atNanos() + mesh.random().nextInt(50_000), () -> receive(reply, back)));
    }

    private void receive(StampPacket.Reply reply, VirtualNetwork.Delivery back) {
        PathSigns signs =
                new PathSigns(OptionalInt.of(reply.echo().ttl()), OptionalInt.of(back.ttl()), PathSigns.Classes.NONE);
        prober.receive(
                new StampReply(reply, signs).departed(OptionalLong.of(0)),
                now(),
                stamps,
                mesh.time().wallNanos() - now());
    }

    @Override
    public void flush() {}

    @Override
    public void onWindow(List<LinkSummary> summaries) {
        mesh.leader().matrix().accept(id(index), 1, summaries, false, now());
    }

    @Override
    public void onHealthChange(SelfJudge.Health health) {}

    @Override
    public void onStateChange(LinkId link, LinkState from, LinkState to, String reason) {}
}
