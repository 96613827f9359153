package io.gossamer.bench.daemon;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.gossamer.bench.report.Call;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * {@code failover [--rounds R]}: runs {@code gossamer demo -o json} R times (3). Reports the longest time until all survivors knew of a
 * killed node, and until they agreed on the successor of a killed leader.
 */
@NullMarked
public final class FailoverBench {
    private FailoverBench() {}

    /** True if every run of the demo finished each step within its limit. */
    public static boolean run(Call call) throws IOException, InterruptedException {
        List<JsonObject> reports = new ArrayList<>();
        for (int round = call.number("rounds", 3); round > 0; round--) {
            Process demo = new ProcessBuilder(call.launcher().toString(), "demo", "-o", "json")
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            JsonElement report =
                    JsonParser.parseString(new String(demo.getInputStream().readAllBytes(), UTF_8));
            if (demo.waitFor() > 1 || !report.isJsonObject()) {
                throw new IOException("The demo exited with code " + demo.exitValue() + " and gave no report");
            }
            System.out.println("demo: " + report);
            reports.add(report.getAsJsonObject());
        }
        JsonObject result = summarize(reports);
        System.out.println(result);
        return result.get("runs_passed").getAsInt() == reports.size();
    }

    static JsonObject summarize(List<JsonObject> reports) {
        JsonObject result = new JsonObject();
        result.addProperty("id", "failover");
        result.addProperty("runs", reports.size());
        result.addProperty(
                "runs_passed",
                reports.stream()
                        .filter(report -> report.get("ok").getAsBoolean()
                                && report.get("slowSteps").getAsInt() == 0)
                        .count());
        addLongest(result, "detection_longest_seconds", reports, "detectionSecondsMax");
        addLongest(result, "failover_longest_seconds", reports, "failoverSeconds");
        return result;
    }

    /** A demo that gave up before or during a step has no time for it, and then the longest time is unknown. */
    private static void addLongest(JsonObject result, String name, List<JsonObject> reports, String key) {
        if (reports.stream().allMatch(report -> report.has(key))) {
            reports.stream()
                    .mapToDouble(report -> report.get(key).getAsDouble())
                    .max()
                    .ifPresent(seconds -> result.addProperty(name, seconds));
        }
    }
}
