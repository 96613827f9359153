package io.gossamer.bench.daemon;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Splits a daemon's resident memory into private and file-backed parts, from the kernel's list of its mappings. */
@NullMarked
final class ResidentMemory {
    static final String TOTAL = "rss_mb";
    static final String PRIVATE = "private_mb";

    /** HotSpot places a heap of the shipped size below this address, and nothing else. */
    private static final long HEAP_END = 1L << 32;

    private ResidentMemory() {}

    /** Megabytes by the name of the figure. */
    static Map<String, Double> of(long pid) throws IOException {
        return parse(Files.readAllLines(Path.of("/proc/" + pid + "/smaps")));
    }

    static Map<String, Double> parse(List<String> smaps) {
        Map<String, Double> megabytes = new TreeMap<>();
        String part = "";
        double resident = 0;
        for (String line : smaps) {
            String[] words = line.split(" +", -1);
            if (!words[0].endsWith(":")) {
                part = part(line);
            } else if (words[0].equals("Rss:")) {
                resident = Double.parseDouble(words[1]) * 1024 / 1e6;
            } else if (words[0].equals("Anonymous:")) {
                double own = Double.parseDouble(words[1]) * 1024 / 1e6;
                megabytes.merge(TOTAL, resident, Double::sum);
                megabytes.merge(PRIVATE, own, Double::sum);
                megabytes.merge("private_" + part + "_mb", own, Double::sum);
                megabytes.merge("file_mb", resident - own, Double::sum);
                megabytes.merge(
                        part.equals("archive") ? "file_archive_mb" : "file_other_mb", resident - own, Double::sum);
            }
        }
        return megabytes;
    }

    private static String part(String mapping) {
        if (Long.compareUnsigned(Long.parseUnsignedLong(mapping, 0, mapping.indexOf('-'), 16), HEAP_END) < 0) {
            return "heap";
        }
        if (mapping.contains(".jsa")) {
            return "archive";
        }
        return mapping.contains(" rwxp ") ? "code" : "other";
    }
}
