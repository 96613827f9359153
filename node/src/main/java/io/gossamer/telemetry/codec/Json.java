package io.gossamer.telemetry.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/** What the JSON codecs share: the parser's limits and lenient scalars. */
public final class Json {
    static final JsonFactory FACTORY = JsonFactory.builder()
            // Python writes NaN and Infinity without quotes.
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(3 * DecodeBudget.DEPTH_MAX)
                    .maxStringLength(64 << 20)
                    .build())
            .build();

    /** Stands for an id that cannot be read. It is too long for any id, so cleaning rejects that one record and not the batch. */
    static final ByteString INVALID_ID = ByteString.copyFromUtf8("not a hexadecimal id");

    private Json() {}

    /** Takes what it needs from a parser. */
    public interface Reader {
        void read(JsonParser in) throws IOException;
    }

    /** Runs a reader on a text. Malformed JSON is an IOException that says in one line what is wrong, and where. */
    public static void read(InputStream text, Reader reader) throws IOException {
        try (JsonParser in = parser(text)) {
            reader.read(in);
        } catch (JacksonIOException unreadable) {
            throw unreadable.getCause();
        } catch (JacksonException malformed) {
            TokenStreamLocation at = malformed.getLocation();
            String position = at == null || at.getLineNr() < 1
                    ? ""
                    : "line " + at.getLineNr() + ", column " + at.getColumnNr() + ": ";
            throw new IOException(
                    position
                            + malformed
                                    .getOriginalMessage()
                                    .replaceFirst(" \\((start marker|for \\w+ starting) at .*", ""),
                    malformed);
        }
    }

    /** Returns a parser that honours a byte order mark and replaces invalid UTF-8. */
    private static JsonParser parser(InputStream in) throws IOException {
        InputStream input = in.markSupported() ? in : new BufferedInputStream(in);
        input.mark(3);
        String head = HexFormat.of().formatHex(input.readNBytes(3));
        if (!head.equals("efbbbf")) {
            input.reset();
        }
        return FACTORY.createParser(
                ObjectReadContext.empty(),
                new InputStreamReader(
                        input, head.startsWith("fffe") || head.startsWith("feff") ? StandardCharsets.UTF_16 : UTF_8));
    }

    public static void expect(JsonParser in, JsonToken token) {
        if (in.currentToken() != token) {
            throw error(in, token == JsonToken.START_ARRAY ? "expected an array" : "expected an object");
        }
    }

    /** Moves to the value of an object's next non-null field and returns its name, or null at the object's end. */
    public static @Nullable String nextField(JsonParser in) {
        String name = in.nextName();
        while (name != null && in.nextToken() == JsonToken.VALUE_NULL) {
            name = in.nextName();
        }
        return name;
    }

    /** Moves to an array's next non-null element; false at the array's end. */
    public static boolean nextElement(JsonParser in) {
        JsonToken token = in.nextToken();
        while (token == JsonToken.VALUE_NULL) {
            token = in.nextToken();
        }
        return token != JsonToken.END_ARRAY;
    }

    public static String text(JsonParser in) {
        if (!in.currentToken().isScalarValue()) {
            throw error(in, "expected a string or number");
        }
        return in.getString();
    }

    static boolean bool(JsonParser in) {
        return switch (text(in)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw error(in, "expected true or false");
        };
    }

    /** Reads a signed or unsigned 64-bit integer from a number or string, also in exponent form, without passing through a double. */
    public static long integer(JsonParser in) {
        String text = text(in);
        try {
            if (text.length() <= 40) {
                BigDecimal number = new BigDecimal(text);
                if (number.scale() > -20
                        && number.scale() < 40
                        && number.toBigInteger().bitLength() <= (number.signum() < 0 ? 63 : 64)) {
                    return number.longValue();
                }
            }
        } catch (NumberFormatException e) {
            throw error(in, "expected an integer");
        }
        throw error(in, "the number does not fit in 64 bits");
    }

    /** Reads an id in hex, with or without leading zeros, or in padded base64. */
    static ByteString id(JsonParser in) {
        String text = text(in);
        try {
            return UnsafeByteOperations.unsafeWrap(
                    text.endsWith("=")
                            ? base64(text)
                            : HexFormat.of().parseHex(text.length() % 2 == 0 ? text : "0" + text));
        } catch (IllegalArgumentException e) {
            return INVALID_ID;
        }
    }

    static byte[] base64(String text) {
        return Base64.getDecoder().decode(text.replace('-', '+').replace('_', '/'));
    }

    public static StreamReadException error(JsonParser in, String problem) {
        String path = in.streamReadContext().pathAsPointer().toString();
        return new StreamReadException(in, path.isEmpty() ? problem : problem + " at " + path);
    }
}
