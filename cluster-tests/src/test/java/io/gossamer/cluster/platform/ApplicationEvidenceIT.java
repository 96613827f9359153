package io.gossamer.cluster.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Needs;
import io.gossamer.cluster.environment.NeedsRoot;
import io.gossamer.diagnosis.source.SocketSource;
import io.gossamer.proto.EvidenceFrame;
import io.gossamer.proto.SocketSample;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What {@code init --service} alone learns of Debian's packages with their defaults. */
@NullMarked
@Tag("soak")
@NeedsRoot
@Timeout(1_200)
class ApplicationEvidenceIT {
    private static final String INSTALL =
            "apt-get install -y --no-install-recommends -o DPkg::Options::=--force-unsafe-io ";

    private static final String SHOP = """
            cat >/srv/shop.py <<'END'
            import logging, os, time, urllib.request
            def application(environ, respond):
                time.sleep(0.2)
                try:
                    if os.path.exists('/srv/broken'):
                        urllib.request.urlopen('http://127.0.0.1:8081/pay')
                    respond('200 OK', [])
                except OSError:
                    logging.exception('order failed')
                    respond('500 Internal Server Error', [])
                return [b'']
            END
            printf '[uwsgi]\\nplugins = python3\\nwsgi-file = /srv/shop.py\\n' >/etc/uwsgi/apps-enabled/shop.ini
            cat >/etc/nginx/sites-enabled/default <<'END'
            server { listen 80; location / { include uwsgi_params; uwsgi_pass unix:/run/uwsgi/app/shop/socket; } }
            END
            cat >/srv/payments.py <<'END'
            from http.server import *
            class Down(BaseHTTPRequestHandler):
                def do_GET(self): self.send_error(503)
                def log_message(*words): pass
            HTTPServer(('127.0.0.1', 8081), Down).serve_forever()
            END
            systemd-run -q --unit payments python3 /srv/payments.py
            systemctl restart uwsgi nginx
            for i in 1 2; do systemd-run -q sh -c 'while sleep 0.1; do curl -s 127.0.0.1; done'; done
            """;

    private SystemdHost host;

    @BeforeEach
    void createHost(@TempDir Path work) throws IOException {
        Assumptions.assumeTrue(SystemdHost.isSupported(), "the machine has version 1 control groups");
        Needs.that(SystemdHost.hasTools(), "runc, debootstrap and micromamba are installed");
        host = SystemdHost.create(ClusterTest.checkout(), work.resolve("web-1"));
        SystemdHost.run(
                "cp",
                "-a",
                ClusterTest.checkout() + "/node/target/gossamer",
                host.file("/opt").toString());
    }

    @AfterEach
    void removeHost() throws IOException {
        if (host != null) {
            try (SystemdHost closing = host) {
                System.out.println(
                        closing.sh(
                                "journalctl -n 30 -u gossamer -u gossamer-logs; gossamer programs || true; gossamer diagnose --why || true"));
            }
        }
    }

    private void boot(String packages) throws IOException {
        host.download(INSTALL + packages);
        host.control("up");
        host.sh("DEBIAN_FRONTEND=noninteractive " + INSTALL + packages);
    }

    private void initialise() throws IOException {
        host.sh("""
                # The packages were installed only seconds ago, which would explain any fault.
                : >/var/log/dpkg.log
                ln -s /opt/gossamer/bin/gossamer /usr/local/bin
                printf 'GOSSAMER_CDS=off\\nGOSSAMER_MEMORY=small\\n' >/etc/default/gossamer
                gossamer init --service
                """);
    }

    /** Repeats a script until a search for the last of these words finds them all. */
    private String awaitLog(String script, String words) {
        return host.await(90, script + "; gossamer logs --since 1h " + words.replaceFirst(".* ", ""), words);
    }

    @Test
    void closedLogsAreReadAcrossRotationAndNoOtherFileIs() throws IOException {
        boot("nginx-light python3 uwsgi uwsgi-plugin-python3 mosquitto mosquitto-clients logrotate");
        host.sh(SHOP + """
                umask 077
                touch /var/log/auth.log /var/log/notes.log /srv/soft.log /srv/hard.log
                ln -s /srv/soft.log /var/log/mosquitto/soft.log
                ln -s /var/log/auth.log /var/log/uwsgi/app/auth-link.log
                ln /srv/hard.log /var/log/mosquitto/hard.log
                """);
        initialise();
        String publish = "mosquitto_pub -t a -m b -i ";
        assertThat(awaitLog(publish + "firstclient", "as firstclient")).contains("Mosquitto");
        assertThat(awaitLog("echo a firstnote >>/var/log/uwsgi/app/shop.log", "a firstnote"))
                .contains("uwsgi");

        host.sh("""
                echo a plantedsecret | tee -a /var/log/auth.log /var/log/notes.log /srv/soft.log /srv/hard.log
                logrotate -f /etc/logrotate.conf
                mosquitto_pub -t a -m b -i secondclient
                echo a secondnote >>/var/log/uwsgi/app/shop.log
                """);
        awaitLog("true", "as secondclient");
        awaitLog("true", "a secondnote");
        host.sh("""
                systemctl stop gossamer
                mosquitto_pub -t a -m b -i thirdclient
                logrotate -f /etc/logrotate.conf
                mosquitto_pub -t a -m b -i fourthclient
                systemctl start gossamer
                """);
        awaitLog("true", "as fourthclient");
        assertThat(awaitLog("true", "as thirdclient")).containsOnlyOnce("as thirdclient");
        assertThat(awaitLog("true", "as secondclient")).containsOnlyOnce("as secondclient");

        assertThat(host.sh("gossamer logs --since 1h plantedsecret || true")).doesNotContain("a plantedsecret");
        assertThat(host.sh("gossamer programs"))
                .contains("Cannot read the logs in /var/log/mosquitto/hard.log: the log helper does not open it")
                .doesNotContain("mosquitto.log", "shop.log", "Add the daemon's user");
        host.sh("""
                for file in mosquitto/mosquitto.log uwsgi/app/shop.log auth.log; do
                  runuser -u gossamer -G adm -g gossamer -- test ! -r /var/log/$file
                done
                runuser -u www-data -- test ! -w /run/gossamer-logs.socket
                """);
        host.await(120, "systemctl is-active gossamer-logs", "inactive");
    }

    @Test
    void aUnixServerATimerAndAnExceptionAreNamed() throws IOException {
        boot("nginx-light python3 uwsgi uwsgi-plugin-python3");
        host.sh(SHOP + """
                printf '#!/bin/sh\\nredis-cli incr reports\\n' | install /dev/stdin /usr/local/bin/count
                printf '[Service]\\nType=oneshot\\nExecStart=count\\n' >/etc/systemd/system/sales-report.service
                printf '[Timer]\\nOnCalendar=*:*:0/5\\nAccuracySec=1\\n' >/etc/systemd/system/sales-report.timer
                systemctl start redis-server
                """);
        initialise();
        assertThat(host.await(120, "gossamer programs --connections", "uwsgi on web-1", "nginx on web-1  uwsgi"))
                .containsPattern("uwsgi +listening +/run/uwsgi/app/shop/socket");
        assertThat(host.await(60, "gossamer services --dependencies", "uwsgi on web-1"))
                .containsPattern("nginx on web-1 .*uwsgi on web-1");
        host.await(30, "gossamer status", "Not measured: uwsgi on web-1");

        host.sh("systemctl start sales-report.timer");
        host.await(90, "[ $(journalctl -u sales-report | grep -c Finished) -ge 6 ] && echo ran", "ran");
        assertThat(host.await(60, "gossamer calls Redis", "sales-report")).doesNotContainPattern("(?m)^web-1 +Redis");

        host.sh("""
                cat >/srv/worker.py <<'END'
                import logging, urllib.request
                try: urllib.request.urlopen('http://127.0.0.1:8081/bill')
                except OSError: logging.exception('invoice failed')
                END
                systemd-run -q --wait --unit worker python3 /srv/worker.py
                """);
        host.await(30, "gossamer logs --patterns", "invoice failed: urllib.error.HTTPError: HTTP Error *");
        host.sh("touch /srv/broken");
        host.await(60, "gossamer logs --patterns", "order failed: urllib.error.HTTPError: HTTP Error *");
        host.await(90, "gossamer diagnose", "HTTP Error 503");

        host.sh("systemctl restart uwsgi");
        host.await(30, "gossamer programs | grep -E '^web-1 +uwsgi +listening .* 1$'", "/run/uwsgi/app/shop/socket");
    }

    @Test
    void aPortThatSystemdHoldsHasTheNameOfItsService() throws IOException {
        boot("erlang-base");
        host.sh("""
                printf '[Socket]\\nListenStream=127.0.0.1:7007\\nAccept=yes\\n' >/etc/systemd/system/mirror.socket
                printf '[Service]\\nExecStart=cat\\nStandardInput=socket\\n' >/etc/systemd/system/mirror@.service
                systemctl stop epmd.service
                systemctl start epmd.socket mirror.socket
                """);
        initialise();
        host.await(60, "gossamer programs", "epmd", "mirror");
        host.await(
                60, "epmd -names; echo a >/dev/tcp/127.0.0.1/7007; gossamer calls | tr -s ' '", " epmd ", " mirror ");
        String pid = host.sh("systemctl show -P MainPID epmd");
        host.await(60, "gossamer programs -o json | tr -d ' '", "\"pid\":" + pid);
        assertThat(host.sh("gossamer programs"))
                .doesNotContainPattern("(?m)^web-1 +(systemd|port \\d+) ")
                .doesNotContain("no known process");
    }

    @Test
    void aBrokersRandomPortAndAStartBeforeTheDaemonsAreNoEvidence() throws Exception {
        boot("nginx-light python3 uwsgi uwsgi-plugin-python3 rabbitmq-server");
        host.sh("""
                rabbitmqctl eval 'register(holder, spawn(fun() -> {ok, _} = gen_tcp:listen(0, []), receive stop -> ok end end)).'
                """ + SHOP);
        initialise();
        host.await(120, "gossamer programs -o json", "/var/log/rabbitmq/rabbit@web-1.log");
        host.await(60, "rabbitmqctl -q add_vhost firsthost; gossamer logs firsthost", "Adding vhost 'firsthost'");
        assertThat(host.sh("gossamer programs")).doesNotContain("Cannot read");

        // A port counts once it has lasted two minutes.
        host.await(
                200, "[ $(ps -o etimes= -p $(systemctl show -P MainPID gossamer)) -gt 145 ] && echo lasted", "lasted");
        host.sh("rabbitmqctl eval 'holder ! stop.'; touch /srv/broken");
        assertThat(host.await(120, "gossamer diagnose", "Alert root_cause"))
                .doesNotContain("no longer listens", "restarted");
        Thread.sleep(20_000);
        String id = host.sh("gossamer alerts || true")
                .lines()
                .filter(line -> line.contains("root_cause"))
                .findFirst()
                .orElseThrow()
                .strip()
                .split(" ", 2)[0];
        host.sh("gossamer alerts export " + id + " --out /srv/incident || [ $? = 1 ]");

        List<SocketSample> samples = samples(host.file("/srv/incident/received.bin.gz"));
        SocketSample last = samples.get(samples.size() - 1);
        assertThat(randomPorts(samples.get(0))).isPositive();
        assertThat(randomPorts(last)).isZero();
        SocketSource source = new SocketSource("web-1");
        samples.forEach(source::add);
        Facts facts = new Facts();
        source.observe(new Inquiry(samples.get(0).getAtMillis(), last.getAtMillis()), facts);
        assertThat(facts.observations())
                .filteredOn(seen -> seen.entity().name().matches("(?i)rabbit.*|uwsgi|nginx"))
                .isNotEmpty()
                .noneMatch(
                        seen -> seen.is(Observation.Kind.CLOSED, Observation.Kind.STOPPED, Observation.Kind.STARTED));
    }

    private static long randomPorts(SocketSample sample) {
        return sample.getInstancesList().stream()
                .filter(instance -> instance.getName().matches("(?i)rabbit.*"))
                .flatMap(instance -> instance.getListenersList().stream())
                .filter(listener -> listener.getPort() >= 32_768)
                .count();
    }

    private static List<SocketSample> samples(Path recording) throws IOException {
        List<SocketSample> samples = new ArrayList<>();
        try (DataInputStream in = new DataInputStream(new GZIPInputStream(Files.newInputStream(recording)))) {
            for (int kind = in.read(); kind >= 0; kind = in.read()) {
                in.readLong();
                in.readUTF();
                byte[] body = in.readNBytes(in.readInt());
                if (kind == 5 && EvidenceFrame.parseFrom(body).hasSockets()) {
                    samples.add(EvidenceFrame.parseFrom(body).getSockets());
                }
            }
        }
        return samples;
    }
}
