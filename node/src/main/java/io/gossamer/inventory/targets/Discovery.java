package io.gossamer.inventory.targets;

import io.gossamer.config.ConfigValues;
import io.gossamer.config.value.ValueType;
import java.util.List;
import java.util.function.Consumer;

/** Finds the targets of one entry of a job's {@code *_sd_configs}. Jobs with equal entries share one. Called on the scraper's thread. */
public interface Discovery extends AutoCloseable {
    /** Opens the entries of one {@link DiscoveryType}. */
    interface Factory {
        Discovery open(ConfigValues entry) throws ValueType.WrongValueException;
    }

    /**
     * The current targets, before relabelling. It is called every two seconds and must not wait for the network. While its source fails,
     * it returns the last targets and reports the problem at each call.
     */
    List<TargetGroup> groups(Consumer<String> problems);

    /** Whether each node finds different targets and scrapes all of them itself. Otherwise the job's nodes divide them. */
    default boolean isPerNode() {
        return false;
    }

    /** Whether a group of a discovery per node is found by whichever node leads, and so outlives this one. */
    default boolean followsLeader(TargetGroup group) {
        return false;
    }

    /** Its sources whose answers the job's nodes may take from each other. */
    default List<Polling> pollings() {
        return List.of();
    }

    @Override
    default void close() {}
}
