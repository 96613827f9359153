package io.gossamer.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.bench.report.Releases;
import io.gossamer.bench.traces.TraceServer;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.Needs;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The distribution starts in the places where people put it. */
@Tag("extended")
class DistributionIT {
    private static final SourceTree TREE = SourceTree.ofCheckout();
    private static final Path HOME = TREE.resolve("node/target/gossamer");

    @TempDir
    private Path directory;

    private record Outcome(int code, String out, String err) {}

    private Outcome run(Map<String, String> environment, List<String> command)
            throws IOException, InterruptedException {
        Path out = directory.resolve("out");
        Path err = directory.resolve("err");
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .directory(directory.toFile());
        builder.environment().clear();
        builder.environment().put("PATH", System.getenv("PATH"));
        builder.environment().putAll(environment);
        Process process = builder.start();
        try {
            assertThat(process.waitFor(180, TimeUnit.SECONDS))
                    .as("%s ends", command)
                    .isTrue();
            return new Outcome(process.exitValue(), Files.readString(out), Files.readString(err));
        } finally {
            process.destroyForcibly();
        }
    }

    private static Map<String, String> with(String name, String value) {
        return Map.of("JAVA_HOME", System.getProperty("java.home"), name, value);
    }

    private static List<String> version(Path home) {
        return List.of(home.resolve("bin/gossamer").toString(), "version");
    }

    private static void assertSaysItsVersionOnly(Outcome outcome) {
        assertThat(outcome.code()).as(outcome.err()).isZero();
        assertThat(outcome.err()).isEmpty();
        assertThat(outcome.out()).startsWith("gossamer ");
    }

    /** The cache is named by a link, as systemd does for a unit with DynamicUser. */
    @Test
    @Tag("soak")
    void startsWithAndWithoutItsClassArchive() throws Exception {
        Path real = Files.createDirectories(directory.resolve("private/a cache"));
        Path link = Files.createSymbolicLink(directory.resolve("gossamer"), real);
        Map<String, String> cache = with("CACHE_DIRECTORY", link.toString());
        assertSaysItsVersionOnly(run(cache, version(HOME)));
        assertThat(run(cache, List.of(HOME.resolve("bin/gossamer").toString(), "status", "--help"))
                        .code())
                .isZero();
        assertThat(archivesIn(real))
                .as("the command does not wait for the archive")
                .isEmpty();
        Awaitility.await("the archive is written in the background")
                .atMost(Duration.ofMinutes(3))
                .until(() -> archivesIn(real).size() == 1
                        && !Files.exists(real.resolve(archivesIn(real).get(0) + ".lock")));
        assertSaysItsVersionOnly(run(cache, version(HOME)));
        assertSaysItsVersionOnly(run(with("GOSSAMER_CDS", "off"), version(HOME)));

        Path archive = real.resolve(archivesIn(real).get(0));
        byte[] half = Arrays.copyOf(Files.readAllBytes(archive), (int) Files.size(archive) / 2);
        Files.delete(archive);
        Files.write(archive, half);
        assertSaysItsVersionOnly(run(cache, version(HOME)));
        writeArchive(cache);
        assertThat(Files.size(archive))
                .as("a truncated archive is written again")
                .isGreaterThan(half.length);
    }

    private void writeArchive(Map<String, String> environment) throws Exception {
        Map<String, String> training = new TreeMap<>(environment);
        training.put("GOSSAMER_CDS", "train");
        assertThat(run(training, version(HOME)).code()).isZero();
    }

    private static List<String> archivesIn(Path cache) throws IOException {
        try (var files = Files.list(cache)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.endsWith(".jsa"))
                    .toList();
        }
    }

    @Test
    @Tag("soak")
    void aNewArchiveReplacesThoseOfDistributionsThatAreGone() throws Exception {
        Path cache = Files.createDirectory(directory.resolve("cache"));
        Path other = Files.createDirectories(directory.resolve("gossamer-other/lib"));
        Files.createFile(other.resolve("gossamer-node.jar"));
        String host = Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        archive(cache, "1-1", directory.resolve("gossamer-gone/lib"), host);
        archive(cache, "2-2", other, host);
        archive(cache, "3-3", directory.resolve("gossamer-gone/lib"), "another-host");
        writeArchive(with("GOSSAMER_CACHE_DIR", cache.toString()));
        assertThat(archivesIn(cache))
                .hasSize(3)
                .contains("cli-2-2-9.jsa", "cli-3-3-9.jsa")
                .doesNotContain("cli-1-1-9.jsa");
    }

    private static void archive(Path cache, String of, Path lib, String host) throws IOException {
        Files.createFile(cache.resolve("cli-" + of + "-9.jsa"));
        Files.writeString(
                cache.resolve(of + ".for"), lib + "\n" + System.getProperty("java.home") + "\n" + host + "\n");
    }

    @Test
    void aShortVerbTakesEveryClassFromTheArchive() throws Exception {
        Path loaded = directory.resolve("loaded");
        // The user's own cache, where the build has usually written the archive already.
        Map<String, String> environment = new TreeMap<>(System.getenv());
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        writeArchive(environment);
        environment.put("GOSSAMER_JAVA_OPTS", "-Xlog:class+load:file=" + loaded);
        Outcome nobody =
                run(environment, List.of(HOME.resolve("bin/gossamer").toString(), "members", "--at", "127.0.0.1:1"));
        assertThat(nobody.code()).as(nobody.err()).isEqualTo(3);
        assertThat(Files.readAllLines(loaded))
                .hasSizeGreaterThan(500)
                .filteredOn(line -> line.contains("source: file:") && !isLeftOutOfTheCache(line))
                .as("TrainVerb does not know these classes")
                .isEmpty();
    }

    @Test
    void aDaemonMapsItsArchiveInPlaceAndTakesItsCryptographyFromIt() throws Exception {
        Path loaded = directory.resolve("loaded");
        Path launcher = Releases.withArchive(HOME.resolve("bin/gossamer"));
        Map<String, String> secured = Map.of("network.secret", "the secret of one distribution test's mesh");
        try (DaemonProcess daemon = new DaemonProcess(launcher, directory, "n1", List.of(), secured)) {
            daemon.addVariable("GOSSAMER_JAVA_OPTS", "-Xlog:class+load:file=" + loaded);
            URI https = URI.create(
                    "https://127.0.0.1:" + TraceServer.of(daemon.start()).port());
            assertThatThrownBy(https.toURL()::openStream)
                    .as("the mesh's CA is not trusted here")
                    .hasMessageContaining("PKIX");
            assertThat(Files.readAllLines(Path.of("/proc/" + daemon.pid() + "/maps")))
                    .as("relocation would make the whole archive writable")
                    .anyMatch(line -> line.matches("80\\w{7}-\\w+ r--p .*/agent-.*\\.jsa"));
        }
        assertThat(Files.readAllLines(loaded))
                .filteredOn(line -> line.contains(" org.bouncycastle."))
                .anyMatch(line -> line.contains(".Ed25519 source: shared objects file"))
                .noneMatch(line -> line.contains(".BouncyCastleProvider "));
    }

    @Test
    @Tag("soak")
    void aDaemonWithoutAnArchiveLeavesNothingBehindToWriteOne() throws Exception {
        Path cache = directory.resolve("cache");
        try (DaemonProcess daemon =
                new DaemonProcess(HOME.resolve("bin/gossamer"), directory, "n1", List.of(), Map.of())) {
            daemon.addVariable("GOSSAMER_CACHE_DIR", cache.toString());
            TraceServer.of(daemon.start());
            assertThat(archivesIn(cache)).isEmpty();
            assertThat(ProcessHandle.allProcesses()
                            .filter(process -> hasVariable(process, "GOSSAMER_CACHE_DIR=" + cache)))
                    .as("no script waits to start further daemons")
                    .noneMatch(
                            process -> process.info().commandLine().orElse("").contains("bin/gossamer agent"));
        }
    }

    /** As when JAVA_HOME names another Java than the one that the package's archives were written with. */
    @Test
    void aPackagedCommandWritesNoArchiveEvenIfNoneFits() throws Exception {
        Path home = directory.resolve("package");
        Files.createDirectories(home.resolve("lib/archives"));
        try (var files = Files.newDirectoryStream(HOME.resolve("lib"))) {
            for (Path file : files) {
                Files.createSymbolicLink(home.resolve("lib").resolve(file.getFileName()), file);
            }
        }
        Path launcher = Files.copy(
                HOME.resolve("bin/gossamer"),
                Files.createDirectory(home.resolve("bin")).resolve("gossamer"));
        Path cache = Files.createDirectory(directory.resolve("cache"));

        Outcome outcome =
                run(with("GOSSAMER_CACHE_DIR", cache.toString()), List.of(launcher.toString(), "status", "--help"));

        List<ProcessHandle> left = ProcessHandle.allProcesses()
                .filter(process -> hasVariable(process, "GOSSAMER_CACHE_DIR=" + cache))
                .toList();
        left.forEach(ProcessHandle::destroy);
        assertThat(outcome.code()).as(outcome.err()).isZero();
        assertThat(left).as("processes that write an archive").isEmpty();
        assertThat(cache).isEmptyDirectory();
    }

    private static boolean hasVariable(ProcessHandle process, String assignment) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid() + "/environ"), StandardCharsets.ISO_8859_1)
                    .contains(assignment);
        } catch (IOException ended) {
            return false;
        }
    }

    @Test
    @Tag("soak")
    void whoStopsItWhileItPreparesItsClassesFindsNothingLeft() throws Exception {
        Path cache = directory.resolve("cache");
        Path temporary = Files.createDirectory(directory.resolve("tmp"));
        ProcessBuilder builder = new ProcessBuilder(HOME.resolve("bin/gossamer").toString(), "agent")
                .redirectOutput(directory.resolve("out").toFile())
                .redirectErrorStream(true);
        builder.environment().put("GOSSAMER_CACHE_DIR", cache.toString());
        builder.environment().put("GOSSAMER_CDS", "train");
        builder.environment().put("JAVA_TOOL_OPTIONS", "-Djava.io.tmpdir=" + temporary);
        Process process = builder.start();
        try {
            Awaitility.await("its training begins")
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> isAnyNamed("train3.yaml", temporary));
            process.destroy();
            assertThat(process.waitFor(30, TimeUnit.SECONDS)).as("ends").isTrue();
            assertThat(process.exitValue()).isEqualTo(130);
            assertThat(isAnyIn(temporary)).isFalse();
            assertThat(isAnyIn(cache)).isFalse();
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    private static boolean isAnyNamed(String name, Path below) throws IOException {
        try (var files = Files.walk(below)) {
            return files.anyMatch(file -> file.endsWith(name));
        } catch (UncheckedIOException gone) {
            return false; // a file that went while we looked; the next look tells
        }
    }

    private static boolean isAnyIn(Path place) throws IOException {
        try (var files = Files.list(place)) {
            return files.findAny().isPresent();
        }
    }

    /**
     * The cache takes no class file of Java 5's age, which picocli's are, and so none that builds on one. Nor does it take those of signed
     * jars, or those that need a missing optional library.
     */
    private static boolean isLeftOutOfTheCache(String line) {
        return line.matches(
                ".* (picocli\\.|io\\.gossamer\\.cli\\.|org\\.bouncycastle\\.|io\\.netty\\.handler\\.ssl\\.\\w*(OpenSsl|Conscrypt)).*");
    }

    @Test
    void startsWithoutAHomeOrAPlaceToWrite() throws Exception {
        Path plainFile = Files.createFile(directory.resolve("file"));
        assertSaysItsVersionOnly(run(with("GOSSAMER_CACHE_DIR", plainFile + "/below"), version(HOME)));
        assertSaysItsVersionOnly(run(with("TMPDIR", directory.toString()), version(HOME)));
    }

    @Test
    void startsThroughALink() throws Exception {
        Path link = Files.createSymbolicLink(directory.resolve("gossamer"), HOME.resolve("bin/gossamer"));
        assertSaysItsVersionOnly(run(with("GOSSAMER_CDS", "off"), List.of(link.toString(), "version")));
    }

    @Test
    void anotherCollectorCanBeChosen() throws Exception {
        assertSaysItsVersionOnly(run(with("GOSSAMER_JAVA_OPTS", "-XX:+UseParallelGC"), version(HOME)));
    }

    @Test
    void saysWhatToInstallWhereThereIsNoJava() throws Exception {
        for (String tool : List.of("sh", "readlink", "sed", "head", "uname")) {
            Files.createSymbolicLink(
                    directory.resolve(tool), Path.of("/usr/bin").resolve(tool));
        }
        Outcome outcome = run(Map.of("PATH", directory.toString()), version(HOME));
        assertThat(outcome.code()).isEqualTo(1);
        assertThat(outcome.err()).contains("no Java 25 or newer").contains("openjdk-25-jre-headless");
    }

    @Test
    void warnsOfAWrongJavaHomeAndTakesTheCollectorOfTheEnvironment() throws Exception {
        Outcome outcome = run(
                Map.of(
                        "JAVA_HOME",
                        "/no/java",
                        "JAVA_TOOL_OPTIONS",
                        "-XX:+UseG1GC",
                        "GOSSAMER_CDS",
                        "off",
                        "PATH",
                        System.getProperty("java.home") + "/bin:/usr/bin:/bin"),
                version(HOME));
        assertThat(outcome.code()).isZero();
        assertThat(outcome.err()).contains("JAVA_HOME (/no/java) has no Java 25 or newer; using /");
    }

    @Test
    void thirdPartyJarsAreTheOnesThatTestsRun() throws Exception {
        Map<Path, Path> tested = new TreeMap<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            tested.put(Path.of(entry).getFileName(), Path.of(entry));
        }
        try (var jars = Files.newDirectoryStream(HOME.resolve("lib"), "*.jar")) {
            for (Path jar : jars) {
                if (!jar.getFileName().toString().startsWith("gossamer-")) {
                    assertThat(tested).containsKey(jar.getFileName());
                    assertThat(Files.mismatch(jar, tested.get(jar.getFileName())))
                            .as("%s", jar)
                            .isEqualTo(-1);
                }
            }
        }
    }

    @Test
    void loadsNativeCodeWithoutUnpackingIt() throws Exception {
        String natives = HOME.resolve(
                        "lib/native/linux-" + ("aarch64".equals(System.getProperty("os.arch")) ? "aarch_64" : "x86_64"))
                .toString();
        Outcome outcome = run(
                Map.of(),
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+IgnoreUnrecognizedVMOptions",
                        "--enable-native-access=ALL-UNNAMED",
                        "--sun-misc-unsafe-memory-access=allow",
                        "-Djava.io.tmpdir=" + directory.resolve("no such directory"),
                        "-Djava.library.path=" + natives,
                        "-Djna.boot.library.path=" + natives,
                        "-cp",
                        HOME.resolve("lib") + "/*:" + TREE.resolve("cluster-tests/target/test-classes"),
                        NativeLibraries.class.getName()));
        assertThat(outcome.out()).as(outcome.err()).contains("all native libraries are here");
    }

    @Test
    void systemdAcceptsTheUnit() throws Exception {
        boolean present = Files.isExecutable(Path.of("/usr/bin/systemd-analyze"));
        Needs.that(present, "systemd-analyze is installed");
        Path unit = directory.resolve("gossamer.service");
        String text = Files.readString(TREE.resolve("config/gossamer.service"), StandardCharsets.UTF_8);
        Files.writeString(unit, text.replace("/opt/gossamer", HOME.toString()));
        Outcome outcome = run(Map.of(), List.of("systemd-analyze", "verify", unit.toString()));
        assertThat(outcome.err()).doesNotContain("gossamer.service");
        assertThat(outcome.code()).isZero();
    }
}
