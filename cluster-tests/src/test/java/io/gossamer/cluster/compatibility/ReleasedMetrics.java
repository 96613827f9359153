package io.gossamer.cluster.compatibility;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.gossamer.cluster.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** The metrics that a release exported, which the current version must export too. */
final class ReleasedMetrics {
    private final Set<String> released;

    ReleasedMetrics(String exposition) {
        released = names(exposition);
    }

    /**
     * Some counters appear only with their first event, and not every event can be provoked. Such a counter passes if the current
     * code still holds its name: {@code gossamer_COMPONENT_EVENT_total}, with both parts as string constants.
     */
    void awaitAllIn(Callable<String> exposition) throws IOException {
        String classes = ownClasses();
        Await.untilEmpty("every released metric is exported", 90, () -> {
            Set<String> missing = new TreeSet<>(released);
            missing.removeAll(names(exposition.call()));
            missing.removeIf(name -> isCountedOnDemand(name, classes));
            return missing;
        });
    }

    private static boolean isCountedOnDemand(String name, String classes) {
        String stem = name.replaceAll("^gossamer_|_total$", "");
        for (int cut = stem.indexOf('_'); cut > 0 && name.endsWith("_total"); cut = stem.indexOf('_', cut + 1)) {
            if (hasConstant(classes, stem.substring(0, cut)) && hasConstant(classes, stem.substring(cut + 1))) {
                return true;
            }
        }
        return false;
    }

    /** In a class file, a string is its tag, a length of two bytes, and its text. */
    private static boolean hasConstant(String classes, String text) {
        String header = "\1\0" + (char) text.length();
        return classes.contains(header + text) || classes.contains(header + text.replace('_', '.'));
    }

    private static String ownClasses() throws IOException {
        StringBuilder bytes = new StringBuilder();
        for (Path jar : Jars.current().own()) {
            try (ZipFile zip = new ZipFile(jar.toFile())) {
                List<? extends ZipEntry> entries = Collections.list(zip.entries());
                for (ZipEntry entry : entries) {
                    if (entry.getName().endsWith(".class") && !entry.getName().startsWith("io/gossamer/proto/")) {
                        bytes.append(new String(zip.getInputStream(entry).readAllBytes(), ISO_8859_1));
                    }
                }
            }
        }
        return bytes.toString();
    }

    private static Set<String> names(String exposition) {
        Set<String> names = exposition
                .lines()
                .filter(line -> line.startsWith("gossamer_"))
                .map(line -> line.split("[{ ]")[0])
                .collect(Collectors.toSet());
        if (names.isEmpty()) {
            throw new IllegalStateException("No metrics in: " + exposition);
        }
        return names;
    }
}
