package io.gossamer.calls.protocol;

/**
 * Follows a protocol whose frames state their length, and in which either side may speak at any time. It reads the frames that begin
 * within a packet's captured bytes. After one that does not, it tries the start of each later packet.
 */
abstract class MessageRecogniser implements Recogniser {
    static final int UNREADABLE = -1;

    /** A side that has begun so many bursts without one valid frame speaks another protocol. */
    private static final int MISSES_MAX = 8;

    /** The mean size follows the last twenty messages or so. */
    private static final double FADING = 0.95;

    private static final class Side {
        /** The offset of the next frame in the next packet, or {@link #UNREADABLE}. */
        int next = UNREADABLE;

        boolean wasRead;
        int misses;
        boolean sendsMessages;
        double messages;
        double bytes;

        /** What rounding has left of the estimates. */
        double remainder;

        void addFrame(int size, int begunMessages) {
            wasRead = true;
            sendsMessages = begunMessages >= 0;
            if (sendsMessages) {
                double kept = begunMessages > 0 ? FADING : 1;
                messages = kept * messages + begunMessages;
                bytes = kept * bytes + size;
            }
        }

        int estimate(int unreadBytes) {
            if (!sendsMessages) {
                return 0;
            }
            remainder += unreadBytes * messages / bytes;
            int count = (int) Math.round(remainder);
            remainder -= count;
            return count;
        }
    }

    private final Side client = new Side();
    private final Side server = new Side();

    // The frame that is being read.
    private boolean guessed;
    private int begunMessages;

    /** Returns the length of the frame, or {@link #UNREADABLE} if it is not valid or too little of it is captured. */
    abstract int readRequest(Segment data, int at, Requests requests);

    abstract int readReply(Segment data, int at, Requests requests);

    /** @param messages how many the unread bytes would hold, if they follow a frame that was {@linkplain #noteMessage noted} */
    void onUnreadRequests(int messages, Requests requests) {
        requests.addMessagesIn(messages, true);
        requests.addOneWay(messages);
    }

    void onUnreadReplies(int messages, Requests requests) {
        requests.addMessagesOut(messages, true);
        requests.addUnknown(messages);
    }

    /** The frame that is being read is a message, by whose size unread ones can be estimated. */
    final void noteMessage() {
        begunMessages = 1;
    }

    /** It is a further part of the last message, if there was one. */
    final void noteRestOfMessage(boolean fromClient) {
        begunMessages = (fromClient ? client : server).sendsMessages ? 0 : -1;
    }

    /** Whether no length has led to the frame that is being read, so that it may be a part of a payload. */
    final boolean isGuessed() {
        return guessed;
    }

    @Override
    public final void onRequest(Segment data, Turn turn) {
        Requests requests = turn.requests();
        int unread = read(client, data, turn, requests);
        if (unread > 0) {
            requests.missRequests();
            onUnreadRequests(client.estimate(unread), requests);
        }
    }

    @Override
    public final void onReply(Segment data, Turn turn) {
        Requests requests = turn.requests();
        int unread = read(server, data, turn, requests);
        if (unread > 0) {
            onUnreadReplies(server.estimate(unread), requests);
            requests.missReplies();
        }
    }

    /** Returns how many bytes at the end it could not read. */
    private int read(Side side, Segment data, Turn turn, Requests requests) {
        guessed = side.next == UNREADABLE;
        long at = Math.max(0, side.next);
        while (at < data.length()) {
            begunMessages = -1;
            int size =
                    side.equals(client) ? readRequest(data, (int) at, requests) : readReply(data, (int) at, requests);
            if (size <= 0) {
                side.next = UNREADABLE;
                if (!side.wasRead && data.isFirst() && ++side.misses >= MISSES_MAX) {
                    turn.handOver();
                }
                return data.length() - (int) at;
            }
            side.addFrame(size, begunMessages);
            guessed = false;
            at += size;
        }
        side.next = (int) (at - data.length());
        return 0;
    }

    @Override
    public void onGap() {
        client.next = UNREADABLE;
        server.next = UNREADABLE;
    }

    /** Whether what is captured of the range has no control character. */
    static boolean isText(Segment data, int from, int to) {
        for (int at = from; at < Math.min(to, data.captured()); at++) {
            if (data.u8(at) < ' ') {
                return false;
            }
        }
        return true;
    }
}
