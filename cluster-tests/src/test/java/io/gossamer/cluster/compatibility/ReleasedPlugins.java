package io.gossamer.cluster.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.PreviousRelease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;

/** Plug-in jars compiled against the releases' own jars. */
final class ReleasedPlugins {
    /** Uses only what release 0.1 had. As a detector it always finds something; as a receiver it prints to the daemon's log. */
    private static final String FIRST = """
            import io.gossamer.aggregate.MeshPicture;
            import io.gossamer.detect.*;
            import io.gossamer.model.Finding;
            import java.util.*;
            import java.util.concurrent.CompletableFuture;
            public class First implements Detector, io.gossamer.notify.Notifier {
                public String rule() { return "first_release"; }
                public List<Detection> detect(MeshPicture picture) {
                    String text = picture.members().size() + " members";
                    return List.of(new Detection(new Finding(rule(), "mesh", "mesh", text, Map.of(), List.of()), true));
                }
                public Verdict judge(MeshPicture picture, String key) { return Verdict.blind(); }
                public String name() { return "first"; }
                public boolean sendsResolved() { return true; }
                public CompletableFuture<Delivery> send(io.gossamer.proto.AlertNotification alert) {
                    System.err.println("first plug-in: " + alert.getStatus() + " " + alert.getSubject());
                    return CompletableFuture.completedFuture(new Delivery.Delivered());
                }
                public void close() {}
            }
            """;

    private static final String SECOND = """
            import io.gossamer.notify.*;
            import io.gossamer.storage.trace.SpanRecord;
            import java.util.concurrent.CompletableFuture;
            public class Second implements io.gossamer.tracing.clean.SpanProcessor, Notifier {
                public SpanRecord process(SpanRecord record, Report report) {
                    return new SpanRecord(record.origin(), record.span().toBuilder().setName(record.span().getName() + "-processed").build());
                }
                public String name() { return "second"; }
                public boolean sendsResolved() { return true; }
                public CompletableFuture<Delivery> send(io.gossamer.proto.AlertNotification alert) { return sendGroup(Message.of(alert)); }
                public CompletableFuture<Delivery> sendGroup(Message message) {
                    message.changed().forEach(alert -> System.err.println(
                            "second plug-in: " + alert.getStatus() + " " + alert.getSubject() + " from " + message.sender().nodeName()));
                    return CompletableFuture.completedFuture(new Delivery.Delivered());
                }
                public void close() {}
            }
            """;

    private ReleasedPlugins() {}

    /** Returns the directory with the jars, which include the example detector that release 0.2 shipped. */
    static Path build(Path work) throws IOException {
        Path jars = Files.createDirectories(work.resolve("plugins"));
        build(work, PreviousRelease.V0_1, "First", FIRST, List.of("detect.Detector", "notify.Notifier"));
        build(work, PreviousRelease.V0_2, "Second", SECOND, List.of("tracing.clean.SpanProcessor", "notify.Notifier"));
        String example = Files.readString(
                PreviousRelease.V0_2.home().resolve("examples/detector-plugin/ZoneSpreadDetector.java"));
        build(
                work,
                PreviousRelease.V0_2,
                "ZoneSpreadDetector",
                example.replace("package example;", ""),
                List.of("detect.Detector"));
        return jars;
    }

    private static void build(Path work, PreviousRelease release, String name, String source, List<String> services)
            throws IOException {
        Path classes = work.resolve(name);
        Path declared = Files.createDirectories(classes.resolve("META-INF/services"));
        for (String service : services) {
            Files.writeString(declared.resolve("io.gossamer." + service), name);
        }
        String classPath =
                Jars.released(release).all().stream().map(Path::toString).collect(Collectors.joining(":"));
        run(
                "javac",
                "-proc:none",
                "-cp",
                classPath,
                Files.writeString(classes.resolve(name + ".java"), source).toString());
        run("jar", "cf", work.resolve("plugins/" + name + ".jar").toString(), "-C", classes.toString(), ".");
    }

    private static void run(String tool, String... arguments) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
                .as(tool)
                .isZero();
    }
}
