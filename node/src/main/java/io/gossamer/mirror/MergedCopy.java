package io.gossamer.mirror;

import com.google.protobuf.ByteString;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.NodeId;
import io.gossamer.proto.CopyBatch;
import io.gossamer.proto.CopyPage;
import io.gossamer.storage.database.StorageException;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Sends the pages of a {@link MergedFeed} as parcels, whatever {@code mirror.enabled} says. One thread runs it. */
public final class MergedCopy {
    private static final int REPORTED_FAILURES = 30;

    private final MergedFeed feed;
    private final PageStream stream;
    private final Recipients recipients;
    private final Presence presence;
    private int failures;
    private volatile Optional<String> obstacle = Optional.empty();

    MergedCopy(MergedFeed feed, PageStream stream, Recipients recipients, Presence presence) {
        this.feed = feed;
        this.stream = stream;
        this.recipients = recipients;
        this.presence = presence;
    }

    /** Why sending keeps failing, if it does. Any thread. */
    public Optional<String> obstacle() {
        return obstacle;
    }

    /** Sends until it has caught up or the budget is spent. Blocks. */
    public void run() throws StorageException {
        if (presence.view().members().stream().noneMatch(this::couldHold)) {
            return;
        }
        MergedFeed.Progress progress = feed.load();
        if (progress.holders().stream()
                .anyMatch(id -> presence.isGone(id, "") || presence.staysAway(id.toString(), feed.absenceMax()))) {
            progress = new MergedFeed.Progress(ByteString.EMPTY, Set.of());
            feed.save(progress);
        }
        Set<NodeId> holders = new HashSet<>(progress.holders());
        Optional<String> failure;
        try {
            stream.resume(Map.of(feed.name(), progress.cursor()));
            stream.send(CopyBatch.getDefaultInstance(), false, () -> true, batch -> deliver(batch, holders));
            failure = stream.readFailure();
        } catch (CallFailure refused) {
            failure = Optional.of(refused.getMessage());
        }
        failures = failure.isPresent() ? failures + 1 : 0;
        obstacle = failure.filter(reason -> failures >= REPORTED_FAILURES);
    }

    private boolean couldHold(Member member) {
        return member.state() == MemberState.ALIVE
                && !member.id().equals(presence.view().self());
    }

    private Map<String, ByteString> deliver(CopyBatch batch, Set<NodeId> holders) {
        if (batch.getPagesCount() == 0) {
            return Map.of();
        }
        CopyPage page = batch.getPages(0);
        try {
            if (!page.getData().isEmpty()) {
                holders.add(recipients
                        .deliver(feed.parcel(Pages.unpack(page.getData())))
                        .recipient());
            }
            if (!page.getNext().equals(page.getFrom())) {
                feed.save(new MergedFeed.Progress(page.getNext(), Set.copyOf(holders)));
            }
        } catch (StorageException e) {
            throw new CallFailure(CallFailure.Kind.UNAVAILABLE, String.valueOf(e.getMessage()), "", e);
        }
        return Map.of(feed.name(), page.getNext());
    }
}
