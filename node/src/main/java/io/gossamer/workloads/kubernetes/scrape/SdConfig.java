package io.gossamer.workloads.kubernetes.scrape;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType;
import io.gossamer.inventory.targets.DiscoveryType;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One entry of {@code kubernetes_sd_configs}.
 *
 * @param namespaces none for all
 */
public record SdConfig(
        String role, List<String> namespaces, boolean ownNamespace, List<Selector> selectors, boolean attachNode) {
    private static final ConfigKey<String> ROLE = ConfigKey.field(
            "role", Scalars.word(List.of("pod", "node", "endpoints", "endpointslice", "service", "ingress")));
    private static final ConfigKey<List<String>> NAMES =
            ConfigKey.field("names", Plurals.list(Scalars.text("a namespace", "[a-z0-9-]{1,63}")), "[]");
    private static final ConfigKey<Boolean> OWN = ConfigKey.field("own_namespace", Scalars.toggle(), "false");
    private static final ConfigKey<ConfigValues> NAMESPACES =
            ConfigKey.field("namespaces", ConfigValues.mapping(NAMES, OWN), "{}");
    private static final ConfigKey<String> LABEL = ConfigKey.field("label", Scalars.line());
    private static final ConfigKey<String> FIELD = ConfigKey.field("field", Scalars.line());
    private static final ConfigKey<List<ConfigValues>> SELECTORS =
            ConfigKey.field("selectors", Plurals.list(ConfigValues.mapping(ROLE, LABEL, FIELD)), "[]");
    private static final ConfigKey<Boolean> NODE = ConfigKey.field("node", Scalars.toggle(), "false");
    private static final ConfigKey<ConfigValues> ATTACH =
            ConfigKey.field("attach_metadata", ConfigValues.mapping(NODE), "{}");

    public static final ConfigKey<List<ConfigValues>> KEY = ConfigKey.field(
            "kubernetes_sd_configs", Plurals.list(ConfigValues.mapping(ROLE, NAMESPACES, SELECTORS, ATTACH)), "[]");

    /** Narrows the objects of one role. */
    public record Selector(String role, String label, String field) {}

    public static SdConfig read(ConfigValues entry) throws ValueType.WrongValueException {
        String role = entry.get(ROLE);
        List<Selector> selectors = new ArrayList<>();
        for (ConfigValues selector : entry.get(SELECTORS)) {
            String of = selector.get(ROLE);
            if (!of.equals(role)
                    && !(role.startsWith("endpoints")
                            && List.of("pod", "service").contains(of))) {
                throw selector.error(ROLE, "does not apply to the role " + role);
            }
            selectors.add(new Selector(
                    of, selector.find(LABEL).orElse(""), selector.find(FIELD).orElse("")));
        }
        return new SdConfig(
                role,
                entry.get(NAMESPACES).get(NAMES),
                entry.get(NAMESPACES).get(OWN),
                selectors,
                entry.get(ATTACH).get(NODE));
    }

    /** The query that lists the objects of a role, with one more field selector. */
    String query(String of, String ownField) {
        List<Selector> own = selectors.stream()
                .filter(selector -> selector.role().equals(of))
                .toList();
        return "?labelSelector=" + joined(own.stream().map(Selector::label)) + "&fieldSelector="
                + joined(Stream.concat(Stream.of(ownField), own.stream().map(Selector::field)));
    }

    private static String joined(Stream<String> terms) {
        return URLEncoder.encode(terms.filter(term -> !term.isEmpty()).collect(Collectors.joining(",")), UTF_8);
    }

    /** Registers the key. */
    public static final class Type implements DiscoveryType {
        @Override
        public ConfigKey<List<ConfigValues>> key() {
            return KEY;
        }

        @Override
        public void check(ConfigValues entry) throws ValueType.WrongValueException {
            read(entry);
        }
    }
}
