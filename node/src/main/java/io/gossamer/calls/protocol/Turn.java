package io.gossamer.calls.protocol;

import io.gossamer.proto.CallFailures;
import java.util.function.Supplier;

/**
 * What a recogniser may say of the present turn of its connection. Left alone, a turn is one successful call that lasts from the
 * client's last byte to the server's first. It is counted when the client speaks again, or once the server has been quiet for a moment.
 * A new connection begins with a turn that is no call, in which the server may greet.
 */
public interface Turn {
    /** What is still to come of an answer. */
    enum Rest {
        NONE,
        /** The server sends it as fast as it can, as with rows or with the next reply of a pipeline. */
        RESULT,
        /** The rest of a body with a stated length, which may be a download. */
        SIZED_BODY,
        /** The rest of a body without one, which may also be a stream. */
        OPEN_BODY
    }

    /** Whether the client's data that is being read begins the turn. */
    boolean isNew();

    /** Whether it stands for a call (1), or for a step of a login or a handshake (0). */
    void setCalls(int count);

    /**
     * Adds a call to the turn, in place of the one that it begins with. A pipeline has several.
     *
     * @param operation a command, a statement's verb or empty. It leaves the observer, so it must hold no value.
     */
    void addCall(String operation);

    /** Adds a request that has a reply and can fail, but is no call. */
    void addStep(String operation);

    /** Names the call that is being answered, unless it has a name. */
    void nameCall(String operation);

    /** Names the call that is being answered, in place of its name. */
    void renameCall(String operation);

    /** Names the latest call after its route. The path lies between the offsets and has no query. It is empty if it is not known. */
    void setRoute(String method, Segment data, int pathStart, int pathEnd);

    /** The reply shows that the path exists. Only such paths get a route of their own. */
    void confirmRoute();

    /** One reply is complete, so what follows concerns the next call or step. */
    void endCall();

    /** Whether calls or steps have been added to this turn, or have moved to it. */
    boolean hasListedCalls();

    /** Whether a call or step has not been ended. */
    boolean hasOpenCall();

    /** The server will not run the calls that have not been ended. */
    void skipRemainingCalls();

    /** The server answers only when it has something to say, so the duration means nothing. */
    void mayWait();

    /** The client expects no reply to this data, as when it says goodbye. An earlier call that waits goes on waiting. */
    void expectNoReply();

    /** What the server has just sent is not the answer. A call that was waiting still waits. */
    void keepWaiting();

    /** What the server has just sent may not be the answer. If it sends more in this turn, that is. A ticket has a size other than 0. */
    void doubtAnswer(int ticketBytes);

    /** A part of the answer could not be read. The calls that have neither failed nor been ended by the end of the turn are unknown. */
    void doubtOutcome();

    /** What the server has promised of the answer. Until that has come, a call can still fail, and is no success. */
    void setRest(Rest rest);

    /**
     * The call that is being answered has failed. This also counts for a turn that is no call, and after the turn has been counted.
     *
     * @param code such as a status, or empty
     * @param text gives the server's own words without any value. It is asked at once or never, and for few failures of a kind.
     */
    void fail(CallFailures.Kind kind, String code, Supplier<String> text);

    default void fail(CallFailures.Kind kind, String code) {
        fail(kind, code, () -> "");
    }

    /** Whether the session now has a transaction open, or has locked tables. */
    void setTransaction(boolean open);

    /** The connection has no more calls after this turn, as with a WebSocket, a subscription or replication. */
    void becomeStream();

    /** The calls of a protocol that has many at once. Its recogniser leaves none to the turn. */
    Streams streams();

    /** The calls of a protocol in which either side speaks at any time. The turn itself then counts for nothing. */
    Requests requests();

    /** What follows is another protocol, as after a request for TLS, or is not what it seemed. The recogniser is dropped. */
    void handOver();

    /** Whether {@link #setServerName} would be heeded. */
    boolean wantsServerName();

    /** The name by which the client addresses the server. Anything but a host name is ignored. */
    void setServerName(String name);
}
