package io.gossamer.cluster.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Needs;
import io.gossamer.cluster.PreviousRelease;
import io.gossamer.cluster.environment.NeedsRoot;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Installs, upgrades and removes the packages under a real systemd, as the manual says. */
@NullMarked
@Tag("soak")
@NeedsRoot
@Timeout(900)
class InstallationIT {
    private static final String PACKAGED = "/usr/lib/gossamer";
    private static final String START = """
            printf 'GOSSAMER_CDS=off\\nGOSSAMER_MEMORY=small\\n' >/etc/default/gossamer
            gossamer init --service --set host.watch=false
            """;

    private static final String STATUS = "gossamer status";
    private static final String MEASURED = "  measured from this host's packets";
    private static final String PACKET_SOCKETS = "tail -n +2 /proc/net/packet";

    private SystemdHost host;

    @BeforeEach
    void createHost(@TempDir Path work) throws IOException {
        Assumptions.assumeTrue(SystemdHost.isSupported(), "the machine has version 1 control groups");
        Needs.that(SystemdHost.hasTools(), "runc, debootstrap and micromamba are installed");
        host = SystemdHost.create(ClusterTest.checkout(), work.resolve("web-1"));
    }

    @AfterEach
    void removeHost() throws IOException {
        if (host != null) {
            try (SystemdHost closing = host) {
                System.out.println(closing.sh("journalctl -n 30 -u gossamer; journalctl -n 30 -u gossamer-calls"));
            }
        }
    }

    /** Debian's rpm knows no installed package, so it cannot check the dependencies. */
    @Test
    void theRpmNeedsNoJava() throws IOException {
        String tools = "apt-get install -y --no-install-recommends rpm python3-aiosmtpd openssl ca-certificates";
        host.download(tools);
        Packages.RPM.copyTo(host);
        host.control("up");
        host.sh(tools);
        host.removeJava();
        serveWithPrivateAuthority();

        assertThat(host.sh("rpm -i --nodeps *.rpm")).contains("gossamer init --service");
        assertThat(startAndRecord("")).contains("Started gossamer-calls.service", "TCP and DNS packets", "--no-calls");
        String started = "systemctl show -P InvocationID gossamer gossamer-calls";
        String before = host.sh(started);
        assertThat(host.sh(START)).contains("Nothing changed");
        assertThat(host.sh(started)).isEqualTo(before);
        host.sh("rpm -U --force --nodeps *.rpm; systemctl is-enabled gossamer");
        awaitRecordFrom(PACKAGED);
        host.await(60, STATUS, MEASURED);
        useTheRuntimesModules();

        assertThat(host.sh("gossamer init --service --force --no-calls")).contains("--add-calls");
        assertThat(host.sh(PACKET_SOCKETS + "; systemctl is-enabled gossamer-calls || true"))
                .isEqualTo("disabled");

        Uninstall.stopAndClean(host, false);
        host.sh("rpm -e gossamer");
        assertThat(host.file(PACKAGED)).doesNotExist();
        assertThat(host.file("/etc/gossamer/gossamer.yaml")).exists();
    }

    @Test
    void initFailsIfTheDaemonCannotStart() throws IOException {
        Packages.DEB.copyTo(host);
        host.control("up");
        host.sh("apt-get install -y ./*.deb; echo GOSSAMER_JAVA_OPTS=-Xmx1k >/etc/default/gossamer");

        assertThat(host.sh("gossamer init --service 2>&1 || echo exit $?"))
                .contains("its daemon has ended", "exit 7")
                .doesNotContain("Started the service");
    }

    @Test
    void joiningTwiceChangesNothing() throws IOException {
        Packages.DEB.copyTo(host);
        host.control("up");
        host.sh("apt-get install -y ./*.deb; echo 0123456789abcdefghijklmnopqrstuv >/root/secret");
        String join = "gossamer init --service --join 127.0.0.1:7501 --secret-file /root/secret";
        String state = "systemctl show -P InvocationID gossamer gossamer-calls; stat -c %y /etc/gossamer/*";
        host.sh(join);
        String before = host.sh(state);

        assertThat(host.sh(join)).contains("Nothing changed");
        assertThat(host.sh(state)).isEqualTo(before);
    }

    @Test
    void theLastReleasesDebUpgrades() throws IOException {
        SystemdHost.run("sh", "-ec", ReleasedDeb.V0_7.script(host.file("/old")));
        Packages.DEB.copyTo(host);
        host.control("up");
        host.sh("apt-get install -y /old/*.deb");
        startAndRecord(" --no-calls");

        host.sh("apt-get install -y ./*.deb");
        host.removeJava();
        awaitRecordFrom(PACKAGED);
        assertThat(host.sh(PACKET_SOCKETS)).as("an upgrade reads no packets").isEmpty();
        assertThat(host.sh("test ! -e /run/gossamer-logs.socket; gossamer init --add-log-helper"))
                .contains("Started gossamer-logs.socket");
        addAndRemoveCalls();

        Uninstall.stopAndClean(host, false);
        assertThat(host.sh("apt-get remove -y gossamer; apt-get install -y ./*.deb"))
                .contains("systemctl enable --now gossamer");
        host.sh("gossamer init --add-calls; apt purge -y gossamer");
        assertThat(host.sh(
                        PACKET_SOCKETS + "; find /run /etc/systemd -name 'gossamer-calls*' ! -path '/run/systemd/*'"))
                .isEmpty();
        assertThat(host.file(PACKAGED)).doesNotExist();
        assertThat(host.file("/etc/gossamer")).doesNotExist();
    }

    @Test
    void theLastReleasesTarballUpgradesToTheTarballAndThenToTheDeb() throws IOException {
        SystemdHost.run(
                "cp",
                "-a",
                PreviousRelease.V0_7.home().toString(),
                host.file("/opt/gossamer-old").toString());
        Packages.TARBALL.copyTo(host);
        Packages.DEB.copyTo(host);
        host.control("up");
        host.sh("ln -s /opt/gossamer-old /opt/gossamer; ln -s /opt/gossamer/bin/gossamer /usr/local/bin");
        startAndRecord(" --no-calls");

        host.sh("tar -xzf *.tar.gz -C /opt; ln -sfn /opt/gossamer-[0-9]* /opt/gossamer; systemctl restart gossamer");
        host.removeJava();
        awaitRecordFrom(host.sh("realpath /opt/gossamer"));

        assertThat(host.sh("apt-get install -y ./*.deb; rm -r /opt/gossamer*"))
                .contains("now starts /usr/bin/gossamer");
        assertThat(host.sh("systemctl is-enabled gossamer; systemctl show -P FragmentPath gossamer"))
                .isEqualTo("enabled\n/lib/systemd/system/gossamer.service");
        awaitRecordFrom(PACKAGED);

        Uninstall.stopAndClean(host, false);
        host.sh("apt purge -y gossamer; test ! -L /usr/local/bin/gossamer");
        assertThat(host.file("/etc/systemd/system/gossamer.service"))
                .content()
                .contains("\nExecStart=/opt/gossamer/bin/gossamer agent");
        host.sh("rm /etc/systemd/system/gossamer*; systemctl daemon-reload");
        assertThat(host.sh("systemctl list-unit-files")).doesNotContain("gossamer");
    }

    private void addAndRemoveCalls() throws IOException {
        host.await(30, STATUS, "not measured", "`sudo gossamer init --add-calls`");
        host.sh("echo 'calls: {exclude_ports: [22]}' >>/etc/gossamer/gossamer.yaml; gossamer init --add-calls");
        host.await(60, STATUS, MEASURED);
        String helper = "/proc/$(systemctl show -P MainPID gossamer-calls)";
        assertThat(host.sh("cat /run/gossamer/calls-options " + helper + "/status " + helper + "/limits"))
                .contains("Gid:\t" + host.sh("id -g gossamer") + "\t")
                .contains("--exclude-ports 22,7401,7403,7404,7405 ", "CapEff:\t0000000000002000", "NoNewPrivs:\t1")
                .containsPattern("Max core file size +0 +0")
                .doesNotContain("Uid:\t0\t", "Uid:\t" + host.sh("id -u gossamer") + "\t");
        host.sh("runuser -u gossamer -- test -r /run/gossamer-calls/report-0 -a ! -w /run/gossamer-calls");

        String first = host.sh("echo " + helper);
        host.sh("sed -i 's/\\[22]/[23]/' /etc/gossamer/gossamer.yaml; systemctl restart gossamer");
        host.await(60, "test ! -e " + first + " && test -e /run/gossamer-calls/report-0 && " + STATUS, MEASURED);

        host.sh("systemctl stop gossamer-calls");
        host.await(90, STATUS, "Calls are not measured", "systemctl status gossamer-calls");
        host.sh("systemctl disable --now gossamer-calls");
        assertThat(host.await(30, STATUS, "--add-calls")).doesNotContain("Calls are not measured");
        assertThat(host.sh(PACKET_SOCKETS)).isEmpty();
    }

    /** Returns what {@code init} printed. */
    private String startAndRecord(String options) throws IOException {
        // So the daemon's user and group get different ids.
        host.sh("for id in $(seq 980 999); do getent group $id || groupadd -g $id taken$id; done");
        String printed = host.sh(START.replace("--service", "--service" + options));
        host.await(
                120,
                "curl -fs localhost:7405/readyz && gossamer changes add --service ledger --to 1 && echo added",
                "added");
        return printed;
    }

    private void awaitRecordFrom(String home) throws IOException {
        host.await(120, "gossamer changes", "ledger");
        assertThat(host.sh("readlink /proc/$(systemctl show -P MainPID gossamer)/exe"))
                .isEqualTo(home + "/runtime/bin/java");
    }

    /** Serves HTTPS and SMTP with a certificate that only this host trusts. */
    private void serveWithPrivateAuthority() throws IOException {
        host.sh("""
                openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=localhost \\
                  -addext subjectAltName=DNS:localhost -keyout /srv/key -out /srv/own.crt
                cp /srv/own.crt /usr/local/share/ca-certificates
                update-ca-certificates
                printf 'HTTP/1.0 200 OK\\r\\n\\r\\nwell' >/health
                systemd-run openssl s_server -HTTP -accept 127.0.0.1:8443 -cert /srv/own.crt -key /srv/key
                systemd-run --unit mail python3 -u -m aiosmtpd -n -l 127.0.0.1:2525 --tlscert /srv/own.crt --tlskey /srv/key
                """);
    }

    private void useTheRuntimesModules() throws IOException {
        host.sh("""
                gossamer targets test https://localhost:8443/health
                gossamer status --wait || [ $? = 1 ]
                echo 'alerting: {receivers: [{name: ops, type: email, smtp: "smtp://localhost:2525", from: mesh@example.org, to: [ops@example.org]}]}' |
                  gossamer config apply -
                gossamer receivers test ops
                """);
        host.await(30, "journalctl -u mail", "Subject:");
        assertThat(host.sh("gossamer report --since 1h --out report.pdf; head -c 4 report.pdf"))
                .endsWith("%PDF");
        assertThat(host.sh("GOSSAMER_JAVA_OPTS=-XX:StartFlightRecording=filename=cli.jfr gossamer version; " + PACKAGED
                        + "/runtime/bin/jfr summary cli.jfr"))
                .contains("jdk.ExecutionSample");
        assertThat(host.sh("GOSSAMER_CDS= GOSSAMER_JAVA_OPTS=-Xlog:class+load gossamer members"))
                .contains("io.gossamer.proto.MembersReply source: shared objects file");
    }
}
