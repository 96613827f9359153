package io.gossamer.mirror;

import com.dynatrace.hash4j.hashing.Hashing;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.model.Member;
import io.gossamer.model.NodeId;
import io.gossamer.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Delivers parcels to the partner, or else to the next best node of any release. Thread-safe; its calls block. */
public final class Recipients {
    private static final int ATTEMPTS_PER_COPY = 5;

    /** Who took a parcel, and its reply. */
    public record Receipt<A>(NodeId recipient, A reply) {}

    private final PartnerChoice choice;
    private final Presence presence;
    private final Transport transport;
    private final Clock clock;

    /** By node and method. Such a node is asked last. */
    private final Map<String, Long> failedNanos = new ConcurrentHashMap<>();

    Recipients(PartnerChoice choice, Presence presence, Transport transport, Clock clock) {
        this.choice = choice;
        this.presence = presence;
        this.transport = transport;
        this.clock = clock;
    }

    /** Throws {@link CallFailure} with the reasons if no node takes it. */
    public <A> Receipt<A> deliver(Parcel<?, A> parcel) {
        return send(parcel, choice.candidates(), 1).get(0);
    }

    /** Gives a small parcel to the partner and to further nodes anywhere in the mesh, the same ones each time. Throws like {@link #deliver}. */
    public void spread(Parcel<?, ?> parcel, int copies) {
        List<Member> all = choice.candidates();
        NodeId self = presence.view().self();
        Comparator<Member> rendezvous =
                Comparator.comparingLong(member -> Hashing.komihash5_0().hashCharsToLong(self + "/" + member.id()));
        send(
                parcel,
                Stream.concat(all.stream().limit(1), all.stream().skip(1).sorted(rendezvous))
                        .toList(),
                copies);
    }

    private <A> List<Receipt<A>> send(Parcel<?, A> parcel, List<Member> candidates, int copies) {
        long now = clock.monotonicNanos();
        failedNanos.values().removeIf(at -> now - at > MirrorLimits.RETRY_AFTER.toNanos());
        Set<String> failed = Set.copyOf(failedNanos.keySet());
        List<Member> inOrder = candidates.stream()
                .sorted(Comparator.comparing(member -> !failed.isEmpty() && failed.contains(key(member, parcel))))
                .limit((long) copies * ATTEMPTS_PER_COPY)
                .toList();
        List<Receipt<A>> receipts = new ArrayList<>();
        List<String> reasons = new ArrayList<>();
        for (Member member : inOrder) {
            if (receipts.size() == copies || Thread.currentThread().isInterrupted()) {
                break;
            }
            try {
                receipts.add(new Receipt<>(member.id(), transport.deliver(member.id(), parcel)));
            } catch (CallFailure failure) {
                failedNanos.put(key(member, parcel), clock.monotonicNanos());
                reasons.add(member.name() + ": " + failure.getMessage());
            }
        }
        if (receipts.isEmpty()) {
            throw new CallFailure(
                    CallFailure.Kind.UNAVAILABLE,
                    reasons.isEmpty() ? "no other node is alive" : String.join("; ", reasons),
                    "");
        }
        return receipts;
    }

    private static String key(Member member, Parcel<?, ?> parcel) {
        return member.id() + parcel.method().getFullMethodName();
    }
}
