package io.gossamer.host.resources;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A mounted file system that holds data.
 *
 * @param device its major and minor number, which bind mounts share
 * @param readOnly whether the file system itself is read-only; a sandbox's read-only view of it does not count
 * @param failed whether the kernel made it read-only after an error
 */
record Mount(String path, String device, String type, boolean readOnly, boolean failed) {
    static final int MOUNTS_MAX = 128;

    /** Kernel interfaces, images and layers over other file systems. */
    private static final Set<String> NO_DATA = Set.of(
            ("autofs aufs binfmt_misc bpf cgroup cgroup2 configfs cramfs debugfs devpts devtmpfs efivarfs erofs fusectl"
                            + " hugetlbfs iso9660 mqueue nfsd nsfs overlay proc pstore ramfs rootfs rpc_pipefs securityfs selinuxfs squashfs sysfs tracefs udf"
                            + " fuse.snapfuse fuse.squashfuse fuse.lxcfs fuse.gvfsd-fuse fuse.portal fuse.fuse-overlayfs")
                    .split(" "));

    private static final Pattern SYSTEM = Pattern.compile(
            "/(proc|sys|snap|var/snap|var/lib/snapd|run/(user|credentials|snapd|netns|docker|containerd|systemd|secrets))(/.*)?|/dev(?!/shm$)(/.*)?"
                    + "|/etc/(hosts|hostname|resolv\\.conf)");

    /** A tmpfs here belongs to a container, or hides other services' directories from a unit with {@code DynamicUser=}. */
    private static final Pattern OF_SANDBOXES =
            Pattern.compile("/var/lib/(docker|containers|containerd|kubelet)/.*|/var/(lib|cache|log)/private");

    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-3][0-7]{2})");

    private record Line(Mount mount, String root) {}

    /** The real mounts in a mountinfo file, each file system once under its shortest path. */
    static List<Mount> parse(String mountinfo) {
        Map<String, Line> byPath = new HashMap<>(); // a later mount hides an earlier one
        mountinfo
                .lines()
                .map(Mount::line)
                .flatMap(Optional::stream)
                .forEach(line -> byPath.put(line.mount().path(), line));
        Set<String> devices = new HashSet<>();
        return byPath.values().stream()
                .filter(line -> line.mount().holdsData())
                .sorted(Comparator.comparing((Line line) -> !line.root().equals("/"))
                        .thenComparing(line -> line.mount().path().length())
                        .thenComparing(line -> line.mount().path()))
                .map(Line::mount)
                .filter(mount -> devices.add(mount.device()))
                .toList();
    }

    /** The lines of the mounts at and below {@code root}, with the paths that they have on the host. The kubelet measures pods' volumes. */
    static String below(Path root, String mountinfo) {
        if (root.getNameCount() == 0) {
            return mountinfo;
        }
        Pattern prefix = Pattern.compile(
                "^((?:\\S+ ){4})" + Pattern.quote(root.toString().replace(" ", "\\040")) + "(?:/|(?= ))");
        // The Helm chart covers some of the node's directories with an empty one.
        List<String> covered = mountinfo
                .lines()
                .filter(line -> line.contains("~empty-dir/cover "))
                .map(Mount::pointOf)
                .toList();
        return mountinfo
                .lines()
                .filter(line -> covered.stream().noneMatch(pointOf(line)::startsWith))
                .filter(line -> !line.contains("/kubelet/pods/") && !line.contains("/kubelet/plugins/"))
                .map(prefix::matcher)
                .filter(Matcher::lookingAt)
                .map(line -> line.replaceFirst("$1/"))
                .collect(Collectors.joining("\n"));
    }

    /** With a final slash. */
    private static String pointOf(String line) {
        String[] words = line.split(" ", 6);
        return words.length < 6 ? line : words[4] + "/";
    }

    /** Every mount point in a mountinfo file, whatever is mounted there. */
    static Set<String> points(String mountinfo) {
        return mountinfo
                .lines()
                .map(Mount::line)
                .flatMap(Optional::stream)
                .map(line -> line.mount().path())
                .collect(Collectors.toSet());
    }

    /** {@code id parent device root path options [tags] - type source superblock-options} */
    private static Optional<Line> line(String text) {
        List<String> words = List.of(text.split(" ", -1));
        int dash = words.indexOf("-");
        if (dash < 6 || words.size() < dash + 4) {
            return Optional.empty();
        }
        List<String> options = List.of(words.get(dash + 3).split(",", -1));
        String path = ESCAPE.matcher(words.get(4))
                .replaceAll(octal -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(octal.group(1), 8))));
        boolean failed = options.contains("emergency_ro");
        return Optional.of(new Line(
                new Mount(path, words.get(2), words.get(dash + 1), failed || options.contains("ro"), failed),
                words.get(3)));
    }

    private boolean holdsData() {
        return !NO_DATA.contains(type)
                && !SYSTEM.matcher(path).matches()
                && !(type.equals("tmpfs") && OF_SANDBOXES.matcher(path).matches());
    }
}
