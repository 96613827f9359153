package io.gossamer.cluster.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.PreviousRelease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;

/** A plug-in of each kind, compiled against the previous release's own jars. Two are the examples that it shipped. */
final class ReleasedPlugins {
    private static final String PROCESSOR = """
            package example;

            import io.gossamer.storage.trace.SpanRecord;

            public class Rename implements io.gossamer.tracing.clean.SpanProcessor {
                public SpanRecord process(SpanRecord record, Report report) {
                    report.repaired("renamed");
                    return new SpanRecord(record.origin(), record.span().toBuilder().setName(record.span().getName() + "-processed").build());
                }
            }
            """;

    private ReleasedPlugins() {}

    /** Returns the directory with the jars. */
    static Path build(Path work) throws IOException {
        Path home = PreviousRelease.V0_7.home();
        Path jars = Files.createDirectories(work.resolve("plugins"));
        build(jars, home.resolve("examples/detector-plugin/ZoneSpreadDetector.java"), "detect.Detector");
        build(jars, home.resolve("docs/examples/file-receiver/FileReceiver.java"), "notify.Notifier");
        build(jars, Files.writeString(work.resolve("Rename.java"), PROCESSOR), "tracing.clean.SpanProcessor");
        return jars;
    }

    private static void build(Path jars, Path source, String service) throws IOException {
        String name = source.getFileName().toString().replace(".java", "");
        Path classes = jars.resolveSibling(name);
        Path declared = Files.createDirectories(classes.resolve("META-INF/services"));
        Files.writeString(declared.resolve("io.gossamer." + service), "example." + name);
        String classPath = Jars.released(PreviousRelease.V0_7).all().stream()
                .map(Path::toString)
                .collect(Collectors.joining(":"));
        run("javac", "-proc:none", "-cp", classPath, "-d", classes.toString(), source.toString());
        run("jar", "cf", jars.resolve(name + ".jar").toString(), "-C", classes.toString(), ".");
    }

    private static void run(String tool, String... arguments) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
                .as(tool)
                .isZero();
    }
}
