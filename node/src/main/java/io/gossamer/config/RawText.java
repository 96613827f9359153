package io.gossamer.config;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.gossamer.config.value.RawValue;
import io.gossamer.config.value.RawValue.Mapping;
import io.gossamer.config.value.RawValue.Scalar;
import io.gossamer.config.value.RawValue.Sequence;
import io.gossamer.text.YamlOutput;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;

/** Writes raw values as text that {@link YamlSource} reads back unchanged. */
@NullMarked
final class RawText {

    /** The reader takes every scalar but null as text, so numbers and switches need no quotes. */
    private static final Pattern PLAIN = Pattern.compile("(?!(?i:null)$)[\\w/][\\w./:%+@=-]*(?<!:)");

    private RawText() {}

    /** One setting per line, which keeps diffs short. */
    static String yaml(RawValue root) {
        return root instanceof Mapping mapping && mapping.fields().isEmpty() ? "" : YamlOutput.write(node(root), 2);
    }

    private static Node node(RawValue raw) {
        if (raw instanceof Mapping mapping) {
            return YamlOutput.mapping(mapping.fields().entrySet().stream()
                    .map(field -> new NodeTuple(scalar(field.getKey()), node(field.getValue())))
                    .toList());
        }
        if (raw instanceof Sequence sequence) {
            return YamlOutput.sequence(
                    sequence.items().stream().map(RawText::node).toList());
        }
        return raw instanceof Scalar scalar ? scalar(scalar.text()) : YamlOutput.plain("null");
    }

    private static Node scalar(String text) {
        return PLAIN.matcher(text).matches() ? YamlOutput.plain(text) : YamlOutput.quoted(text);
    }

    static JsonElement json(RawValue raw) {
        if (raw instanceof Mapping mapping) {
            JsonObject object = new JsonObject();
            mapping.fields().forEach((name, value) -> object.add(name, json(value)));
            return object;
        }
        if (raw instanceof Sequence sequence) {
            JsonArray array = new JsonArray();
            sequence.items().forEach(item -> array.add(json(item)));
            return array;
        }
        return raw instanceof Scalar scalar ? new JsonPrimitive(scalar.text()) : JsonNull.INSTANCE;
    }
}
