package io.gossamer.workloads.kubernetes.cluster;

import io.gossamer.inventory.HostRule;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A workload in trouble.
 *
 * @param rules all that hold, whether or not they have lasted
 * @param due the most telling trouble that has lasted long enough to alert
 * @param summary of that trouble, or empty
 * @param service the name in its spans, or else its own
 */
record Assessment(
        Workload workload,
        Set<HostRule> rules,
        Optional<HostRule> due,
        String summary,
        List<String> evidence,
        String service) {}
