package io.gossamer.bench.release;

import static io.gossamer.bench.release.Figure.check;
import static io.gossamer.bench.release.Figure.largest;
import static io.gossamer.bench.release.Figure.names;
import static io.gossamer.bench.release.Figure.range;
import static io.gossamer.bench.release.Figure.ratio;
import static io.gossamer.bench.release.Figure.scaled;
import static io.gossamer.bench.release.Figure.share;

import java.util.ArrayList;
import java.util.List;

/** The parts of a release run, in the order of the figures page. A figure has a target only if a user would notice its miss. */
final class Parts {
    private static final String BENCH = "cluster-tests/bench ";
    private static final String PREVIOUS = "0.7.0";

    private static final String COUNT = "";
    private static final String SECONDS = " s";
    private static final String MILLIS = " ms";
    private static final String MICROS = " µs";
    private static final String BYTES = " B";
    private static final String MEGABYTES = " MB";
    private static final String CORES = " cores";
    private static final String PERCENT = "%";

    private Parts() {}

    static List<Part> all() {
        return List.of(
                outages("outages", "Outages of stock software", "With OpenTelemetry")
                        .inPieces("node", "python", "spring"),
                outages("unmodified", "Outages of unmodified applications", "Without an SDK")
                        .inPieces("wordpress", "redmine", "keycloak"),
                labelledFaults().dependingOn(Sources.FEATURES),
                scoreboard().dependingOn(Sources.NETWORK_LAB),
                failover().dependingOn(Sources.PRODUCT),
                accuracy().dependingOn(Sources.FEATURES),
                traces().dependingOn(Sources.FEATURES),
                metrics().dependingOn(Sources.FEATURES),
                rules().dependingOn(Sources.PRODUCT),
                workingHost().dependingOn(Sources.PRODUCT),
                footprint().dependingOn(Sources.PRODUCT),
                hostWatch().dependingOn(Sources.PRODUCT),
                hostLogs().dependingOn(Sources.FEATURES),
                programCrash().dependingOn(Sources.PRODUCT),
                largeMesh().dependingOn(Sources.PRODUCT),
                webUi().dependingOn(Sources.PRODUCT),
                verify());
    }

    private static Figure figure(String label, String key, String unit) {
        return Figure.of(label, key, unit);
    }

    /**
     * Applications that run side by side starve each other, so each is a piece. These scenarios shaped the analysis, so the README gets
     * their times and not their score.
     */
    private static Part outages(String name, String title, String lead) {
        Figure totalMedian = range("Median time to the first page of a total outage", "total_median_seconds", SECONDS);
        Figure totalLongest =
                largest("Longest time to the first page of a total outage", "total_longest_seconds", SECONDS);
        Figure partialMedian =
                range("Median time to the first page of a partial outage", "partial_median_seconds", SECONDS);
        Figure partialLongest =
                largest("Longest time to the first page of a partial outage", "partial_longest_seconds", SECONDS);
        return Part.of(
                        name,
                        title,
                        "./gossamer lab outages run --application " + Part.PIECE + " --output " + Part.OUTPUT_DIR,
                        45,
                        share("Faults that paged", "faults_paged", "faults"),
                        share(
                                        "Faults with exactly one page, which named the cause when first sent",
                                        "faults_right_at_first",
                                        "faults")
                                .atLeastShare(9, 10),
                        share(
                                "Faults with exactly one page, which named the cause by its last update",
                                "faults_right_at_last",
                                "faults"),
                        share("Pages that named the trigger, where there was one", "triggers_named", "triggers"),
                        share(
                                "First pages with high confidence that were right",
                                "high_confidence_right",
                                "high_confidence"),
                        share("Harmless events without a page", "harmless_quiet", "harmless")
                                .all(),
                        names("Scenarios that were wrong at first, or paged although harmless", "missed"),
                        figure("Pages outside the scenarios", "stray_pages", COUNT),
                        totalMedian,
                        totalLongest.atMost(25),
                        partialMedian,
                        partialLongest.atMost(45),
                        figure("Problems of the lab itself, such as a step that failed", "lab_problems", COUNT))
                .inReadme(
                        lead + ", a total outage paged after a median of %s and at most %s,"
                                + " and a partial one after %s and at most %s",
                        totalMedian,
                        totalLongest,
                        partialMedian,
                        partialLongest)
                .needing(Part.ROOT)
                .dependingOn(Sources.OUTAGE_LAB);
    }

    private static Part labelledFaults() {
        return Part.of(
                "root-cause",
                "Labelled faults",
                BENCH + "root-cause --only score --file " + Part.FAULTS_DIR,
                3,
                share("Cause ranked first, with the default baseline", "top_1_default_baseline", "cases"),
                share("Cause in the top three, with the default baseline", "top_3_default_baseline", "cases"),
                share("Cause ranked first, with the labelled baseline", "top_1", "cases"),
                share("Cause in the top three, with the labelled baseline", "top_3", "cases"),
                share(
                        "Fault-free periods with a suspect of high confidence",
                        "periods_that_would_page",
                        "fault_free_periods"),
                share(
                        "Fault-free periods whose strongest suspect had medium confidence",
                        "periods_with_a_medium_suspect_at_most",
                        "fault_free_periods"));
    }

    private static Part scoreboard() {
        return Part.of(
                        "scoreboard",
                        "Network faults",
                        "./gossamer lab score --output " + Part.OUTPUT_DIR + "/scoreboard.md",
                        90,
                        share("Scenarios with the right alerts and no others", "scenarios_right", "scenarios")
                                .all(),
                        share("Faults that an alert named", "faults_named", "faults"),
                        figure("Extra alerts", "extra_alerts", COUNT),
                        figure("Duplicate notifications", "duplicates", COUNT),
                        figure("Median time to alert for loss and latency", "loss_and_latency_median_seconds", SECONDS)
                                .atMost(25),
                        figure("Median time to alert for loss alone", "loss_median_seconds", SECONDS),
                        figure("Median time to alert for latency alone", "latency_median_seconds", SECONDS),
                        figure("Scenarios that were run again because the first run was void", "repeated", COUNT),
                        figure("Scenarios that could not be run", "not_run", COUNT))
                .needing(Part.ROOT)
                .publishing("scoreboard.md");
    }

    private static Part failover() {
        return Part.of(
                "failover",
                "Failure detection",
                BENCH + "failover --rounds 2",
                3,
                figure("Longest time until every survivor knew of a crash", "detection_longest_seconds", SECONDS)
                        .atMost(5),
                figure("Longest time until every survivor knew the new leader", "failover_longest_seconds", SECONDS),
                share("Runs of the demo that finished every step in time", "runs_passed", "runs"));
    }

    private static Part accuracy() {
        List<Figure> figures = new ArrayList<>();
        addErrors(figures, "n1n2", "1 ms each way");
        addErrors(figures, "n1n3", "10 ms out and 25 ms back");
        addErrors(figures, "n2n3", "100 ms each way");
        figures.add(check("Every one-way delay was within its stated bound", "oneWayWithin"));
        figures.add(check("The lab's switch was punctual enough to judge", "valid"));
        return Part.of(
                        "lab-accuracy",
                        "Round-trip accuracy",
                        BENCH + "lab-accuracy --rounds 5 --seconds 12",
                        3,
                        figures.toArray(Figure[]::new))
                .needing(Part.ROOT, "taskset");
    }

    private static void addErrors(List<Figure> figures, String link, String delay) {
        figures.add(scaled("Error of the median at " + delay, link + "Busy.p50OffSeconds", 1e6, MICROS));
        figures.add(scaled("99th percentile of the error at " + delay, link + "Busy.p99OffSeconds", 1e6, MICROS));
    }

    private static Part traces() {
        return Part.of(
                "traces",
                "Tracing",
                BENCH + "traces --against " + PREVIOUS,
                4,
                figure("Time of the first lookup by trace id", "current_first_lookup_ms", MILLIS),
                figure("Time of a cold lookup", "current_lookup_ms", MILLIS),
                figure("Time of a warm lookup", "current_warm_lookup_ms", MILLIS),
                figure("Time of a cold search for a rare attribute", "current_rare_attribute_ms", MILLIS),
                figure("Time of a warm search", "current_warm_rare_attribute_ms", MILLIS),
                figure("Time of the first service statistics", "current_statistics_ms", MILLIS),
                figure("Time of warm statistics", "current_warm_statistics_ms", MILLIS),
                figure("Time of a quantile by a span attribute", "current_quantile_ms", MILLIS),
                figure("CPU time to ingest one span", "current_ingest_cpu_us_per_span", MICROS),
                figure("Disk space per span", "current_disk_bytes_per_span", BYTES),
                figure("Most memory that the daemon used", "current_peak_rss_mb", MEGABYTES));
    }

    private static Part metrics() {
        List<Figure> figures = new ArrayList<>();
        addComparison(figures, "Disk space per sample", "bytes_per_sample", BYTES);
        addComparison(figures, "CPU time per live sample", "live_cpu_us_per_sample", MICROS);
        figures.addAll(List.of(
                scaled("Time of the query", "gossamer_query_ms", 1e-3, SECONDS),
                ratio("Time of the query, relative to Prometheus", "gossamer_query_ms", "prometheus_query_ms")
                        .atMost(0.5),
                ratio("Time of the query, relative to VictoriaMetrics", "gossamer_query_ms", "victoria_query_ms"),
                figure("Memory after the load", "gossamer_rss_mb", MEGABYTES),
                ratio("Memory after the load, relative to Prometheus", "gossamer_rss_mb", "prometheus_rss_mb"),
                ratio("Memory after the load, relative to VictoriaMetrics", "gossamer_rss_mb", "victoria_rss_mb"),
                figure("Traffic of the query to a node with 20,000 series", "peer_bytes_few_series_later_query", BYTES),
                ratio(
                        "Traffic to a node with 120,000 series, relative to that",
                        "peer_bytes_many_series_later_query",
                        "peer_bytes_few_series_later_query"),
                figure("Memory that 10,000 series add to an idle node", "more_mb_with_10000_series", MEGABYTES)));
        return Part.of("metrics", "Metrics", BENCH + "metrics", 16, figures.toArray(Figure[]::new))
                .needing("prometheus", "victoria-metrics");
    }

    private static void addComparison(List<Figure> figures, String label, String key, String unit) {
        figures.add(figure(label, "gossamer_" + key, unit));
        figures.add(ratio(label + ", relative to Prometheus", "gossamer_" + key, "prometheus_" + key));
        figures.add(ratio(label + ", relative to VictoriaMetrics", "gossamer_" + key, "victoria_" + key));
    }

    private static Part rules() {
        return Part.of(
                "rules",
                "Rules",
                BENCH + "rules --seconds 45",
                2,
                figure("CPU use of 1,000 rules", "cores", CORES),
                share("Rules that were evaluated without an error", "healthy", "rules"));
    }

    private static Part workingHost() {
        Figure memory = figure("Memory after an hour", "aged_current_mb", MEGABYTES);
        Figure cpu = figure("Share of a core after an hour", "aged_current_core_percent", PERCENT);
        Figure peerMemory = figure("Netdata's memory", "aged_netdata_mb", MEGABYTES);
        Figure peerCpu = figure("Netdata's share of a core", "aged_netdata_core_percent", PERCENT);
        return Part.of(
                        "working-host",
                        "A working host",
                        BENCH + "working-host",
                        80,
                        figure("Memory in the first ten minutes", "new_current_mb", MEGABYTES),
                        ratio("The same, relative to " + PREVIOUS, "new_current_mb", "new_released_mb"),
                        figure("Most memory in the first ten minutes", "new_current_peak_mb", MEGABYTES),
                        figure("Share of a core in the first ten minutes", "new_current_core_percent", PERCENT),
                        ratio(
                                "The same, relative to " + PREVIOUS,
                                "new_current_core_percent",
                                "new_released_core_percent"),
                        memory,
                        ratio("The same, relative to " + PREVIOUS, "aged_current_mb", "aged_released_mb")
                                .atMost(0.6),
                        cpu,
                        ratio(
                                        "The same, relative to " + PREVIOUS,
                                        "aged_current_core_percent",
                                        "aged_released_core_percent")
                                .atMost(0.5),
                        peerMemory,
                        peerCpu,
                        figure("Time of `gossamer status`", "aged_current_status_seconds", SECONDS),
                        figure("Time of ten commands, relative to " + PREVIOUS, "aged_command_ratio", COUNT)
                                .atMost(0.33),
                        figure("Disk space of the program", "aged_current_program_disk_mb", MEGABYTES),
                        figure("Memory that a connected database adds", "aged_database_added_mb", MEGABYTES),
                        figure("Share of a core that it adds", "aged_database_added_core_percent", PERCENT),
                        figure("Share of a busy database's CPU time that it takes", "busy_database_percent", PERCENT))
                .inReadme(
                        "On a host with a small site, all processes together took %s and %s of a core, and Debian's Netdata %s and %s",
                        memory, cpu, peerMemory, peerCpu)
                .needing(Part.ROOT, "runc", "debootstrap");
    }

    private static Part footprint() {
        return Part.of(
                "footprint",
                "Footprint",
                BENCH + "footprint --against " + PREVIOUS + " --seconds 60",
                14,
                figure("Memory of an idle non-voter", "current_nonvoter_rss_mb", MEGABYTES)
                        .atMost(165),
                figure("Memory of an idle non-voter with the small setting", "small_nonvoter_rss_mb", MEGABYTES),
                figure("Private memory of an idle non-voter", "current_nonvoter_private_mb", MEGABYTES),
                figure("Share of a core that an idle non-voter uses", "current_nonvoter_core_percent", PERCENT),
                figure("Memory of an idle voter", "current_rss_mb", MEGABYTES),
                figure("Private memory of an idle voter", "current_private_mb", MEGABYTES),
                figure("Share of a core that an idle voter uses", "current_core_percent", PERCENT),
                figure("Memory of a voter that receives telemetry", "current_busy_rss_mb", MEGABYTES),
                figure("Time to start", "current_start_seconds", SECONDS));
    }

    private static Part hostWatch() {
        return Part.of(
                "host-watch",
                "Watching a host",
                BENCH + "host-watch --seconds 40",
                2,
                figure("Share of a core that the scanning thread uses", "threadPercent", PERCENT),
                figure("Share of a core that watching adds to the whole daemon", "processPercent", PERCENT),
                figure("Memory that watching adds", "megabytes", MEGABYTES));
    }

    private static Part hostLogs() {
        return Part.of(
                "host-logs",
                "Host logs",
                BENCH + "host-logs --n 300000",
                1,
                figure("Lines stored per CPU-second, just after the start", "cold", COUNT),
                figure("Lines stored per CPU-second, once warm", "warm", COUNT));
    }

    private static Part programCrash() {
        return Part.of(
                        "program-crash",
                        "Crashed programs",
                        BENCH + "program-crash",
                        2,
                        figure("Median time from a crash to its page", "medianSeconds", SECONDS),
                        figure("Longest time from a crash to its page", "longestSeconds", SECONDS)
                                .atMost(20))
                .needing("redis-server");
    }

    private static Part largeMesh() {
        return Part.of(
                "large-mesh",
                "Large meshes",
                BENCH + "large-mesh --n 5000",
                5,
                figure("Wrong or missing alerts, dropped data and logged errors", "misses", COUNT)
                        .none(),
                figure("CPU use of the quiet leader", "currentCores", CORES),
                figure("CPU use during three faults", "faultCores", CORES),
                figure("CPU use while a quarter of the mesh is lost", "zoneLossCores", CORES),
                figure("Memory of the quiet leader", "currentRssMb", " MiB"),
                figure("Memory after a quarter of the mesh is lost", "peakRssMb", " MiB"),
                figure("Time to alert for a crashed member", "crashSeconds", SECONDS),
                figure("Time to alert for a delay between two zones", "delaySeconds", SECONDS),
                figure("Time to alert for 5% loss on one link", "lossSeconds", SECONDS),
                figure("Time to alert for a lost zone", "zoneLossSeconds", SECONDS),
                scaled("Batches of summaries that were not acknowledged in time", "undeliveredRatio", 100, PERCENT));
    }

    private static Part webUi() {
        return Part.of(
                        "web-ui",
                        "Web UI",
                        BENCH + "web-ui --n 2000",
                        3,
                        figure("Longest time until Home is usable", "home_longest_seconds", SECONDS),
                        figure("Longest time until the incident page is usable", "incident_longest_seconds", SECONDS)
                                .atMost(1))
                .needing("chromedriver");
    }

    private static Part verify() {
        return Part.of(
                        "verify-time",
                        "Build and tests",
                        BENCH + "verify-time",
                        9,
                        scaled("Time of `mvn verify` in a fresh clone", "seconds", 1 / 60.0, " minutes")
                                .atMost(8))
                .needing("mvn");
    }
}
