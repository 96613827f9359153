package io.gossamer.metrics.scrape;

import io.gossamer.promql.model.Labels;

/**
 * The outcome of a target's last scrape.
 *
 * @param url without its parameters, which may hold a key
 * @param health up, down or, before the first scrape, unknown
 */
public record TargetStatus(
        String job, String url, Labels labels, String health, String error, long timeMillis, double seconds) {}
