package io.gossamer.core.http.openapi;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.Collection;

/** Short forms for building JSON. */
final class JsonTree {
    private JsonTree() {}

    /** An object from alternating names and values. Empty strings are left out. */
    static JsonObject object(Object... namesAndValues) {
        return put(new JsonObject(), namesAndValues);
    }

    static JsonObject put(JsonObject object, Object... namesAndValues) {
        for (int i = 0; i < namesAndValues.length; i += 2) {
            if (!namesAndValues[i + 1].equals("")) {
                object.add((String) namesAndValues[i], element(namesAndValues[i + 1]));
            }
        }
        return object;
    }

    private static JsonElement element(Object value) {
        if (value instanceof JsonElement element) {
            return element;
        }
        if (value instanceof Collection<?> values) {
            JsonArray array = new JsonArray();
            values.forEach(each -> array.add(element(each)));
            return array;
        }
        if (value instanceof Number number) {
            return new JsonPrimitive(number);
        }
        return value instanceof Boolean flag ? new JsonPrimitive(flag) : new JsonPrimitive((String) value);
    }
}
