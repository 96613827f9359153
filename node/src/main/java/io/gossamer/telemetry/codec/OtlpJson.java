package io.gossamer.telemetry.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectWriteContext;

/**
 * OTLP's JSON encoding, which differs from protobuf's standard mapping in its hex ids and numeric enums. The reader also accepts what
 * real senders produce: base64 ids, enum names, snake_case keys, and the field names of early OTLP versions and Tempo.
 */
public final class OtlpJson {
    private static final Set<String> ID_FIELDS = Set.of("trace_id", "span_id", "parent_span_id");
    private static final Map<String, List<String>> FORMER_NAMES = Map.of(
            "resource_spans", List.of("batches"),
            "scope", List.of("instrumentationLibrary", "instrumentation_library"),
            "scope_spans", List.of("instrumentationLibrarySpans", "instrumentation_library_spans"),
            "scope_logs", List.of("instrumentationLibraryLogs", "instrumentation_library_logs"),
            "scope_metrics", List.of("instrumentationLibraryMetrics", "instrumentation_library_metrics"));
    private static final Map<Descriptor, Map<String, FieldDescriptor>> FIELDS = new ConcurrentHashMap<>();

    private OtlpJson() {}

    /** Merges a request body into a builder. */
    public static void read(byte[] body, Message.Builder into) throws IOException {
        Json.read(new ByteArrayInputStream(body), in -> {
            DecodeBudget budget = new DecodeBudget();
            while (in.nextToken() != null) {
                readMessage(in, into, budget, 0);
            }
        });
    }

    static void readMessage(JsonParser in, Message.Builder into, DecodeBudget budget, int depth) throws IOException {
        Json.expect(in, JsonToken.START_OBJECT);
        DecodeBudget.checkDepth(depth);
        budget.spend(1);
        Map<String, FieldDescriptor> fields = fields(into.getDescriptorForType());
        for (String name = Json.nextField(in); name != null; name = Json.nextField(in)) {
            FieldDescriptor field = fields.get(name);
            if (field == null) {
                in.skipChildren();
            } else if (field.isRepeated()) {
                Json.expect(in, JsonToken.START_ARRAY);
                while (Json.nextElement(in)) {
                    budget.spend(field.getJavaType() == FieldDescriptor.JavaType.MESSAGE ? 0 : 1);
                    into.addRepeatedField(field, readValue(in, into, field, budget, depth));
                }
            } else {
                into.setField(field, readValue(in, into, field, budget, depth));
            }
        }
    }

    static Map<String, FieldDescriptor> fields(Descriptor type) {
        return FIELDS.computeIfAbsent(type, key -> {
            Map<String, FieldDescriptor> fields = new HashMap<>();
            for (FieldDescriptor field : key.getFields()) {
                fields.put(field.getName(), field);
                fields.put(field.getJsonName(), field);
                FORMER_NAMES.getOrDefault(field.getName(), List.of()).forEach(name -> fields.put(name, field));
            }
            return fields;
        });
    }

    private static Object readValue(
            JsonParser in, Message.Builder parent, FieldDescriptor field, DecodeBudget budget, int depth)
            throws IOException {
        try {
            return switch (field.getJavaType()) {
                case MESSAGE -> {
                    Message.Builder child = parent.newBuilderForField(field);
                    readMessage(in, child, budget, depth + 1);
                    yield child.build();
                }
                case STRING -> Json.text(in);
                case BOOLEAN -> Json.bool(in);
                case INT -> (int) Json.integer(in);
                case LONG -> Json.integer(in);
                case FLOAT -> Float.parseFloat(Json.text(in));
                case DOUBLE -> Double.parseDouble(Json.text(in));
                case BYTE_STRING ->
                    ID_FIELDS.contains(field.getName()) ? Json.id(in) : ByteString.copyFrom(Json.base64(Json.text(in)));
                case ENUM -> readEnum(in, field);
            };
        } catch (IllegalArgumentException e) {
            throw Json.error(in, "invalid " + field.getType().name().toLowerCase(Locale.ROOT) + " value");
        }
    }

    private static Object readEnum(JsonParser in, FieldDescriptor field) throws IOException {
        String text = Json.text(in);
        if (in.currentToken().isNumeric() || !text.isEmpty() && Character.isDigit(text.charAt(0))) {
            return field.getEnumType().findValueByNumberCreatingIfUnknown((int) Json.integer(in));
        }
        String suffix = "_" + text.toUpperCase(Locale.ROOT);
        for (EnumValueDescriptor value : field.getEnumType().getValues()) {
            if (value.getName().equals(text) || value.getName().endsWith(suffix)) {
                return value;
            }
        }
        return field.getDefaultValue();
    }

    public static byte[] write(Message message) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator out = Json.FACTORY.createGenerator(ObjectWriteContext.empty(), bytes)) {
            writeMessage(out, message);
        }
        return bytes.toByteArray();
    }

    private static void writeMessage(JsonGenerator out, Message message) {
        out.writeStartObject();
        for (Map.Entry<FieldDescriptor, Object> entry : message.getAllFields().entrySet()) {
            FieldDescriptor field = entry.getKey();
            out.writeName(field.getJsonName());
            if (field.isRepeated()) {
                out.writeStartArray();
                for (Object element : (List<?>) entry.getValue()) {
                    writeValue(out, field, element);
                }
                out.writeEndArray();
            } else {
                writeValue(out, field, entry.getValue());
            }
        }
        out.writeEndObject();
    }

    private static void writeValue(JsonGenerator out, FieldDescriptor field, Object value) {
        switch (field.getType()) {
            case MESSAGE, GROUP -> writeMessage(out, (Message) value);
            case STRING, INT64, SINT64, SFIXED64 -> out.writeString(value.toString());
            case UINT64, FIXED64 -> out.writeString(Long.toUnsignedString((Long) value));
            case INT32, SINT32, SFIXED32 -> out.writeNumber((Integer) value);
            case UINT32, FIXED32 -> out.writeNumber(Integer.toUnsignedLong((Integer) value));
            case FLOAT, DOUBLE -> out.writeNumber(((Number) value).doubleValue());
            case BOOL -> out.writeBoolean((Boolean) value);
            case ENUM -> out.writeNumber(((EnumValueDescriptor) value).getNumber());
            case BYTES -> {
                byte[] bytes = ((ByteString) value).toByteArray();
                out.writeString(
                        ID_FIELDS.contains(field.getName())
                                ? HexFormat.of().formatHex(bytes)
                                : Base64.getEncoder().encodeToString(bytes));
            }
        }
    }
}
