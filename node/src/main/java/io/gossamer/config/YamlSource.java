package io.gossamer.config;

import io.gossamer.config.value.RawValue;
import io.gossamer.config.value.RawValue.Mapping;
import io.gossamer.config.value.RawValue.Nothing;
import io.gossamer.config.value.RawValue.Origin;
import io.gossamer.config.value.RawValue.Place;
import io.gossamer.config.value.RawValue.Scalar;
import io.gossamer.config.value.RawValue.Sequence;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.text.TextFiles;
import io.gossamer.text.YamlInput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/** Reads a YAML file into {@link RawValue}s with their lines. Anything that is no plain tree is an error with its line. */
final class YamlSource {
    static final int FILE_BYTES_MAX = TextFiles.BYTES_MAX;

    /** In brackets or braces, but not IPv6 addresses such as {@code [::1]:7401,[::2]}. */
    private static final Pattern INLINE = Pattern.compile("(?s)\\{.*}|\\[(?![0-9A-Fa-f]*:[0-9A-Fa-f]*:).*]");

    private final Place source;
    private final Problems problems;

    private YamlSource(Place source, Problems problems) {
        this.source = source;
        this.problems = problems;
    }

    /** Empty if the file has no content or cannot be read; the latter is added to {@code problems}. */
    static Optional<Mapping> read(Path file, Problems problems) {
        YamlSource yaml = new YamlSource(new Place(Origin.FILE, file.toString()), problems);
        try {
            return yaml.parse(TextFiles.read(file)).flatMap(yaml::rootMapping);
        } catch (IOException unreadable) {
            problems.add(yaml.source, "", unreadable.getMessage());
            return Optional.empty();
        }
    }

    /** The same for a document that is already in memory. */
    static Optional<Mapping> read(String text, String name, Problems problems) {
        YamlSource yaml = new YamlSource(new Place(Origin.FILE, name), problems);
        return yaml.parse(text).flatMap(yaml::rootMapping);
    }

    /** Parses a list or mapping that a flag, variable or default gives as one line of YAML. Other values pass through. */
    static RawValue inline(RawValue raw) throws WrongValueException {
        if (raw.place().origin() == Origin.FILE
                || !(raw instanceof Scalar scalar)
                || !INLINE.matcher(scalar.text().strip()).matches()) {
            return raw;
        }
        Problems problems = new Problems();
        return new YamlSource(raw.place(), problems)
                .parse(scalar.text())
                .filter(parsed -> problems.isEmpty())
                .orElseThrow(() -> new WrongValueException(raw, "is not a valid YAML list or mapping"));
    }

    private Optional<RawValue> parse(String text) {
        try {
            return YamlInput.document(text, YamlInput.Dialect.PLAIN).map(this::convert);
        } catch (YamlInput.MalformedException wrong) {
            problems.add(place(wrong.line()), "", wrong.getMessage());
            return Optional.empty();
        }
    }

    private Optional<Mapping> rootMapping(RawValue raw) {
        if (raw instanceof Mapping mapping) {
            return Optional.of(mapping);
        }
        if (!(raw instanceof Nothing)) {
            problems.add(raw.place(), "", "expected sections ('name:') at the top level");
        }
        return Optional.empty();
    }

    private RawValue convert(Node node) {
        Place place = place(YamlInput.line(node));
        if (node instanceof ScalarNode scalar) {
            return Tag.NULL.equals(scalar.getTag())
                            || (scalar.isPlain() && scalar.getValue().equals("~"))
                    ? new Nothing(place)
                    : new Scalar(scalar.getValue(), place);
        }
        if (node instanceof SequenceNode sequence) {
            List<RawValue> items = new ArrayList<>();
            for (Node item : sequence.getValue()) {
                items.add(convert(item));
            }
            return new Sequence(List.copyOf(items), place);
        }
        return mapping((MappingNode) node, place);
    }

    private Mapping mapping(MappingNode node, Place place) {
        Map<String, RawValue> fields = new LinkedHashMap<>();
        for (NodeTuple tuple : node.getValue()) {
            Place keyPlace = place(YamlInput.line(tuple.getKeyNode()));
            if (!(tuple.getKeyNode() instanceof ScalarNode key)) {
                problems.add(keyPlace, "", "a key must be text; quote a value that starts with {{");
                continue;
            }

            RawValue value = convert(tuple.getValueNode());
            RawValue first = fields.putIfAbsent(key.getValue(), at(value, keyPlace));
            if (first != null) {
                problems.add(
                        keyPlace,
                        key.getValue(),
                        "duplicate key; first defined at " + first.place().where());
            }
        }
        return new Mapping(fields, place);
    }

    /** A mapping or an empty value begins below its key; a person looks for the key. */
    private static RawValue at(RawValue value, Place keyPlace) {
        if (value instanceof Nothing) {
            return new Nothing(keyPlace);
        }
        return value instanceof Mapping mapping ? new Mapping(mapping.fields(), keyPlace) : value;
    }

    private Place place(int line) {
        return source.origin() == Origin.FILE ? new Place(Origin.FILE, source.where() + ":" + line) : source;
    }
}
