package io.gossamer.host.programs;

import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import io.gossamer.core.os.libc.LibC;
import io.gossamer.inventory.Pods;
import io.gossamer.time.Clock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Learns how other users' processes end, without privileges. Since Linux 6.15 a pidfd keeps the exit status for whoever holds it. On any
 * kernel, systemd tells whether a unit failed or was stopped. For one thread.
 */
final class KernelExits implements Exit.Source, AutoCloseable {
    private static final UnitState NO_UNIT = new UnitState(Map.of());
    /** A process's age is known only roughly, and its predecessor's stop must not count for it. */
    private static final long START_SLACK_MILLIS = 3_000;

    private static final int WATCHED_MAX = 512;
    private static final long SYS_PIDFD_OPEN = 434;
    /** {@code _IOWR(0xFF, 11, struct pidfd_info)} for the structure's first 64 bytes. */
    private static final long PIDFD_GET_INFO = 0xC040FF0BL;

    private static final long PIDFD_INFO_EXIT = 1 << 3;
    private static final int EXIT_CODE_OFFSET = 60;
    private static final long UNIT_RECHECK_NANOS = Duration.ofSeconds(5).toNanos();

    private static final class Calls {
        static {
            Native.register(Calls.class, NativeLibrary.getProcess());
        }

        private Calls() {}

        static native long syscall(long number, long first, long second);

        static native int ioctl(int fd, long request, byte[] argument);
    }

    private record Answer(UnitState unit, long atNanos) {}

    private final ProcessTable table;
    private final Clock clock;
    private final UnitJournal journal;
    private final Pods pods;
    private final boolean hasSystemd = Systemd.isRunning();
    private final Map<ProcessEntry, Integer> pidfds = new HashMap<>();
    private final Map<ProcessEntry, Answer> unitAnswers = new HashMap<>();
    private boolean usePidfds;

    /** @param ownPids whether the pids of the process table are those of this process's namespace */
    KernelExits(ProcessTable table, Clock clock, UnitJournal journal, Pods pods, boolean ownPids) {
        this.pods = pods;
        this.journal = journal;
        this.table = table;
        this.clock = clock;
        usePidfds = ownPids && keepsExitStatus(System.getProperty("os.version", ""));
    }

    /** An older kernel is not even asked, because an older system call filter may kill a process that asks. */
    static boolean keepsExitStatus(String release) {
        Matcher version = Pattern.compile("(\\d{1,3})\\.(\\d{1,3})").matcher(release);
        return version.lookingAt()
                && Integer.parseInt(version.group(1)) * 1000 + Integer.parseInt(version.group(2)) >= 6015;
    }

    /** Whether a planned stop of any program can be told from a crash. */
    boolean seesAllExits() {
        return usePidfds;
    }

    @Override
    public void watch(ProcessEntry process) {
        if (usePidfds && pidfds.size() < WATCHED_MAX && !pidfds.containsKey(process)) {
            try {
                int fd = (int) Calls.syscall(SYS_PIDFD_OPEN, process.pid, 0);
                if (fd >= 0) {
                    pidfds.put(process, fd);
                }
            } catch (LinkageError noJna) {
                usePidfds = false;
            }
        }
    }

    @Override
    public Exit of(ProcessEntry process) {
        if (isDeleted(process.scope)
                || journal.wasStopped(process.scope.unit())
                || journal.wasForcedToStop(
                        process.scope.container(),
                        clock.wallMillis() - table.ageMillis(process) + START_SLACK_MILLIS)) {
            return Exit.PLANNED;
        }
        UnitState state = unitOf(process);
        Exit own = fromPidfd(process);
        if (own.kind() == Exit.Kind.CRASH && !state.accepts(own)) {
            return own;
        }
        // After a clean exit, the unit may still have failed to start again.
        Exit unit = Exit.ofUnit(state);
        return unit.kind() != Exit.Kind.UNKNOWN || own.kind() == Exit.Kind.UNKNOWN ? unit : Exit.PLANNED;
    }

    @Override
    public boolean isLeftToPlatform(Scope scope) {
        return (pods.areWatched()
                        && (!scope.pod().isEmpty()
                                || pods.find(scope.container()).isPresent()))
                || isDeleted(scope);
    }

    @Override
    public boolean isKnownToPlatform(Scope scope) {
        return !scope.pod().isEmpty() || pods.find(scope.container()).isPresent();
    }

    /** Whether systemd says that its unit was stopped or has failed. */
    boolean hasUnitEnded(Scope scope) {
        return hasSystemd
                && !scope.unit().isEmpty()
                && !scope.isSession()
                && Exit.ofUnit(askSystemd(scope.unit())).kind() != Exit.Kind.UNKNOWN;
    }

    @Override
    public boolean isInTroubleOnPlatform(Scope scope) {
        return pods.areWatched() && pods.isInTrouble(scope.platformId());
    }

    @Override
    public boolean isKubernetesDown() {
        return pods.isApiDown();
    }

    /** Kubernetes removes a pod's group with the pod, and keeps it when a container crashes. */
    private boolean isDeleted(Scope scope) {
        return !scope.pod().isEmpty()
                && scope.id() != 0
                && !table.groupExists(scope.path().substring(0, scope.path().lastIndexOf('/')));
    }

    private Exit fromPidfd(ProcessEntry process) {
        Integer fd = pidfds.get(process);
        byte[] bytes = new byte[64];
        ByteBuffer info = ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder()).putLong(0, PIDFD_INFO_EXIT);
        return fd != null && Calls.ioctl(fd, PIDFD_GET_INFO, bytes) == 0 && (info.getLong(0) & PIDFD_INFO_EXIT) != 0
                ? Exit.ofStatus(info.getInt(EXIT_CODE_OFFSET))
                : Exit.UNKNOWN;
    }

    private UnitState unitOf(ProcessEntry process) {
        if (!hasSystemd || process.scope.unit().isEmpty() || process.scope.isSession()) {
            return NO_UNIT;
        }
        Answer last = unitAnswers.get(process);
        if (last == null || clock.monotonicNanos() - last.atNanos() > UNIT_RECHECK_NANOS) {
            last = new Answer(askSystemd(process.scope.unit()), clock.monotonicNanos());
            unitAnswers.put(process, last);
        }
        return last.unit();
    }

    private static UnitState askSystemd(String unit) {
        try {
            return new Systemd().show(List.of(unit)).stream().findFirst().orElse(NO_UNIT);
        } catch (IOException unavailable) {
            return NO_UNIT;
        }
    }

    @Override
    public void release(ProcessEntry process) {
        unitAnswers.remove(process);
        Integer fd = pidfds.remove(process);
        if (fd != null) {
            LibC.close(fd);
        }
    }

    @Override
    public void close() {
        List.copyOf(pidfds.keySet()).forEach(this::release);
    }
}
