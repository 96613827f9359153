package io.gossamer.core.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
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
    void releasedLoggerNamesReachTheMovedClasses() {
        apply(Map.of(
                "io.gossamer.consensus",
                "debug",
                "io.gossamer.probe",
                "error",
                "io.gossamer.probe.peers",
                "trace",
                "io.gossamer.notify",
                "warn",
                "io.gossamer.api.Fanout",
                "trace"));

        assertThat(effective("control.raft.ratis.RaftAccess")).isEqualTo(Level.DEBUG);
        assertThat(effective("control.service.Any")).isEqualTo(Level.INFO);
        assertThat(effective("network.probe.loop.Any")).isEqualTo(Level.ERROR);
        assertThat(effective("network.targets.probe.Any")).isEqualTo(Level.ERROR);
        assertThat(effective("network.paths.checks.Any")).isEqualTo(Level.TRACE);
        assertThat(effective("alerting.dispatch.Dispatcher")).isEqualTo(Level.WARN);
        assertThat(effective("core.rpc.Fanout")).isEqualTo(Level.TRACE);
        assertThat(effective("core.rpc.Other")).isEqualTo(Level.INFO);

        apply(Map.of());
        assertThat(effective("control.raft.ratis.RaftAccess")).isEqualTo(Level.INFO);
    }

    @Test
    void releasedNamesInALogbackFileKeepTheirLevelsAndAppenders() {
        LoggerContext context = new LoggerContext();
        ListAppender<ILoggingEvent> file = new ListAppender<>();
        context.getLogger("io.gossamer.gossip").setLevel(Level.TRACE);
        context.getLogger("io.gossamer.gossip").addAppender(file);

        MovedLoggers.adoptSettings(context);

        Logger moved = context.getLogger("io.gossamer.core.membership.transport");
        assertThat(moved.getLevel()).isEqualTo(Level.TRACE);
        assertThat(moved.isAttached(file)).isTrue();
    }

    private static Level effective(String name) {
        return ((Logger) LoggerFactory.getLogger("io.gossamer." + name)).getEffectiveLevel();
    }

    @Test
    void aLevelThatWasSetByHandEndsWithAReload() {
        LogLevels.set(own.getName(), "trace");
        LogLevels.set(own.getName(), "debug");
        apply(Map.of());
        assertThat(own.getLevel()).isNull();
    }
}
