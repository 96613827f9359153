package io.gossamer.control.raft.ratis;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * A log with the entries of which nobody here knows that they are committed. A server that was started again knows it of none since its
 * last snapshot, until a leader tells it; of a group whose quorum is lost for good no leader ever will.
 */
final class WholeLog {
    private WholeLog() {}

    /** 0: it is empty. */
    static long lastIndex(RaftLog log) {
        TermIndex last = log.getLastEntryTermIndex();
        return last == null ? 0 : last.getIndex();
    }

    /** Hands over what the sink has not had yet, in order. */
    static void replay(RaftLog log, EntrySink sink) throws IOException {
        for (long index = Math.max(0, log.getStartIndex()); index <= lastIndex(log); index++) {
            LogEntryProto entry = log.get(index);
            if (entry != null && entry.hasStateMachineLogEntry()) {
                sink.apply(
                        entry.getTerm(),
                        index,
                        entry.getStateMachineLogEntry().getLogData().toByteArray());
            }
        }
    }
}
