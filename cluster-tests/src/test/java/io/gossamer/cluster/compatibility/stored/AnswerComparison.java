package io.gossamer.cluster.compatibility.stored;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.gossamer.cluster.compatibility.stored.Answers.Answer;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Compares a release's answer with this version's, which may add fields and order its lists in another way. */
final class AnswerComparison {
    /** Of these replies only the named fields are stored. The others describe the running process. */
    private static final Map<String, Set<String>> ONLY = Map.of(
            "/api/v1/status",
            Set.of("node", "id", "name", "meshId", "cluster"),
            "/api/v1/raft",
            Set.of("groupId", "raftEpoch", "voters", "address"),
            "/api/v1/members",
            Set.of("members", "id", "name", "address"),
            "/api/v1/alerts",
            Set.of(
                    "alerts",
                    "id",
                    "rule",
                    "state",
                    "severity",
                    "subject",
                    "pendingAt",
                    "firingAt",
                    "acknowledged",
                    "acknowledgedBy"),
            "/api/v1/list-incidents",
            Set.of("incidents", "id", "subject"),
            "/api/v1/calls",
            Set.of("pairs", "caller", "callee", "calls"));

    /** Of these lists only the items whose cause outlasts the stop are compared. */
    private static final Map<String, String> LASTING = Map.of(
            "/api/v1/alerts", "\"rule\":\"(target_down|job_failed|ClockRuns)\"",
            "/api/v1/calls", "redis-cli");

    /** Fields that depend on when, or of whom, a question is asked. */
    private static final Map<String, Set<String>> VOLATILE = Map.of(
            "/api/v1/targets", Set.of("text", "vantages"),
            "/api/v1/incidents", Set.of("seenAt", "notified"),
            "/api/v1/mesh-config", Set.of("receiverTypes"),
            "/api/v1/timeline", Set.of("at", "sequence"));

    /** An incident that was open is described again, and may end. */
    private static final Set<String> OF_OPEN_INCIDENT = Set.of("id", "rule", "subject", "firingAt");

    private static final Set<String> ABOUT_THE_QUERY = Set.of("coverage", "infos", "nextPageToken");

    /** The release counted calls in memory. Their series, which is what is stored, ends up to one interval earlier. */
    private static final double CALLS_SHARE_MIN = 0.95;

    private final Answer recorded;
    private final String route;

    private AnswerComparison(Answer recorded) {
        this.recorded = recorded;
        route = URI.create(recorded.url()).getPath();
    }

    static List<String> differences(Answer recorded, JsonElement current) {
        return new AnswerComparison(recorded).compare(recorded.url() + " ", recorded.body(), current);
    }

    private List<String> compare(String path, JsonElement old, JsonElement current) {
        if (old.isJsonObject() && current.isJsonObject()) {
            return compareFields(path, old.getAsJsonObject(), current.getAsJsonObject());
        }
        if (old.isJsonArray() && current.isJsonArray()) {
            return compareItems(path, lasting(old.getAsJsonArray()), lasting(current.getAsJsonArray()));
        }
        boolean close = route.equals("/api/v1/calls")
                && path.endsWith(".calls")
                && current.getAsLong() <= old.getAsLong()
                && current.getAsLong() >= CALLS_SHARE_MIN * old.getAsLong();

        return close || old.equals(current)
                ? List.of()
                : List.of(path + " was " + brief(old) + ", and is " + brief(current));
    }

    private List<String> compareFields(String path, JsonObject old, JsonObject current) {
        List<String> differences = new ArrayList<>();
        boolean open = route.equals("/api/v1/incidents") && old.has("firingAt") && !old.has("resolvedAt");
        for (String key : old.keySet()) {
            if (isStored(key) && (!open || OF_OPEN_INCIDENT.contains(key))) {
                differences.addAll(
                        current.has(key)
                                ? compare(path + "." + key, old.get(key), current.get(key))
                                : List.of(path + "." + key + " is gone; it was " + brief(old.get(key))));
            }
        }
        return differences;
    }

    private boolean isStored(String key) {
        Set<String> only = ONLY.get(route);
        return only != null
                ? only.contains(key)
                : !ABOUT_THE_QUERY.contains(key)
                        && !VOLATILE.getOrDefault(route, Set.of()).contains(key);
    }

    private List<JsonElement> lasting(JsonArray items) {
        Pattern wanted = Pattern.compile(LASTING.getOrDefault(route, ""));
        return items.asList().stream()
                .filter(item -> wanted.pattern().isEmpty()
                        || wanted.matcher(item.toString()).find())
                .toList();
    }

    private List<String> compareItems(String path, List<JsonElement> old, List<JsonElement> current) {
        if (current.size() < old.size() || (current.size() > old.size() && !recorded.grows())) {
            return List.of(path + " had " + old.size() + " items, and has " + current.size());
        }
        List<JsonElement> unmatched = new ArrayList<>(current);
        for (JsonElement item : old) {
            int match = 0;
            while (match < unmatched.size()
                    && !compare("", item, unmatched.get(match)).isEmpty()) {
                match++;
            }
            if (match == unmatched.size()) {
                return unmatched.stream()
                        .map(other -> compare(path + "[]", item, other))
                        .min(Comparator.comparingInt(List::size))
                        .orElseThrow();
            }
            unmatched.remove(match);
        }
        return List.of();
    }

    private static String brief(JsonElement value) {
        String text = value.toString();
        return text.substring(0, Math.min(200, text.length()));
    }
}
