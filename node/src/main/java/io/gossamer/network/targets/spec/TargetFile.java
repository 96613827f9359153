package io.gossamer.network.targets.spec;

import static io.gossamer.config.ConfigKey.field;

import io.gossamer.config.ConfigException;
import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.YamlDocument;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Quantity;
import io.gossamer.config.value.RawValue;
import io.gossamer.config.value.RawValue.Mapping;
import io.gossamer.config.value.RawValue.Scalar;
import io.gossamer.config.value.RawValue.Sequence;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.proto.AddTargetRequest;
import java.net.URL;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads the YAML file of {@code gossamer target apply}: optional {@code defaults} and a list of {@code targets}. */
public final class TargetFile {
    private static final ConfigKey<String> URL = field("url", Scalars.line());
    private static final ConfigKey<String> NAME = field("name", Scalars.line());
    private static final ConfigKey<String> FROM = field("from", Scalars.line());
    private static final ConfigKey<Duration> EVERY = field("every", Quantity.duration("1s", "1h"));
    private static final ConfigKey<Duration> WAIT = field("wait", Quantity.duration("100ms", "30s"));
    private static final ConfigKey<Duration> MAX_RTT = field("max_rtt", Quantity.duration("0s", "30s"));
    private static final ConfigKey<List<String>> STATUS = field("expect_status", Plurals.list(Scalars.line()), "[]");
    private static final ConfigKey<Boolean> ANY_CERTIFICATE = field("any_certificate", Scalars.toggle(), "false");
    private static final ConfigKey<Map<String, String>> LABELS =
            field("labels", Plurals.map(".+", 64, Scalars.line()), "{}");

    private static final List<ConfigKey<?>> COMMON =
            List.of(URL, NAME, FROM, EVERY, WAIT, MAX_RTT, ANY_CERTIFICATE, LABELS);
    private static final ValueType<ConfigValues> TARGET =
            ConfigValues.mapping(() -> Stream.of(COMMON, List.<ConfigKey<?>>of(STATUS), ProbeSettings.KEYS)
                    .flatMap(List::stream)
                    .toList());

    private TargetFile() {}

    /** Returns fully validated targets, or throws with the line of each invalid one. */
    public static List<AddTargetRequest> read(
            Path file, Map<String, String> environment, boolean expand, List<String> warnings) throws ConfigException {
        return YamlDocument.read(file, environment, expand, warnings, TargetFile::targets);
    }

    private static List<AddTargetRequest> targets(Mapping root, Consumer<WrongValueException> errors)
            throws WrongValueException {
        Plurals.requireKnown(root.fields(), List.of("defaults", "targets"));
        RawValue listed = root.fields().getOrDefault("targets", root);
        if (!(listed instanceof Sequence list)) {
            // An empty or truncated file must not be taken for "remove everything".
            throw new WrongValueException(listed, "expected a list under 'targets:'; write 'targets: []' for none");
        }
        Mapping defaults = settings(root.fields().getOrDefault("defaults", new Mapping(Map.of(), root.place())));
        Plurals.readPart(TARGET, "defaults", defaults);
        Map<String, RawValue> byName = new HashMap<>();
        List<AddTargetRequest> targets = new ArrayList<>();
        for (RawValue item : list.items()) {
            try {
                AddTargetRequest target = target(settings(item), defaults);
                RawValue first = byName.putIfAbsent(target.getName(), item);
                if (first != null) {
                    throw new WrongValueException(
                            item,
                            "the name '" + target.getName() + "' is already used at "
                                    + first.place().where());
                }
                targets.add(target);
            } catch (WrongValueException wrong) {
                errors.accept(wrong);
            }
        }
        return targets;
    }

    private static Mapping settings(RawValue item) throws WrongValueException {
        Map<String, RawValue> fields =
                new LinkedHashMap<>(item instanceof Scalar ? Map.of("url", item) : Plurals.fields(item));
        if (fields.get("headers") instanceof Scalar text) {
            throw new WrongValueException(text.place(), "headers", "expected a mapping such as {Accept: text/plain}");
        }
        fields.replaceAll(ProbeSettings::listed);
        return new Mapping(fields, item.place());
    }

    private static AddTargetRequest target(Mapping own, Mapping defaults) throws WrongValueException {
        String url = TARGET.read(own).get(URL);
        try {
            TargetUrl.Scheme scheme =
                    InvalidTargetException.at("url", () -> TargetUrl.parse(url)).scheme();
            Map<String, RawValue> inherited = new LinkedHashMap<>(defaults.fields());
            inherited
                    .keySet()
                    .removeIf(key ->
                            COMMON.stream().noneMatch(common -> common.path().equals(key))
                                    && !ProbeSettings.applies(key, scheme));
            AddTargetRequest request = request(TARGET.read(new Mapping(inherited, defaults.place()).overlay(own)));
            return request.toBuilder()
                    .setName(TargetDefinitions.toRecord(request).getName())
                    .build();
        } catch (InvalidTargetException wrong) {
            RawValue at =
                    own.fields().getOrDefault(wrong.setting(), defaults.fields().getOrDefault(wrong.setting(), own));
            throw new WrongValueException(at, wrong.getMessage());
        }
    }

    private static AddTargetRequest request(ConfigValues values) throws WrongValueException {
        return AddTargetRequest.newBuilder()
                .setUrl(values.get(URL))
                .setName(values.find(NAME).orElse(""))
                .setFrom(values.find(FROM).orElse(""))
                .setEverySeconds(seconds(values, EVERY))
                .setTimeoutSeconds(seconds(values, WAIT))
                .setRttSecondsMax(seconds(values, MAX_RTT))
                .setExpectStatus(String.join(",", values.get(STATUS)))
                .setAnyCertificate(values.get(ANY_CERTIFICATE))
                .putAllLabels(values.get(LABELS))
                .setOptions(ProbeSettings.bind(values))
                .build();
    }

    private static double seconds(ConfigValues values, ConfigKey<Duration> key) {
        return values.find(key).orElse(Duration.ZERO).toNanos() / 1e9;
    }
}
