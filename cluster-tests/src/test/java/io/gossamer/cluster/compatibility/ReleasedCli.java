package io.gossamer.cluster.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.PreviousRelease;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.URLClassLoader;
import java.time.Instant;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Runs a release's own command line inside the test's JVM, which saves a JVM start for each command. */
@NullMarked
final class ReleasedCli {
    /** Never closed, because gRPC's shared threads outlive a command and may still load classes. */
    private final URLClassLoader loader;

    ReleasedCli(PreviousRelease release) {
        try {
            loader = Jars.released(release).newLoader();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the output of a command, which must succeed. */
    String ok(DaemonProcess node, String arguments) throws ReflectiveOperationException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        String line = arguments + " --timeout 60s --at 127.0.0.1:" + node.port(3);
        Object code = run(new PrintStream(text, true, UTF_8), line.split(" "));
        assertThat(code).as("%s: %s", arguments, text.toString(UTF_8)).isEqualTo(0);
        return text.toString(UTF_8);
    }

    private Object run(PrintStream out, String[] words) throws ReflectiveOperationException {
        Thread thread = Thread.currentThread();
        ClassLoader own = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            Class<?> terminalType = loader.loadClass("io.gossamer.cli.command.Terminal");
            Supplier<Instant> now = Instant::now;
            Object terminal = terminalType
                    .getConstructor(PrintStream.class, PrintStream.class, Map.class, boolean.class, Supplier.class)
                    .newInstance(out, out, Map.of(), false, now);
            return loader.loadClass("io.gossamer.cli.Main")
                    .getMethod("run", terminalType, String[].class)
                    .invoke(null, terminal, words);
        } finally {
            thread.setContextClassLoader(own);
        }
    }
}
