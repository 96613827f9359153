package io.gossamer.daemon.config;

import io.gossamer.alerting.config.ReceiverSchema;
import io.gossamer.config.SharedConfig;
import io.gossamer.config.value.RawValue;
import io.gossamer.config.value.RawValue.Mapping;
import io.gossamer.config.value.RawValue.Scalar;
import io.gossamer.config.value.RawValue.Sequence;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.control.security.SignInConfig;
import io.gossamer.notify.receiver.ReceiverSettings;
import io.gossamer.text.CredentialMasker;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Replaces the credentials of receivers, webhooks, scrape jobs and single sign-on by masks, and masks by the stored credentials. */
final class Credentials {

    static final String MASK = "********";

    private static final String CHANGED = MASK + " (changed)";
    private static final String WEBHOOKS = "alerting.webhooks";
    private static final String JOBS = "metrics.scrape_configs";
    private static final String WRITES = "metrics.remote_write";
    private static final List<String> LISTS = List.of(HostView.RECEIVERS, WEBHOOKS, JOBS, WRITES, HostView.OIDC);
    /** The settings that decide who is sent a credential. */
    private static final List<String> ADDRESS = List.of(
            "type",
            "url",
            "url_file",
            "smtp",
            "starttls",
            "smpp",
            "server",
            "plugin",
            "oauth2_token_url",
            "issuer",
            "proxy_url",
            "tls_config");

    private static final List<String> JOB_ADDRESS = List.of(
            "scheme",
            "metrics_path",
            "params",
            "static_configs",
            "file_sd_configs",
            "dns_sd_configs",
            "kubernetes_sd_configs",
            "http_sd_configs",
            "relabel_configs",
            "proxy_url",
            "tls_config");

    private Credentials() {}

    static SharedConfig masked(SharedConfig config) {
        return masked(config, config);
    }

    /** A credential that differs from the one in {@code before} gets another mask, so that a diff shows the change. */
    static SharedConfig masked(SharedConfig config, SharedConfig before) {
        SharedConfig masked = config;
        for (String key : LISTS) {
            List<RawValue> items = new ArrayList<>();
            for (Mapping item : items(config, key)) {
                Map<String, RawValue> earlier =
                        find(key, items(before, key), item).orElse(item).fields();
                Map<String, RawValue> fields = new LinkedHashMap<>(item.fields());
                fields.replaceAll((name, value) -> isSecret(key, item, name)
                        ? mask(key, value, earlier.getOrDefault(name, value))
                        : mayEmbed(key, name) ? maskEmbedded(name, value, earlier.get(name)) : value);
                items.add(new Mapping(fields, item.place()));
            }
            if (config.get(key).isPresent()) {
                masked = masked.put(key, inPlaceOf(key, config.get(key).get(), items));
            }
        }
        return masked;
    }

    /** An earlier version, with masks for the credentials that {@code current} has nowhere. */
    static SharedConfig withoutReplaced(SharedConfig earlier, SharedConfig current) {
        Set<Object> inUse = new HashSet<>();
        LISTS.forEach(key -> current.get(key).ifPresent(value -> addContents(value, inUse)));
        SharedConfig masked = masked(earlier);
        SharedConfig result = earlier;
        for (String key : LISTS) {
            if (earlier.get(key).isPresent()) {
                result = result.put(
                        key, keepUsed(earlier.get(key).get(), masked.get(key).orElseThrow(), inUse));
            }
        }
        return result;
    }

    private static void addContents(RawValue value, Set<Object> contents) {
        contents.add(content(value));
        if (value instanceof Mapping mapping) {
            mapping.fields().values().forEach(part -> addContents(part, contents));
        } else if (value instanceof Sequence sequence) {
            sequence.items().forEach(item -> addContents(item, contents));
        }
    }

    private static RawValue keepUsed(RawValue plain, RawValue masked, Set<Object> inUse) {
        if (inUse.contains(content(plain)) || text(plain).contains(MASK)) {
            return plain;
        }
        if (plain instanceof Mapping mapping && masked instanceof Mapping masks) {
            Map<String, RawValue> fields = new LinkedHashMap<>(mapping.fields());
            fields.replaceAll((name, part) -> keepUsed(part, masks.fields().getOrDefault(name, part), inUse));
            return new Mapping(fields, plain.place());
        }
        if (plain instanceof Sequence sequence
                && masked instanceof Sequence masks
                && sequence.items().size() == masks.items().size()) {
            return new Sequence(
                    IntStream.range(0, sequence.items().size())
                            .mapToObj(i -> keepUsed(
                                    sequence.items().get(i), masks.items().get(i), inUse))
                            .toList(),
                    plain.place());
        }
        return masked;
    }

    /** The settings of single sign-on are one mapping, which is treated as a list of one. */
    private static boolean isSingle(String key, @Nullable RawValue value) {
        return key.equals(HostView.OIDC) && value instanceof Mapping;
    }

    private static RawValue inPlaceOf(String key, RawValue value, List<RawValue> items) {
        return isSingle(key, value) ? items.get(0) : new Sequence(items, value.place());
    }

    private static RawValue mask(String key, RawValue value, RawValue earlier) {
        if (value instanceof Mapping mapping) {
            Map<String, RawValue> old = earlier instanceof Mapping before ? before.fields() : Map.of();
            Map<String, RawValue> fields = new LinkedHashMap<>(mapping.fields());
            fields.replaceAll(
                    (name, part) -> (key.equals(JOBS) || key.equals(WRITES)) && name.matches("username|type|.*_file")
                            ? part
                            : mask(key, part, old.getOrDefault(name, part)));
            return new Mapping(fields, value.place());
        }
        return text(value).isEmpty() && !(value instanceof Sequence)
                ? value
                : new Scalar(text(value).equals(text(earlier)) ? MASK : CHANGED, value.place());
    }

    /** Whether the field is shown, but may have credentials inside, as in the target {@code redis://:PASSWORD@cache}. */
    private static boolean mayEmbed(String key, String field) {
        if (key.equals(WRITES)) {
            return field.equals("url") || field.equals("proxy_url");
        }
        return key.equals(JOBS)
                && List.of(
                                "static_configs",
                                "http_sd_configs",
                                "params",
                                "metrics_path",
                                "relabel_configs",
                                "proxy_url")
                        .contains(field);
    }

    private static RawValue maskEmbedded(String name, RawValue value, @Nullable RawValue earlier) {
        RawValue masked = replaceEmbedded(name, value, MASK);
        boolean hidesChange = !content(value).equals(content(earlier)) && isMaskOf(name, masked, earlier);
        return hidesChange ? replaceEmbedded(name, value, CHANGED) : masked;
    }

    private static boolean isMaskOf(String name, RawValue masked, @Nullable RawValue stored) {
        return stored != null && content(masked).equals(content(replaceEmbedded(name, stored, MASK)));
    }

    private static RawValue replaceEmbedded(String name, RawValue value, String mask) {
        if (value instanceof Mapping mapping) {
            Map<String, RawValue> fields = new LinkedHashMap<>(mapping.fields());
            // A relabelling rule's replacement is the value of its target label.
            String label = text(fields.get("target_label"));
            fields.replaceAll((field, part) -> replaceEmbedded(
                    field.equals("replacement") && !text(part).matches("\\$\\{?\\d}?") ? label : field, part, mask));
            return new Mapping(fields, value.place());
        }
        if (value instanceof Sequence sequence) {
            return new Sequence(
                    sequence.items().stream()
                            .map(item -> replaceEmbedded(name, item, mask))
                            .toList(),
                    value.place());
        }
        String masked = CredentialMasker.isSecretName(name)
                ? mask
                : CredentialMasker.maskValue(name, text(value), MASK).replace(MASK, mask);
        return name.equals("regex") || masked.equals(text(value)) ? value : new Scalar(masked, value.place());
    }

    /** Of a type or setting that only a newer version knows, everything may be secret. */
    private static boolean isSecret(String key, Mapping item, String field) {
        if (key.equals(JOBS) || key.equals(WRITES)) {
            return List.of("headers", "basic_auth", "authorization", "bearer_token", "oauth2", "http_headers")
                    .contains(field);
        }
        if (key.equals(HostView.OIDC)) {
            return !field.endsWith("_file") && !SignInConfig.isPublicField(field);
        }
        if (key.equals(WEBHOOKS)) {
            return !List.of("name", "timeout", "send_resolved").contains(field);
        }
        String type = text(item.fields().get("type"));
        return !field.endsWith("_file")
                && Stream.concat(
                                ReceiverSettings.COMMON.stream(),
                                ReceiverSchema.TYPES.stream()
                                        .filter(each -> each.name().equalsIgnoreCase(type))
                                        .flatMap(each -> each.fields().stream()))
                        .noneMatch(known -> known.path().equals(field) && !known.secret());
    }

    /** Puts the credentials of {@code stored} in the place of masks. */
    static SharedConfig unmasked(SharedConfig config, SharedConfig stored) throws WrongValueException {
        SharedConfig unmasked = config;
        for (String key : LISTS) {
            if (isSingle(key, config.get(key).orElse(null))) {
                unmasked = unmasked.put(
                        key,
                        unmask(
                                key,
                                items(config, key).get(0),
                                items(stored, key).stream().findFirst()));
            } else if (config.get(key).orElse(null) instanceof Sequence sequence) {
                List<Mapping> removed = items(stored, key).stream()
                        .filter(old -> find(key, items(config, key), old).isEmpty())
                        .toList();
                List<RawValue> items = new ArrayList<>();
                for (RawValue item : sequence.items()) {
                    items.add(
                            item instanceof Mapping mapping
                                    ? unmask(
                                            key,
                                            mapping,
                                            find(key, items(stored, key), mapping)
                                                    .or(() -> renamed(mapping, removed)))
                                    : item);
                }
                unmasked = unmasked.put(key, new Sequence(items, sequence.place()));
            }
        }
        return unmasked;
    }

    private static Optional<Mapping> renamed(Mapping item, List<Mapping> removed) {
        List<Mapping> candidates = removed.stream()
                .filter(old -> isSame(old.fields(), item.fields(), "type"))
                .toList();
        return candidates.size() == 1 ? Optional.of(candidates.get(0)) : Optional.empty();
    }

    private static Mapping unmask(String key, Mapping item, Optional<Mapping> stored) throws WrongValueException {
        Map<String, RawValue> old = stored.map(Mapping::fields).orElse(Map.of());
        Map<String, RawValue> fields = new LinkedHashMap<>(item.fields());
        List<String> kept = fields.keySet().stream()
                .filter(name -> (isSecret(key, item, name) || mayEmbed(key, name))
                        && hasMask(item.fields().get(name)))
                .toList();
        kept.forEach(name -> fields.compute(
                name,
                (same, value) -> mayEmbed(key, name) && isMaskOf(name, Objects.requireNonNull(value), old.get(name))
                        ? old.get(name)
                        : restore(Objects.requireNonNull(value), old.get(name))));
        Optional<String> moved = (key.equals(JOBS) ? JOB_ADDRESS : ADDRESS)
                .stream().filter(name -> !isSame(old, fields, name)).findFirst();
        for (String name : kept) {
            String part = key + (isSingle(key, item) ? "" : "." + text(fields.get(nameField(key)))) + "." + name;
            if (hasMask(fields.get(name))) {
                throw new WrongValueException(
                        item.place(),
                        part,
                        mayEmbed(key, name)
                                ? "has changed, so its masked credentials must be given again"
                                : "is a mask, but no value is stored for it; give the real value");
            }
            if (moved.isPresent()) {
                String others = String.join(" and ", kept.subList(1, kept.size()));
                throw new WrongValueException(
                        item.place(),
                        part,
                        "must be given again, because " + moved.get() + " has changed"
                                + (others.isEmpty() ? "" : "; so must " + others));
            }
        }
        return new Mapping(fields, item.place());
    }

    private static RawValue restore(RawValue value, @Nullable RawValue stored) {
        if (value instanceof Mapping mapping && stored instanceof Mapping old) {
            Map<String, RawValue> fields = new LinkedHashMap<>(mapping.fields());
            fields.replaceAll((name, part) -> restore(part, old.fields().get(name)));
            return new Mapping(fields, value.place());
        }
        return stored != null && text(value).equals(MASK) ? stored : value;
    }

    private static boolean hasMask(@Nullable RawValue value) {
        if (value instanceof Sequence sequence) {
            return sequence.items().stream().anyMatch(Credentials::hasMask);
        }
        return value instanceof Mapping mapping
                ? mapping.fields().values().stream().anyMatch(Credentials::hasMask)
                : text(value).contains(MASK);
    }

    /** Whether the document itself holds a credential, as opposed to naming a file. */
    static boolean anyIn(SharedConfig config) {
        return !masked(config).yaml().equals(config.yaml());
    }

    private static List<Mapping> items(SharedConfig config, String key) {
        RawValue value = config.get(key).orElse(null);
        if (isSingle(key, value) && value instanceof Mapping mapping) {
            return List.of(mapping);
        }
        return value instanceof Sequence sequence
                ? sequence.items().stream()
                        .filter(Mapping.class::isInstance)
                        .map(Mapping.class::cast)
                        .toList()
                : List.of();
    }

    private static String nameField(String key) {
        return key.equals(JOBS) ? "job_name" : "name";
    }

    private static Optional<Mapping> find(String key, List<Mapping> items, Mapping named) {
        return items.stream()
                .filter(item -> isSame(item.fields(), named.fields(), nameField(key)))
                .findFirst();
    }

    private static boolean isSame(Map<String, RawValue> one, Map<String, RawValue> other, String field) {
        return content(one.get(field)).equals(content(other.get(field)));
    }

    /** Without the places. */
    private static Object content(@Nullable RawValue value) {
        if (value instanceof Mapping mapping) {
            Map<String, Object> fields = new LinkedHashMap<>();
            mapping.fields().forEach((name, part) -> fields.put(name, content(part)));
            return fields;
        }
        return value instanceof Sequence sequence
                ? sequence.items().stream().map(Credentials::content).toList()
                : text(value);
    }

    private static String text(@Nullable RawValue value) {
        return value instanceof Scalar scalar ? scalar.text() : "";
    }
}
