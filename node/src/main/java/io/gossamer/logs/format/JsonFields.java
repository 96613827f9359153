package io.gossamer.logs.format;

import io.gossamer.text.Surrogates;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/** Flattens a JSON object. */
public final class JsonFields {
    /** Python writes NaN, and JSON from a template has raw tabs and stray commas. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
            .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
            .build();

    private final int fieldsMax;

    /** @param fieldsMax nested fields beyond this number are dropped, and others beyond twice this number */
    public JsonFields(int fieldsMax) {
        this.fieldsMax = fieldsMax;
    }

    /** The values of a JSON object under dotted names, or null if the text is not one. */
    public @Nullable Map<String, String> flatten(String text) {
        Map<String, String> fields = new LinkedHashMap<>();
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), text)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                return null;
            }
            readObject(parser, "", fields, 0);
            return parser.nextToken() == null ? fields : null;
        } catch (JacksonException notJson) {
            return null;
        }
    }

    private void readObject(JsonParser parser, String prefix, Map<String, String> fields, int depth) {
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            readValue(parser, prefix.isEmpty() ? name : prefix + name, fields, depth);
        }
    }

    private void readValue(JsonParser parser, String name, Map<String, String> fields, int depth) {
        if (depth > 16) {
            throw new StreamReadException(parser, "nested too deeply");
        } else if (parser.currentToken() == JsonToken.START_OBJECT) {
            readObject(parser, name + ".", fields, depth + 1);
        } else if (parser.currentToken() == JsonToken.START_ARRAY) {
            for (int index = 0; parser.nextToken() != JsonToken.END_ARRAY; index++) {
                readValue(parser, name + "." + index, fields, depth + 1);
            }
        } else if (parser.currentToken() != JsonToken.VALUE_NULL
                && (fields.size() < fieldsMax || (depth == 0 && fields.size() < 2 * fieldsMax))) {
            fields.put(Surrogates.repair(name), Surrogates.repair(parser.getString()));
        }
    }
}
