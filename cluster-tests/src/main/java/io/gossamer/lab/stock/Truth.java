package io.gossamer.lab.stock;

import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;

/**
 * What the lab did to one application. Times are wall-clock milliseconds.
 *
 * @param hosts the address of each node
 * @param startMs when the healthy traffic began
 */
public record Truth(String application, Map<String, String> hosts, long startMs, List<Scenario> scenarios) {
    /** How much of the application's work is lost. */
    public enum Outage {
        TOTAL,
        PARTIAL,
        NONE;

        public static Outage parse(String word) {
            for (Outage outage : values()) {
                if (outage.word().equals(word)) {
                    return outage;
                }
            }
            throw new IllegalArgumentException("outage must be total, partial or none, not '" + word + "'");
        }

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * One fault or harmless event, with its right answer.
     *
     * @param guilty the acceptable names of the guilty component
     * @param trigger the acceptable words for the trigger; empty if the data shows none
     * @param alike hosts that fail in the same way, so that a page must not single one out
     * @param never words that a right page does not contain
     * @param onMs when it took effect
     * @param offMs when it was healed; 0 until then
     * @param endMs when the recovery ended; 0 until then
     * @param site its copy of the application, if others were broken at the same time; otherwise empty
     */
    public record Scenario(
            String name,
            Outage outage,
            List<String> guilty,
            List<String> trigger,
            List<String> alike,
            List<String> never,
            long onMs,
            long offMs,
            long endMs,
            String site) {
        public Scenario(
                String name,
                Outage outage,
                List<String> guilty,
                List<String> trigger,
                List<String> alike,
                List<String> never,
                long onMs,
                long offMs,
                long endMs) {
            this(name, outage, guilty, trigger, alike, never, onMs, offMs, endMs, "");
        }

        public Scenario withAnswer(List<String> guilty, List<String> trigger, List<String> alike, List<String> never) {
            return new Scenario(name, outage, guilty, trigger, alike, never, onMs, offMs, endMs, site);
        }

        public Scenario withTimes(LongUnaryOperator toMs) {
            return new Scenario(
                    name,
                    outage,
                    guilty,
                    trigger,
                    alike,
                    never,
                    toMs.applyAsLong(onMs),
                    toMs.applyAsLong(offMs),
                    toMs.applyAsLong(endMs),
                    site);
        }

        public boolean isComplete() {
            return endMs > 0;
        }

        /** Whether a page at this time belongs to the scenario. */
        public boolean covers(long atMs) {
            return atMs >= onMs && (!isComplete() || atMs < endMs);
        }
    }

    public Truth {
        hosts = Collections.unmodifiableMap(new TreeMap<>(hosts));
        scenarios = List.copyOf(scenarios);
    }

    String toJson() {
        JsonObject addresses = new JsonObject();
        hosts.forEach(addresses::addProperty);
        JsonArray list = new JsonArray();
        for (Scenario scenario : scenarios) {
            JsonObject each = new JsonObject();
            each.addProperty("name", scenario.name());
            each.addProperty("outage", scenario.outage().word());
            each.add("guilty", array(scenario.guilty()));
            each.add("trigger", array(scenario.trigger()));
            each.add("alike", array(scenario.alike()));
            each.add("never", array(scenario.never()));
            each.addProperty("on_ms", scenario.onMs());
            each.addProperty("off_ms", scenario.offMs());
            each.addProperty("end_ms", scenario.endMs());
            if (!scenario.site().isEmpty()) {
                each.addProperty("site", scenario.site());
            }
            list.add(each);
        }
        JsonObject json = new JsonObject();
        json.addProperty("application", application);
        json.add("hosts", addresses);
        json.addProperty("start_ms", startMs);
        json.add("scenarios", list);
        return new GsonBuilder().setPrettyPrinting().create().toJson(json) + "\n";
    }

    static Truth fromJson(String text) {
        JsonObject json = JsonParser.parseString(text).getAsJsonObject();
        Map<String, String> hosts = new TreeMap<>();
        member(json, "hosts").getAsJsonObject().asMap().forEach((name, value) -> hosts.put(name, value.getAsString()));
        List<Scenario> scenarios = new ArrayList<>();
        for (JsonElement element : member(json, "scenarios").getAsJsonArray()) {
            JsonObject each = element.getAsJsonObject();
            scenarios.add(new Scenario(
                    member(each, "name").getAsString(),
                    Outage.parse(member(each, "outage").getAsString()),
                    strings(member(each, "guilty")),
                    strings(member(each, "trigger")),
                    each.has("alike") ? strings(each.get("alike")) : List.of(),
                    each.has("never") ? strings(each.get("never")) : List.of(),
                    member(each, "on_ms").getAsLong(),
                    member(each, "off_ms").getAsLong(),
                    member(each, "end_ms").getAsLong(),
                    each.has("site") ? each.get("site").getAsString() : ""));
        }
        return new Truth(
                member(json, "application").getAsString(),
                hosts,
                member(json, "start_ms").getAsLong(),
                scenarios);
    }

    private static JsonElement member(JsonObject object, String name) {
        if (!object.has(name)) {
            throw new IllegalArgumentException("'" + name + "' is missing");
        }
        return object.get(name);
    }

    private static JsonArray array(List<String> strings) {
        JsonArray array = new JsonArray();
        strings.forEach(array::add);
        return array;
    }

    private static List<String> strings(JsonElement array) {
        return array.getAsJsonArray().asList().stream()
                .map(JsonElement::getAsString)
                .toList();
    }
}
