package io.gossamer.cluster.environment;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Command;
import io.gossamer.cluster.FreePorts;
import io.gossamer.cluster.HeldWebhook;
import io.gossamer.cluster.Needs;
import io.gossamer.cluster.platform.Packages;
import io.gossamer.cluster.platform.ReleasedDeb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Installs Gossamer in each documented way, outside the checkout. An unprivileged user then forms a mesh, sends a trace and gets an
 * alert. System directories are overlaid in a mount namespace, so nothing is installed on the host.
 */
@NeedsRoot
@Tag("extended")
class PackagesIT {
    private static final String SETUP = """
            overlay() {
                mkdir -p "/mnt/upper$2" "/mnt/work$2" "$2"
                mount -t overlay overlay -o "lowerdir=$1,upperdir=/mnt/upper$2,workdir=/mnt/work$2" "$2"
            }
            for directory in /usr /etc /var; do overlay $directory $directory; done
            mount -t tmpfs tmpfs /run
            install -d -o 65534 -g 65534 /mnt/home
            """;
    private static final List<String> AS_USER =
            List.of("setpriv", "--reuid", "65534", "--regid", "65534", "--clear-groups", "--");
    private static final Map<String, String> ENVIRONMENT = Map.of(
            "PATH", "/mnt/java/bin:/usr/bin:/usr/sbin",
            "HOME", "/mnt/home",
            "CHECKOUT", ClusterTest.checkout().toString(),
            "GOSSAMER_CDS", "off",
            "GOSSAMER_VERSION", "as images set it");

    private Sandbox host;

    @BeforeEach
    void createHost() throws IOException {
        Needs.that(Files.isExecutable(Path.of("/usr/bin/curl")), "curl is installed");
        host = Sandbox.withOwnMounts(SETUP);
    }

    @AfterEach
    void removeHost() throws IOException {
        if (host != null) {
            host.close();
        }
    }

    @Test
    @Tag("soak")
    void tarball() throws Exception {
        needPackages();
        asRoot("cp \"$CHECKOUT\"/node/target/gossamer-*.tar.gz /mnt");
        asUser("tar -xzf /mnt/gossamer-*.tar.gz && ln -s gossamer-* gossamer");

        assertThat(asUser("cat gossamer/THIRD-PARTY-NOTICES.txt"))
                .contains("org.rocksdb:rocksdbjni", "Apache Ratis", "uPlot");
        assertThat(asUser("grep purl gossamer/sbom.cdx.json"))
                .contains("pkg:maven/io.netty/")
                .doesNotContain("junit");
        assertThat(asUser("ls gossamer/proto/gossamer/v1")).contains("query.proto");

        assertThat(asRoot(
                        "mount -t tmpfs tmpfs /opt && cp -a /mnt/home/gossamer/. /opt/gossamer && /opt/gossamer/bin/gossamer init --service --bind 127.0.0.1"
                                + " && grep ExecStart= /etc/systemd/system/gossamer.service && rm -r /etc/gossamer"))
                .contains("ExecStart=/opt/gossamer/bin/gossamer agent");

        try (Pair pair = new Pair("gossamer/bin/gossamer")) {
            String example = "GOSSAMER_CA_FILE=$(echo " + Pair.CA_FILE
                    + ") GOSSAMER_TOKEN=$(gossamer/bin/gossamer token create example --role reader --timeout 60s --at "
                    + pair.apiAddress() + ") java -cp 'gossamer/lib/*' gossamer/examples/java-client/ListLinks.java ";
            assertThat(asUser(example + pair.apiAddress()))
                    .contains("n1 -> n2 LINK_", "n2 -> n1 LINK_")
                    .doesNotContain("DEBUG");
            pair.takeTraceAndSendAlert();
        }
    }

    @Test
    void debianPackage() throws Exception {
        needPackages();
        Needs.that(Files.exists(Path.of("/etc/debian_version")), "this is a Debian system");
        installDeb();

        assertThat(asRoot("systemd-analyze verify gossamer.service")).doesNotContain("gossamer.service");
        // Slim systems do not unpack man pages, so this one is read from the package.
        assertThat(
                        asUser(
                                "dpkg --fsys-tarfile /mnt/*.deb | tar -xO ./usr/share/man/man1/gossamer.1.gz | zcat | groff -man -Tutf8 -P-cbou"))
                .contains("gossamer alerts silence", "--join");
        asUser("bash -c '. /usr/share/bash-completion/completions/gossamer && complete -p gossamer'");
        String exitCode = asUser("gossamer agent --set probe.period=never 2>/dev/null || echo $?")
                .strip();
        assertThat(asUser("grep ^RestartPreventExitStatus /lib/systemd/system/gossamer.service")
                        .split("[=\\s]"))
                .contains(exitCode);

        assertThat(asRoot("HOME=/root gossamer init --service --bind 127.0.0.1"))
                .contains("systemctl enable --now gossamer", "sudo gossamer init --service");
        assertThat(asRoot("stat -c '%U %a' /etc/gossamer/gossamer.yaml").strip())
                .isEqualTo("gossamer 600");
        asRoot(
                "setpriv --reuid gossamer --regid gossamer --clear-groups gossamer config check /etc/gossamer/gossamer.yaml");

        asRoot("dpkg --no-triggers --purge gossamer && test ! -e /usr/lib/gossamer && test ! -e /etc/gossamer");
    }

    @Test
    void theDebianPackageBringsItsClassArchives() throws Exception {
        needPackages();
        Needs.that(Files.exists(Path.of("/etc/debian_version")), "this is a Debian system");
        installDeb();

        String script = """
                unset GOSSAMER_CDS
                export GOSSAMER_JAVA_OPTS=-Xlog:class+load:file=loaded
                gossamer members --at 127.0.0.1:1 2>/dev/null || true
                grep -o 'gossamer.proto.MembersRequest source.*' loaded
                gossamer agent --set probe.period=never 2>/dev/null || true
                grep -o 'gossamer.config.ConfigLoader source.*' loaded
                ls -A
                """;
        assertThat(asUser(script).lines())
                .as("both come from an archive, and no cache was made to write one")
                .containsExactly(
                        "gossamer.proto.MembersRequest source: shared objects file (top)",
                        "gossamer.config.ConfigLoader source: shared objects file (top)",
                        "loaded",
                        "loaded.0");
    }

    /** {@code QuickStartIT} does the same with the same runtime from the tarball, and {@code SystemdIT} gets pages from this package. */
    @Test
    @Tag("soak")
    void aMeshOfTheDebianPackageTakesATraceAndSendsAnAlert() throws Exception {
        needPackages();
        Needs.that(Files.exists(Path.of("/etc/debian_version")), "this is a Debian system");
        installDeb();

        try (Pair pair = new Pair("gossamer")) {
            pair.takeTraceAndSendAlert();
        }
    }

    /** The class archives add 50 MB to the program's 110. */
    @Test
    void eachPackageHasAtMost160MegabytesAndAChecksum() throws IOException {
        needPackages();
        for (Packages kind : Packages.values()) {
            assertThat(Files.size(kind.in(ClusterTest.checkout())))
                    .as(kind.name())
                    .isLessThanOrEqualTo(160_000_000);
        }
        String withoutArchives =
                "mkdir /mnt/bare; tar -C /mnt/bare --exclude archives -xzf '%s'; tar -C /mnt/bare -cz . | wc -c";
        assertThat(Long.parseLong(asRoot(withoutArchives.formatted(Packages.TARBALL.in(ClusterTest.checkout())))
                        .strip()))
                .isLessThanOrEqualTo(110_000_000);
        assertThat(asRoot("cd \"$CHECKOUT\"/node/target/packages; sha256sum -c SHA256SUMS"))
                .hasLineCount(4);
    }

    @Test
    void theDaemonsArchiveWorksAwayFromWhereItWasWritten() throws IOException {
        needPackages();
        asRoot("tar -C /mnt/home -xzf '" + Packages.TARBALL.in(ClusterTest.checkout()) + "'");

        assertThat(
                        asRoot(
                                "env -i PATH=/usr/bin:/bin GOSSAMER_JAVA_OPTS=-Xshare:on /mnt/home/gossamer-*/bin/gossamer agent --help"))
                .contains("Usage: gossamer agent");
    }

    /** RHEL 8 has glibc 2.28, and the C++ library of GCC 8. */
    @Test
    void thePackagesNeedNoNewerLibrariesThanRhel8Has() throws IOException {
        needPackages();
        Needs.that(asRoot("ls /usr/lib/jvm").contains("temurin"), "Temurin is installed in /usr/lib/jvm");
        asRoot("tar -C /mnt/home -xzf '" + Packages.TARBALL.in(ClusterTest.checkout()) + "'");

        for (String newest : List.of("GLIBC_2.28", "GLIBCXX_3.4.25", "CXXABI_1.3.11")) {
            assertThat(asRoot("""
                    find /mnt/home \\( -name '*.so' -o -path '*/runtime/bin/*' \\) -exec objdump -p {} + >/mnt/needed
                    (grep -o '%s_[0-9.]*$' /mnt/needed; echo %s) | sort -V | tail -n 1
                    """.formatted(newest.replaceFirst("_.*", ""), newest)))
                    .isEqualToIgnoringNewLines(newest);
        }
        assertThat(asRoot("cat /mnt/needed")).contains("libjvm.so", "librocksdbjni");
    }

    @ParameterizedTest
    @EnumSource
    void anUpgradeAsksNothingAndKeepsTheSecret(ReleasedDeb old) throws Exception {
        needPackages();
        Needs.that(Files.exists(Path.of("/etc/debian_version")), "this is a Debian system");
        asRoot(old.script(Path.of("/mnt/old")));
        asRoot("dpkg --no-triggers --install /mnt/old/*.deb; HOME=/root gossamer init --service --bind 127.0.0.1");
        String show = "cd /etc/gossamer && ls -l && cat gossamer.yaml";
        String before = asRoot(show);

        installDeb();

        assertThat(asRoot(show)).contains("secret:").isEqualTo(before);
        asRoot("dpkg --no-triggers --purge gossamer && test ! -e /etc/gossamer");
    }

    @Test
    void aTarballsUnitGivesWayToThePackagesUnlessItWasEdited() throws Exception {
        needPackages();
        Needs.that(Files.exists(Path.of("/etc/debian_version")), "this is a Debian system");
        String units = "cd /etc/systemd/system; ";
        asRoot(units + "cp \"$CHECKOUT\"/config/*.service .; echo Alias=helper.service >>gossamer-docker.service");

        installDeb();

        assertThat(asRoot(units + "grep ^ExecStart= gossamer*.service").strip())
                .isEqualTo("ExecStart=/usr/bin/gossamer docker-helper");
        assertThat(asUser("gossamer status --at 127.0.0.1:" + FreePorts.block() + " 2>&1 || true"))
                .contains("sudo gossamer init --service");
        asRoot(units
                + "dpkg --no-triggers --purge gossamer; cmp gossamer.service \"$CHECKOUT\"/config/gossamer.service");
    }

    private void installDeb() throws IOException {
        asRoot("cp '" + Packages.DEB.in(ClusterTest.checkout())
                + "' /mnt; dpkg --no-triggers --install /mnt/*.deb </dev/null");
    }

    static void needPackages() {
        Path notices = ClusterTest.launcher().getParent().resolveSibling("THIRD-PARTY-NOTICES.txt");
        Needs.that(Files.exists(notices), "the distribution was built online with -Pdist");
    }

    private String asRoot(String script) throws IOException {
        return succeed("sh", "-ec", script);
    }

    private String asUser(String script) throws IOException {
        return succeed(userShell(script));
    }

    static String[] userShell(String script) {
        List<String> words = new ArrayList<>(AS_USER);
        words.addAll(List.of("sh", "-ec", "cd; " + script));
        return words.toArray(String[]::new);
    }

    private String succeed(String... words) throws IOException {
        Command.Outcome outcome = host.run(ENVIRONMENT, 900, words);
        assertThat(outcome.code())
                .as("%s\n%s", words[words.length - 1], outcome.text())
                .isZero();
        return outcome.text();
    }

    /** A mesh of two daemons, started as the README says. They end with the sandbox. */
    private final class Pair implements AutoCloseable {
        private static final String CA_FILE = "~/.local/share/gossamer/*/security/ca.pem";
        private static final String TRACE_ID = "4bf92f3577b34da6";

        private final HeldWebhook webhook = new HeldWebhook();
        private final int firstPorts = FreePorts.block();
        private final int secondPorts = FreePorts.block();
        private final String launcher;
        private final Process second;

        Pair(String launcher) throws IOException {
            this.launcher = launcher;
            webhook.release();
            String printed = asUser(launcher + " init --bind 127.0.0.1 --name n1 --port-base " + firstPorts);
            String join = printed.lines()
                    .filter(line -> line.contains("--join"))
                    .findFirst()
                    .orElseThrow()
                    .replace("gossamer init", launcher + " init --bind 127.0.0.1 --name n2 --port-base " + secondPorts)
                    .replace("gossamer agent", "exec " + launcher + " agent");
            host.start("n1", ENVIRONMENT, userShell("exec " + launcher + " agent"));
            second =
                    host.start("n2", ENVIRONMENT, userShell("mkdir other-host; export HOME=$HOME/other-host; " + join));
            host.awaitLog("n1", "link.up", 180);
            host.awaitLog("n2", "link.up", 180);
            Await.until(
                    "both links are known",
                    120,
                    () -> gossamer("links -o json")
                                    .lines()
                                    .filter(line -> line.contains("LINK_UP"))
                                    .count()
                            == 2);
        }

        private String gossamer(String arguments) throws IOException {
            return host.run(ENVIRONMENT, userShell(launcher + " " + arguments + " --timeout 60s --at " + apiAddress()))
                    .text();
        }

        String apiAddress() {
            return "localhost:" + (firstPorts + 3);
        }

        void takeTraceAndSendAlert() throws IOException {
            asUser("""
                    TOKEN=$(%s token create shop --role ingest --timeout 60s --at %s)
                    curl -fsS --retry 3 --retry-all-errors --cacert %s -H "Authorization: Bearer $TOKEN" -H 'Content-Type: application/json' \\
                      -d '[{"traceId":"%s","id":"%<s","name":"checkout","duration":1000,"localEndpoint":{"serviceName":"shop"}}]' \\
                      https://localhost:%d/api/v2/spans
                    """.formatted(launcher, apiAddress(), CA_FILE, TRACE_ID, secondPorts + 4));
            Await.until(
                    "the other node returns the trace",
                    60,
                    () -> gossamer("trace " + TRACE_ID).contains("checkout"));

            asUser("""
                    echo 'alerting: {receivers: [{name: ops, type: webhook, url: "%s"}]}' >>~/.config/gossamer/gossamer.yaml
                    %s reload --timeout 60s --at %s
                    """.formatted(webhook.url(), launcher, apiAddress()));

            second.destroyForcibly();
            Await.until(
                    "the survivor sends an alert",
                    120,
                    () -> !webhook.arrivals().isEmpty());
            assertThat(gossamer("alerts")).contains("alone");
        }

        @Override
        public void close() {
            webhook.close();
        }
    }
}
