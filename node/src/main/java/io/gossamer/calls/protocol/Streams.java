package io.gossamer.calls.protocol;

import io.gossamer.proto.CallFailures;

/**
 * What a recogniser may say of a connection that carries many calls at once. Each stream has turns of its own, and what is said of an
 * unknown stream is ignored.
 */
public interface Streams {
    /** The client begins a stream, whose first call now waits. */
    void open(int stream);

    /** Gives the stream's calls the pattern of their route. */
    void name(int stream, String pattern);

    KnownPaths paths();

    /** The client has sent more. After an answer, that begins the next call. */
    void ask(int stream);

    /** The client will send no more, so it is sure to expect an answer to a call that waits. */
    void finishRequest(int stream);

    /** A successful answer is likely to hold a message. */
    void expectMessage(int stream);

    /** Whether a message is expected and has not come. One may have come unseen, unless the caller is sure. */
    boolean lacksMessage(int stream, boolean sure);

    boolean hasWaitingCall();

    /** The answer has begun. The call can still fail until its stream ends, or for a moment if that goes on. */
    void succeed(int stream);

    /** Also ends the stream. */
    void fail(int stream, CallFailures.Kind kind, String code);

    /** The client has given the stream up. */
    void abandon(int stream);

    /** Ends the stream. A call that has no answer is not counted. */
    void forget(int stream);

    void forgetAfter(int stream);

    /**
     * The server has sent something that was not captured, so any call that waits may have been answered.
     *
     * @param likely whether the outcome of those calls is unknown. Otherwise they wait on, but not for ever.
     */
    void doubtAll(boolean likely);
}
