package io.gossamer.diagnosis.evidence;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.gossamer.proto.CallWindow;
import io.gossamer.proto.EvidenceFrame;
import io.gossamer.proto.RecordedFrame;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** The last windows of calls, from which the replay of an incident learns what was usual. They quote no server. For one thread. */
public final class RecentCalls {
    /** Five minutes. */
    private static final int WINDOWS_MAX = 150;

    private static final int BYTES_MAX = 2 << 20;

    /** Encoded, which takes a fraction of the memory. */
    private final Deque<ByteString> frames = new ArrayDeque<>();

    private int bytes;

    public void add(CallWindow window) {
        CallWindow.Builder unquoted = window.toBuilder();
        unquoted.getPairsBuilderList()
                .forEach(pair -> pair.getCountsBuilder().getFailuresBuilderList().stream()
                        .filter(failures -> !failures.getText().isEmpty())
                        .forEach(failures -> failures.setText("…")));
        frames.add(EvidenceFrames.at(
                        window.getAtMillis(), EvidenceFrame.newBuilder().setCalls(unquoted))
                .toByteString());
        bytes += frames.getLast().size();
        while (frames.size() > WINDOWS_MAX || (bytes > BYTES_MAX && frames.size() > 1)) {
            bytes -= frames.remove().size();
        }
    }

    /** Removes them all, oldest first. */
    public List<RecordedFrame> take() {
        List<RecordedFrame> taken = new ArrayList<>();
        try {
            while (!frames.isEmpty()) {
                taken.add(RecordedFrame.parseFrom(frames.remove()));
            }
        } catch (InvalidProtocolBufferException impossible) {
            throw new IllegalStateException(impossible);
        }
        bytes = 0;
        return taken;
    }
}
