package io.gossamer.lab.replay;

import io.gossamer.config.ConfigException;
import io.gossamer.config.ConfigLoader;
import io.gossamer.config.GossamerConfig;
import io.gossamer.detect.Rules;
import io.gossamer.diagnosis.cause.Explanation;
import io.gossamer.lab.stock.Notification;
import io.gossamer.lab.stock.Recording;
import io.gossamer.lab.stock.Truth;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.Change;
import io.gossamer.proto.EvidenceFrame;
import io.gossamer.proto.StateMoment;
import io.gossamer.storage.database.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Feeds a recording's telemetry to this version's detection, grouping and explanation, a second at a time, and returns what a receiver
 * would be sent. Hosts are unreachable, and links are faulty, for as long as the recorded mesh said so.
 */
public final class OutageReplay {
    private static final long TICK_MILLIS = 1_000;

    /** From when a host is lost, or back. */
    private record Reachability(long atMs, String node, boolean reachable) {}

    private OutageReplay() {}

    /**
     * Replays one application.
     *
     * @param directory for the nodes' stores
     * @param onAnalysis is given the time and the result of each analysis
     */
    public static List<Notification> run(RecordedRun run, Path directory, BiConsumer<Long, Explanation> onAnalysis)
            throws IOException {
        Truth truth = run.truth();
        List<Recording.Frame> frames = run.frames();
        VirtualClock clock = new VirtualClock(frames.get(0).atMs());
        Map<String, ReplayedNode> nodes = new TreeMap<>();
        try {
            GossamerConfig defaults = ConfigLoader.load(Optional.empty(), Map.of(), Map.of());
            Map<String, Change> changes = new LinkedHashMap<>();
            for (Map.Entry<String, String> host : truth.hosts().entrySet()) {
                nodes.put(
                        host.getKey(),
                        new ReplayedNode(
                                host.getKey(),
                                host.getValue(),
                                directory.resolve("node" + nodes.size()),
                                defaults,
                                clock,
                                new RecordedProcesses(run, host.getKey(), clock),
                                change -> changes.putIfAbsent(change.getId(), change)));
            }
            boolean traced = frames.stream().anyMatch(frame -> frame.type() == Recording.Type.TRACES);
            nodes.values().forEach(node -> node.storesHostLogs = traced);
            ReplayedLeader leader = new ReplayedLeader(List.copyOf(nodes.values()), changes.values(), defaults, clock);
            leader.excuses.read(frames);
            Queue<Reachability> outages = outages(frames);
            long tickMillis = clock.unixMillis;
            for (Recording.Frame frame : frames) {
                for (; tickMillis <= frame.atMs(); tickMillis += TICK_MILLIS) {
                    clock.unixMillis = tickMillis;
                    while (!outages.isEmpty() && outages.element().atMs() <= tickMillis) {
                        Reachability change = outages.remove();
                        node(nodes, change.node()).reachable = change.reachable();
                    }
                    nodes.values().forEach(node -> node.step(leader.monitor));
                    leader.tick().ifPresent(found -> onAnalysis.accept(clock.unixMillis, found));
                }
                clock.unixMillis = Math.max(clock.unixMillis, frame.atMs());
                EvidenceFrame evidence = frame.type() == Recording.Type.EVIDENCE
                        ? EvidenceFrame.parseFrom(frame.body())
                        : EvidenceFrame.getDefaultInstance();
                if (evidence.hasLeader()) {
                    leader.receive(evidence.getLeader());
                    if (evidence.getLeader().getNodeIdsCount() > 0) {
                        outages.clear();
                        nodes.values()
                                .forEach(
                                        node -> node.follow(evidence.getLeader().getNetworkAlertsList()));
                    }
                } else if (evidence.hasChange()
                        && !evidence.getChange().getSource().equals("telemetry")) {
                    changes.putIfAbsent(evidence.getChange().getId(), evidence.getChange());
                } else if (frame.type() != Recording.Type.WEBHOOK) {
                    node(nodes, frame.node()).receive(frame);
                }
            }
            leader.finish();
            return leader.sent;
        } catch (StorageException | ConfigException failed) {
            throw new IOException("Failed to replay " + truth.application() + ": " + failed.getMessage(), failed);
        } finally {
            nodes.values().forEach(ReplayedNode::close);
        }
    }

    private static ReplayedNode node(Map<String, ReplayedNode> nodes, String name) throws IOException {
        ReplayedNode node = nodes.get(name);
        if (node == null) {
            throw new IOException("the recording names the unknown node '" + name + "'");
        }
        return node;
    }

    /** Recordings without network alerts show lost hosts only in their webhooks. */
    private static Queue<Reachability> outages(List<Recording.Frame> frames) {
        Queue<Reachability> outages = new PriorityQueue<>(Comparator.comparingLong(Reachability::atMs));
        for (Recording.Frame frame : frames) {
            if (frame.type() == Recording.Type.WEBHOOK) {
                for (Notification each :
                        Notification.parse(frame.atMs(), frame.body().toStringUtf8())) {
                    AlertRecord alert = each.alert();
                    if (alert.getRule().equals(Rules.NODE_UNREACHABLE)) {
                        StateMoment since = each.isFiring() ? alert.getFiringAt() : alert.getResolvedAt();
                        outages.add(new Reachability(since.getWallUnixMillis(), alert.getSubject(), !each.isFiring()));
                    }
                }
            }
        }
        return outages;
    }
}
