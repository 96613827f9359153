package io.gossamer.history.hosts;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A directory that stands for /proc and /sys, with files in the kernel's formats. */
record KernelTree(Path root) {
    HostsConfig config(String cgroup) {
        return new HostsConfig(true, root.resolve("proc"), root.resolve("sys"), cgroup);
    }

    KernelTree write(String file, String text) {
        try {
            Path path = root.resolve(file);
            Files.createDirectories(path.getParent());
            Files.writeString(path, text + "\n");
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    KernelTree pressure(String file, long micros) {
        return write(
                file,
                "some avg10=0.00 avg60=0.00 avg300=0.00 total=" + micros
                        + "\nfull avg10=0.00 avg60=0.00 avg300=0.00 total=1");
    }

    KernelTree cpu(long user, long idle, long steal) {
        return write("proc/stat", "cpu  " + user + " 0 0 " + idle + " 0 0 0 " + steal + " 0 0\ncpu0 0\ncpu1 0\nintr 5");
    }

    /** A version 2 group that is limited to a quarter of a core. */
    KernelTree group(String path, long throttledPeriods, long oomKills) {
        return write("sys/fs/cgroup/cgroup.controllers", "cpu memory")
                .write("sys/fs/cgroup" + path + "/cpu.max", "25000 100000")
                .write(
                        "sys/fs/cgroup" + path + "/cpu.stat",
                        "usage_usec 0\nnr_periods 999\nnr_throttled " + throttledPeriods)
                .write("sys/fs/cgroup" + path + "/memory.events", "oom 7\noom_kill " + oomKills + "\noom_group_kill 0");
    }
}
