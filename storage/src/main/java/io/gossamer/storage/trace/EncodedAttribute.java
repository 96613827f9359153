package io.gossamer.storage.trace;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import io.gossamer.storage.trace.internal.KeyValues;
import io.gossamer.wire.internal.ByteSink;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An attribute as the store writes it, with its hashes. Spans that repeat an attribute share one instance, so it is prepared once. Thread-safe. */
public final class EncodedAttribute {
    static final int KEY_TAG = KeyValue.KEY_FIELD_NUMBER << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
    static final int VALUE_TAG = KeyValue.VALUE_FIELD_NUMBER << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
    static final int STRING_TAG = AnyValue.STRING_VALUE_FIELD_NUMBER << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;

    private static final int INT_TAG = AnyValue.INT_VALUE_FIELD_NUMBER << 3 | WireFormat.WIRETYPE_VARINT;
    private static final int CACHED_BYTES_MAX = 256;
    /** Threads share this without a lock: a race only costs encoding an attribute again. */
    private static final @Nullable EncodedAttribute[] CACHE = new EncodedAttribute[1024];

    /** The serialized {@link KeyValue}. */
    final byte[] bytes;

    final long hash;
    final long keyHash;
    final long term;
    /** See {@link AttributeKey}. */
    final int roles;

    private final boolean integer;
    private final String key;
    private final String text;
    /** Null for a plain string or an integer, whose key and text say everything. */
    private final @Nullable KeyValue message;

    private @Nullable Object mark;

    /** @param number the value if it is an {@code integer} without a message */
    private EncodedAttribute(String key, String text, @Nullable KeyValue message, boolean integer, long number) {
        AttributeKey prepared = AttributeKey.of(key);
        byte[] textBytes = text.getBytes(UTF_8);
        this.key = prepared.text;
        this.text = text;
        this.message = message;
        this.integer = integer;
        if (message != null && !KeyValues.isPlainString(message)) {
            bytes = message.toByteArray();
        } else {
            bytes = integer ? encode(prepared.bytes, number) : encode(prepared.bytes, textBytes);
        }
        hash = Hashes.of(bytes);
        roles = prepared.roles;
        keyHash = prepared.hash;
        term = Hashes.attributeTerm(keyHash, textBytes);
    }

    public static EncodedAttribute of(String key, String value) {
        return key.isEmpty() ? of(Attributes.of(key, value)) : new EncodedAttribute(key, value, null, false, 0);
    }

    public static EncodedAttribute of(String key, long value) {
        return key.isEmpty()
                ? of(Attributes.of(key, value))
                : new EncodedAttribute(key, Long.toString(value), null, true, value);
    }

    public static EncodedAttribute of(KeyValue attribute) {
        int slot = Attributes.quickHash(attribute) & CACHE.length - 1;
        EncodedAttribute encoded = CACHE[slot];
        if (encoded == null || !KeyValues.same(attribute, encoded.message)) {
            encoded = new EncodedAttribute(
                    attribute.getKey(), Attributes.text(attribute.getValue()), attribute, false, 0);
            if (encoded.bytes.length <= CACHED_BYTES_MAX) {
                CACHE[slot] = encoded;
            }
        }
        return encoded;
    }

    public static EncodedAttribute[] of(List<KeyValue> attributes) {
        EncodedAttribute[] encoded = new EncodedAttribute[attributes.size()];
        Arrays.setAll(encoded, i -> of(attributes.get(i)));
        return encoded;
    }

    private static byte[] encode(byte[] key, byte[] text) {
        return upToValue(key, fieldSize(text.length))
                .varint(STRING_TAG)
                .bytes(text)
                .toArray();
    }

    private static byte[] encode(byte[] key, long number) {
        return upToValue(key, 1 + CodedOutputStream.computeInt64SizeNoTag(number))
                .varint(INT_TAG)
                .varint(number)
                .toArray();
    }

    private static ByteSink upToValue(byte[] key, int valueSize) {
        return new ByteSink(fieldSize(key.length) + fieldSize(valueSize))
                .varint(KEY_TAG)
                .bytes(key)
                .varint(VALUE_TAG)
                .varint(valueSize);
    }

    private static int fieldSize(int length) {
        return 1 + CodedOutputStream.computeUInt32SizeNoTag(length) + length;
    }

    public String key() {
        return key;
    }

    /** The text by which the value is shown and searched. */
    public String text() {
        return text;
    }

    public boolean isString() {
        return message == null ? !integer : message.getValue().hasStringValue();
    }

    public boolean isInteger() {
        return message == null ? integer : message.getValue().hasIntValue();
    }

    public KeyValue toMessage() {
        if (message != null) {
            return message;
        }
        return integer ? Attributes.of(key, Long.parseLong(text)) : Attributes.of(key, text);
    }

    /** Notes that the attribute passed the check which the token stands for. Only the latest token is remembered. */
    public void mark(Object token) {
        mark = token;
    }

    public boolean isMarked(Object token) {
        return token.equals(mark);
    }
}
