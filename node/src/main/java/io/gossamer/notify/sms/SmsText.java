package io.gossamer.notify.sms;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A text split into SMS segments (3GPP TS 23.038 and 23.040).
 *
 * @param unicode UCS-2 instead of the GSM 7-bit alphabet
 */
record SmsText(List<String> segments, boolean unicode) {
    private static final char ESCAPE = 0x1b;
    private static final String BASIC =
            "@£$¥èéùìòÇ\nØø\rÅåΔ_ΦΓΛΩΠΨΣΘΞ" + ESCAPE + "ÆæßÉ !\"#¤%&'()*+,-./0123456789:;<=>?"
                    + "¡ABCDEFGHIJKLMNOPQRSTUVWXYZÄÖÑÜ§¿abcdefghijklmnopqrstuvwxyzäöñüà";
    private static final String EXTENDED = "^{}\\[~]|€";
    private static final byte[] EXTENDED_CODES = {0x14, 0x28, 0x29, 0x2f, 0x3c, 0x3d, 0x3e, 0x40, 0x65};

    /** A single arrow in a summary would otherwise force UCS-2 and halve the message. */
    private static final Map<String, String> REPLACEMENTS = Map.of(
            "→", "->", "←", "<-", "↔", "<->", "…", "...", "–", "-", "µ", "u", "×", "x", "`", "'", "≥", ">=", "±",
            "+/-");

    /** Shortens the text to fit. A link at its end is dropped whole. */
    static SmsText of(String original, int segmentsMax) {
        String text = original;
        for (Map.Entry<String, String> replacement : REPLACEMENTS.entrySet()) {
            text = text.replace(replacement.getKey(), replacement.getValue());
        }
        SmsText sms = split(text);
        if (sms.segments.size() > segmentsMax) {
            text = text.replaceFirst("\\shttps?://\\S+$", "");
            sms = split(text);
        }
        for (int end = Math.min(text.length(), 160 * segmentsMax); sms.segments.size() > segmentsMax; ) {
            end = text.offsetByCodePoints(end, -1);
            sms = split(text.substring(0, end) + "...");
        }
        return sms;
    }

    private static SmsText split(String text) {
        boolean unicode = text.chars().anyMatch(c -> c == ESCAPE || (BASIC.indexOf(c) < 0 && EXTENDED.indexOf(c) < 0));
        if (text.codePoints().map(c -> width(c, unicode)).sum() <= (unicode ? 70 : 160)) {
            return new SmsText(List.of(text), unicode);
        }
        List<String> segments = new ArrayList<>();
        StringBuilder segment = new StringBuilder();
        int used = 0;
        for (int c : text.codePoints().toArray()) {
            if (used + width(c, unicode) > (unicode ? 67 : 153)) {
                segments.add(segment.toString());
                segment.setLength(0);
                used = 0;
            }
            segment.appendCodePoint(c);
            used += width(c, unicode);
        }
        segments.add(segment.toString());
        return new SmsText(segments, unicode);
    }

    private static int width(int codePoint, boolean unicode) {
        return !unicode && EXTENDED.indexOf(codePoint) >= 0 ? 2 : Character.charCount(codePoint);
    }

    String text() {
        return String.join("", segments);
    }

    /** One segment as SMPP carries it: septets unpacked, after a concatenation header if there are several. */
    byte[] encode(int index, byte reference) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        if (segments.size() > 1) {
            out.writeBytes(new byte[] {5, 0, 3, reference, (byte) segments.size(), (byte) (index + 1)});
        }
        if (unicode) {
            out.writeBytes(segments.get(index).getBytes(StandardCharsets.UTF_16BE));
        } else {
            segments.get(index)
                    .chars()
                    .forEach(c -> out.writeBytes(
                            EXTENDED.indexOf(c) < 0
                                    ? new byte[] {(byte) BASIC.indexOf(c)}
                                    : new byte[] {ESCAPE, EXTENDED_CODES[EXTENDED.indexOf(c)]}));
        }
        return out.toByteArray();
    }
}
