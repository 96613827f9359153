package io.gossamer.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.gossamer.config.ConfigLoader;
import io.gossamer.control.ControlView;
import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.Explanation;
import io.gossamer.diagnosis.incident.SymptomAlerts;
import io.gossamer.diagnosis.source.StoppedHostSource;
import io.gossamer.model.NodeId;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.Change;
import io.gossamer.proto.SocketSample;
import io.gossamer.proto.TopologyPart;
import io.gossamer.proto.TopologyRequest;
import io.gossamer.services.ServiceAlertConfig;
import io.gossamer.services.ServiceMonitor;
import io.gossamer.time.ManualClock;
import io.gossamer.topology.Source;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** From the socket samples of two hosts to the cause, when a server or its host has gone. */
@NullMarked
class LostServerTest {
    private static final String APP = """
            addresses: '10.0.0.1'
            instances { name: 'shop' started_millis: 1 listeners { address: '0.0.0.0' port: 80 } }
            """;
    private static final String CALLS = """
            instances { name: 'worker' started_millis: 1 }
            instances { name: 'backup' started_millis: 1 }
            instances { name: 'indexer' started_millis: 1 }
            flows { callers: 'shop' callers: 'worker' callers: 'backup' address: '10.0.0.2' port: 5432 open: 5 }
            """;
    private static final String DB = "addresses: '10.0.0.2' ";
    private static final String POSTGRESQL =
            "instances { name: 'PostgreSQL' started_millis: 1 listeners { address: '0.0.0.0' port: 5432 } }";

    private final ManualClock clock = new ManualClock();
    private final Map<String, LocalSources> hosts = Map.of(
            "app", new LocalSources("app", clock, UnaryOperator.identity()),
            "db", new LocalSources("db", clock, UnaryOperator.identity()));
    private final List<StoppedHostSource.Host> stopped = new ArrayList<>();

    private final Neighbourhood mesh = new Neighbourhood() {
        @Override
        public Optional<String> nodeAt(String address) {
            return Optional.ofNullable(
                    Map.of("10.0.0.1", "app", "10.0.0.2", "db").get(address));
        }

        @Override
        public Source stoppedHosts() {
            return new StoppedHostSource(stopped);
        }

        @Override
        public String nameOf(NodeId node) {
            return "";
        }

        @Override
        public List<String> nodes() {
            return stopped.isEmpty() ? List.of("app", "db") : List.of("app");
        }

        @Override
        public List<TopologyPart> ask(Set<String> nodes, TopologyRequest request) {
            return nodes().stream()
                    .filter(nodes::contains)
                    .map(node -> hosts.get(node).read(request))
                    .toList();
        }

        @Override
        public List<Change> changes(long fromMillis, long toMillis) {
            return List.of();
        }

        @Override
        public Map<String, String> probeErrors(String target) {
            return Map.of();
        }
    };

    private void run(int seconds, String app, String db) throws TextFormat.ParseException {
        for (int passed = 0; passed < seconds; passed += 2) {
            clock.advance(Duration.ofSeconds(2).toNanos());
            String time = "at_millis: " + clock.wallMillis() + " ";
            hosts.get("app").sockets.add(TextFormat.parse(time + app, SocketSample.class));
            hosts.get("db").sockets.add(TextFormat.parse(time + db, SocketSample.class));
        }
    }

    private AlertRecord alert(String rule, String program) {
        AlertRecord.Builder alert = AlertRecord.newBuilder()
                .setId(program)
                .setKey(program)
                .setRule(rule)
                .setPhase(AlertPhase.PHASE_PENDING)
                .putAllLabels(Map.of("node", "app", "program", program));
        alert.getPendingAtBuilder().setWallUnixMillis(clock.wallMillis());
        return alert.build();
    }

    private List<Cause> causes(List<AlertRecord> alerts, List<AlertRecord> dependants) throws Exception {
        ServiceAlertConfig config =
                ConfigLoader.load(Optional.empty(), Map.of(), Map.of()).section(ServiceAlertConfig.SECTION);
        return new TopologyAnalysis(clock, () -> ControlView.EMPTY, new ServiceMonitor(() -> config, clock), mesh)
                .explain(alerts, dependants, Explanation.NONE).causes().stream()
                        .filter(Cause::isConfident)
                        .toList();
    }

    @Test
    void aStoppedDatabaseExplainsOnlyTheFailedProgramsThatCallIt() throws Exception {
        run(300, APP + CALLS, DB + POSTGRESQL);
        run(40, APP, DB);
        List<AlertRecord> failed = List.of(
                alert("program_crash_loop", "worker"), alert("unit_failed", "backup"), alert("unit_failed", "indexer"));

        assertThat(causes(List.of(), failed)).singleElement().satisfies(cause -> {
            assertThat(cause.suspect().getDescription()).startsWith("PostgreSQL on db");
            assertThat(failed)
                    .filteredOn(alert -> cause.share(SymptomAlerts.id(alert)) > 0)
                    .map(AlertRecord::getId)
                    .containsExactly("worker", "backup");
        });
    }

    @Test
    void aDatabaseThatStoppedLongBeforeExplainsNothing() throws Exception {
        run(300, APP + CALLS, DB + POSTGRESQL);
        run(600, APP + CALLS, DB);

        assertThat(causes(List.of(), List.of(alert("program_crash_loop", "worker"))))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "drained, db is drained and was shut down",
        "in maintenance, db is in maintenance and was shut down",
        "'', db has stopped its daemon and takes no connections"
    })
    void aHostThatWasShutDownIsTheOneCause(String plan, String words) throws Exception {
        run(300, APP + CALLS, DB + POSTGRESQL);
        stopped.add(new StoppedHostSource.Host("db", clock.wallMillis(), plan));
        run(20, APP + CALLS.replace("open: 5", "unanswered: 5"), DB);

        assertThat(causes(List.of(alert("program_stuck", "shop")), List.of(alert("program_crash_loop", "worker"))))
                .map(cause -> cause.suspect().getDescription())
                .singleElement()
                .asString()
                .contains(words)
                .doesNotContain("firewall");
    }

    @Test
    void aStoppedDaemonIsNoCauseWhileItsHostAnswers() throws Exception {
        run(300, APP + CALLS, DB + POSTGRESQL);
        stopped.add(new StoppedHostSource.Host("db", clock.wallMillis(), ""));
        run(20, APP + CALLS, DB);

        assertThat(causes(List.of(), List.of(alert("program_crash_loop", "worker"))))
                .isEmpty();
    }
}
