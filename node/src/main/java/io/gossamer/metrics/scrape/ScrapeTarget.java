package io.gossamer.metrics.scrape;

import io.gossamer.promql.model.Labels;
import io.gossamer.promql.syntax.DurationParser;
import io.gossamer.text.CredentialMasker;
import io.gossamer.text.Url;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;

/** An endpoint after relabelling, with the labels that its series get. */
record ScrapeTarget(ScrapeJob job, Url url, Labels labels, Duration interval, Duration timeout) {
    private static final String ADDRESS = "__address__";
    private static final String PARAMETER = "__param_";

    /**
     * Returns nothing if a rule drops the target, and throws {@link IllegalArgumentException} if it is invalid.
     *
     * @param node stands in for a loopback address in the labels, which would otherwise be the same on all nodes
     */
    static Optional<ScrapeTarget> of(ScrapeJob job, String address, Map<String, String> groupLabels, String node) {
        Map<String, String> labels = new TreeMap<>(Map.of(
                "job",
                job.name(),
                "__scheme__",
                job.scheme(),
                "__metrics_path__",
                job.path(),
                "__scrape_interval__",
                job.interval().toMillis() + "ms",
                "__scrape_timeout__",
                job.timeout().toMillis() + "ms"));
        job.parameters()
                .forEach((name, values) ->
                        values.stream().findFirst().ifPresent(value -> labels.put(PARAMETER + name, value)));
        labels.putAll(groupLabels);
        labels.put(ADDRESS, address);
        labels.values().removeIf(String::isEmpty);
        if (!RelabelRule.applyAll(job.targetRules(), labels)) {
            return Optional.empty();
        }
        Url url = url(job, labels);
        Duration interval = duration(labels, "__scrape_interval__");
        Duration timeout = duration(labels, "__scrape_timeout__");
        if (interval.toSeconds() < 1 || timeout.isZero() || timeout.compareTo(interval) > 0) {
            throw new IllegalArgumentException("the interval must be at least 1s, and no shorter than the timeout");
        }
        // Several programs can listen on one port of different loopback addresses.
        boolean alias = url.host().startsWith("127.") && !url.host().equals("127.0.0.1");
        if (isLoopback(url) && (alias || labels.containsKey("instance"))) {
            labels.putIfAbsent("node", node);
        }
        String local = node + (alias ? "/" + url.host() : "") + ":" + url.port();
        labels.putIfAbsent("instance", isLoopback(url) ? local : labels.getOrDefault(ADDRESS, ""));
        // Exporters of many targets take a connection string, which rules usually copy to the instance.
        labels.replaceAll((name, value) -> CredentialMasker.maskValue(name, value, CredentialMasker.MASK));
        return Optional.of(new ScrapeTarget(
                job, url, Labels.of(labels).filter(name -> !name.startsWith("__")), interval, timeout));
    }

    private static Duration duration(Map<String, String> labels, String name) {
        return Duration.ofMillis(DurationParser.parseLiteral(labels.getOrDefault(name, ""))
                .orElseThrow(() -> new IllegalArgumentException(name + " is no duration")));
    }

    private static Url url(ScrapeJob job, Map<String, String> labels) {
        String address = labels.getOrDefault(ADDRESS, "");
        if (!address.matches("[^/?#@\\\\\\s]+")) {
            throw new IllegalArgumentException(
                    "the address must be a host and a port, without a scheme, path or credentials");
        }
        Map<String, List<String>> parameters = new TreeMap<>(job.parameters());
        labels.forEach((label, value) -> {
            if (label.startsWith(PARAMETER)) {
                String name = label.substring(PARAMETER.length());
                parameters.put(
                        name,
                        Stream.concat(
                                        Stream.of(value),
                                        parameters.getOrDefault(name, List.of()).stream()
                                                .skip(1))
                                .toList());
            }
        });
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        parameters.forEach((name, values) ->
                values.forEach(value -> query.add(URLEncoder.encode(name, StandardCharsets.UTF_8) + "="
                        + URLEncoder.encode(value, StandardCharsets.UTF_8))));
        String path =
                labels.getOrDefault("__metrics_path__", "").replace("?", "%3F").replace("#", "%23");
        return Url.http(labels.getOrDefault("__scheme__", "http") + "://" + address + (path.startsWith("/") ? "" : "/")
                + path + query);
    }

    private static boolean isLoopback(Url url) {
        return url.host().matches("localhost\\.?|0\\.0\\.0\\.0|127\\.\\d+\\.\\d+\\.\\d+|\\[?(::1|0:0:0:0:0:0:0:1)]?");
    }

    /** Whether each of the job's nodes scrapes its own. */
    boolean isLocal() {
        return isLoopback(url);
    }

    /** The same on every node for a target that is not local. */
    String key() {
        return job.name() + " " + url.withCredentials() + " " + labels;
    }
}
