package io.gossamer.cli.convert;

import io.gossamer.alerting.config.NotificationConfig;
import io.gossamer.config.SharedConfig;
import io.gossamer.config.value.RawValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Converts one {@code alertmanager.yml}. A receiver with several destinations becomes several, with a route to each. */
final class AlertmanagerConverter {
    static final String RECEIVERS = "alerting.receivers";
    private static final String ROUTE = "alerting.route";
    private static final String INTERVALS = "alerting.time_intervals";
    private static final String INHIBIT_RULES = "alerting.inhibit_rules";

    /** The built-in receiver that notifies nobody. */
    private static final String NOBODY = "log";

    private final Conversion out;
    private final Map<String, List<String>> destinations = new LinkedHashMap<>();
    private final Set<String> leftOut = new HashSet<>();

    AlertmanagerConverter(Conversion out) {
        this.out = out;
        out.uniqueName(RECEIVERS, NOBODY);
    }

    void add(Fields file) throws IOException {
        Fields global = file.takeFields("global");
        ReceiverConverter converter = new ReceiverConverter(global.copy(), out);
        global.all.keySet().removeIf(name -> name.matches(ReceiverConverter.GLOBALS));
        out.omitRest(global, "global");
        file.takeItems("receivers").forEach(receiver -> addReceiver(new Fields(receiver), converter));
        addAll(file.takeItems("time_intervals"), INTERVALS, "a time interval");
        addAll(file.takeItems("mute_time_intervals"), INTERVALS, "a time interval");
        addAll(file.takeItems("inhibit_rules"), INHIBIT_RULES, "an inhibit rule");
        if (file.has("route")) {
            Fields written = file.takeFields("route");
            // Alertmanager's defaults.
            Fields root = new Fields(written.place)
                    .put("group_wait", "30s")
                    .put("group_interval", "5m")
                    .put("repeat_interval", "4h");
            root.all.putAll(written.all);
            if (Stream.of("matchers", "match", "match_re").anyMatch(root::has)) {
                throw new IOException(root.place.where() + ": the top-level route must not have matchers");
            }
            if (root.get("receiver").isEmpty()) {
                throw new IOException(root.place.where() + ": the top-level route needs a receiver");
            }
            out.set(ROUTE, route(root, List.of(NOBODY)).orElseThrow());
        }
        out.omitRest(file, "");
    }

    private void addAll(List<RawValue> entries, String key, String what) {
        entries.stream()
                .map(Fields::new)
                .filter(entry -> out.accepts(key, entry, what))
                .forEach(entry -> out.add(key, entry));
    }

    private void addReceiver(Fields source, ReceiverConverter converter) {
        String written = source.takeText("name");
        String base = written.substring(0, Math.min(50, written.length())).replaceAll("[^A-Za-z0-9._-]+", "-");
        List<String> names = new ArrayList<>();
        source.all.forEach((key, entries) -> {
            String kind = key.replaceFirst("_configs$", "");
            String what = key + " of receiver " + written;
            for (RawValue entry : Fields.items(entries)) {
                Fields settings = new Fields(entry);
                String name = out.uniqueName(RECEIVERS, source.all.size() > 1 ? base + "-" + kind : base);
                Optional<Fields> receiver = converter.convert(kind, name, settings);
                if (receiver.isEmpty()) {
                    out.omit(
                            entry.place(),
                            what,
                            "there is no such type; a webhook with a `body` may reach the service");
                } else if (out.entries(RECEIVERS).size() == NotificationConfig.RECEIVERS_MAX) {
                    out.omit(
                            entry.place(),
                            what,
                            "a mesh has at most " + NotificationConfig.RECEIVERS_MAX + " receivers");
                } else if (out.accepts(RECEIVERS, ReceiverConverter.withoutFiles(receiver.get()), what)) {
                    out.add(RECEIVERS, receiver.get());
                    out.omitRest(settings, "receiver " + name);
                    names.add(name);
                }
            }
        });
        if (names.isEmpty() && !source.all.isEmpty()) {
            leftOut.add(written);
        }
        destinations.put(written, names.isEmpty() ? List.of(NOBODY) : names);
    }

    /** Alerts for a receiver that was left out go to the parent route's receivers, or else to all. */
    private List<String> substitutes(String receiver, List<String> inherited, RawValue.Place place) {
        List<String> names = inherited.equals(List.of(NOBODY))
                ? destinations.values().stream()
                        .flatMap(List::stream)
                        .filter(name -> !name.equals(NOBODY))
                        .toList()
                : inherited;
        if (names.isEmpty()) {
            out.losesAlerts = true;
            out.notes.add("The alerts for receiver " + receiver
                    + " will reach nobody, because no receiver could be converted.");
            return List.of(NOBODY);
        }
        out.notes.add("The alerts for receiver " + receiver + " go to " + String.join(" and ", names)
                + " until you change the route at " + place.where() + ".");
        return names;
    }

    private Optional<Fields> route(Fields source, List<String> inherited) {
        String receiver = source.takeText("receiver");
        if (!receiver.isEmpty() && !destinations.containsKey(receiver)) {
            out.omit(source.place, "receiver of a route", "no receiver is named " + receiver);
            leftOut.add(receiver);
        }
        List<String> names = leftOut.contains(receiver)
                ? substitutes(receiver, inherited, source.place)
                : destinations.getOrDefault(receiver, inherited);
        List<RawValue> written = source.takeItems("routes");
        Fields route = new Fields(source.place);
        List.of("matchers", "match", "match_re").forEach(field -> route.move(source, field, field));
        Optional<String> problem = problem(route);
        if (problem.isPresent()) {
            out.omit(source.place, "a route and those below it", problem.get());
            return Optional.empty();
        }
        out.keepValid(route, source, "a route", this::problem).put("receiver", names.get(0));
        List<RawValue> children = new ArrayList<>();
        written.forEach(
                child -> route(new Fields(child), names).ifPresent(converted -> children.add(converted.build())));
        if (names.size() > 1) {
            if (children.stream()
                    .anyMatch(child -> new Fields(child).get("continue").matches("(?i)true|yes|on"))) {
                out.notes.add("Below the route at " + source.place.where()
                        + ", an alert that only matches routes with `continue` also goes to "
                        + String.join(" and ", names) + ".");
            }
            for (String name : names) {
                Fields leaf = route.copy();
                leaf.all.keySet().removeIf(field -> !field.endsWith("_time_intervals"));
                children.add(leaf.put("receiver", name).put("continue", "true").build());
            }
        }
        return Optional.of(children.isEmpty() ? route : route.put("routes", Fields.list(children)));
    }

    private Optional<String> problem(Fields route) {
        Fields root =
                new Fields(route.place).put("receiver", NOBODY).put("routes", Fields.list(List.of(route.build())));
        return out.problem(SharedConfig.EMPTY
                .put(INTERVALS, Fields.list(out.entries(INTERVALS)))
                .put(ROUTE, root.build()));
    }
}
