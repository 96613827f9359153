package io.gossamer.core.module;

import io.gossamer.config.GossamerConfig;
import io.gossamer.core.environment.StartupException;

/**
 * One feature of the daemon. A module gets its collaborators through its constructor, which starts nothing.
 *
 * <p>The daemon registers all modules, binds its ports, starts the modules in order of construction and closes them in reverse. A handler
 * can therefore be called shortly before {@link #start}, and {@link #close} can be called without it.
 */
public interface NodeModule extends AutoCloseable {
    /** Adds RPCs, routes, metrics and status checks, and subscribes to the topics of other modules. */
    default void register(Registry registry) {}

    /** Starts scheduled work. */
    default void start() throws StartupException {}

    /**
     * Validates a new configuration without changing anything, and throws to reject it.
     *
     * @return applies the change; runs only if every module accepted it, and must not fail
     */
    default Runnable prepareReload(GossamerConfig config) {
        return () -> {};
    }

    @Override
    default void close() {}
}
