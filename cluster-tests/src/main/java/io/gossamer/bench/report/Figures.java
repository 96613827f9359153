package io.gossamer.bench.report;

import com.google.gson.JsonObject;
import java.lang.management.ManagementFactory;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** Prints a benchmark's results as they come, and all of them as JSON on the last line. */
@NullMarked
public final class Figures {
    private final JsonObject json = new JsonObject();
    private boolean met = true;

    public Figures(String id) {
        json.addProperty("id", id);
    }

    public double put(String name, double value) {
        print(name, value, "");
        return value;
    }

    public void atLeast(String name, double value, double target) {
        check(name, value, value >= target, "at least " + target);
    }

    public void atMost(String name, double value, double target) {
        check(name, value, value <= target, "at most " + target);
    }

    public boolean end() {
        put("load_average", ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
        json.addProperty("met", met);
        System.out.println(json);
        return met;
    }

    private void check(String name, double value, boolean holds, String target) {
        met &= holds;
        print(name, value, (holds ? "met: " : "MISSED: ") + target);
    }

    private void print(String name, double value, String note) {
        json.addProperty(name, Math.round(value * 100) / 100.0);
        System.out.printf(Locale.ROOT, "%-48s %,14.2f  %s%n", name, value, note);
    }
}
