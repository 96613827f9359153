package io.gossamer.config;

import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.RawValue;
import io.gossamer.config.value.RawValue.Mapping;
import io.gossamer.config.value.RawValue.Place;
import io.gossamer.config.value.RawValue.Scalar;
import io.gossamer.config.value.RawValue.Sequence;
import io.gossamer.config.value.Scalars;
import io.gossamer.text.Escape;
import io.gossamer.text.TextFiles;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.NullMarked;

/** Lets a Prometheus rule file be a configuration: its top-level {@code groups} stand for {@link #KEY}. */
@NullMarked
public final class RuleFiles {
    public static final String KEY = "metrics.rule_groups";
    public static final String OBJECTIVES_KEY = "metrics.objectives";

    static final String GROUPS = "groups";

    /** Starts the last line of a stored document, which earlier releases take for a comment. */
    private static final String PACKED = "# packed rule groups: ";

    private static final String SECTION = "rule_groups";

    private RuleFiles() {}

    /**
     * Users have many rule files, so one replaces only the groups that it names, and a group without rules is removed. Any other
     * document is returned as it is.
     */
    public static SharedConfig merged(String document, SharedConfig given, SharedConfig inForce) {
        return merged(document, given, inForce, new ArrayList<>());
    }

    /** Merges likewise, and adds a warning for each replaced group that loses rules. */
    public static SharedConfig merged(
            String document, SharedConfig given, SharedConfig inForce, List<String> warnings) {
        boolean isRuleFile = YamlSource.read(document, "", new Problems())
                .filter(root -> root.fields().containsKey(GROUPS))
                .isPresent();
        if (!isRuleFile || !(given.get(KEY).orElse(null) instanceof Sequence added)) {
            return given;
        }
        List<RawValue> groups =
                new ArrayList<>(inForce.get(KEY).orElse(null) instanceof Sequence old ? old.items() : List.of());
        List<String> names =
                new ArrayList<>(groups.stream().map(RuleFiles::name).toList());
        for (RawValue group : added.items()) {
            int index = names.indexOf(name(group));
            if (index < 0) {
                groups.add(group);
            } else {
                Set<String> lost = ruleNames(groups.set(index, group));
                lost.removeAll(ruleNames(group));
                if (!lost.isEmpty()) {
                    warnings.add("The group '" + name(group) + "' replaces the one of that name, which removes "
                            + Escape.truncate(String.join(", ", lost), 1_000)
                            + ". If they belong to another file, rename one group and apply both files again");
                }
                names.set(index, "\n"); // so that a name which the file repeats is still refused
            }
        }
        groups.removeIf(group -> group instanceof Mapping mapping
                && mapping.fields().get("rules") instanceof Sequence rules
                && rules.items().isEmpty());
        return given.put(KEY, new Sequence(groups, added.place()));
    }

    /** The values of the label {@code severity} in the rule groups of a whole configuration, in lower case. */
    public static Set<String> severities(ConfigValues values) {
        ConfigKey<Map<String, String>> labels = ConfigKey.field("labels", Plurals.map(".*", 0, Scalars.line()));
        return Stream.concat(
                        entries(values, OBJECTIVES_KEY),
                        entries(values, KEY).flatMap(group -> Stream.concat(Stream.of(group), entries(group, "rules"))))
                .flatMap(entry -> entry.find(labels).map(all -> all.get("severity")).stream())
                .map(word -> word.toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }

    /** The keys themselves are declared above this package, and values are found by their paths. */
    private static Stream<ConfigValues> entries(ConfigValues values, String path) {
        return values.find(ConfigKey.field(path, Plurals.list(ConfigValues.mapping()))).orElse(List.of()).stream();
    }

    private static Set<String> ruleNames(RawValue group) {
        Set<String> names = new TreeSet<>();
        if (group instanceof Mapping mapping && mapping.fields().get("rules") instanceof Sequence rules) {
            for (RawValue rule : rules.items()) {
                if (rule instanceof Mapping entry
                        && entry.fields().get(entry.fields().containsKey("alert") ? "alert" : "record")
                                instanceof Scalar name) {
                    names.add(name.text());
                }
            }
        }
        return names;
    }

    private static String name(RawValue group) {
        return group instanceof Mapping mapping && mapping.fields().get("name") instanceof Scalar name
                ? name.text()
                : "";
    }

    /** The document's rule groups and objectives, to be laid over a configuration in place of all of its own. */
    public static SharedConfig onlyRulesOf(String document, String source) throws ConfigException {
        if (document.length() > TextFiles.BYTES_MAX) {
            throw new ConfigException(List.of("the document is larger than 1MiB"));
        }
        String name = source.isBlank() ? "document" : Escape.truncate(Escape.line(source), 200);
        SharedConfig given = SharedConfig.parse(document, name, Map.of(), new ArrayList<>());
        SharedConfig rules = SharedConfig.EMPTY;
        for (String key : List.of(KEY, OBJECTIVES_KEY)) {
            rules = rules.put(key, given.get(key).orElse(new Sequence(List.of(), Place.DEFAULT)));
        }
        return rules;
    }

    /** The text that {@link SharedConfig#stored} reads. A thousand rules fit a Raft command only if they are compressed. */
    public static String pack(SharedConfig config) {
        if (config.get(KEY).isEmpty()) {
            return config.yaml();
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new DeflaterOutputStream(bytes)) {
            out.write(config.only(SECTION).yaml().getBytes(StandardCharsets.UTF_8));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return config.without(List.of(SECTION)).yaml() + PACKED
                + Base64.getEncoder().encodeToString(bytes.toByteArray()) + "\n";
    }

    /** The YAML of a stored document's rule groups, or empty. */
    static String unpack(String stored) throws ConfigException {
        int start = ("\n" + stored).indexOf("\n" + PACKED);
        if (start < 0) {
            return "";
        }
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(Base64.getDecoder()
                .decode(stored.substring(start + PACKED.length()).strip())))) {
            return new String(in.readNBytes(TextFiles.BYTES_MAX), StandardCharsets.UTF_8);
        } catch (IOException | IllegalArgumentException damaged) {
            throw new ConfigException(List.of("the stored rule groups are damaged: " + damaged.getMessage()));
        }
    }
}
