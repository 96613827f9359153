package io.gossamer.cluster.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Needs;
import io.gossamer.cluster.environment.NeedsRoot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The Debian package under a real systemd. Servers are established sooner than by default. */
@Tag("extended")
@NeedsRoot
@Timeout(1_200)
class SystemdIT {
    private static final String AT = " at \\d\\d:\\d\\d UTC";

    /** {@code unit NAME SCRIPT [LINES]} defines a service, and {@code client PORT} keeps connecting to one. */
    private static final String FUNCTIONS = """
            unit() {
              echo "$2" >/opt/$1.sh
              printf '[Service]\\nExecStart=sh /opt/%s.sh\\n%b\\n' "$1" "$3" >/etc/systemd/system/$1.service
            }
            client() { systemd-run -q sh -c "while sleep 1; do sleep 20 | busybox nc 127.0.0.1 $1; done"; }
            """;

    private SystemdHost host;

    @BeforeEach
    void install(@TempDir Path work) throws IOException {
        Assumptions.assumeTrue(SystemdHost.isSupported(), "the machine has version 1 control groups");
        Needs.that(SystemdHost.hasTools(), "runc, debootstrap and micromamba are installed");
        host = SystemdHost.create(ClusterTest.checkout(), work.resolve("db-1"));
        Packages.DEB.copyTo(host);
        host.control("up");
        host.receivePages();
        host.sh(FUNCTIONS + """
                unit old 'exit 1' '[Install]\\nWantedBy=multi-user.target'
                systemctl enable --now old
                mount -t tmpfs -o size=8m tmpfs /home
                install -d -m 750 /srv/private
                mount --mkdir -t tmpfs -o size=8m tmpfs /srv/private/data
                dpkg -i --force-unsafe-io /*.deb
                cat >/etc/default/gossamer <<END
                GOSSAMER_JAVA_OPTS="-XX:TieredStopAtLevel=1 -Dos.version=6.8.0"
                GOSSAMER_HOST__PROGRAMS__ESTABLISHED_AFTER=15s
                END
                gossamer init
                # The machine's other tests share its counter of OOM kills.
                echo 'alerting: {receivers: [{name: ops, type: webhook, url: "%s"}], rules: {host_oom_kill: {enabled: false}, job_unusual: {parameters: {runs_min: 3, longer_seconds: 4}}}}' >>/etc/gossamer/gossamer.yaml
                systemctl enable --now gossamer-logs.socket gossamer
                until [ -e /run/gossamer/reloadable ]; do systemctl reload gossamer; sleep 0.2; done
                systemctl reload gossamer
                """.formatted(SystemdHost.WEBHOOK));
        host.await(180, "ls /var/lib/gossamer/", "failed-units", "log-positions");
        host.await(60, "pgrep -a journalctl", "--follow");
    }

    @AfterEach
    void remove() throws IOException {
        if (host != null) {
            try (SystemdHost closing = host) {
                System.out.println(closing.sh("journalctl -n 30 -u gossamer"));
            }
        }
    }

    @Test
    void failedUnitsAndAFullHomePageWithTheShippedUnit() throws IOException {
        host.sh(FUNCTIONS + """
                unit worker 'echo lost the queue, password=hunter2secret; sleep 1; exit 3'
                unit dump 'echo no such table; sleep 1; exit 2' Type=oneshot
                printf '[Timer]\\nOnActiveSec=1\\nAccuracySec=1\\n' >/etc/systemd/system/dump.timer
                install -d -m 700 /var/log/ledger
                unit ledger '(umask 077; while sleep 1; do echo the books are closed >>/var/log/ledger/app.log; done) & exec perl -e sleep'
                unit nightly '. /run/tonight; echo saved 12 files, 0 errors' Type=oneshot
                echo 'for i in 1 2 3; do sh -c :; done' >/run/tonight
                printf '[Timer]\\nOnCalendar=2090-01-01 02:00\\n' >/etc/systemd/system/nightly.timer
                unit crunch 'while :; do head -c 20M /dev/zero | sha1sum; sleep 1; done >/dev/null'
                touch /run/reboot-required
                for name in never typo; do unit $name true Type=oneshot; done
                printf '[Timer]\\nOnUnitActiveSec=1min\\n' >/etc/systemd/system/never.timer
                printf '[Timer]\\nOnCalendar=dayly\\n[Install]\\nWantedBy=timers.target\\n' >/etc/systemd/system/typo.timer
                systemctl enable typo.timer
                systemctl start worker dump.timer ledger nightly.timer never.timer crunch
                fallocate -l 8M /home/big
                """);
        host.await(60, "gossamer token create test --role admin >/root/token && echo created", "created");
        host.await(60, api("jobs"), "nightly.timer");
        for (int run = 1; run <= 3; run++) {
            host.sh("systemctl start nightly");
            host.await(60, api("jobs") + " | grep -o durationSeconds | echo $(wc -l) figures", (run + 1) + " figures");
        }
        assertThat(host.sh("gossamer status || true")).contains("Cannot reach the file system /srv/private/data");
        assertThat(host.awaitPages(
                        120,
                        List.of(
                                "program_down: worker.service on db-1 failed" + AT
                                        + " \\(status 3\\); last line: \"lost the queue, password=(?!hunter).*",
                                "unit_failed: dump.service on db-1 failed" + AT
                                        + " \\(status 2\\); last line: \"no such table\"",
                                "host_disk_full: /home on db-1 is full.*")))
                .isEmpty();
        assertThat(host.sh("gossamer programs || true")).containsPattern("old.service +failed, ignored");
        host.await(60, "gossamer logs books", "the books are closed");
        assertThat(host.sh("systemctl show -P NRestarts gossamer")).isEqualTo("0");

        assertAll(
                this::checkTimersAreJobs,
                this::checkWhatProgramsUsed,
                this::checkWhatIsUpcoming,
                this::checkInitAsksForAReceiver);
    }

    /** It starts much faster than the command line. */
    private static String api(String path) {
        return "curl -sk -H \"Authorization: Bearer $(cat /root/token)\" 'https://127.0.0.1:7405/api/v1/" + path + "'";
    }

    private void checkTimersAreJobs() throws IOException {
        host.sh("echo 'timeout 6 sh -c \"while :; do :; done\"' >/run/tonight; systemctl start nightly");
        host.awaitPages(60, List.of("job_unusual: Job nightly.timer on db-1 .*; it usually takes less than a second"));
        host.await(60, api("jobs"), "seconds; it usually takes");
        host.sh("echo 'cp /etc/missing /tmp/password=hunter2secret' >/run/tonight; systemctl start nightly");
        host.await(60, api("jobs"), "logged a new error");

        String jobs = host.sh("gossamer jobs || true");
        assertThat(jobs)
                .containsPattern("nightly.timer +unusual +OnCalendar=2090-01-01 02:00:00 +db-1")
                .containsPattern("dump.timer +failed +OnActiveSec=1s")
                .contains("cp: cannot stat")
                .doesNotContain("apt-daily", "fstrim");
    }

    private void checkWhatProgramsUsed() throws IOException {
        host.await(60, api("program-usage?node=db-1"), "\"nightly\"");
        String usage = host.sh("gossamer programs db-1 --since 1h");
        assertThat(usage)
                .as("processes that live for milliseconds count under their unit")
                .containsPattern("db-1 +crunch +[1-9][\\d.]*%")
                .containsPattern("db-1 +nightly +(0\\.)?[1-9][\\d.]*%")
                .contains("Most memory: gossamer")
                .doesNotContain("sha1sum");
        assertThat(usage)
                .as("a program has read or written")
                .containsPattern("(?m)[1-9][\\d.]* [kMG]?B( +0 B)? +\\S+ +\\d+$");
        assertThat(usage.contains("Most disk I/O: ")).as(usage).isNotEqualTo(usage.contains("is not counted"));
        assertThat(host.sh("gossamer query 'gossamer_program_cpu_cores > 0.005'"))
                .contains("crunch");
    }

    private void checkWhatIsUpcoming() throws IOException {
        host.sh("""
                cd /opt
                openssl req -newkey rsa:2048 -nodes -subj /CN=shop -keyout shop.key -out shop.csr 2>/dev/null
                printf '[ca]\\ndefault_ca=own\\n[own]\\ndatabase=index\\nrand_serial=yes\\npolicy=names\\n[names]\\ncommonName=supplied\\n' >ca.conf
                touch index
                openssl ca -batch -config ca.conf -outdir . -md sha256 -selfsign -keyfile shop.key -in shop.csr -startdate 20200101000000Z -days 20 -out shop.crt 2>/dev/null
                systemd-run -q openssl s_server -accept 127.0.0.1:8443 -key /opt/shop.key -cert /opt/shop.crt -www
                gossamer targets add tls://127.0.0.1:8443 --name shop --every 1s --any-certificate
                """);
        host.await(60, api("upcoming"), "certificate of shop");
        String upcoming = host.sh("gossamer upcoming || echo exit $?");
        assertThat(upcoming)
                .containsSubsequence(
                        "Now",
                        "/home on db-1 is 100% full",
                        "dump.service on db-1 failed",
                        "old.service on db-1 has failed",
                        "Job nightly.timer on db-1 succeeded",
                        "never.timer on db-1 is active, but has no next run",
                        "typo.timer on db-1 cannot run",
                        "In about 20 days",
                        "The certificate of shop expires",
                        "db-1 needs a reboot",
                        "exit 1")
                .doesNotContain("Job dump.timer", "were not checked");
    }

    private void checkInitAsksForAReceiver() throws IOException {
        String output = host.sh("""
                systemctl stop gossamer crunch
                rm -rf /var/lib/gossamer/* /etc/gossamer/gossamer.yaml
                printf 'gotify\\n%s\\nA1b2C3\\n' | script -qec 'gossamer init --service --no-calls' /dev/null
                gossamer config show
                """.formatted(SystemdHost.WEBHOOK));
        assertThat(output)
                .containsSubsequence("Where should alerts go?", "A test message was delivered.", "type: gotify");
    }

    @Test
    @Tag("soak")
    @Tag("alone")
    void stopsAreQuietAndEachFailureIsOnePageAlsoAcrossAReboot() throws Exception {
        host.sh(FUNCTIONS + """
                unit store 'echo opening the ledger; exec busybox httpd -f -p 8001'
                unit api 'exec busybox httpd -f -p 8002' '[Unit]\\nBindsTo=store.service\\nAfter=store.service'
                cat >/opt/polite.pl <<'END'
                use IO::Socket; $SIG{TERM} = sub { exit 1 }; $s = IO::Socket::INET->new(LocalPort => 8003, Listen => 5, ReuseAddr => 1); push @c, $s->accept while 1;
                END
                unit polite 'exec perl /opt/polite.pl' SuccessExitStatus=1
                unit cart 'exec busybox httpd -f -p 8004'
                unit web 'exec busybox httpd -f -p 8004'
                unit flaky 'echo bad message; sleep 8; exit 4' Restart=always
                unit backup 'exec sleep inf' Type=oneshot
                systemctl start --no-block backup
                systemctl start api polite cart
                systemctl enable --now redis-server
                for port in 8001 8002 8003 8004; do client $port; done
                ln -sf /usr/share/zoneinfo/Europe/Berlin /etc/localtime
                printf 'TZ=Asia/Tokyo\\n@reboot root gossamer run nightly --cron "30 2 * * *" -- true; gossamer run warm --cron @reboot -- false\\n' >/etc/cron.d/jobs
                systemctl start cron
                """);
        host.await(180, "gossamer programs | grep -cE 'established +800'", "4");
        host.await(60, "gossamer jobs", "30 2 * * * Europe/Berlin");
        host.await(60, "gossamer programs -o json", "/var/log/redis/redis-server.log");
        host.sh("systemctl stop polite backup; systemctl kill -s SEGV store cart; systemctl start flaky");
        List<String> expected = new ArrayList<>(List.of(
                "job_failed: Job warm failed.*",
                "program_down: busybox \\(store\\) on db-1 exited" + AT
                        + " \\(signal 11\\); api.service stopped with it; last line: \"opening the ledger\".*",
                "program_down: busybox \\(cart\\) on db-1 exited.*",
                "program_crash_loop: flaky.service on db-1 keeps exiting.*bad message.*"));
        assertThat(host.awaitPages(400, expected)).isEmpty();
        host.sh("systemctl start web");
        Thread.sleep(45_000);
        assertThat(host.sh("gossamer alerts || true")).contains("busybox (cart)");

        host.sh("echo 'no-such-directive yes' >>/etc/redis/redis.conf");
        host.control("down");
        host.control("up");
        expected.add("program_down: redis-server.service on db-1 failed.*Bad directive.*");
        host.awaitPages(400, expected);
        Thread.sleep(40_000);
        assertThat(host.awaitPages(1, expected)).isEmpty();
    }
}
