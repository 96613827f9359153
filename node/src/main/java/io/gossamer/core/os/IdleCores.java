package io.gossamer.core.os;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.common.base.Suppliers;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * The cores of the host, less the threads that run or wait to run at this instant. A container sees those of the whole host. Where the
 * kernel does not say, one core counts as idle. Thread-safe.
 */
@NullMarked
public final class IdleCores implements IntSupplier {
    private final Path loadAverage;
    private final Supplier<Integer> cores;

    public IdleCores(Path procfs) {
        loadAverage = procfs.resolve("loadavg");
        cores = Suppliers.memoize(() -> countCores(procfs.resolve("stat")));
    }

    /** The first line is the sum of the others. */
    private static int countCores(Path stat) {
        int lines = 0;
        for (String line : KernelFiles.lines(stat)) {
            lines += line.startsWith("cpu") ? 1 : 0;
        }
        return lines - 1;
    }

    /** Reads the 3 of {@code 0.20 0.18 0.12 3/80 11206}. */
    @Override
    public int getAsInt() {
        if (cores.get() <= 0) {
            return 1;
        }
        try (InputStream in = new FileInputStream(loadAverage.toFile())) {
            byte[] bytes = new byte[128];
            String text = new String(bytes, 0, in.readNBytes(bytes, 0, bytes.length), US_ASCII);
            int slash = text.indexOf('/');
            return slash < 0 ? 1 : cores.get() - Integer.parseInt(text, text.lastIndexOf(' ', slash) + 1, slash, 10);
        } catch (IOException | NumberFormatException unknown) {
            return 1;
        }
    }
}
