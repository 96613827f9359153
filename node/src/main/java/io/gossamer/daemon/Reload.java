package io.gossamer.daemon;

import io.gossamer.config.GossamerConfig;
import io.gossamer.config.Restart;
import java.util.List;

/** Brings a running node to another configuration, or changes nothing when that one is refused. */
final class Reload {
    private final GossamerConfig started;
    private final Preparation preparation;

    /** Makes all that a configuration changes in a running node, or throws; the answer puts it in force. */
    interface Preparation {
        Runnable prepare(GossamerConfig wanted);
    }

    Reload(GossamerConfig started, Preparation preparation) {
        this.started = started;
        this.preparation = preparation;
    }

    /** What is in force now, and the keys that wait for a restart, in one sentence. */
    synchronized String use(GossamerConfig wanted) {
        preparation.prepare(wanted).run();
        // Since the start, not since the last reload: what waits would else be named only once.
        List<String> restart = Restart.neededFor(wanted, started);
        return "reloaded log levels, rules, receivers, seeds, zone, tags, probe.authentication, bandwidth and api.allow_remote_changes"
                + (restart.isEmpty() ? "" : "; these changes require a restart: " + String.join(", ", restart));
    }
}
