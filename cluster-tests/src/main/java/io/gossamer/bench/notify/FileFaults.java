package io.gossamer.bench.notify;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.MeshProcesses;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.RuleDefinition;
import io.gossamer.detect.Verdict;
import io.gossamer.model.Finding;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Raises alerts in real daemons on demand, through a detector plug-in that reads their subjects from a file. */
public final class FileFaults {
    private static final String VARIABLE = "FAULTS_FILE";

    /** The daemon's limit for one contributed rule. */
    private static final int PER_RULE = 200;

    private final Path plugins;
    private final Path file;

    public FileFaults(Path directory) throws IOException {
        plugins = Files.createDirectories(directory.resolve("plugins"));
        file = Files.writeString(directory.resolve("faults"), "");
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(plugins.resolve("faults.jar")))) {
            StringBuilder providers = new StringBuilder();
            for (Class<?> type : FileFaults.class.getNestMembers()) {
                String entry = type.getName().replace('.', '/') + ".class";
                jar.putNextEntry(new ZipEntry(entry));
                try (InputStream bytes = Objects.requireNonNull(type.getResourceAsStream("/" + entry))) {
                    bytes.transferTo(jar);
                }
                providers.append(type.getSuperclass() == Slice.class ? type.getName() + "\n" : "");
            }
            jar.putNextEntry(new ZipEntry("META-INF/services/" + Detector.class.getName()));
            jar.write(providers.toString().getBytes(UTF_8));
        }
    }

    /** Adds a daemon with the plug-in to the mesh, without starting it. */
    public DaemonProcess addNode(MeshProcesses mesh, Map<String, String> settings) {
        Map<String, String> all = new TreeMap<>(settings);
        all.put("plugins.directory", plugins.toString());
        DaemonProcess daemon = mesh.add(
                "n" + (mesh.daemons().size() + 1),
                mesh.daemons().stream()
                        .limit(1)
                        .map(DaemonProcess::gossipAddress)
                        .toList(),
                all);
        daemon.addVariable(VARIABLE, file.toString());
        return daemon;
    }

    /** Exactly these subjects fire from now on, up to 1,000. */
    public void set(List<String> subjects) throws IOException {
        Files.move(Files.write(file.resolveSibling("faults.new"), subjects), file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** The rule {@code faultN}, for the Nth 200 lines. N is the last character of the class name. */
    public abstract static class Slice implements Detector {
        private final int number =
                Character.digit(getClass().getName().charAt(getClass().getName().length() - 1), 10);

        @Override
        public String rule() {
            return "fault" + number;
        }

        @Override
        public RuleDefinition definition() {
            return new RuleDefinition(
                    "critical", Duration.ZERO, Duration.ZERO, Map.of(), "a subject is listed in the faults file");
        }

        @Override
        public List<Detection> detect(MeshPicture picture) {
            try (Stream<String> lines = Files.lines(Path.of(System.getenv(VARIABLE)))) {
                return lines.skip((number - 1L) * PER_RULE)
                        .limit(PER_RULE)
                        .map(subject -> new Detection(
                                new Finding(
                                        rule(),
                                        subject,
                                        subject,
                                        subject + " is unreachable",
                                        Map.of("node", subject, "rack.row", "7"),
                                        IntStream.rangeClosed(1, 3)
                                                .mapToObj(i -> new Finding.Evidence(
                                                        picture.self(),
                                                        "observer " + i + " has had no answer from " + subject
                                                                + " to its last 12 probes",
                                                        false))
                                                .toList()),
                                true))
                        .toList();
            } catch (IOException unreadable) {
                throw new UncheckedIOException(unreadable);
            }
        }

        @Override
        public Verdict judge(MeshPicture picture, String key) {
            return Verdict.over("returned");
        }
    }

    /** Lines 1 to 200. */
    public static final class Slice1 extends Slice {}

    /** Lines 201 to 400. */
    public static final class Slice2 extends Slice {}

    /** Lines 401 to 600. */
    public static final class Slice3 extends Slice {}

    /** Lines 601 to 800. */
    public static final class Slice4 extends Slice {}

    /** Lines 801 to 1,000. */
    public static final class Slice5 extends Slice {}
}
