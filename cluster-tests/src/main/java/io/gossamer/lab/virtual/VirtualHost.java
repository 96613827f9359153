package io.gossamer.lab.virtual;

import io.gossamer.alerting.analysis.NodeAnalyzer;
import io.gossamer.alerting.analysis.RouteSurvey;
import io.gossamer.lab.fabric.Layout;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.NodeId;
import io.gossamer.network.links.Intake;
import io.gossamer.network.measure.LinkCondition;
import io.gossamer.network.measure.LinkMeasurement;
import io.gossamer.network.measure.PathSigns;
import io.gossamer.network.measure.Transit;
import io.gossamer.network.measure.delay.ReceiveStamp;
import io.gossamer.network.probe.FlowSamples;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One node's probing and analysis, without sockets or threads. */
final class VirtualHost {
    static final long SECOND = 1_000_000_000L;
    private static final int SOURCE_PORT = 40_000;
    private static final int STAMP_PORT = 7402;
    private static final LinkMeasurement.Settings SETTINGS =
            new LinkMeasurement.Settings(new LinkCondition.Limits(0.02, SECOND), SECOND, 10 * SECOND);

    final NodeAnalyzer analyzer;
    private final int index;
    private final VirtualNetwork network;
    private final Random random;
    private final ReceiveStamp stamps;
    private final List<Link> links = new ArrayList<>();

    private static final class Link {
        final int peer;
        final LinkMeasurement measurement;
        final FlowSamples samples = new FlowSamples();
        long reflected;

        Link(int peer, LinkMeasurement measurement) {
            this.peer = peer;
            this.measurement = measurement;
        }
    }

    VirtualHost(int index, VirtualNetwork network, Random random, ReceiveStamp stamps, NodeAnalyzer analyzer) {
        this.index = index;
        this.network = network;
        this.random = random;
        this.stamps = stamps;
        this.analyzer = analyzer;
        IntStream.range(0, network.layout().hosts())
                .filter(peer -> peer != index)
                .forEach(peer -> links.add(new Link(
                        peer,
                        new LinkMeasurement(
                                new LinkId(id(index), id(peer)), SETTINGS, random.nextInt(), 0, change -> {}))));
    }

    static NodeId id(int index) {
        return new NodeId(0, index + 1L);
    }

    static String name(NodeId id) {
        return "n" + id.low();
    }

    /** Probes each peer once. */
    void probe(long nowNanos) {
        for (Link link : links) {
            link.measurement.tick(nowNanos);
            int sequence = link.measurement.send(nowNanos);
            int port = SOURCE_PORT + Math.floorMod(sequence, FlowSamples.FLOWS);
            network.send(nowNanos, index, link.peer, port, STAMP_PORT, VirtualNetwork.TTL)
                    .ifPresent(there -> {
                        link.reflected++;
                        network.send(there.atNanos(), link.peer, index, STAMP_PORT, port, VirtualNetwork.TTL)
                                .ifPresent(back -> receive(link, sequence, nowNanos, there, back));
                    });
        }
    }

    /** Traces the next route that is due. */
    void trace(long nowNanos) {
        analyzer.survey().next(nowNanos).ifPresent(request -> analyzer.survey()
                .traced(
                        request,
                        IntStream.rangeClosed(1, request.routers())
                                .mapToObj(ttl -> hop(request, ttl, nowNanos)
                                        .or(() -> hop(request, ttl, nowNanos))
                                        .orElse(""))
                                .toList(),
                        nowNanos));
    }

    private Optional<String> hop(RouteSurvey.Request request, int ttl, long nowNanos) {
        return network.send(
                        nowNanos, index, (int) request.peer().low() - 1, SOURCE_PORT + request.flow(), STAMP_PORT, ttl)
                .map(reply -> Layout.text(reply.source()));
    }

    private void receive(
            Link link, int sequence, long sentNanos, VirtualNetwork.Delivery there, VirtualNetwork.Delivery back) {
        long receivedNanos = back.atNanos() + random.nextInt(50_000);
        long clockOffset = (link.peer - index) * 7_000_000L;
        Transit transit = stamps == ReceiveStamp.KERNEL
                ? new Transit(
                        true, there.atNanos() - sentNanos + clockOffset, receivedNanos - there.atNanos() - clockOffset)
                : Transit.UNKNOWN;
        link.samples.answered(sequence, link.reflected, transit);
        link.measurement.receive(new LinkMeasurement.Arrival(
                sequence,
                receivedNanos,
                stamps,
                true,
                0,
                link.reflected,
                transit,
                new PathSigns(OptionalInt.of(there.ttl()), OptionalInt.of(back.ttl()), PathSigns.Classes.NONE)));
    }

    /** Closes the ten-second window that ends now and delivers it to the leader. */
    void closeWindow(long nowNanos, long wallMillis, Intake leader) {
        List<LinkSummary> window = links.stream()
                .map(link -> link.measurement.closeWindow(
                        1, new LinkSummary.Window(wallMillis - 10_000, 10_000), false, nowNanos, wallMillis))
                .toList();
        leader.matrix().accept(id(index), 1, window, false, nowNanos);
        leader.analysis()
                .accept(
                        id(index),
                        analyzer.addLinks(
                                window,
                                links.stream()
                                        .collect(Collectors.toMap(link -> id(link.peer), link -> link.samples.take())),
                                VirtualHost::name),
                        nowNanos);
    }
}
