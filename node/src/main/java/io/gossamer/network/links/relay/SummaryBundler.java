package io.gossamer.network.links.relay;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.PeerChannels;
import io.gossamer.model.NodeId;
import io.gossamer.model.Tally;
import io.gossamer.proto.PeerGrpc;
import io.gossamer.proto.SummaryAck;
import io.gossamer.proto.SummaryBatch;
import io.gossamer.proto.SummaryBundle;
import io.gossamer.proto.SummaryBundleAck;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * A relay's side of summary delivery: collects its group's batches for a moment and sends them to each voter in one call. A member is
 * acknowledged only when the voter has its batch, so a relay that dies loses nothing. Thread-safe.
 */
@NullMarked
public final class SummaryBundler {
    static final int BATCHES_MAX = 1_024;
    static final long HOLD_MILLIS = 1_000;
    static final long VOTER_MILLIS_MAX = 4_000;
    static final SummaryAck UNDELIVERED =
            SummaryAck.newBuilder().setUndelivered(true).build();

    private static final int BUNDLE_BYTES_MAX = 4 << 20;
    private static final int VOTERS_MAX = 16;

    private final PeerChannels peers;
    private final Tally tally;
    private final Map<NodeId, Pending> byVoter = new HashMap<>();

    private static final class Pending {
        final SummaryBundle.Builder bundle = SummaryBundle.newBuilder();
        final List<CompletableFuture<SummaryAck>> acks = new ArrayList<>();
        long bytes;
    }

    public SummaryBundler(PeerChannels peers, Tally tally) {
        this.peers = peers;
        this.tally = tally;
    }

    /** Completes with the voter's acknowledgement or {@link #UNDELIVERED}. Throws if too much is waiting. */
    public synchronized CompletableFuture<SummaryAck> add(NodeId voter, SummaryBatch batch) {
        Pending pending = byVoter.get(voter);
        boolean full = pending == null
                ? byVoter.size() >= VOTERS_MAX
                : pending.acks.size() >= BATCHES_MAX || pending.bytes + batch.getSerializedSize() > BUNDLE_BYTES_MAX;
        if (full) {
            tally.count("carry_refused", "too_many");
            throw new CallFailure(CallFailure.Kind.BUSY, "too many batches are being relayed", "");
        }
        if (pending == null) {
            pending = new Pending();
            var unused = peers.timer()
                    .schedule(
                            () -> peers.executor().execute(Context.ROOT.wrap(() -> send(voter))),
                            HOLD_MILLIS,
                            TimeUnit.MILLISECONDS);
            byVoter.put(voter, pending);
        }
        CompletableFuture<SummaryAck> ack = new CompletableFuture<>();
        pending.bundle.addBatches(batch.toBuilder().clearRelayTo().clearBundle());
        pending.bytes += batch.getSerializedSize();
        pending.acks.add(ack);
        return ack;
    }

    private void send(NodeId voter) {
        Pending pending;
        synchronized (this) {
            pending = byVoter.remove(voter);
        }
        if (pending == null) {
            return;
        }
        Optional<Channel> channel = peers.channel(voter);
        if (channel.isEmpty()) {
            fail(pending, "no_address");
            return;
        }
        PeerGrpc.newStub(channel.get())
                .withDeadlineAfter(VOTER_MILLIS_MAX, TimeUnit.MILLISECONDS)
                .pushSummaryBundle(pending.bundle.build(), new StreamObserver<>() {
                    private List<SummaryAck> acks = List.of();

                    @Override
                    public void onNext(SummaryBundleAck reply) {
                        acks = reply.getAcksList();
                    }

                    @Override
                    public void onError(Throwable failure) {
                        fail(pending, CallFailure.of(failure).kind().name().toLowerCase(Locale.ROOT));
                    }

                    @Override
                    public void onCompleted() {
                        tally.count("bundles_sent");
                        settle(pending, acks);
                    }
                });
    }

    private void fail(Pending pending, String reason) {
        tally.count("bundles_failed", reason);
        settle(pending, List.of());
    }

    private static void settle(Pending pending, List<SummaryAck> acks) {
        for (int i = 0; i < pending.acks.size(); i++) {
            pending.acks.get(i).complete(i < acks.size() ? acks.get(i) : UNDELIVERED);
        }
    }
}
