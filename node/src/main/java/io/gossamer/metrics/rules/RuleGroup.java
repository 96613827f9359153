package io.gossamer.metrics.rules;

import io.gossamer.promql.model.Labels;
import java.time.Duration;
import java.util.List;

/**
 * Rules that are evaluated in order, all for the same time.
 *
 * @param offset how far that time lies in the past
 * @param limit of the series or alerts of each rule; zero for none
 */
record RuleGroup(String name, Duration interval, Duration offset, int limit, Labels externalLabels, List<Rule> rules) {
    /** The last time at which the group was due. Groups are spread over their interval by their names. */
    long slot(long nowMillis) {
        return nowMillis - Math.floorMod(nowMillis - (Labels.fingerprint(name) >>> 1), interval.toMillis());
    }
}
