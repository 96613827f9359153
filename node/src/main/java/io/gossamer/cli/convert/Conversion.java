package io.gossamer.cli.convert;

import io.gossamer.config.ConfigException;
import io.gossamer.config.ConfigLoader;
import io.gossamer.config.GossamerConfig;
import io.gossamer.config.SharedConfig;
import io.gossamer.config.value.RawValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The converted settings, and what was left out. Each part is checked by the code that will read it, so the result loads. */
final class Conversion {
    final List<String> omissions = new ArrayList<>();
    final Set<String> notes = new LinkedHashSet<>();

    /** Whether alerts that reached somebody would now reach nobody. */
    boolean losesAlerts;

    private final GossamerConfig defaults;
    private final Map<String, List<RawValue>> lists = new HashMap<>();
    private final Map<String, Set<String>> names = new HashMap<>();
    private SharedConfig single = SharedConfig.EMPTY;

    Conversion() throws ConfigException {
        defaults = ConfigLoader.load(Optional.empty(), Map.of(), Map.of("node.name", "import"));
    }

    void omit(RawValue.Place place, String what, String why) {
        omissions.add(place.where() + ": " + what + ": " + why);
    }

    /** Lists the fields that nobody has taken. */
    void omitRest(Fields fields, String owner) {
        fields.all.forEach((name, value) ->
                omit(value.place(), name + (owner.isEmpty() ? "" : " of " + owner), "it is not supported"));
    }

    /** The name, with a number if another entry of the key has it. */
    String uniqueName(String key, String wanted) {
        Set<String> taken = names.computeIfAbsent(key, first -> new HashSet<>());
        String name = wanted;
        for (int number = 2; !taken.add(name); number++) {
            name = wanted + "-" + number;
        }
        return name;
    }

    /** Why settings do not load, if so. */
    Optional<String> problem(SharedConfig settings) {
        try {
            settings.over(defaults);
            return Optional.empty();
        } catch (ConfigException invalid) {
            return Optional.of(invalid.problems()
                    .get(0)
                    .replaceFirst("^.*?:\\d+: ", "")
                    .replaceFirst("unknown key.*", "it is not supported"));
        }
    }

    /** The same of one entry of a list. */
    Optional<String> problem(String key, Fields entry) {
        return problem(SharedConfig.EMPTY.put(key, Fields.list(List.of(entry.build()))));
    }

    /** Adds those of the optional fields to the base with which it still passes the check. */
    Fields keepValid(Fields base, Fields optional, String owner, Function<Fields, Optional<String>> check) {
        optional.all.forEach((name, value) -> check.apply(base.copy().put(name, value))
                .ifPresentOrElse(
                        why -> omit(
                                value.place(),
                                name + " of " + owner,
                                why.replaceFirst("^\\S*" + Pattern.quote(name) + ": ", "")),
                        () -> base.put(name, value)));
        return base;
    }

    /** Whether an entry loads. If not, it is listed as left out. */
    boolean accepts(String key, Fields entry, String what) {
        Optional<String> problem = problem(key, entry);
        problem.ifPresent(why -> omit(entry.place, what, why));
        return problem.isEmpty();
    }

    void add(String key, Fields entry) {
        entries(key).add(entry.build());
    }

    List<RawValue> entries(String key) {
        return lists.computeIfAbsent(key, first -> new ArrayList<>());
    }

    /** Sets a key of which there is only one. */
    void set(String key, Fields value) throws IOException {
        if (single.get(key).isPresent()) {
            throw new IOException(
                    value.place.where() + ": an earlier file has set " + key + "; import the two separately");
        }
        single = single.put(key, value.build());
    }

    SharedConfig result() {
        SharedConfig all = single;
        for (Map.Entry<String, List<RawValue>> list : lists.entrySet()) {
            all = list.getValue().isEmpty() ? all : all.put(list.getKey(), Fields.list(list.getValue()));
        }
        return all;
    }

    /** Whether there are routes or time intervals, which replace the mesh's receivers, but no receiver. */
    boolean removesReceivers() {
        return entries(AlertmanagerConverter.RECEIVERS).isEmpty()
                && result().sections().contains("receivers");
    }

    /** Rule groups stand at the top level, so that applying them leaves other groups in place. */
    String yaml() {
        SharedConfig all =
                removesReceivers() ? result().put(AlertmanagerConverter.RECEIVERS, Fields.list(List.of())) : result();
        return all.without(List.of("rule_groups")).yaml()
                + all.only("rule_groups")
                        .yaml()
                        .replaceFirst("metrics:\n  rule_groups:", "groups:")
                        .replace("\n  ", "\n");
    }
}
