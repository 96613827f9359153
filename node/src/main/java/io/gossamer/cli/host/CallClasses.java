package io.gossamer.cli.host;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URL;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The classes of gRPC that carry a call. Which of them a command needs depends on whether its connection or its call is ready first, so no training
 * run meets them all.
 */
@NullMarked
final class CallClasses {
    private static final String SUFFIX = ".class";
    private static final Pattern ENTRY = Pattern.compile(
            "io/grpc/internal/(Delayed\\w+|ClientCallImpl|FailingClient\\w+|InternalSubchannel|RetriableStream)(\\$.+)?\\.class");

    private CallClasses() {}

    /** Loads them without initialising them. */
    static void load() throws IOException {
        ClassLoader loader = CallClasses.class.getClassLoader();
        URL member = loader.getResource("io/grpc/internal/DelayedStream" + SUFFIX);
        if (member == null || !(member.openConnection() instanceof JarURLConnection jar)) {
            throw new IOException("The jar of gRPC is not on the class path.");
        }
        List<String> entries = jar.getJarFile().stream()
                .map(JarEntry::getName)
                .filter(ENTRY.asMatchPredicate())
                .toList();
        for (String entry : entries) {
            String name = entry.substring(0, entry.length() - SUFFIX.length()).replace('/', '.');
            try {
                Class.forName(name, false, loader);
            } catch (ClassNotFoundException missing) {
                throw new IOException("Cannot load " + name, missing);
            }
        }
    }
}
