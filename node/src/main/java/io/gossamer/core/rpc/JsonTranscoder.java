package io.gossamer.core.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import com.google.protobuf.WireFormat;
import com.google.protobuf.util.JsonFormat;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.Base64;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Writes a generated proto3 message as JSON in one pass over its wire format, which needs no reflection. It relies on how generated code
 * serializes: known fields in order of number, unknown ones last, and map entries with both their key and their value.
 */
final class JsonTranscoder {
    private static final Map<Descriptor, Field[]> FIELDS = new ConcurrentHashMap<>();

    private static final class Field {
        final FieldDescriptor descriptor;
        final FieldDescriptor.Type type;
        final boolean repeated;
        final boolean map;
        final boolean packed;
        final int tag;
        final byte[] name;
        /** What is printed if the field is not on the wire. Empty if it is then left out. */
        final byte[] absent;

        Field(FieldDescriptor field) {
            descriptor = field;
            type = field.getType();
            repeated = field.isRepeated();
            map = field.isMapField();
            packed = field.isPacked();
            tag = field.getNumber() << 3
                    | (packed
                            ? WireFormat.WIRETYPE_LENGTH_DELIMITED
                            : field.getLiteType().getWireType());
            name = (quoted(field.getJsonName()) + ":").getBytes(UTF_8);
            absent = (map ? "{}" : repeated ? "[]" : field.hasPresence() ? "" : zero(field)).getBytes(UTF_8);
        }

        private static String zero(FieldDescriptor field) {
            return switch (field.getJavaType()) {
                case STRING, BYTE_STRING -> quoted("");
                case LONG -> quoted("0");
                case ENUM -> enumValue(field, 0);
                default -> field.getDefaultValue().toString();
            };
        }
    }

    private final byte[] wire;
    private final CodedInputStream in;
    private final JsonSink out;

    private JsonTranscoder(byte[] wire, JsonSink out) {
        this.wire = wire;
        this.out = out;
        in = CodedInputStream.newInstance(wire);
    }

    static void write(Message message, OutputStream stream) throws IOException {
        JsonSink out = new JsonSink(stream);
        byte[] wire = message.toByteArray();
        new JsonTranscoder(wire, out).message(message.getDescriptorForType(), wire.length);
        out.drain();
    }

    private static Field[] fieldsOf(Descriptor type) {
        return FIELDS.computeIfAbsent(
                type,
                first -> first.getFields().stream()
                        .sorted(Comparator.comparingInt(FieldDescriptor::getNumber))
                        .map(Field::new)
                        .toArray(Field[]::new));
    }

    private void message(Descriptor type, int length) throws IOException {
        int outer = in.pushLimit(length);
        if (!type.getFullName().startsWith("google.protobuf.")) {
            object(fieldsOf(type));
        } else if (type.getName().equals("Timestamp")) {
            Timestamp time = Timestamp.parseFrom(in);
            out.write(quoted(
                    Instant.ofEpochSecond(time.getSeconds(), time.getNanos()).toString()));
        } else {
            // Each of the other well-known types has a form of its own.
            out.write(JsonFormat.printer().omittingInsignificantWhitespace().print(DynamicMessage.parseFrom(type, in)));
        }
        in.popLimit(outer);
    }

    private void object(Field[] fields) throws IOException {
        out.write('{');
        boolean first = true;
        in.readTag();
        for (Field field : fields) {
            boolean present = in.getLastTag() == field.tag;
            if (present || field.absent.length > 0) {
                if (!first) {
                    out.write(',');
                }
                first = false;
                out.write(field.name);
                if (!present) {
                    out.write(field.absent);
                } else if (field.repeated) {
                    elements(field);
                } else {
                    value(field);
                    in.readTag();
                }
            }
        }
        in.skipRawBytes(in.getBytesUntilLimit());
        out.write('}');
    }

    /** Also reads the tag that follows them. */
    private void elements(Field field) throws IOException {
        char separator = field.map ? '{' : '[';
        do {
            out.write(separator);
            separator = ',';
            if (field.map) {
                entry(fieldsOf(field.descriptor.getMessageType()));
            } else if (field.packed) {
                packedValues(field);
            } else {
                value(field);
            }
        } while (in.readTag() == field.tag);
        out.write(field.map ? '}' : ']');
    }

    private void packedValues(Field field) throws IOException {
        int outer = in.pushLimit(in.readRawVarint32());
        value(field);
        while (!in.isAtEnd()) {
            out.write(',');
            value(field);
        }
        in.popLimit(outer);
    }

    private void entry(Field[] keyAndValue) throws IOException {
        in.readRawVarint32();
        in.readTag();
        if (keyAndValue[0].type == FieldDescriptor.Type.STRING) {
            value(keyAndValue[0]);
        } else {
            String key = scalar(keyAndValue[0]);
            out.write(key.startsWith("\"") ? key : quoted(key));
        }
        out.write(':');
        in.readTag();
        value(keyAndValue[1]);
    }

    private void value(Field field) throws IOException {
        if (field.type == FieldDescriptor.Type.STRING) {
            int length = in.readRawVarint32();
            int start = in.getTotalBytesRead();
            in.skipRawBytes(length);
            out.writeString(wire, start, start + length);
        } else if (field.type == FieldDescriptor.Type.MESSAGE) {
            message(field.descriptor.getMessageType(), in.readRawVarint32());
        } else {
            out.write(scalar(field));
        }
    }

    private String scalar(Field field) throws IOException {
        return switch (field.type) {
            case BOOL -> Boolean.toString(in.readBool());
            case INT32 -> Integer.toString(in.readInt32());
            case SINT32 -> Integer.toString(in.readSInt32());
            case SFIXED32 -> Integer.toString(in.readSFixed32());
            case UINT32 -> Integer.toUnsignedString(in.readUInt32());
            case FIXED32 -> Integer.toUnsignedString(in.readFixed32());
            case INT64 -> quoted(Long.toString(in.readInt64()));
            case SINT64 -> quoted(Long.toString(in.readSInt64()));
            case SFIXED64 -> quoted(Long.toString(in.readSFixed64()));
            case UINT64 -> quoted(Long.toUnsignedString(in.readUInt64()));
            case FIXED64 -> quoted(Long.toUnsignedString(in.readFixed64()));
            case FLOAT -> floating(in.readFloat());
            case DOUBLE -> floating(in.readDouble());
            case ENUM -> enumValue(field.descriptor, in.readEnum());
            case BYTES -> quoted(Base64.getEncoder().encodeToString(in.readByteArray()));
            case STRING, MESSAGE, GROUP ->
                throw new IllegalArgumentException(field.descriptor.getFullName() + " is not a scalar");
        };
    }

    private static String floating(Number value) {
        return Double.isFinite(value.doubleValue()) ? value.toString() : quoted(value.toString());
    }

    private static String enumValue(FieldDescriptor field, int number) {
        EnumValueDescriptor known = field.getEnumType().findValueByNumber(number);
        return known == null ? Integer.toString(number) : quoted(known.getName());
    }

    private static String quoted(String plain) {
        return '"' + plain + '"';
    }
}
