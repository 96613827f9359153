package io.gossamer.host.resources;

import io.gossamer.text.Escape;
import java.nio.file.AccessDeniedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Follows the usage of every real mount. Each is read on another thread, one call at a time, so a hung one stalls nothing. For one thread. */
final class Mounts {
    /** All mounts together may delay a check by this much. Later answers are used by the next check. */
    private static final long WAIT_NANOS = Duration.ofMillis(300).toNanos();

    private static final long HUNG_NANOS = Duration.ofSeconds(30).toNanos();

    /** One mount and what is known about it. */
    static final class State {
        Mount mount;
        /** Null until it has answered, and after it has failed to. */
        @Nullable
        MountUsage usage;

        boolean wasWritable;
        boolean hung;

        /** Whether this user cannot reach its mount point. */
        boolean hidden;

        /** Null until it is first watched. */
        @Nullable
        GrownFiles files;

        final Growth space = new Growth();
        final Growth inodes = new Growth();
        private @Nullable Future<MountUsage> pending;
        private long askedNanos;

        State(Mount mount) {
            this.mount = mount;
        }
    }

    private final ExecutorService threads;
    private final MountUsage.Reader reader;
    private final Map<String, State> states = new LinkedHashMap<>();
    private String mountinfo = "";
    private int leftOut;

    Mounts(ExecutorService threads, MountUsage.Reader reader) {
        this.threads = threads;
        this.reader = reader;
    }

    Collection<State> check(String currentMountinfo, long nowNanos) throws InterruptedException {
        if (!currentMountinfo.isEmpty() && !currentMountinfo.equals(mountinfo)) {
            mountinfo = currentMountinfo;
            List<Mount> all = Mount.parse(mountinfo);
            List<Mount> mounts = all.subList(0, Math.min(Mount.MOUNTS_MAX, all.size()));
            leftOut = all.size() - mounts.size();
            states.values()
                    .removeIf(state -> mounts.stream()
                            .noneMatch(mount -> mount.path().equals(state.mount.path())
                                    && mount.device().equals(state.mount.device())));
            mounts.forEach(mount -> states.computeIfAbsent(mount.path(), path -> new State(mount)).mount = mount);
        }
        long deadline = System.nanoTime() + WAIT_NANOS;
        for (State state : states.values()) {
            state.wasWritable |= !state.mount.readOnly();
            if (state.wasWritable) {
                read(state, nowNanos, deadline);
            }
        }
        return states.values();
    }

    private void read(State state, long nowNanos, long deadline) throws InterruptedException {
        Mount mount = state.mount;
        Future<MountUsage> pending = state.pending;
        boolean asked = pending == null;
        if (pending == null) {
            pending = threads.submit(() -> reader.read(mount));
            state.askedNanos = nowNanos;
        }
        state.pending = null;
        state.hung = false;
        try {
            MountUsage usage = pending.get(asked ? Math.max(0, deadline - System.nanoTime()) : 0, TimeUnit.NANOSECONDS);
            state.usage = usage;
            state.hidden = false;
            state.space.add(nowNanos, usage.availableBytes());
            state.inodes.add(nowNanos, usage.freeInodes());
        } catch (TimeoutException waiting) {
            state.pending = pending;
            state.hung = nowNanos - state.askedNanos > HUNG_NANOS;
            state.usage = state.hung ? null : state.usage;
        } catch (ExecutionException unreadable) {
            // A FUSE mount is usually private to its user.
            state.hidden = unreadable.getCause() instanceof AccessDeniedException
                    && !mount.type().startsWith("fuse");
            state.usage = null;
        }
    }

    List<String> problems(Predicate<Mount> watched) {
        List<String> problems = new ArrayList<>();
        states.values().stream()
                .filter(state -> state.hidden && watched.test(state.mount))
                .limit(5)
                .forEach(
                        state -> problems.add(
                                "Cannot reach the file system " + Escape.line(state.mount.path())
                                        + ", so its space is unknown. Let the daemon's user enter the directories above it, or add it to host.ignored_mounts."));
        states.values().stream()
                .filter(state -> state.hung)
                .limit(5)
                .forEach(state -> problems.add("The file system " + Escape.line(state.mount.path())
                        + " does not respond, so its space is unknown. Check its server or device."));
        if (leftOut > 0) {
            problems.add("Only " + Mount.MOUNTS_MAX + " file systems are watched; " + leftOut
                    + " with the longest paths are not.");
        }
        return problems;
    }
}
