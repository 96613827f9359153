package io.gossamer.calls.observer;

import io.gossamer.core.environment.SystemClock;
import io.gossamer.core.os.HeapTrimmer;
import io.gossamer.proto.CallReport;
import io.gossamer.time.Clock;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;

/** The observer's process. It writes a report of the host's calls every two seconds, until it is stopped. */
public final class Observer {
    /** In packets a second. That is enough for 10,000 calls a second on loopback. */
    public static final int DEFAULT_BUDGET = 25_000;

    public static final int EXCLUDED_PORTS_MAX = SocketFilter.EXCLUDED_PORTS_MAX;

    private static final String USAGE =
            "usage: gossamer calls-helper --directory DIR [--exclude-ports PORT,...] [--budget PACKETS_PER_SECOND] [--parent PID]";
    private static final int PR_SET_DUMPABLE = 4;
    private static final int DEFECTS_LOGGED_MAX = 10;

    private final PrintStream log;
    private final Set<Integer> excludedPorts = new TreeSet<>();
    private String directory = "";
    private int budget = DEFAULT_BUDGET;
    private long parent;
    private int defects;
    private boolean writeFailed;

    private Observer(PrintStream log) {
        this.log = log;
    }

    @SuppressWarnings("SystemOut") // It has no logging library, and its supervisor keeps what it prints.
    public static void main(String[] arguments) {
        Observer observer = new Observer(System.err);
        try {
            observer.configure(arguments);
            observer.run(new SystemClock());
        } catch (IllegalArgumentException invalid) {
            observer.log.println("gossamer calls-helper: " + invalid.getMessage() + "\n" + USAGE);
            System.exit(2);
        } catch (IOException failed) {
            observer.log.println("gossamer calls-helper: " + failed.getMessage());
            System.exit(1);
        }
    }

    private void configure(String[] arguments) {
        for (int i = 0; i < arguments.length; i += 2) {
            String option = arguments[i];
            String value = i + 1 < arguments.length ? arguments[i + 1] : "";
            switch (option) {
                case "--directory" -> directory = value;
                case "--budget" -> budget = number(option, value, 100, 10_000_000);
                case "--parent" -> parent = number(option, value, 1, Integer.MAX_VALUE);
                case "--exclude-ports" -> {
                    for (String port : value.isEmpty() ? new String[0] : value.split(",", -1)) {
                        excludedPorts.add(number(option, port, 1, 65_535));
                    }
                }
                default -> throw new IllegalArgumentException("unknown option " + option);
            }
        }
        if (directory.isEmpty()) {
            throw new IllegalArgumentException("--directory is missing");
        }
        if (excludedPorts.size() > EXCLUDED_PORTS_MAX) {
            throw new IllegalArgumentException("at most " + EXCLUDED_PORTS_MAX + " ports can be excluded");
        }
    }

    private static int number(String option, String text, int min, int max) {
        long value = text.strip().matches("\\d{1,10}") ? Long.parseLong(text.strip()) : -1;
        if (value < min || value > max) {
            throw new IllegalArgumentException(option + " takes a number from " + min + " to " + max);
        }
        return (int) value;
    }

    private void run(Clock clock) throws IOException {
        // Its memory holds other programs' data, so it leaves no core dump and cannot be traced.
        PacketSocket.check(ObserverCalls.prctl(PR_SET_DUMPABLE, 0, 0, 0, 0), "turn core dumps off");
        ReportFiles files = new ReportFiles(Path.of(directory));
        if (!Files.isDirectory(files.directory()) || !Files.isWritable(files.directory())) {
            throw new IOException("cannot write to the directory " + directory);
        }
        try (Capture capture = new Capture(clock, excludedPorts, budget, this::logDefect)) {
            files.clear();
            long startedMillis = clock.wallMillis();
            HeapTrimmer heap = HeapTrimmer.ofHelper(clock::monotonicNanos);
            for (long sequence = 0; parent == 0 || Files.exists(Path.of("/proc/" + parent)); sequence++) {
                write(
                        files,
                        capture.nextWindow()
                                .setVersion(ReportFiles.VERSION)
                                .setStartedMillis(startedMillis)
                                .setSequence(sequence)
                                .build());
                heap.check();
            }
        }
    }

    /** A full disk costs only the reports that do not fit. The daemon notices that they are missing. */
    private void write(ReportFiles files, CallReport report) {
        try {
            files.write(report);
            writeFailed = false;
        } catch (IOException e) {
            if (!writeFailed) {
                log.println("Failed to write a report to " + directory + "; retrying every 2 s: " + e.getMessage());
            }
            writeFailed = true;
        }
    }

    /** An exception's message could quote the packet, so only its place is logged. */
    private void logDefect(RuntimeException defect) {
        if (defects++ < DEFECTS_LOGGED_MAX) {
            StackTraceElement[] stack = defect.getStackTrace();
            log.println("Failed to read a packet; its call is not counted: "
                    + defect.getClass().getName() + (stack.length == 0 ? "" : " at " + stack[0]));
        }
    }
}
