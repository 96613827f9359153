package io.gossamer.core.os;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * How this process's memory is mapped, after the start.
 *
 * <p>Lets go of pages that only the start needed. A start goes through all of the class archive and of RocksDB's code; what an idle
 * daemon uses of them afterwards is a fraction, and the rest stays mapped for ever, as if it were in use. Those pages are
 * clean copies of files: whoever touches one again gets it back from the page cache at the price of a minor fault.
 *
 * <p>Gathers compiled methods in large pages. A daemon sleeps most of the time and wakes up with cold caches; then each small page
 * of code costs a walk through the page tables, in a virtual machine through two.
 */
public final class MappedPages {
    private static final Path SMAPS = Path.of("/proc/self/smaps");

    /** Calls before the first look. Between looks lie as many as were before them, up to so many. */
    private static final int FIRST_LOOK = 2;

    private static final int APART_MAX = 30;

    /** Small libraries may be unloaded, and other memory take their place; the virtual machine, the database and the archive are not. */
    private static final long KEPT_BYTES_MIN = 1 << 20;

    private final List<Mapping> files = new ArrayList<>();
    private int calls;
    private int nextLook = FIRST_LOOK;

    /** Bytes of files that were let go, and of compiled methods that lie in large pages now. */
    record Tended(long releasedBytes, long gatheredBytes) {}

    /**
     * To be called every 30 s, by one thread. To look at what is mapped takes some 50 ms of a young process, and is done after a minute,
     * after two, after four and so on; in between goes what went before. Does nothing where this is no 64-bit Linux or JNA has no library
     * for it; what the kernel refuses stays as it is. Throws IOException when the kernel does not tell what is mapped.
     */
    public void tend() throws IOException {
        if (++calls < nextLook) {
            files.forEach(file -> advise(file, Advice.DONTNEED));
            return;
        }
        nextLook = calls + Math.min(calls, APART_MAX);
        look();
    }

    /** Lets go and gathers now, and says what came of it. */
    Tended look() throws IOException {
        files.clear();
        long released = 0;
        long gathered = 0;
        for (Mapping mapping : mappings()) {
            // Only what is wholly as in its file: of the rest the copies that were written to would be lost.
            if (mapping.isUntouchedFile() && advise(mapping, Advice.DONTNEED)) {
                released += mapping.residentBytes();
                if (mapping.end() - mapping.start() >= KEPT_BYTES_MIN) {
                    files.add(mapping);
                }
            } else if (mapping.isCompiledCode() && advise(mapping, Advice.COLLAPSE)) {
                gathered += mapping.residentBytes();
            }
        }
        return new Tended(released, gathered);
    }

    /** Empty where no advice can be given. */
    static List<Mapping> mappings() throws IOException {
        return Files.isReadable(SMAPS) && Advice.isAvailable() ? Mapping.parse(Files.readAllLines(SMAPS)) : List.of();
    }

    private static boolean advise(Mapping mapping, Advice advice) {
        return advice.give(mapping.start(), mapping.end());
    }
}
