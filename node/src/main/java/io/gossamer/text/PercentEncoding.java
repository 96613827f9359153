package io.gossamer.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.HexFormat;

/** Percent-encoding as browsers apply it: existing escapes are kept, a stray {@code %} is literal, and {@code +} is not a space. */
public final class PercentEncoding {
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private PercentEncoding() {}

    /** Encodes controls, spaces, non-ASCII characters and those in {@code reserved}. */
    public static String encode(String text, String reserved) {
        StringBuilder out = new StringBuilder();
        for (byte b : text.getBytes(UTF_8)) {
            if (b <= ' ' || b == 0x7f || reserved.indexOf(b) >= 0) {
                HEX.toHexDigits(out.append('%'), b);
            } else {
                out.append((char) b);
            }
        }
        return out.toString();
    }

    public static String decode(String text) {
        return new String(decodeBytes(text), UTF_8);
    }

    static byte[] decodeBytes(String text) {
        byte[] in = text.getBytes(UTF_8);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int i = 0;
        while (i < in.length) {
            if (in[i] == '%'
                    && i + 2 < in.length
                    && HexFormat.isHexDigit(in[i + 1])
                    && HexFormat.isHexDigit(in[i + 2])) {
                out.write(HexFormat.fromHexDigit(in[i + 1]) * 16 + HexFormat.fromHexDigit(in[i + 2]));
                i += 3;
            } else {
                out.write(in[i++]);
            }
        }
        return out.toByteArray();
    }
}
