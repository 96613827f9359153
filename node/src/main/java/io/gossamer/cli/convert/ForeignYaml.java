package io.gossamer.cli.convert;

import io.gossamer.config.value.RawValue;
import io.gossamer.config.value.RawValue.Mapping;
import io.gossamer.config.value.RawValue.Place;
import io.gossamer.text.TextFiles;
import io.gossamer.text.YamlInput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/** Reads YAML as Prometheus and Kubernetes allow it: with several documents, anchors and merge keys. Keys without a value are left out. */
final class ForeignYaml {

    /** After aliases are expanded. */
    private static final int CHARACTERS_MAX = 8 << 20;

    private final Path file;
    private long characters;

    private ForeignYaml(Path file) {
        this.file = file;
    }

    /** Errors begin with the file's name, and quote no value. */
    static List<RawValue> read(Path file) throws IOException {
        ForeignYaml yaml = new ForeignYaml(file);
        List<RawValue> documents = new ArrayList<>();
        try {
            String text = TextFiles.read(file);
            for (Node node : YamlInput.documents(
                    text.stripLeading().startsWith("{") ? YamlInput.ofJson(text) : text, YamlInput.Dialect.FULL)) {
                documents.add(yaml.convert(node, 0));
            }
        } catch (YamlInput.MalformedException malformed) {
            throw new IOException(file + ":" + malformed.line() + ": " + malformed.getMessage(), malformed);
        } catch (IOException unusable) {
            throw new IOException(file + ": " + unusable.getMessage(), unusable);
        }
        documents.removeIf(RawValue.Nothing.class::isInstance);
        return documents;
    }

    private RawValue convert(Node node, int depth) throws IOException {
        characters +=
                16 + (node instanceof ScalarNode scalar ? scalar.getValue().length() : 0);
        if (depth > YamlInput.DEPTH_MAX || characters > CHARACTERS_MAX) {
            throw new IOException("it is too large or too deep once its aliases are expanded");
        }
        Place place = new Place(RawValue.Origin.FILE, file + ":" + YamlInput.line(node));
        if (node instanceof ScalarNode scalar) {
            return scalar.getTag().equals(Tag.NULL)
                            || (scalar.isPlain() && scalar.getValue().equals("~"))
                    ? new RawValue.Nothing(place)
                    : new RawValue.Scalar(scalar.getValue(), place);
        }
        if (node instanceof SequenceNode sequence) {
            List<RawValue> items = new ArrayList<>();
            for (Node item : sequence.getValue()) {
                items.add(convert(item, depth + 1));
            }
            items.removeIf(RawValue.Nothing.class::isInstance);
            return new RawValue.Sequence(items, place);
        }
        return new Mapping(fields((MappingNode) node, depth), place);
    }

    private Map<String, RawValue> fields(MappingNode node, int depth) throws IOException {
        Map<String, RawValue> fields = new LinkedHashMap<>();
        Set<String> own = new HashSet<>();
        for (NodeTuple field : node.getValue()) {
            int line = YamlInput.line(field.getKeyNode());
            if (!(field.getKeyNode() instanceof ScalarNode key)) {
                throw new IOException("line " + line + " looks like a template; render the file first");
            }
            RawValue value = convert(field.getValueNode(), depth + 1);
            if (key.getValue().equals("<<")) {
                Fields.items(value).forEach(base -> new Fields(base).all.forEach(fields::putIfAbsent));
            } else if (own.add(key.getValue())) {
                // In a relabelling rule, an empty value is not the default.
                boolean empty =
                        value instanceof RawValue.Nothing && key.getValue().matches("replacement|separator");
                fields.put(key.getValue(), empty ? new RawValue.Scalar("", value.place()) : value);
            } else {
                throw new IOException("line " + line + " repeats a key");
            }
        }
        fields.values().removeIf(RawValue.Nothing.class::isInstance);
        return fields;
    }
}
