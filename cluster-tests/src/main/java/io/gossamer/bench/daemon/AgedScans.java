package io.gossamer.bench.daemon;

import io.gossamer.bench.report.Figures;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The part of {@link AgedBench} whose queries must read the text of every line. It pushes the site's lines once more, and asks each
 * question of the pushed and of the followed ones.
 *
 * @param hasTargets whether the release is the one that the targets refer to
 */
@NullMarked
record AgedScans(AgedSite site, AgedNode released, AgedNode current, Figures figures, boolean hasTargets) {
    private static final int PUSHED_LINES_MAX = 2_000_000;

    /** A daemon rehearses queries in this time. */
    private static final Duration AFTER_INGEST = Duration.ofSeconds(20);

    private static final String ACCESS_PATTERN = "<_> [<_>] \"<_>\" <status> <_>";

    /** Both daemons must be stopped, and are left running. */
    void compare() throws IOException, InterruptedException {
        AgedSite pushed = new AgedSite(Math.min(PUSHED_LINES_MAX, site.lines()), site.json(), site.endMillis());
        pushed.pushLogs(List.of(released.startWithArchive(), current.startWithArchive()));
        Thread.sleep(AFTER_INGEST.toMillis());
        released.awaitIdle();
        current.awaitIdle();
        String word = pushed.loki("query_range", word(AgedSite.PUSHED), pushed.lengthMillis());
        double then = figures.put("released_first_word_ms", released.millisOf(word));
        speedup("first_word", then / figures.put("current_first_word_ms", current.millisOf(word)), 2);
        compareScans("pushed", pushed, AgedSite.PUSHED);
        compareScans("followed", site, "");
    }

    private static String word(String prefix) {
        return "{service_name=`" + prefix + "shop`} |~ `\\b" + AgedSite.requestId(1) + "\\b`";
    }

    private void compareScans(String source, AgedSite lines, String prefix) throws IOException, InterruptedException {
        String shop = "{service_name=`" + prefix + "shop`}";
        String nginx = "{service_name=`" + prefix + "nginx`}";
        String status = site.json() ? "tatus\":50" : "tatus=50";
        compare(source + "_word", lines, word(prefix), 0);
        compare(source + "_substring", lines, count("", shop + " |= `" + status + "`"), 4);
        compare(source + "_regex", lines, count("", shop + " |~ `imed out.*orders/\\d+`"), 0);
        compare(source + "_pattern", lines, count("status", nginx + " | pattern `" + ACCESS_PATTERN + "`"), 5);
        // The fields of a followed line have columns, so this parser does not read it.
        compare(
                source + "_parser",
                lines,
                count("status", shop + (site.json() ? " | json" : " | logfmt")),
                prefix.isEmpty() ? 0 : 5);
    }

    private static String count(String label, String lines) {
        return "sum by (" + label + ") (count_over_time(" + lines + " [STEP]))";
    }

    /** A target of zero is none. */
    private void compare(String name, AgedSite lines, String query, int target)
            throws IOException, InterruptedException {
        String path = lines.loki("query_range", query, lines.lengthMillis());
        AgedNode.Cost then = measure(released, name, path);
        AgedNode.Cost now = measure(current, name, path);
        if (now.cutOff() || now.answer().contains("\"result\":[]")) {
            throw new IOException("this version has no answer to " + query);
        }
        AgedBench.compareAnswers(name, then, now, figures);
        speedup(name, then.millis() / now.millis(), target);
        if (hasTargets && target > 0) {
            figures.atMost(name + "_cpu_ratio", now.cpuMillis() / then.cpuMillis(), 0.5);
        } else {
            figures.put(name + "_cpu_ratio", now.cpuMillis() / then.cpuMillis());
        }
    }

    private AgedNode.Cost measure(AgedNode node, String name, String path) throws IOException, InterruptedException {
        AgedNode.Cost cost = node.costOf(path);
        String figure = node.name + "_" + name + (cost.cutOff() ? "_cut_off" : "");
        figures.put(figure + "_ms", cost.millis());
        figures.put(figure + "_cpu_ms", cost.cpuMillis());
        return cost;
    }

    private void speedup(String name, double speedup, int target) {
        if (hasTargets && target > 0) {
            figures.atLeast(name + "_speedup", speedup, target);
        } else {
            figures.put(name + "_speedup", speedup);
        }
    }
}
