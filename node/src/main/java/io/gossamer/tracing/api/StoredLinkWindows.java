package io.gossamer.tracing.api;

import io.gossamer.core.membership.MemberDirectory;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.NodeId;
import io.gossamer.model.ProbeCounts;
import io.gossamer.proto.LinkMinute;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.ProbeWindow;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.history.LinkHistoryReader;
import io.gossamer.tracing.query.LocalShard;
import java.util.List;
import java.util.Optional;

/** Reads the windows that attribution needs from this node's link history. */
final class StoredLinkWindows implements LocalShard.LinkWindows {
    private static final int WINDOWS_PER_MINUTE_MAX = 120;

    private final MemberDirectory members;
    private final LinkHistoryReader history;

    StoredLinkWindows(MemberDirectory members, LinkHistoryReader history) {
        this.members = members;
        this.history = history;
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
        return history
                .read(
                        new LinkId(members.self(), NodeId.parse(peer.get().getId())),
                        from,
                        from + 60_000,
                        WINDOWS_PER_MINUTE_MAX)
                .stream()
                .map(summary -> window(summary).setTo(minute.getTo()).build())
                .toList();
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
        summary.detail().oneWay().ifPresent(delay -> window.setOffsetLowNanos(delay.offsetLowNanos())
                .setOffsetHighNanos(delay.offsetHighNanos()));
        return window;
    }
}
