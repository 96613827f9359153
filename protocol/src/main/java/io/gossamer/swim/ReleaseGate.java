package io.gossamer.swim;

import io.gossamer.model.Endpoint;
import io.gossamer.model.NodeId;
import io.gossamer.model.Releases;
import io.gossamer.wire.gossip.Gossip;
import io.gossamer.wire.record.MemberRecord;
import io.gossamer.wire.record.Update;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the packets of a process whose release is too old. Only contact counts: an old record that others pass on, or that a file
 * remembers, may be that of a host which has been stopped for its upgrade.
 */
@NullMarked
final class ReleaseGate {
    private static final int REFUSED_MAX = 256;
    private static final long REPORT_NANOS = 10_000_000_000L;

    private record Refused(MemberRecord record, long reportedNanos) {}

    private final SwimState state;

    /** Most packets lack their sender's record. */
    private final Map<NodeId, Refused> refused = new LinkedHashMap<>();

    ReleaseGate(SwimState state) {
        this.state = state;
    }

    boolean refuses(Endpoint source, Gossip.Sender sender, List<Update> updates) {
        Refused known = refused.get(sender.from());
        boolean sameBoot = known != null && isOf(known.record(), sender);
        MemberRecord record = known != null && sameBoot ? known.record() : oldRecord(sender, updates);
        if (record == null) {
            return state.entry(sender.from()).isEmpty() && mayBeOld(sender, updates);
        }
        state.tally.count("packets_dropped", "old_release");
        if (known == null || !sameBoot || state.nowNanos - known.reportedNanos() >= REPORT_NANOS) {
            if (known == null && refused.size() >= REFUSED_MAX) {
                refused.remove(refused.keySet().iterator().next());
            }
            refused.put(record.id(), new Refused(record, state.nowNanos));
            state.effects.emit(new MembershipEvent.ReleaseRefused(record.id(), record.profile(), source, !sameBoot));
        }
        return true;
    }

    /** A stranger that passes on old records without its own may be old too. Once it has introduced itself, that is known. */
    private boolean mayBeOld(Gossip.Sender sender, List<Update> updates) {
        List<MemberRecord> records = updates.stream()
                .flatMap(update -> update instanceof MemberRecord record ? Stream.of(record) : Stream.empty())
                .toList();
        return records.stream().noneMatch(record -> isOf(record, sender))
                && records.stream().anyMatch(this::isTooOld);
    }

    private @Nullable MemberRecord oldRecord(Gossip.Sender sender, List<Update> updates) {
        for (Update update : updates) {
            if (update instanceof MemberRecord record
                    && isOf(record, sender)
                    && isTooOld(record)
                    && record.isSigned(state.verifier)) {
                return record;
            }
        }
        MemberEntry held = state.entry(sender.from()).orElse(null);
        return held != null && isOf(held.record, sender) && isTooOld(held.record) ? held.record : null;
    }

    private static boolean isOf(MemberRecord record, Gossip.Sender sender) {
        return record.id().equals(sender.from()) && record.bootNonce() == sender.bootNonce();
    }

    private boolean isTooOld(MemberRecord record) {
        String own = state.own.record().profile().version();
        String version = record.profile().version();
        return !version.equals(own) && Releases.isTooOld(version, own);
    }
}
