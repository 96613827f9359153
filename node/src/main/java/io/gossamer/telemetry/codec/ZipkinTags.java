package io.gossamer.telemetry.codec;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.gossamer.storage.trace.Attributes;
import io.opentelemetry.proto.common.v1.AnyValue;

/** Attribute values as the text of Zipkin tags. Arrays and maps become JSON, as OpenTelemetry specifies for protocols without them. */
final class ZipkinTags {
    private ZipkinTags() {}

    static String text(AnyValue value) {
        return value.hasArrayValue() || value.hasKvlistValue() ? json(value).toString() : Attributes.text(value);
    }

    private static JsonElement json(AnyValue value) {
        if (value.hasArrayValue()) {
            JsonArray array = new JsonArray();
            value.getArrayValue().getValuesList().forEach(element -> array.add(json(element)));
            return array;
        }
        if (value.hasKvlistValue()) {
            JsonObject object = new JsonObject();
            value.getKvlistValue().getValuesList().forEach(entry -> object.add(entry.getKey(), json(entry.getValue())));
            return object;
        }
        if (value.hasDoubleValue() && Double.isFinite(value.getDoubleValue())) {
            return new JsonPrimitive(value.getDoubleValue());
        }
        return switch (value.getValueCase()) {
            case BOOL_VALUE -> new JsonPrimitive(value.getBoolValue());
            case INT_VALUE -> new JsonPrimitive(value.getIntValue());
            case VALUE_NOT_SET -> JsonNull.INSTANCE;
            default -> new JsonPrimitive(Attributes.text(value));
        };
    }
}
