package io.gossamer.calls.protocol;

import io.gossamer.proto.CallFailures;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Follows a TLS handshake, and keeps its tickets, closing alerts and the control frames of HTTP/2 from passing for calls (RFC 5246, RFC 8446). */
final class Tls implements Recogniser {
    private static final int HEADER = 5;
    private static final int CHANGE_CIPHER = 20;
    private static final int ALERT = 21;
    private static final int HANDSHAKE = 22;
    private static final int DATA = 23;
    private static final int RECORD_MAX = 16_384 + 2_048;

    /** The sizes of TLS 1.3's encrypted records: an alert, and Finished with SHA-256 or SHA-384. */
    private static final int ENCRYPTED_ALERT = 19;

    private static final int FINISHED_SHORT = 53;
    private static final int FINISHED_LONG = 69;

    private static final int ALPN = 16;

    private static final int TICKET_MIN = 50;
    private static final int TICKET_MAX = 4_096;

    private static final Map<Integer, String> ALERTS = Map.ofEntries(
            Map.entry(40, "handshake failure"),
            Map.entry(42, "bad certificate"),
            Map.entry(43, "unsupported certificate"),
            Map.entry(44, "certificate revoked"),
            Map.entry(45, "certificate expired"),
            Map.entry(46, "certificate unknown"),
            Map.entry(48, "unknown certificate authority"),
            Map.entry(49, "access denied"),
            Map.entry(70, "protocol version"),
            Map.entry(71, "insufficient security"),
            Map.entry(80, "internal error"),
            Map.entry(112, "unrecognized name"),
            Map.entry(116, "certificate required"),
            Map.entry(120, "no application protocol"));

    private enum Stage {
        HELLO,
        SERVER_HELLO,
        /** The client has finished a handshake of TLS 1.3, after which servers send tickets. */
        TICKETS,
        OPEN
    }

    private final ControlRecords control = new ControlRecords();
    private Stage stage;
    private int firstRecord;

    private Tls(Stage stage) {
        this.stage = stage;
    }

    static @Nullable Recogniser detect(Segment data, boolean fromClient, boolean opening) {
        if (!fromClient || !isRecord(data, 0)) {
            return null;
        }
        if (data.u8(0) == HANDSHAKE && data.u8(HEADER) == 1 && data.u8(HEADER + 1) <= 0) {
            return new Tls(Stage.HELLO);
        }
        boolean whole = end(data, 0) == data.length() || isRecord(data, end(data, 0));
        return !opening && whole && (data.u8(0) == DATA || data.u8(0) == ALERT) ? new Tls(Stage.OPEN) : null;
    }

    private static boolean isRecord(Segment data, int at) {
        int type = data.u8(at);
        return type >= CHANGE_CIPHER
                && type <= DATA
                && data.u8(at + 1) == 3
                && data.u8(at + 2) <= 4
                && size(data, at) > 0
                && size(data, at) <= RECORD_MAX;
    }

    private static int size(Segment data, int record) {
        return data.u16(record + 3);
    }

    private static int end(Segment data, int record) {
        return record + HEADER + size(data, record);
    }

    @Override
    public String protocol() {
        return "tls";
    }

    @Override
    public boolean isOpaque() {
        return true;
    }

    @Override
    public boolean isInHandshake() {
        return stage == Stage.HELLO || stage == Stage.SERVER_HELLO;
    }

    @Override
    public boolean isNoise(Segment data) {
        return !isInHandshake()
                && isRecord(data, 0)
                && (isAlert(data, 0) || (data.u8(0) == DATA && control.isAcknowledgement(size(data, 0))))
                && end(data, 0) == data.length()
                && !isPlainFatalAlert(data);
    }

    /** Only a handshake has them. In TLS 1.2, a server can send one after the client's last flight. */
    private static boolean isPlainFatalAlert(Segment data) {
        return isRecord(data, 0)
                && data.u8(0) == ALERT
                && size(data, 0) == 2
                && data.u8(HEADER) == 2
                && data.length() == HEADER + 2;
    }

    private static boolean isAlert(Segment data, int record) {
        return data.u8(record) == ALERT || (data.u8(record) == DATA && size(data, record) == ENCRYPTED_ALERT);
    }

    @Override
    public void onRequest(Segment data, Turn turn) {
        if (stage == Stage.HELLO) {
            turn.setCalls(0);
            readHello(data, turn);
        } else if (stage == Stage.SERVER_HELLO) {
            readLastFlight(data, turn);
        } else if (isPlainFatalAlert(data)) {
            turn.expectNoReply();
        } else if (isRecord(data, 0) && data.u8(0) == DATA) {
            if (hasRequest(data, 0)) {
                turn.setCalls(1);
            } else {
                turn.expectNoReply();
            }
        }
    }

    private boolean hasRequest(Segment data, int start) {
        boolean asks = false;
        int at = start;
        for (; isRecord(data, at); at = end(data, at)) {
            asks |= data.u8(at) == DATA && !isAlert(data, at) && control.isRequest(size(data, at));
        }
        return asks || (at < data.length() && control.isRequest(RECORD_MAX));
    }

    private void readLastFlight(Segment data, Turn turn) {
        turn.setCalls(0);
        for (int at = 0; isRecord(data, at); at = end(data, at)) {
            int type = data.u8(at);
            if (!isInHandshake()) {
                turn.setCalls(hasRequest(data, at) ? 1 : 0);
                return;
            } else if (isAlert(data, at)) {
                fail("the client", data, at, turn);
                return;
            } else if (type == HANDSHAKE && data.u8(at + HEADER) == 1) {
                return; // a second hello, which the server has asked for
            } else if (type == HANDSHAKE) {
                stage = Stage.OPEN;
                control.open(ControlRecords.OLD_OVERHEAD);
            } else if (type == DATA) {
                stage = Stage.TICKETS;
                control.open(ControlRecords.OVERHEAD);
                if (size(data, at) != FINISHED_SHORT && size(data, at) != FINISHED_LONG) {
                    break; // the client's certificate
                }
            }
        }
    }

    @Override
    public void onReply(Segment data, Turn turn) {
        if (isPlainFatalAlert(data)) {
            fail("the server", data, 0, turn);
        } else if (stage == Stage.HELLO && !isRecord(data, 0) && data.captured() >= HEADER) {
            stage = Stage.OPEN;
            turn.fail(CallFailures.Kind.HANDSHAKE, "not TLS", () -> "the server does not speak TLS");
        } else if (stage == Stage.HELLO) {
            stage = Stage.SERVER_HELLO;
        } else if (!isInHandshake()) {
            readRecords(data, turn);
        }
    }

    /** OpenSSL sends two tickets of one size. A single small record may be a ticket or the answer. */
    private void readRecords(Segment data, Turn turn) {
        boolean answers = false;
        boolean doubtful = false;
        boolean ambiguous = false;
        int at = 0;
        for (; isRecord(data, at) && !answers; at = end(data, at)) {
            int size = size(data, at);
            ambiguous |= control.isAmbiguous(size);
            if (data.u8(at) != DATA || isAlert(data, at) || !control.isAnswer(size)) {
                answers = data.u8(at) != DATA;
                continue;
            }
            boolean small = stage == Stage.TICKETS && size >= TICKET_MIN && size <= TICKET_MAX;
            doubtful = small && firstRecord == 0;
            answers = !doubtful && !(small && size == firstRecord);
            firstRecord = size;
            stage = doubtful ? stage : Stage.OPEN;
        }
        // The header of a second ticket may lie beyond the captured bytes.
        if (doubtful && data.length() - at == HEADER + firstRecord) {
            stage = Stage.OPEN;
            turn.keepWaiting();
        } else if (answers || at < data.length()) {
            stage = Stage.OPEN;
            if (control.addAnswer(data.length()) && (at == 0 || data.u8(0) == DATA)) {
                turn.setCalls(1);
            }
        } else if (doubtful || ambiguous) {
            turn.doubtAnswer(ambiguous ? 0 : firstRecord);
        } else {
            turn.keepWaiting();
        }
    }

    private void fail(String sender, Segment data, int record, Turn turn) {
        stage = Stage.OPEN;
        int number = data.u8(record) == ALERT && size(data, record) == 2 ? data.u8(record + HEADER + 1) : -1;
        String reason = number < 0 ? "" : ALERTS.getOrDefault(number, "alert " + number);
        turn.fail(
                CallFailures.Kind.HANDSHAKE,
                reason.isEmpty() ? "alert" : reason,
                () -> sender + " ends the TLS handshake" + (reason.isEmpty() ? "" : ": " + reason));
    }

    private void readHello(Segment hello, Turn turn) {
        if (!hello.isFirst()) {
            return;
        }
        // After the version and the random bytes come the session, the ciphers and the compression methods.
        int at = HEADER + 4 + 2 + 32;
        at += 1 + hello.u8(at);
        at += 2 + hello.u16(at);
        at += 1 + hello.u8(at) + 2;
        boolean offersHttp2 = false;
        for (; hello.u16(at) >= 0 && hello.u16(at + 2) >= 0; at += 4 + hello.u16(at + 2)) {
            int length = hello.u16(at + 7);
            if (hello.u16(at) == 0 && length > 0 && at + 9 + length <= hello.captured()) {
                turn.setServerName(hello.text(at + 9, at + 9 + length));
            }
            offersHttp2 |= hello.u16(at) == ALPN && hello.contains("\2h2", at + 4, at + 4 + hello.u16(at + 2));
        }
        if (offersHttp2 || at >= end(hello, 0)) {
            control.setOffered(offersHttp2);
        }
    }

    @Override
    public void onGap() {
        stage = Stage.OPEN;
    }
}
