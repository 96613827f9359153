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
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/** Reads a YAML file into {@link RawValue}s with their lines. Anything that is no plain tree is an error with its line. */
final class YamlSource {
    static final int FILE_BYTES_MAX = TextFiles.BYTES_MAX;
    static final int DEPTH_MAX = 32;

    /** In brackets or braces, but not IPv6 addresses such as {@code [::1]:7401,[::2]}. */
    private static final Pattern INLINE = Pattern.compile("(?s)\\{.*}|\\[(?![0-9A-Fa-f]*:[0-9A-Fa-f]*:).*]");

    private static final Pattern INVISIBLE_AT_KEY = Pattern.compile("[ -]*[\\w.]*:?(" + Problems.INVISIBLE + ")");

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

    /** One buffer holds the whole text: the parser fails on a surrogate pair that straddles two buffers. */
    static LoadSettings settings(String text) {
        return LoadSettings.builder().setBufferSize(text.length() + 1).build();
    }

    private Optional<RawValue> parse(String text) {
        try {
            return isPlainTree(text)
                    ? new Compose(settings(text)).composeString(text).map(this::convert)
                    : Optional.empty();
        } catch (MarkedYamlEngineException wrong) {
            int line = wrong.getProblemMark().map(Mark::getLine).orElse(0);
            int start = wrong.getContextMark().map(Mark::getLine).orElse(line);
            if (!reportInvisible(text.lines().limit(line + 1L).toList(), 0)) {
                boolean unclosed = wrong.getProblem().matches(".*(end of stream|stream end|could not find expected).*");
                problems.add(
                        place(unclosed ? start : line), "", "invalid YAML: " + plain(wrong.getProblem(), text, line));
            }
        } catch (ReaderException control) {
            int line = (int) text.codePoints()
                    .takeWhile(c -> c != control.getCodePoint())
                    .filter(c -> c == '\n')
                    .count();
            problems.add(
                    place(line), "", String.format("invalid YAML: control character U+%04X", control.getCodePoint()));
        } catch (YamlEngineException wrong) {
            problems.add(
                    place(0),
                    "",
                    "invalid YAML: " + wrong.getMessage().lines().findFirst().orElse(""));
        }
        return Optional.empty();
    }

    /** Looked at as a stream of events first: composing is recursive and would follow any depth and any alias. */
    private boolean isPlainTree(String text) {
        int depth = 0;
        for (Event event : new Parse(settings(text)).parseString(text)) {
            int line = event.getStartMark().map(Mark::getLine).orElse(0);
            if (event instanceof AliasEvent) {
                problems.add(
                        place(line),
                        "",
                        "anchors and aliases are not supported; quote a value that starts with * or &");
                return false;
            }
            if (event instanceof ScalarEvent scalar && !isLiteral(scalar, line)) {
                return false;
            }
            depth += event instanceof CollectionStartEvent ? 1 : event instanceof CollectionEndEvent ? -1 : 0;
            if (depth > DEPTH_MAX) {
                problems.add(place(line), "", "nested deeper than " + DEPTH_MAX + " levels");
                return false;
            }
        }
        return true;
    }

    /** Catches unquoted text that YAML reads differently from how it looks, such as the password {@code !abc}. */
    private boolean isLiteral(ScalarEvent scalar, int line) {
        boolean customTag = scalar.getTag().filter(tag -> tag.startsWith("!")).isPresent();
        if (customTag || (scalar.getAnchor().isPresent() && scalar.getValue().isEmpty())) {
            problems.add(place(line), "", "tags and anchors are not supported; quote a value that starts with ! or &");
            return false;
        }
        return !(scalar.isPlain()
                && scalar.getValue().matches("[\\w.]+:.*")
                && reportInvisible(List.of(scalar.getValue()), line));
    }

    /** Reports the first line whose indentation or key has an invisible character. Returns whether there is one. */
    private boolean reportInvisible(List<String> lines, int firstLine) {
        for (int i = 0; i < lines.size(); i++) {
            Matcher found = INVISIBLE_AT_KEY.matcher(lines.get(i));
            if (found.lookingAt()) {
                String name = Character.getName(found.group(1).codePointAt(0)).toLowerCase(Locale.ROOT);
                problems.add(
                        place(firstLine + i),
                        "",
                        name + " " + found.group(1) + " next to a key; use an ordinary space");
                return true;
            }
        }
        return false;
    }

    private static String plain(String problem, String text, int line) {
        List<String> lines = text.lines().toList();
        boolean tab = line < lines.size() && lines.get(line).matches("\\s*\\t.*");
        if (problem.contains("escape") || problem.contains("hexadecimal")) {
            return "invalid backslash escape in double quotes; use single quotes";
        }
        return tab ? "this line is indented with a tab; use spaces" : problem;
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
        Place place = place(node.getStartMark().map(Mark::getLine).orElse(0));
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
            Place keyPlace =
                    place(tuple.getKeyNode().getStartMark().map(Mark::getLine).orElse(0));
            if (!(tuple.getKeyNode() instanceof ScalarNode key)) {
                problems.add(keyPlace, "", "a key must be text; quote a value that starts with {{");
                continue;
            }
            if (reportInvisible(
                    List.of(key.getValue()),
                    key.getStartMark().map(Mark::getLine).orElse(0))) {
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
        return source.origin() == Origin.FILE ? new Place(Origin.FILE, source.where() + ":" + (line + 1)) : source;
    }
}
