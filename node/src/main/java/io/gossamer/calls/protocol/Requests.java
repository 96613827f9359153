package io.gossamer.calls.protocol;

import io.gossamer.proto.CallFailures;

/**
 * What a recogniser may say of a connection on which the client need not await one reply before its next request, and the server may
 * speak unasked. The recogniser gives each request an id. Where several share one, they are answered in order.
 */
public interface Requests {
    /** The patience of a request that the server may keep for any time. */
    int FOR_EVER = Integer.MAX_VALUE;

    enum Role {
        CALL,
        /** A call that its client gives up without a word. It is unknown if it has no answer after some time. */
        LAPSING_CALL,
        /** It has a reply and can fail, but is no call, such as a login or a heartbeat. */
        STEP,
        /** A call that waits for work. It has no latency. */
        POLL
    }

    /**
     * @param operation it leaves the observer, so it must be one of the recogniser's own words
     * @param patienceMillis for how long the client has allowed the server to keep it. Only the time beyond that is a wait.
     * @param detail whatever the recogniser needs to read the reply; not negative
     */
    void ask(long id, Role role, String operation, int patienceMillis, int detail);

    default void ask(long id, Role role, String operation) {
        ask(id, role, operation, 0, 0);
    }

    /** Of the oldest open request with this id, or -1 if there is none. */
    int detail(long id);

    default boolean isOpen(long id) {
        return detail(id) >= 0;
    }

    /** The reply shows that the request was waiting for work. */
    void markAsPoll(long id);

    /** Without such a request, it counts only if some have been missed lately, and then under this operation and without a latency. */
    void succeed(long id, String operation);

    /**
     * Counts also without such a request.
     *
     * @param code it leaves the observer, as does its name. Neither may be copied from a packet.
     */
    void fail(long id, CallFailures.Kind kind, String code, String name);

    /** The request has had its reply, whose status could not be read. */
    void endUnread(long id);

    /** Ends the request, and counts nothing. */
    void forget(long id);

    /** Adds calls whose requests were not seen. */
    void addSuccesses(String operation, int calls);

    void addFailures(CallFailures.Kind kind, String code, String name, String operation, int calls);

    /** Adds calls whose outcome cannot be seen. */
    void addUnknown(int calls);

    /** The client has sent something that was not read. */
    void missRequests();

    /** The server has sent something that was not read, so any open request may have been answered. */
    void missReplies();

    /** The client consumes messages on this connection. */
    void subscribe();

    /** @param estimated whether they were not seen, and their number follows from their bytes */
    void addMessagesIn(int count, boolean estimated);

    /**
     * Like {@link #addMessagesIn}, for the messages of the latest request. They count when it ends, unless it has failed.
     * If its reply was not read, they are an estimate.
     */
    void offerMessages(long id, int count, boolean estimated);

    /** The broker has taken so many of the request's parts, whatever its outcome. Unless that is all, the count is an estimate. */
    void acceptMessages(long id, int parts, int allParts);

    void addMessagesOut(int count, boolean estimated);

    /** Adds messages of the client that have no reply. They are no calls. */
    void addOneWay(int count);

    /** Adds messages that the server has pushed to a consumer. Each is a success without a latency. */
    void addDeliveries(int count);
}
