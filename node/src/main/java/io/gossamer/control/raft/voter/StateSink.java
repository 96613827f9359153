package io.gossamer.control.raft.voter;

import io.gossamer.control.raft.AppliedState;
import io.gossamer.control.raft.GroupKey;
import io.gossamer.control.raft.ratis.EntrySink;
import io.gossamer.model.Tally;
import java.io.IOException;
import java.util.Optional;

/** Brings what one group's Raft server has decided into the replicated state. */
final class StateSink implements EntrySink {
    private final AppliedState applied;
    private final GroupKey key;
    private final Runnable changed;
    private final Tally tally;

    StateSink(AppliedState applied, GroupKey key, Runnable changed, Tally tally) {
        this.applied = applied;
        this.key = key;
        this.changed = changed;
        this.tally = tally;
    }

    @Override
    public void begin() {
        applied.enter(key.groupId());
    }

    @Override
    public void apply(long term, long index, byte[] entry) {
        applied.applyEntry(key.groupId(), index, entry);
    }

    @Override
    public void restore(long index, byte[] snapshot) throws IOException {
        applied.restore(key.groupId(), index, snapshot);
    }

    @Override
    public Optional<byte[]> snapshot(long index) {
        return applied.snapshot(key.groupId(), index);
    }

    @Override
    public void changed() {
        changed.run();
    }

    @Override
    public void misaddressed() {
        tally.count("requests_misaddressed");
    }
}
