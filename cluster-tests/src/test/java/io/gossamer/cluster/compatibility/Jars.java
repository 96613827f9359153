package io.gossamer.cluster.compatibility;

import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.PreviousRelease;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** The jars of a distribution. */
record Jars(List<Path> all) {
    static Jars released(PreviousRelease release) throws IOException {
        return in(release.home());
    }

    static Jars current() throws IOException {
        return in(ClusterTest.launcher().getParent().getParent());
    }

    private static Jars in(Path home) throws IOException {
        try (Stream<Path> files = Files.list(home.resolve("lib"))) {
            return new Jars(files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList());
        }
    }

    /** Gossamer's own jars. */
    List<Path> own() {
        return all.stream()
                .filter(jar -> jar.getFileName().toString().startsWith("gossamer-"))
                .toList();
    }

    /** The classes of one Maven module. */
    List<String> classNames(String module) throws IOException {
        Path jar = own().stream()
                .filter(file -> file.getFileName().toString().contains(module))
                .findFirst()
                .orElseThrow();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> name.endsWith(".class"))
                    .map(name -> name.replaceFirst("\\.class$", "").replace('/', '.'))
                    .toList();
        }
    }

    /** A loader that sees these jars and none of the test's classes. */
    URLClassLoader newLoader() throws IOException {
        List<URL> urls = new ArrayList<>();
        for (Path jar : all) {
            urls.add(jar.toUri().toURL());
        }
        return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }
}
