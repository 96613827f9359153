package io.gossamer.host.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.core.os.sockets.UnixSocket;
import io.gossamer.inventory.Pods;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnixServersTest {
    private final UnixServers servers = new UnixServers();
    private final List<UnixSocket> sockets = new ArrayList<>();
    private FakeHost host;

    @BeforeEach
    void createHost(@TempDir Path directory) {
        host = new FakeHost(directory);
    }

    private void listen(String path, int uid) {
        sockets.add(new UnixSocket(true, path, 900 + sockets.size(), 0, 0, 128, uid));
    }

    private List<String> sample() throws IOException {
        host.pass(20);
        SocketSampler sampler = host.sampler(Pods.NONE, new SocketLimits());
        sampler.sample(host.tracker.servers(), (states, each) -> {}, List.of(), sockets, 0);
        servers.update(
                sampler.unixSockets(),
                host.tracker.servers(),
                family -> KnownPrograms.name(family.command(), family.scope()),
                0);
        return servers.all().stream()
                .map(server -> server.name + " " + server.state() + " "
                        + server.listeners.get(0).getAddress())
                .toList();
    }

    @Test
    void twoApplicationsOfOneServerAndUserAreToldApart() throws IOException {
        host.process(100, "gunicorn", 33, "/system.slice/shop.service");
        host.process(200, "gunicorn", 33, "/system.slice/blog.service");
        host.process(300, "nginx", 33, "/system.slice/nginx.service");
        host.process(400, "curl", 0, "/system.slice/run-r12.service");
        listen("/run/gunicorn/shop.sock", 33);
        listen("/run/blog.sock", 0);
        assertThat(sample())
                .containsExactlyInAnyOrder("shop listening /run/gunicorn/shop.sock", "blog listening /run/blog.sock");

        host.end(100, Exit.PLANNED);
        sockets.remove(0);
        assertThat(sample()).contains("shop stopped /run/gunicorn/shop.sock");
        assertThat(servers.forget("shop")).isOne();
    }

    @Test
    void aSocketThatRootOpensForAServiceIsNotThatOfACommandWhichTheServiceRuns() throws IOException {
        host.process(100, "rt-server.fcgi", 33, "/system.slice/rt5-fcgi.service");
        host.process(200, "cron", 0, "/system.slice/cron.service");
        host.process(300, "agetty", 0, "/system.slice/getty.service");
        listen("/var/run/rt5-fcgi.sock", 0);
        assertThat(sample()).containsExactly("rt-server.fcgi listening /var/run/rt5-fcgi.sock");

        host.process(400, "exim4", 0, "/system.slice/rt5-fcgi.service");
        assertThat(sample()).containsExactly("rt-server.fcgi listening /var/run/rt5-fcgi.sock");
    }

    @Test
    void controlSocketsAndThoseOfServersWithAPortAddNoServer() throws IOException {
        host.process(100, "dockerd", 0, "/system.slice/docker.service");
        listen("/run/docker.sock", 0);
        host.process(200, "supervisord", 0, "/system.slice/supervisor.service");
        listen("/run/supervisor.sock", 0);
        host.server(300, "postgres", 105, 5432);
        listen("/run/postgresql/.s.PGSQL.5432", 105);
        host.process(400, "apache2", 0, "/");
        host.worker(401, 400, "apache2", 33);
        listen("/run/nobody-knows.sock", 0);
        assertThat(sample()).isEmpty();
    }
}
