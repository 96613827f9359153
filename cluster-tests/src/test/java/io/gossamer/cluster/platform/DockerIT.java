package io.gossamer.cluster.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Needs;
import io.gossamer.cluster.environment.NeedsRoot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code init --service} on a host that already runs a Compose project. The rules wait less than by default. */
@Tag("extended")
@NeedsRoot
@Timeout(600)
class DockerIT {
    private static final int WAIT_SECONDS = 90;
    private static final List<String> WRITERS = List.of("json", "local", "journald", "tty");

    /** Each writer numbers its lines across its runs, on both streams, and writes a last one when it is stopped. */
    private static final String PROJECT = """
            x-base: &base {image: "busybox:local", restart: unless-stopped, stop_grace_period: 1s, command: sleep inf}
            x-writer: &writer
              <<: *base
              network_mode: none
              stop_grace_period: 10s
              volumes: ["/srv/flags:/flags"]
              command:
                - sh
                - -c
                - |
                  n=$$(cat /n 2>/dev/null); trap 'end=yes' TERM
                  while [ -z "$$end" ]; do
                    sleep 0.3
                    if [ -e /flags/write ]; then echo line $$((n += 1)); echo line $$((n += 1)) >&2; echo $$n >/n; fi
                  done
            services:
              json: *writer
              local: {<<: *writer, logging: {driver: local}}
              journald: {<<: *writer, logging: {driver: journald}}
              tty: {<<: *writer, tty: true}
              db: {<<: *base, command: httpd -f -p 5000, networks: [routed], ports: ["5001:5000"], mem_limit: 64m, environment: {KEY: hunter2}}
              feed: *base
              mail: {<<: *base, restart: "no"}
              web: {<<: *base, command: httpd -f -p 80, environment: {RELEASE: "${RELEASE:-1}"}}
              cart: {<<: *base, mem_limit: 32m, command: "sh -c 'until [ -e /hog ]; do sleep 1; done; echo loading; exec dd if=/dev/zero of=/dev/null bs=99M'"}
              api: {<<: *base, healthcheck: {test: "! cat /sick # hunter2", interval: 2s, retries: 1}}
            networks:
              routed: {enable_ipv6: true, driver_opts: {com.docker.network.bridge.gateway_mode_ipv6: routed}}
            """;

    private SystemdHost host;

    @Test
    void faultsPageByNameAndNoRestartLosesOrRepeatsALine(@TempDir Path work) throws IOException {
        Assumptions.assumeTrue(SystemdHost.isSupported(), "the machine has version 1 control groups");
        Needs.that(SystemdHost.hasTools(), "runc, debootstrap and micromamba are installed");
        try (DockerHost docker = DockerHost.bootCurrent(ClusterTest.checkout(), work.resolve("web-1"), 1)) {
            host = docker.system();
            docker.composeUp("shop", PROJECT);
            try {
                checkTheEngine();
                install();
                startWriting();
                restartAndRedeploy();
                truncateALog();
                breakThree();
                compareLogs();
                awaitNoCopies();
                checkTheDaemonsAccess();
                stopTheHelper();
            } finally {
                System.out.println(host.sh("journalctl -n 30 -u gossamer-docker; journalctl -n 40 -u gossamer"));
            }
        }
    }

    @Test
    @Tag("soak")
    void aContainerThatFillsTheDiskIsNamed(@TempDir Path work) throws IOException {
        Assumptions.assumeTrue(SystemdHost.isSupported(), "the machine has version 1 control groups");
        Needs.that(SystemdHost.hasTools(), "runc, debootstrap and micromamba are installed");
        try (DockerHost docker = DockerHost.bootCurrent(ClusterTest.checkout(), work.resolve("web-1"), 1)) {
            host = docker.system();
            host.sh("""
                    docker save busybox:local >/srv/image.tar
                    systemctl stop docker.socket docker
                    mount -t tmpfs -o size=300M,mode=711 disk /var/lib/docker
                    mkdir /var/lib/docker/helper /var/lib/gossamer-docker
                    mount --bind /var/lib/docker/helper /var/lib/gossamer-docker
                    systemctl start docker && docker load </srv/image.tar
                    """);
            docker.composeUp("shop", "services: {feed: {image: 'busybox:local', command: sleep inf}}");
            install();
            host.sh(
                    "docker exec shop-feed-1 sh -c 'dd if=/dev/zero of=/cache bs=1M count=230; sleep 15; cat /dev/zero >>/cache || true'");
            host.awaitPages(
                    WAIT_SECONDS, List.of("host_disk_\\w+: .*the containers of shop/feed have written 2\\d\\d MiB.*"));
            // The helper goes on reporting while the disk is full.
            host.await(WAIT_SECONDS, "cat /var/lib/gossamer-docker/containers.json", "\"layerBytes\":3");
            assertThat(host.sh("systemctl show -P NRestarts gossamer-docker").strip())
                    .isEqualTo("0");
        }
    }

    private static String api(String path) {
        return "curl -sk -m 20 --oauth2-bearer $(cat /root/token) 'https://localhost:7405/api/v1/" + path + "'";
    }

    /** The port of db has no number on the host for IPv6, which only a current engine can say. */
    private void checkTheEngine() throws IOException {
        assertThat(Integer.parseInt(host.sh("docker version -f '{{.Server.Version}}' | cut -d. -f1")))
                .isGreaterThanOrEqualTo(28);
        assertThat(host.sh("docker inspect -f '{{json .NetworkSettings.Ports}}' shop-db-1"))
                .contains("\"HostPort\":\"\"", "\"HostPort\":\"5001\"");
    }

    private void install() throws IOException {
        SystemdHost.run(
                "cp",
                "-a",
                ClusterTest.launcher().getParent().getParent().toString(),
                host.file("/opt/gossamer").toString());
        host.receivePages();
        assertThat(host.sh("""
                ln -s /opt/gossamer/bin/gossamer /usr/local/bin
                printf 'GOSSAMER_CDS=off\\nGOSSAMER_JAVA_OPTS=-XX:TieredStopAtLevel=1\\n' >/etc/default/gossamer
                # The machine's other tests share its counter of OOM kills.
                gossamer init --service --set 'alerting.receivers=[{name: ops, type: webhook, url: "%s"}]' --set 'alerting.rules={host_oom_kill: {enabled: false}, host_blind: {parameters: {sustain_seconds: 25}},
                  workload_unavailable: {parameters: {sustain_seconds: 2}}, workload_crash_loop: {parameters: {sustain_seconds: 4}}}'
                """.formatted(SystemdHost.WEBHOOK).replace(",\n", ",")))
                .contains("Started gossamer-docker.service", "as good as root");
        host.await(WAIT_SECONDS, "ls /var/lib/gossamer/", "log-positions");
    }

    private void startWriting() throws IOException {
        host.sh("touch /srv/flags/write");
        host.await(WAIT_SECONDS, "gossamer token create test-$RANDOM --role admin | tee /root/token", "gsm_");
        host.await(WAIT_SECONDS, api("workloads?name=db"), "shop-db-1", "busybox:local", "memoryBytes", "*:5001");
    }

    private void restartAndRedeploy() throws IOException {
        host.sh("""
                cd /srv/shop
                systemctl stop docker
                # The helper must not wake the engine through its socket.
                timeout 30 sh -c 'until grep -q "docker.service is inactive" /var/lib/gossamer-docker/containers.json; do sleep 0.2; done'
                systemctl start docker
                RELEASE=2 docker compose up -d --scale web=2 web
                systemctl kill --kill-whom main -s KILL gossamer-docker
                docker compose restart json
                systemctl restart gossamer-docker
                docker compose run -T web false || true
                docker compose stop web
                rm /srv/flags/write
                """);
        host.await(WAIT_SECONDS, api("changes"), "shop/web on web-1 was recreated with a new configuration");
    }

    /** As logrotate's {@code copytruncate} does. */
    private void truncateALog() throws IOException {
        String logs = api("logs?limit=1000&service=shop/feed");
        host.sh("docker exec shop-feed-1 sh -c 'seq 500 >/proc/1/fd/1; echo before the cut >/proc/1/fd/1'");
        host.await(WAIT_SECONDS, logs, "before the cut");
        host.sh("""
                truncate -s0 "$(docker inspect -f '{{.LogPath}}' shop-feed-1)"
                docker exec shop-feed-1 sh -c 'echo after the cut >/proc/1/fd/1'
                """);
    }

    private void breakThree() throws IOException {
        host.sh(
                "docker pause shop-db-1; docker exec shop-api-1 sh -c 'echo queue is full >/sick'; docker exec -d shop-cart-1 touch /hog");
        assertThat(
                        host.awaitPages(
                                WAIT_SECONDS,
                                List.of(
                                        "workload_unavailable: shop/db on web-1 is paused",
                                        "workload_unavailable: shop/mail on web-1 did not start again with Docker.*",
                                        "workload_unavailable: shop/api on web-1 fails its health check: \"queue is full\"",
                                        "workload_crash_loop: shop/cart on web-1 crash-loops: OOMKilled at its 32 MiB limit; last line: \"loading\"")))
                .noneMatch(line -> line.startsWith("workload_") || line.startsWith("program_"));
    }

    private void compareLogs() throws IOException {
        assertThat(host.await(WAIT_SECONDS, api("logs?limit=1000&service=shop/feed"), "after the cut"))
                .containsOnlyOnce("before the cut")
                .containsOnlyOnce("after the cut");
        int total = 0;
        for (String writer : WRITERS) {
            int written = Integer.parseInt(host.sh("docker exec shop-" + writer + "-1 cat /n"));
            total += written;
            assertThat(numbers(host.await(
                            WAIT_SECONDS,
                            api("logs?limit=1000&attributes=docker.workload%3Dshop/" + writer),
                            "line " + written + '"')))
                    .as(writer)
                    .containsExactlyInAnyOrderElementsOf(
                            IntStream.rangeClosed(1, written).boxed().toList());
        }
        assertThat(numbers(host.sh(api("logs?limit=1000&service=shop-journald-1"))))
                .as("the journal's copies")
                .isEmpty();
        assertThat(total).isGreaterThan(100);
    }

    private static List<Integer> numbers(String reply) {
        return Pattern.compile("\"line (\\d+)\"")
                .matcher(reply)
                .results()
                .map(match -> Integer.valueOf(match.group(1)))
                .toList();
    }

    /** Of running, stopped and truncated logs alike. */
    private void awaitNoCopies() {
        host.await(
                WAIT_SECONDS,
                "grep -rlE 'line [0-9]|the cut' /var/lib/gossamer-docker/logs || echo none left",
                "none left");
    }

    private void checkTheDaemonsAccess() throws IOException {
        assertThat(host.sh("cat /var/lib/gossamer-docker/containers.json"))
                .contains("shop-db-1")
                .doesNotContain("hunter2");
        assertThat(host.sh("ps -o supgrp:99= -p $(systemctl show -P MainPID gossamer)"))
                .contains("adm")
                .doesNotContain("docker");
        assertThat(host.sh("find /var/lib/gossamer-docker -perm /027 -o ! -user gossamer-docker"))
                .isEmpty();
    }

    private void stopTheHelper() throws IOException {
        assertThat(host.pages("firing")).noneMatch(page -> page.text("rule").equals("host_blind"));
        host.sh("""
                # The longer wait was for the restarts, which must not warn.
                sed -i -E 's/(sustain_seconds: )25/\\12/' /etc/gossamer/gossamer.yaml
                systemctl reload gossamer
                systemctl stop gossamer-docker
                touch -d '1 minute ago' /var/lib/gossamer-docker/containers.json
                """);
        host.awaitPages(WAIT_SECONDS, List.of("host_blind: web-1 is not fully watched.*the helper last reported.*"));
        host.sh("systemctl start gossamer-docker; systemctl stop docker");
        host.await(WAIT_SECONDS, "gossamer alerts -o json", "Docker was stopped while it ran");
    }
}
