package io.gossamer.lab.stock;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.resolver.ScalarResolver;
import org.snakeyaml.engine.v2.schema.FailsafeSchema;
import org.snakeyaml.engine.v2.schema.JsonSchema;

/**
 * A scenario's file, which {@code cluster-tests/stock/README.md} describes. The steps are shell scripts.
 *
 * @param verify empty, or a script that fails unless the fault has had its effect
 * @param seconds from taking effect to healing
 */
public record OutageScenario(
        String name,
        String application,
        String title,
        Truth.Outage outage,
        List<String> guilty,
        List<String> trigger,
        List<String> alike,
        List<String> never,
        String inject,
        String verify,
        String heal,
        int seconds) {
    public static final List<String> APPLICATIONS = List.of(
            "node",
            "python",
            "spring",
            "wordpress",
            "redmine",
            "workers",
            "keycloak",
            "mediawiki",
            "mail",
            "forge",
            "registry",
            "compose-delta",
            "kubernetes-epsilon",
            "compose",
            "kubernetes",
            "compose-alpha",
            "kubernetes-alpha",
            "compose-beta",
            "kubernetes-beta",
            "compose-gamma",
            "kubernetes-gamma",
            "parcels",
            "office",
            "coldchain",
            "invoices",
            "zeta",
            "compose-eta");

    private static final List<String> KEYS = List.of(
            "application",
            "title",
            "like",
            "outage",
            "guilty",
            "trigger",
            "alike",
            "never",
            "seconds",
            "inject",
            "verify",
            "heal");
    private static final String SUFFIX = ".yaml";
    private static final int SECONDS_DEFAULT = 70;
    private static final int SECONDS_MAX = 7_200;

    /** Every value stays text, so that the version 1.10 does not become the number 1.1. */
    private static final JsonSchema ALL_TEXT = new JsonSchema() {
        @Override
        public ScalarResolver getScalarResolver() {
            return new FailsafeSchema().getScalarResolver();
        }
    };

    /** Reads every scenario in or below a directory, in order of application and name. */
    public static List<OutageScenario> readAll(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            throw new IllegalArgumentException(directory + " is not a directory");
        }
        List<Path> files;
        try (Stream<Path> all = Files.walk(directory)) {
            files = all.filter(file -> file.toString().endsWith(SUFFIX)).toList();
        }
        List<OutageScenario> scenarios = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (Path file : files) {
            String name = String.valueOf(file.getFileName());
            name = name.substring(0, name.length() - SUFFIX.length());
            if (!names.add(name)) {
                throw new IllegalArgumentException(directory + " has two scenarios named " + name);
            }
            scenarios.add(parse(name, Files.readString(file)));
        }
        scenarios.sort(Comparator.comparing(OutageScenario::application).thenComparing(OutageScenario::name));
        return scenarios;
    }

    /** Throws IllegalArgumentException, with the scenario's name, if the text is invalid. */
    public static OutageScenario parse(String name, String yaml) {
        try {
            Load load = new Load(LoadSettings.builder().setSchema(ALL_TEXT).build());
            if (!(load.loadFromString(yaml) instanceof Map<?, ?> fields)) {
                throw new IllegalArgumentException("expected a mapping with the keys " + KEYS);
            }
            return of(name, fields);
        } catch (YamlEngineException | IllegalArgumentException invalid) {
            throw new IllegalArgumentException("scenario " + name + ": " + invalid.getMessage(), invalid);
        }
    }

    private static OutageScenario of(String name, Map<?, ?> fields) {
        for (Object key : fields.keySet()) {
            check(KEYS.contains(String.valueOf(key)), "unknown key '" + key + "'; the keys are " + KEYS);
        }
        String application = required(fields, "application");
        check(APPLICATIONS.contains(application), "application must be one of " + APPLICATIONS);
        Truth.Outage outage = Truth.Outage.parse(required(fields, "outage"));
        List<String> guilty = words(fields, "guilty");
        check(
                guilty.isEmpty() == (outage == Truth.Outage.NONE),
                "a fault needs 'guilty', and a harmless event has none");
        String seconds = fields.containsKey("seconds") ? text(fields, "seconds") : String.valueOf(SECONDS_DEFAULT);
        check(
                seconds.matches("[1-9]\\d{0,3}") && Integer.parseInt(seconds) <= SECONDS_MAX,
                "seconds must be from 1 to " + SECONDS_MAX);
        return new OutageScenario(
                name,
                application,
                required(fields, "title"),
                outage,
                guilty,
                words(fields, "trigger"),
                words(fields, "alike"),
                words(fields, "never"),
                required(fields, "inject"),
                text(fields, "verify"),
                outage == Truth.Outage.NONE ? text(fields, "heal") : required(fields, "heal"),
                Integer.parseInt(seconds));
    }

    private static String text(Map<?, ?> fields, String key) {
        Object value = fields.get(key);
        check(value == null || value instanceof String, "'" + key + "' must be text");
        return value == null ? "" : value.toString().strip();
    }

    private static String required(Map<?, ?> fields, String key) {
        String text = text(fields, key);
        check(!text.isEmpty(), "'" + key + "' is missing");
        return text;
    }

    private static List<String> words(Map<?, ?> fields, String key) {
        Object value = fields.get(key);
        if (value == null) {
            return List.of();
        }
        List<?> items = value instanceof List<?> list ? list : List.of(value);
        check(
                items.stream().allMatch(item -> item instanceof String word && !word.isBlank()),
                "'" + key + "' must be a list of words");
        return items.stream().map(String::valueOf).toList();
    }

    private static void check(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }

    Truth.Scenario truth(long onMs, long offMs, long endMs) {
        return new Truth.Scenario(name, outage, guilty, trigger, alike, never, onMs, offMs, endMs);
    }
}
