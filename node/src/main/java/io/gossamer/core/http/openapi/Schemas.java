package io.gossamer.core.http.openapi;

import static io.gossamer.core.http.openapi.JsonTree.object;
import static io.gossamer.core.http.openapi.JsonTree.put;

import com.google.gson.JsonObject;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** JSON Schemas of messages as {@link io.gossamer.core.rpc.MeshJson} prints them. Collects each type that is referred to. */
final class Schemas {
    private final ProtoComments comments;
    private final Map<String, JsonObject> named = new TreeMap<>();
    private final Set<Descriptor> sentByClients = new HashSet<>();

    Schemas(ProtoComments comments) {
        this.comments = comments;
    }

    /** The schema of a request body. It requires no field, even if replies share the type. */
    JsonObject request(Descriptor type) {
        JsonObject schema = message(type);
        makeOptional(type);
        return schema;
    }

    private void makeOptional(Descriptor type) {
        if (!sentByClients.add(type)) {
            return;
        }
        JsonObject schema = named.get(name(type));
        if (schema != null) {
            schema.remove("required");
        }
        type.getFields().stream()
                .filter(field -> field.getJavaType() == FieldDescriptor.JavaType.MESSAGE)
                .forEach(field -> makeOptional(field.getMessageType()));
    }

    JsonObject message(Descriptor type) {
        if (type.getFile().getPackage().equals("google.protobuf")) {
            return wellKnown(type);
        }
        if (!named.containsKey(name(type))) {
            JsonObject properties = new JsonObject();
            JsonObject schema = object("type", "object", "description", comments.of(type), "properties", properties);
            named.put(name(type), schema);
            List<String> required = new ArrayList<>();
            for (FieldDescriptor field : type.getFields()) {
                properties.add(field.getJsonName(), put(field(field), "description", comments.of(field)));
                if (!field.hasPresence()) {
                    required.add(field.getJsonName());
                }
            }
            if (!required.isEmpty()) {
                put(schema, "required", required);
            }
        }
        return reference(name(type));
    }

    private JsonObject wellKnown(Descriptor type) {
        return switch (type.getName()) {
            case "Timestamp" -> object("type", "string", "format", "date-time");
            case "Duration" -> object("type", "string", "pattern", "^-?\\d+(\\.\\d{1,9})?s$");
            case "FieldMask" -> object("type", "string");
            case "Empty", "Struct", "Any" -> object("type", "object");
            case "Value", "ListValue" -> object();
            default -> single(type.getFields().get(0)); // a wrapper
        };
    }

    JsonObject field(FieldDescriptor field) {
        if (field.isMapField()) {
            return object(
                    "type",
                    "object",
                    "additionalProperties",
                    single(field.getMessageType().findFieldByName("value")));
        }
        return field.isRepeated() ? object("type", "array", "items", single(field)) : single(field);
    }

    private JsonObject single(FieldDescriptor field) {
        return switch (field.getType()) {
            case STRING -> object("type", "string");
            case BOOL -> object("type", "boolean");
            case BYTES -> object("type", "string", "contentEncoding", "base64");
            case INT32, SINT32, SFIXED32 -> object("type", "integer", "format", "int32");
            case UINT32, FIXED32 -> object("type", "integer", "format", "int64", "minimum", 0);
            case INT64, SINT64, SFIXED64 -> object("type", "string", "format", "int64", "pattern", "^-?\\d+$");
            case UINT64, FIXED64 -> object("type", "string", "format", "uint64", "pattern", "^\\d+$");
            case DOUBLE, FLOAT -> object("type", List.of("number", "string"), "pattern", "^(NaN|-?Infinity)$");
            case ENUM -> enumeration(field.getEnumType());
            case MESSAGE, GROUP -> message(field.getMessageType());
        };
    }

    private JsonObject enumeration(EnumDescriptor type) {
        List<String> values =
                type.getValues().stream().map(EnumValueDescriptor::getName).toList();
        named.put(name(type), object("type", "string", "description", comments.of(type), "enum", values));
        return reference(name(type));
    }

    /** Adds a schema that is not a message. */
    JsonObject define(String name, JsonObject schema) {
        named.put(name, schema);
        return reference(name);
    }

    JsonObject all() {
        JsonObject all = new JsonObject();
        named.forEach(all::add);
        return all;
    }

    private static JsonObject reference(String name) {
        return object("$ref", "#/components/schemas/" + name);
    }

    private static String name(GenericDescriptor type) {
        return type.getFullName().replaceFirst("^gossamer\\.v1\\.", "");
    }
}
