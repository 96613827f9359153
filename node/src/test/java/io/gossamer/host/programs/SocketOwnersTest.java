package io.gossamer.host.programs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Listeners of root, as an ordinary user sees them on a host without units. */
class SocketOwnersTest {
    @Test
    void aPortBelongsToTheServerThatUsesOrNamesIt(@TempDir Path directory) throws IOException {
        FakeHost host = new FakeHost(directory);
        host.process(50, "rsyslogd", 0, "/");
        host.process(60, "backup", 0, "/");
        host.server(100, "dovecot", 0, 143);
        host.worker(101, 100, "log", 0);
        host.server(200, "policyd --inet", 0, 10_023);
        host.write("200/cmdline", "policyd\0--inet=127.0.0.1:10023\0");
        host.pass(2);

        assertThat(host.names()).containsExactlyInAnyOrder("dovecot 143", "policyd 10023");
    }

    @Test
    void aPortThatSystemdHoldsBelongsToItsService(@TempDir Path directory) throws IOException {
        FakeHost host = new FakeHost(directory);
        host.socketUnits = """
                /run/a:80    Stream   other.socket  other.service
                0.0.0.0:4369 Datagram other.socket  other.service
                [::]:4369    Stream   mapper.socket port-mapper.service
                [::]:79      Stream   finger.socket finger@0-10.0.0.1:79-10.0.0.2:40000.service
                [::]:7       Stream   echo.socket
                """;
        host.process(1, "systemd", 0, "/init.scope");
        List.of(4369, 79, 7).forEach(port -> host.listen(1, 0, port));
        host.pass(2);
        assertThat(host.names()).containsExactlyInAnyOrder("port-mapper 4369", "finger 79", "echo 7");

        host.process(100, "epmd", 105, "/system.slice/port-mapper.service");
        host.pass(400);
        assertThat(host.names()).containsExactlyInAnyOrder("epmd 4369", "finger 79", "echo 7");

        host.end(100, Exit.PLANNED);
        assertThat(host.pass(200)).as("an idle service may end").isEmpty();
        assertThat(host.names()).containsExactlyInAnyOrder("epmd 4369", "finger 79", "echo 7");
    }

    @Test
    void systemdIsAskedAgainIfItDidNotAnswer(@TempDir Path directory) throws IOException {
        FakeHost host = new FakeHost(directory);
        host.socketUnits = "[::]:4369 Stream mapper.socket port-mapper.service";
        host.systemdAnswers = false;
        host.process(1, "systemd", 0, "/init.scope");
        host.listen(1, 0, 4369);
        host.pass(2);
        host.systemdAnswers = true;
        host.pass(400);
        assertThat(host.names()).containsExactly("port-mapper 4369");

        host.systemdAnswers = false;
        host.listen(1, 0, 79);
        host.pass(400);
        assertThat(host.names()).containsExactlyInAnyOrder("port-mapper 4369", "systemd 79");
    }

    @Test
    void aStoreDoesNotKeepThePortOfItsManager(@TempDir Path directory) throws IOException {
        FakeHost host = new FakeHost(directory);
        host.server(100, "patroni", 70, 8008);
        host.process(101, "postgres", 70, "/");
        host.pass(2);
        host.listen(101, 70, 5432);
        host.pass(2);

        assertThat(host.names()).containsExactlyInAnyOrder("patroni 8008", "PostgreSQL 5432");
    }

    @Test
    void aPortOfRootBelongsToTheUserWhoAcceptsItsConnections(@TempDir Path directory) throws IOException {
        FakeHost host = new FakeHost(directory);
        host.process(50, "perl", 0, "/");
        host.process(60, "backup", 0, "/");
        host.serverThatLeavesRoot(100, "h2o", 33, 443);
        host.pass(44);

        assertThat(host.names()).containsExactly("h2o 443");
    }

    @Test
    void processesThatAddTheirRoleToTheirCommandAreOneProgram(@TempDir Path directory) throws IOException {
        FakeHost host = new FakeHost(directory);
        host.server(100, "nsd: xfrd", 105, 5353);
        host.worker(101, 100, "nsd: main", 105);
        host.worker(102, 101, "nsd: server 1", 105);
        host.pass(2);

        assertThat(host.names()).containsExactly("nsd 5353");
    }

    @Test
    void aJvmOfAnotherUserIsNoRivalForAPortOfRoot(@TempDir Path directory) throws IOException {
        FakeHost host = new FakeHost(directory);
        host.process(50, "java", 65_534, "/");
        host.serverThatLeavesRoot(100, "nsd", 105, 53);
        host.dropClients(100);
        host.pass(2);

        assertThat(host.names()).containsExactly("nsd 53");
    }
}
