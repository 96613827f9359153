package io.gossamer.core.rpc;

import io.gossamer.proto.ChangeReply;

/** Replies that several services share. */
public final class Replies {
    private Replies() {}

    /** Confirms a completed change in one sentence. */
    public static ChangeReply changed(String text) {
        return ChangeReply.newBuilder().setText(text).build();
    }
}
