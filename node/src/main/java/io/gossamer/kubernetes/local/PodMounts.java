package io.gossamer.kubernetes.local;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

/**
 * Relates the volumes of pods to the node's file systems, by their devices.
 *
 * @param root where this daemon sees the node's root
 */
record PodMounts(Path root, String mountinfo) {
    /** Whether one of a pod's volumes lies on the file system at a path of the node. True if that cannot be seen. */
    boolean mayUse(String uid, String path) {
        List<String> ofPod = devices(point -> point.contains("/pods/" + uid + "/volumes/"));
        List<String> ofHost = devices((root + path).replace("//", "/").replaceFirst("(?<=.)/$", "")::equals);
        return ofPod.isEmpty() || ofHost.isEmpty() || !Collections.disjoint(ofPod, ofHost);
    }

    private List<String> devices(Predicate<String> point) {
        return mountinfo
                .lines()
                .map(line -> line.split(" ", 6))
                .filter(words -> words.length == 6 && point.test(words[4]))
                .map(words -> words[2])
                .toList();
    }
}
