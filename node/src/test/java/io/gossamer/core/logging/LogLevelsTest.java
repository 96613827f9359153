package io.gossamer.core.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.gossamer.config.GossamerConfig;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class LogLevelsTest {
    private final Logger own = (Logger) LoggerFactory.getLogger("io.gossamer.core.logging.LogLevelsTest");
    private final Logger library = (Logger) LoggerFactory.getLogger("org.apache.ratis");

    private static void apply(Map<String, String> levels) {
        LogLevels.apply(new GossamerConfig.Logging("info", levels));
    }

    @AfterEach
    void reset() {
        apply(Map.of());
    }

    @Test
    void aLoggerThatIsNoLongerConfiguredIsAsItWasBefore() {
        apply(Map.of(own.getName(), "debug", library.getName(), "trace"));
        assertThat(own.getLevel()).isEqualTo(Level.DEBUG);
        apply(Map.of());
        assertThat(own.getLevel()).as("it follows the root again").isNull();
        assertThat(library.getLevel()).as("as the log was set up").isEqualTo(Level.WARN);
    }

    @Test
    void aLevelThatWasSetByHandEndsWithAReload() {
        LogLevels.set(own.getName(), "trace");
        LogLevels.set(own.getName(), "debug");
        apply(Map.of());
        assertThat(own.getLevel()).isNull();
    }
}
