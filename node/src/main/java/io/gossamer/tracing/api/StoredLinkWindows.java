package io.gossamer.tracing.api;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.membership.MemberDirectory;
import io.gossamer.core.time.TimeRange;
import io.gossamer.history.hosts.HostEvidence;
import io.gossamer.history.hosts.HostFindings;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.NodeId;
import io.gossamer.model.ProbeCounts;
import io.gossamer.network.bandwidth.InstrumentModule;
import io.gossamer.proto.HostSample;
import io.gossamer.proto.LinkMinute;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.ProbeWindow;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.history.LinkHistoryReader;
import io.gossamer.tracing.query.LocalShard;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the windows that attribution needs from this node's link history, with its host evidence for the same time. */
final class StoredLinkWindows implements LocalShard.LinkWindows {
    private static final int WINDOWS_PER_MINUTE_MAX = 120;
    private static final double SEVERITY_MIN = 0.5;

    private final MemberDirectory members;
    private final LinkHistoryReader history;
    private final HostEvidence hosts;
    private final InstrumentModule instruments;

    StoredLinkWindows(
            MemberDirectory members, LinkHistoryReader history, HostEvidence hosts, InstrumentModule instruments) {
        this.instruments = instruments;
        this.members = members;
        this.history = history;
        this.hosts = hosts;
    }

    @Override
    public List<ProbeWindow> read(LinkMinute minute) throws StorageException {
        if (!members.ref(members.self()).getName().equals(minute.getFrom()) || minute.getMinute() < 0) {
            return List.of();
        }
        Optional<NodeRef> peer = members.find(minute.getTo()).filter(node -> !members.isSelf(node));
        if (peer.isEmpty()) {
            return List.of();
        }
        long from = minute.getMinute() * 60_000;
        List<HostSample> samples = hosts.localSamples(TimeRange.checkedMillis(from, from + 70_000));
        ProbeWindow.Builder common = ProbeWindow.newBuilder().setTo(minute.getTo());
        instruments
                .capacityAt(NodeId.parse(peer.get().getId()), from, CapacityWatch.REACH)
                .ifPresent(capacity -> common.setCapacityBitsPerSecond(
                                capacity.bitsPerSecond().orElse(0))
                        .setCapacityAtLeast(capacity.atLeast()));
        return history
                .read(
                        new LinkId(members.self(), NodeId.parse(peer.get().getId())),
                        from,
                        from + 60_000,
                        WINDOWS_PER_MINUTE_MAX)
                .stream()
                .map(summary -> withHost(window(summary).mergeFrom(common.build()), minute.getFrom(), samples))
                .toList();
    }

    private static ProbeWindow withHost(ProbeWindow.Builder window, String node, List<HostSample> samples) {
        List<HostSample> overlapping = new ArrayList<>();
        for (HostSample sample : samples) {
            long start = Timestamps.toNanos(sample.getStart());
            if (start < window.getEndNanos() && start + (long) (sample.getSeconds() * 1e9) > window.getStartNanos()) {
                overlapping.add(sample);
            }
            // Counted in one window only.
            if (start >= window.getStartNanos() && start < window.getEndNanos()) {
                sample.getPeersList().stream()
                        .filter(peer -> peer.getNode().equals(window.getTo()))
                        .forEach(peer -> window.setTcpSegments(window.getTcpSegments() + peer.getSegments())
                                .setTcpRetransmits(window.getTcpRetransmits() + peer.getRetransmits()));
            }
        }
        HostFindings.of(node, overlapping, List.of()).stream()
                .filter(finding -> finding.getSeverity() >= SEVERITY_MIN
                        && !finding.getKind().equals("retransmits"))
                .forEach(window::addShortages);
        return window.build();
    }

    private static ProbeWindow.Builder window(LinkSummary summary) {
        ProbeCounts counts = summary.counts();
        ProbeWindow.Builder window = ProbeWindow.newBuilder()
                .setStartNanos(summary.window().startUnixMillis() * 1_000_000)
                .setEndNanos(summary.window().endUnixMillis() * 1_000_000)
                .setSent(counts.sent())
                .setLost(counts.lost())
                .setLostForward(counts.lostForward().orElse(0))
                .setLostReverse(counts.lostReverse().orElse(0))
                .setLate(counts.late())
                .setRise(summary.traits().rise().code())
                .setSelfImpaired(summary.selfImpaired())
                .setDown(summary.state() == LinkState.DOWN);
        summary.rtt().ifPresent(rtt -> window.setRttNanos(rtt.p50()).setRttMaxNanos(rtt.max()));
        summary.baselineRttNanos().ifPresent(window::setBaselineNanos);
        summary.detail()
                .oneWay()
                .ifPresent(delay ->
                        window.setOffsetLowNanos(delay.offsetLowNanos()).setOffsetHighNanos(delay.offsetHighNanos()));
        return window;
    }
}
