package io.gossamer.core.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.gossamer.config.GossamerConfig;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/** Sets levels of the running log. */
public final class LogLevels {
    /** Of each logger that was changed here, what it had before; empty where it had none of its own. */
    private static final Map<Logger, Optional<Level>> BEFORE = new HashMap<>();

    private LogLevels() {}

    /** The root's level, then those of single loggers; all others are again as they were. */
    public static synchronized void apply(GossamerConfig.Logging logging) {
        BEFORE.forEach((logger, level) -> logger.setLevel(level.orElse(null)));
        BEFORE.clear();

        set("", logging.level());
        logging.levels().forEach(LogLevels::set);
    }

    /** An empty name is the root. Throws IllegalArgumentException on a level that there is not. */
    public static synchronized void set(String logger, String level) {
        Level parsed = Level.toLevel(level, null);
        if (parsed == null) {
            throw new IllegalArgumentException("'" + level + "' is not a log level: ERROR, WARN, INFO, DEBUG or TRACE");
        }
        if (LoggerFactory.getLogger(logger.isEmpty() ? Logger.ROOT_LOGGER_NAME : logger) instanceof Logger found) {
            BEFORE.putIfAbsent(found, Optional.ofNullable(found.getLevel()));
            found.setLevel(parsed);
        }
    }
}
