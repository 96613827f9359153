package io.gossamer.core.module;

import io.gossamer.config.GossamerConfig;
import io.gossamer.core.environment.NodeEnvironment;
import io.gossamer.core.environment.SelfWatch;
import io.gossamer.core.events.EventLog;
import io.gossamer.core.scheduler.Scheduler;
import io.gossamer.model.NodeId;
import io.gossamer.model.Tally;
import io.gossamer.time.Clock;
import java.nio.file.Path;
import java.util.function.Supplier;

/**
 * The services that every module may use.
 *
 * @param configs supplies the configuration in force, which a reload replaces
 * @param disk the health of the data directory
 * @param apiTally the counters of the servers and of calls to other members
 */
public record NodeContext(
        Clock clock,
        Supplier<GossamerConfig> configs,
        NodeEnvironment environment,
        Scheduler scheduler,
        EventLog events,
        SelfWatch disk,
        Plugins plugins,
        Tally apiTally) {
    public GossamerConfig config() {
        return configs.get();
    }

    public NodeId self() {
        return environment.self();
    }

    public Path dataDirectory() {
        return environment.directory().path();
    }
}
