package io.gossamer.cli.convert;

import io.gossamer.config.SharedConfig;
import io.gossamer.config.value.RawValue;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Converts a {@code prometheus.yml}, without the files that it includes. */
record PrometheusConverter(Conversion out) {
    private static final String GLOBAL = "metrics.global";
    private static final String JOBS = "metrics.scrape_configs";
    private static final String WRITES = "metrics.remote_write";

    /** Without one of these, an entry would reach something else, or store what it was meant to drop. */
    private static final String ESSENTIAL =
            "job_name|url|scheme|metrics_path|params|.*relabel_configs|basic_auth|authorization|bearer_token.*|oauth2|sigv4|azuread|proxy_url|no_proxy|headers";

    void add(Fields file) throws IOException {
        Fields global = file.takeFields("global");
        if (!global.all.isEmpty()) {
            out.set(
                    GLOBAL,
                    out.keepValid(
                            new Fields(global.place),
                            global,
                            "global",
                            each -> out.problem(SharedConfig.EMPTY.put(GLOBAL, each.build()))));
        }
        file.takeItems("scrape_configs").forEach(job -> addJob(new Fields(job)));
        for (RawValue entry : file.takeItems("remote_write")) {
            Fields write = new Fields(entry);
            String name = out.uniqueName(WRITES, write.has("name") ? write.get("name") : "default");
            convert(write.put("name", name), "remote write " + name, each -> out.problem(WRITES, each))
                    .ifPresent(converted -> out.add(WRITES, converted));
        }
        file.take("alerting")
                .ifPresent(
                        alerting -> out.omit(
                                alerting.place(),
                                "alerting",
                                "Gossamer notifies by itself; import alertmanager.yml, or add a receiver of the type alertmanager"));
        out.omitRest(file, "");
    }

    private void addJob(Fields source) {
        String what = "job " + source.get("job_name");
        SharedConfig global = out.result().only("scrape_configs");
        convert(source, what, each -> out.problem(global.put(JOBS, Fields.list(List.of(each.build())))))
                .ifPresent(job -> {
                    if (job.all.keySet().stream().noneMatch(name -> name.matches("static_configs|.*_sd_configs"))) {
                        out.omit(job.place, what, "it has no source of targets left");
                    } else if (!out.uniqueName(JOBS, job.get("job_name")).equals(job.get("job_name"))) {
                        out.omit(job.place, what, "an earlier job has its name");
                    } else {
                        out.add(JOBS, job);
                        if (SharedConfig.EMPTY
                                .put(JOBS, job.build())
                                .yaml()
                                .matches("(?s).*(- |replacement: )\"?(localhost|127\\.0\\.0\\.1|\\[::1]):.*")) {
                            out.notes.add("Every node will scrape the loopback targets of " + what
                                    + ". Add `nodes: node=NAME` if only one host has them.");
                        }
                    }
                });
    }

    private Optional<Fields> convert(Fields source, String what, Function<Fields, Optional<String>> check) {
        if (check.apply(source).isEmpty()) {
            return Optional.of(source);
        }
        Fields base = source.copy();
        base.all.keySet().removeIf(name -> !name.matches(ESSENTIAL));
        source.all.keySet().removeAll(base.all.keySet());
        Optional<String> problem = check.apply(base);
        if (problem.isPresent()) {
            out.omit(source.place, what, problem.get());
            return Optional.empty();
        }
        if (source.has("tls_config")) {
            Fields tls = source.takeFields("tls_config");
            Fields known = tls.copy();
            known.all.keySet().removeIf(name -> !name.matches(".*_file|server_name|insecure_skip_verify"));
            tls.all.keySet().removeAll(known.all.keySet());
            out.omitRest(tls, what);
            source.put("tls_config", known.build());
        }
        // It is checked against the interval, so it comes last.
        source.take("scrape_timeout").ifPresent(timeout -> source.put("scrape_timeout", timeout));
        return Optional.of(out.keepValid(base, source, what, check));
    }
}
