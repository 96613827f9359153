package io.gossamer.notify.template;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.Strictness;

/** Builds JSON trees concisely. */
public final class JsonValues {
    private static final Gson GSON =
            new GsonBuilder().setStrictness(Strictness.STRICT).create();

    private JsonValues() {}

    /** Takes alternating names and values: strings, numbers, booleans, JSON trees, or lists and maps of those. */
    public static JsonObject object(Object... namesAndValues) {
        JsonObject object = new JsonObject();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            object.add((String) namesAndValues[i], of(namesAndValues[i + 1]));
        }
        return object;
    }

    public static JsonElement of(Object value) {
        return value instanceof JsonElement element ? element : GSON.toJsonTree(value);
    }

    public static boolean isValid(String text) {
        try {
            return GSON.fromJson(text, JsonElement.class) != null;
        } catch (JsonParseException invalid) {
            return false;
        }
    }
}
