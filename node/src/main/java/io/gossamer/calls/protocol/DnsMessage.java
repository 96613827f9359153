package io.gossamer.calls.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A query or a reply with one question (RFC 1035).
 *
 * @param name in lower case; empty unless it is a plain host name
 * @param question tells the questions with one id apart
 * @param addresses those among the answers, of 4 or 16 bytes, as far as they were captured
 */
public record DnsMessage(
        int id, boolean isReply, int status, String name, int question, boolean hasAnswers, List<byte[]> addresses) {
    public static final int NO_ERROR = 0;

    private static final int HEADER = 12;
    private static final int LABEL_MAX = 63;
    private static final int NAME_MAX = 253;
    private static final int POINTER = 0xc0;
    private static final int TYPE_A = 1;
    private static final int TYPE_AAAA = 28;
    private static final List<String> STATUSES =
            List.of("NOERROR", "FORMERR", "SERVFAIL", "NXDOMAIN", "NOTIMP", "REFUSED");

    public static Optional<DnsMessage> parse(Segment data) {
        int flags = data.u16(2);
        boolean standardQuery = (flags >> 11 & 0xf) == 0;
        if (flags < 0 || !standardQuery || data.u16(4) != 1) {
            return Optional.empty();
        }
        StringBuilder name = new StringBuilder();
        int at = HEADER;
        for (int length = data.u8(at); length != 0; length = data.u8(at)) {
            if (length < 0 || length > LABEL_MAX || name.length() > NAME_MAX) {
                return Optional.empty();
            }
            name.append(name.isEmpty() ? "" : ".");
            for (int i = 1; i <= length; i++) {
                name.append(Character.toLowerCase((char) data.u8(at + i)));
            }
            at += 1 + length;
        }
        int type = data.u16(at + 1);
        if (data.u16(at + 3) != 1) {
            return Optional.empty();
        }
        String text = name.toString();
        boolean reply = flags >> 15 == 1;
        return Optional.of(new DnsMessage(
                data.u16(0),
                reply,
                flags & 0xf,
                isHostName(text) ? text : "",
                31 * text.hashCode() + type,
                data.u16(6) > 0,
                reply ? addresses(data, at + 5) : List.of()));
    }

    private static List<byte[]> addresses(Segment data, int start) {
        List<byte[]> addresses = new ArrayList<>();
        int at = start;
        for (int answer = data.u16(6); answer > 0 && at < data.captured(); answer--) {
            while (data.u8(at) > 0 && data.u8(at) < POINTER) {
                at += 1 + data.u8(at);
            }
            at += data.u8(at) >= POINTER ? 2 : 1;
            int type = data.u16(at);
            int length = data.u16(at + 8);
            at += 10;
            if (length < 0 || at + length > data.captured()) {
                break;
            }
            if ((type == TYPE_A && length == 4) || (type == TYPE_AAAA && length == 16)) {
                byte[] address = new byte[length];
                for (int i = 0; i < length; i++) {
                    address[i] = (byte) data.u8(at + i);
                }
                addresses.add(address);
            }
            at += length;
        }
        return addresses;
    }

    /** Whether it holds nothing but what the name of a server may. */
    public static boolean isHostName(String name) {
        return !name.isEmpty()
                && name.length() <= NAME_MAX
                && name.chars()
                        .allMatch(c -> (c < 128 && Character.isLetterOrDigit(c)) || c == '.' || c == '-' || c == '_');
    }

    public String statusName() {
        return status < STATUSES.size() ? STATUSES.get(status) : "RCODE" + status;
    }
}
