package io.gossamer.host.programs;

import io.gossamer.inventory.PublishedPort;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One process, as last read from /proc. Confined to the scanning thread. */
final class ProcessEntry {
    final int pid;
    final long startTicks;
    int parent;
    String command = "";

    /** What it runs, if it is a runtime and its arguments tell; otherwise empty. */
    String application = "";

    /** What it forwards, if it is Docker's proxy for a port. */
    Optional<PublishedPort> published = Optional.empty();

    char state;
    boolean hasTerminal;
    long cpuTicks;
    long residentPages;
    int threads;
    int uid;
    Scope scope = Scope.of("/", 0);
    boolean gone;
    /** A kernel thread, the writer of a class archive, or a process outside the control group that stands for this host. */
    boolean foreign;
    /** Whether it writes a class archive. */
    boolean trainer;
    /** Whether its command, user and group were read late enough to be final. */
    boolean settled;
    /** Whether it is a copy of its parent that has not executed a program of its own. */
    boolean forked;
    /** The main process of the family in which it was last a worker. It stays set when that process ends. */
    @Nullable
    ProcessEntry master;

    /** Whether its children belong to it, also those with another command. */
    boolean hasHelpers;

    long ticksAtFullScan;
    double cpuCores;
    long descriptorLimit;
    int seenInScan;

    ProcessEntry(int pid, long startTicks) {
        this.pid = pid;
        this.startTicks = startTicks;
    }
}
