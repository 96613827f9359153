package io.gossamer.control;

import io.gossamer.proto.Command;
import io.gossamer.proto.SilenceRecord;
import io.gossamer.proto.StateStamp;
import java.util.Map;

/** Short forms of {@link Commands}. */
public final class TestCommands {
    private TestCommands() {}

    public static Command addSilence(
            StateStamp stamp, String id, Map<String, String> matchers, long forNanos, String by, String comment) {
        return Commands.addSilence(
                stamp,
                SilenceRecord.newBuilder()
                        .setId(id)
                        .putAllMatchers(matchers)
                        .setForNanos(forNanos)
                        .setBy(by)
                        .setComment(comment)
                        .build());
    }
}
