package io.gossamer.calls.protocol;

import io.gossamer.proto.CallFailures;

/**
 * What a recogniser may say of the present turn of its connection. Left alone, a turn is one successful call that lasts from the
 * client's last byte to the server's first. It is counted when the client speaks again, or once the server has been quiet for a moment.
 * A new connection begins with a turn that is no call, in which the server may greet.
 */
public interface Turn {
    /** A route, a command or a statement's verb. It leaves the observer, so it must hold no value. */
    void setOperation(String name);

    /** How many calls it stands for: 0 for a step of a login or a handshake, and more than 1 for a pipeline. */
    void setCalls(int count);

    /** The server answers only when it has something to say, so the duration means nothing. */
    void mayWait();

    /** The client expects no reply, as when it says goodbye. */
    void expectNoReply();

    /** What the server has sent so far is not the answer, so the call still waits. */
    void keepWaiting();

    /** What the server has just sent may not be the answer. If it sends more in this turn, that is. */
    void doubtAnswer();

    /**
     * One of its calls has failed. This also counts for a turn that is no call, and after the turn has been counted.
     *
     * @param code such as a status, or empty
     * @param text the server's own words without any value, or empty
     */
    void fail(CallFailures.Kind kind, String code, String text);

    /** The connection has no more calls after this turn, as with a WebSocket, a subscription or replication. */
    void becomeStream();

    /** What follows is another protocol, as after a request for TLS, or is not what it seemed. The recogniser is dropped. */
    void handOver();

    /** The name by which the client addresses the server. Anything but a host name is ignored. */
    void setServerName(String name);
}
