package io.gossamer.host.resources;

import io.gossamer.core.os.ProcFiles;
import io.gossamer.text.Escape;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Finds the md arrays and ZFS pools that have lost a disk, in files that the kernel shows to everybody. */
@NullMarked
final class DiskArrays {
    private static final String POOLS = "spl/kstat/zfs";

    /** An inactive array is not in use, or is the container of a firmware RAID. */
    private static final Pattern ARRAY = Pattern.compile("(?m)^(md\\S*) : (active|broken) (.*(?:\\n[ \\t]+\\S.*)*)");

    private static final Pattern COUNTS = Pattern.compile("\\[(\\d{1,4})/(\\d{1,4})] \\[[U_]+]");
    private static final Pattern FAILED = Pattern.compile("(\\S+)\\[\\d+](?:\\([A-Z]\\))*?\\(F\\)");
    private static final Pattern RECOVERY = Pattern.compile("recovery *= *\\d");

    private DiskArrays() {}

    /** What is wrong with each, by its name: the path of an array, or the name of a pool. */
    static Map<String, String> degraded(ProcFiles proc) {
        Map<String, String> found = new TreeMap<>();
        for (Matcher array = ARRAY.matcher(proc.text("mdstat")); array.find(); ) {
            String details = array.group(3);
            Matcher counts = COUNTS.matcher(details);
            boolean lacking = counts.find() && Integer.parseInt(counts.group(2)) < Integer.parseInt(counts.group(1));
            boolean broken = array.group(2).equals("broken");
            if (lacking || broken) {
                List<String> failed = FAILED.matcher(details)
                        .results()
                        .map(disk -> disk.group(1))
                        .toList();
                Matcher recovery = RECOVERY.matcher(details);
                found.put(
                        "/dev/" + array.group(1),
                        (broken ? "is broken" : "is degraded")
                                + (lacking
                                        ? ": it has " + counts.group(2) + " of its " + counts.group(1) + " disks"
                                        : "")
                                + (failed.isEmpty() ? "" : "; " + String.join(", ", failed) + " failed")
                                + (recovery.find() ? "; it is being rebuilt" : ""));
            }
        }
        String[] pools = proc.list(POOLS);
        for (String pool : pools == null ? new String[0] : pools) {
            // Most entries are files of statistics.
            String state = proc.path(POOLS + "/" + pool).toFile().isDirectory()
                    ? proc.text(POOLS + "/" + pool + "/state").strip()
                    : "";
            if (state.matches("DEGRADED|FAULTED|SUSPENDED|UNAVAIL|REMOVED")) {
                found.put(Escape.truncate(Escape.line(pool), 200), "is " + state);
            }
        }
        return found;
    }
}
