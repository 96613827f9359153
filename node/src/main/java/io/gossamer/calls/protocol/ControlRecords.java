package io.gossamer.calls.protocol;

/**
 * Tells the control frames of HTTP/2 inside one connection of TLS by the sizes of their records. Settings, pings and window updates are
 * neither calls nor answers. A short request can have such a size too, and is then known by its answer.
 */
final class ControlRecords {
    /** What encryption adds to a record in TLS 1.3, and with AES-GCM in TLS 1.2. */
    static final int OVERHEAD = 17;

    static final int OLD_OVERHEAD = 24;

    /** The sizes of frames. A reset is as long as a window update, and a goodbye as a ping. */
    private static final int SETTINGS_ACK = 9;

    private static final int UPDATE = 13;
    private static final int PING = 17;
    private static final int PREFACE = 24;
    private static final int SETTING = 6;
    private static final int SETTINGS_MAX = 7;
    private static final int UPDATES_MAX = 16;

    /** Of a record with the preface and the settings. Hardly any request of HTTP/1 is as short. */
    private static final int OPENING_MAX = 76;

    /** After so many bytes, a client's short record is a window update, and what follows is more of the same answer. */
    private static final int WINDOW_BYTES = 16_384;

    private enum Use {
        NO,
        /** The client's offer of protocols was not seen. */
        POSSIBLE,
        OFFERED,
        SEEN
    }

    private Use use = Use.POSSIBLE;

    /** 0 if the version is not known. */
    private int overhead;

    private boolean clientOpens;
    private boolean serverOpens;

    /** Whether the client's first record was only the preface, or had a request. */
    private boolean prefaced;

    private boolean askedFirst;
    private boolean mayBeCall;
    private boolean clientPinged;
    private boolean serverPinged;
    private long answerBytes;

    void setOffered(boolean offered) {
        use = offered ? Use.OFFERED : Use.NO;
    }

    /** The handshake is over. */
    void open(int recordOverhead) {
        overhead = recordOverhead;
        clientOpens = use == Use.OFFERED;
        serverOpens = clientOpens;
    }

    private boolean is(int size, int content) {
        return overhead == 0
                ? size == content + OVERHEAD || size == content + OLD_OVERHEAD
                : size == content + overhead;
    }

    private boolean isControl(int size) {
        return is(size, SETTINGS_ACK)
                || is(size, UPDATE)
                || is(size, PING)
                || is(size, SETTINGS_ACK + UPDATE)
                || is(size, UPDATE + PING);
    }

    /** Settings may be followed by a window update, an acknowledgement or both. */
    private static boolean isSettings(int content, boolean mayAcknowledge) {
        int settings = content - SETTINGS_ACK;
        return isList(settings)
                || isList(settings - UPDATE)
                || (mayAcknowledge && isSettings(content - SETTINGS_ACK, false));
    }

    private static boolean isList(int length) {
        return length >= 0 && length % SETTING == 0 && length <= SETTING * SETTINGS_MAX;
    }

    boolean isAcknowledgement(int size) {
        return expectsFrames() && is(size, SETTINGS_ACK);
    }

    private boolean expectsFrames() {
        return use == Use.OFFERED || use == Use.SEEN;
    }

    /** Takes a record of the client, and returns whether it is sure to ask for an answer. */
    boolean isRequest(int size) {
        int content = size - overhead;
        boolean preface = clientOpens && content == PREFACE;
        boolean opens = preface
                || (clientOpens && prefaced && isSettings(content, false))
                || (clientOpens && content <= OPENING_MAX && isSettings(content - PREFACE, false));
        prefaced |= opens;
        askedFirst |= clientOpens && !prefaced;
        boolean acknowledges = serverPinged && is(size, PING);
        boolean control = use != Use.NO && (opens || isControl(size) || is(size, 2 * UPDATE) || areUpdates(size));
        clientOpens = preface;
        serverPinged = false;
        clientPinged = control && !acknowledges && (is(size, PING) || is(size, UPDATE + PING));
        use = control && (acknowledges || preface) ? Use.SEEN : use;
        mayBeCall = control && !acknowledges && answerBytes < WINDOW_BYTES;
        answerBytes = control ? answerBytes : 0;
        return !control;
    }

    private boolean areUpdates(int size) {
        for (int count = 1; count <= UPDATES_MAX && answerBytes >= WINDOW_BYTES; count++) {
            if (is(size, count * UPDATE)) {
                return true;
            }
        }
        return false;
    }

    /** Whether the server's record may as well be its settings as a very short reply of HTTP/1. It is asked before {@link #isAnswer}. */
    boolean isAmbiguous(int size) {
        return serverOpens && askedFirst && isSettings(size - overhead, true);
    }

    /** Takes a record of the server, and returns whether it may be an answer. */
    boolean isAnswer(int size) {
        boolean acknowledges = clientPinged && is(size, PING);
        boolean opens = serverOpens && isSettings(size - overhead, true);
        use = acknowledges ? Use.SEEN : use;
        serverOpens &= !opens;
        serverPinged = !acknowledges && (is(size, PING) || is(size, UPDATE + PING));
        clientPinged &= !acknowledges;
        mayBeCall &= !acknowledges && !opens;
        return !expectsFrames() || !(opens || isControl(size));
    }

    /** Takes an answer, and returns whether it shows that the client's last record was a call after all. */
    boolean addAnswer(int bytes) {
        boolean wasCall = mayBeCall;
        use = wasCall && use == Use.POSSIBLE ? Use.NO : use;
        mayBeCall = false;
        serverOpens = false;
        answerBytes += bytes;
        return wasCall;
    }
}
