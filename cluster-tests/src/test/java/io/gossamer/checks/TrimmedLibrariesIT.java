package io.gossamer.checks;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.Command;
import io.gossamer.text.HostNames;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What packages and class paths leave out is not needed. */
@Tag("extended")
class TrimmedLibrariesIT {
    private static final SourceTree TREE = SourceTree.ofCheckout();
    private static final Path LIB = TREE.resolve("node/target/gossamer/lib");

    @Test
    @Tag("soak")
    void hostNamesConvertAlikeWithoutIcusLocaleData(@TempDir Path lib) throws Throwable {
        String jar = jars("agent.path").stream()
                .filter(name -> name.startsWith("icu4j"))
                .findFirst()
                .orElseThrow();
        Path trimmed = Files.copy(LIB.resolve(jar), lib.resolve(jar));
        Files.createDirectory(lib.resolve("native"));
        Command.Outcome outcome = Command.run(
                Map.of(),
                120,
                List.of(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        TREE.resolve("node/src/main/distribution/tools/StripNatives.java")
                                .toString(),
                        lib.toString(),
                        "linux-x86_64"));
        assertThat(outcome.code()).as(outcome.text()).isZero();
        try (ZipFile zip = new ZipFile(trimmed.toFile())) {
            assertThat(zip.stream().filter(entry -> entry.getName().endsWith(".res")))
                    .isEmpty();
        }

        URL[] path = {
            LIB.resolve("gossamer-node.jar").toUri().toURL(), trimmed.toUri().toURL()
        };
        try (URLClassLoader loader = new URLClassLoader(path, ClassLoader.getPlatformClassLoader())) {
            MethodHandle actual = dnsName(loader.loadClass(HostNames.class.getName()));
            MethodHandle expected = dnsName(HostNames.class);
            assertThat(convert(actual, "faß.de")).isEqualTo("xn--fa-hia.de");
            // Every character of the first two planes, which hold all scripts, and a sample of the others.
            for (int c = 0x80; c <= Character.MAX_CODE_POINT; c += c < 0x20000 ? 1 : 101) {
                String character = Character.toString(c);
                // The joiners and the right-to-left label have rules that depend on their neighbours.
                for (String name : List.of(character, character + "\u200d" + character + "\u200c\u0628.\u05d0")) {
                    assertThat(convert(actual, name)).isEqualTo(convert(expected, name));
                }
            }
        }
    }

    @Test
    void nothingElseUsesIcuOrTheLibrariesOfMcp() throws IOException {
        Set<String> icu = new TreeSet<>();
        Set<String> mcp = new TreeSet<>();
        for (String jar : jars("agent.path")) {
            try (ZipFile zip = new ZipFile(LIB.resolve(jar).toFile())) {
                for (ZipEntry entry : Collections.list(zip.entries())) {
                    if (entry.getName().endsWith(".class") && !jar.startsWith("icu4j")) {
                        String code = new String(zip.getInputStream(entry).readAllBytes(), ISO_8859_1);
                        if (code.contains("com/ibm/icu/")) {
                            icu.add(entry.getName().replaceAll("^META-INF/versions/\\d+/|[$.].*", ""));
                        }
                        if (code.contains("io/modelcontextprotocol/") || code.contains("tools/jackson/databind/")) {
                            mcp.add(entry.getName().replaceFirst("/[^/]*$", ""));
                        }
                    }
                }
            }
        }
        assertThat(icu).containsExactly("io/gossamer/text/HostNames");
        // Vert.x uses Jackson 3 only if it finds that, and not Jackson 2.
        assertThat(mcp).containsExactly("META-INF/versions/21/io/vertx/core/json/jackson/v3", "io/gossamer/cli/mcp");
    }

    @Test
    void nothingUsesTheMessagesOfGooglesApis() throws IOException {
        Pattern dropped = Pattern.compile("com/google/(api|apps|cloud|geo|logging|longrunning|shopping|type)/");
        for (String jar : LIB.toFile().list((directory, name) -> name.endsWith(".jar"))) {
            try (ZipFile zip = new ZipFile(LIB.resolve(jar).toFile())) {
                for (ZipEntry entry : Collections.list(zip.entries())) {
                    if (entry.getName().endsWith(".class")
                            && !dropped.matcher(entry.getName()).lookingAt()) {
                        String code = new String(zip.getInputStream(entry).readAllBytes(), ISO_8859_1);
                        assertThat(dropped.matcher(code).find())
                                .as(entry.getName())
                                .isFalse();
                    }
                }
            }
        }
    }

    @Test
    void eachJarIsOnOneClassPath() throws IOException {
        List<String> listed = new ArrayList<>(jars("agent.path"));
        listed.addAll(jars("mcp.path"));
        jars("kubernetes.path").stream().filter(jar -> !listed.contains(jar)).forEach(listed::add);
        assertThat(LIB.toFile().list((directory, name) -> name.endsWith(".jar")))
                .containsExactlyInAnyOrderElementsOf(listed);
        assertThat(jars("agent.path")).noneMatch(jar -> jar.matches("(kubernetes|mcp|reactor|jackson-databind)-.*"));
    }

    private static List<String> jars(String list) throws IOException {
        return Files.readAllLines(LIB.resolve(list));
    }

    private static MethodHandle dnsName(Class<?> type) throws ReflectiveOperationException {
        return MethodHandles.publicLookup()
                .findStatic(type, "dnsName", MethodType.methodType(String.class, String.class));
    }

    private static String convert(MethodHandle dnsName, String name) throws Throwable {
        try {
            return (String) dnsName.invoke(name);
        } catch (IllegalArgumentException invalid) {
            return invalid.getMessage();
        }
    }
}
