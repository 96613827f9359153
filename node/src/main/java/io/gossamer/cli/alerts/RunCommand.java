package io.gossamer.cli.alerts;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.client.StartAdvice;
import io.gossamer.cli.command.ConnectionOptions;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.command.Verb;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.proto.JobReport;
import io.gossamer.proto.JobWatchGrpc;
import io.gossamer.text.Escape;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gossamer run}. */
@NullMarked
@TopLevel(TopLevel.Group.ALERTING)
@Command(
        name = "run",
        description = {
            "Run a command as a job, and alert if it fails or is missed.",
            "The command runs even if no daemon answers, and its exit code is passed on.",
            "",
            "Example: gossamer run backup --every 1d -- pg_dumpall -f /backup/all.sql"
        })
public final class RunCommand extends Verb {
    /** What a shell returns for a command that it cannot start. */
    private static final int NOT_STARTED = 127;
    /** What a shell returns for a command that SIGTERM ended. */
    private static final int TERMINATED = 143;

    /** Long enough for a daemon to restart. */
    private static final Duration RETRY_TIME = Duration.ofMinutes(1);

    private static final long RETRY_PAUSE_MILLIS = 1_000;

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Parameters(index = "0", paramLabel = "NAME", description = "Job name.")
    String name = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "COMMAND",
            description = "The command and its arguments, after --.")
    List<String> command = new ArrayList<>();

    @Option(names = "--every", paramLabel = "TIME", description = "It runs at this interval, such as 1h.")
    String every = "";

    @Option(names = "--cron", paramLabel = "FIELDS", description = "It runs on this schedule, such as '0 2 * * *'.")
    String cron = "";

    @Option(names = "--timezone", paramLabel = "ZONE", description = "The time zone of --cron (default: this host's).")
    String timezone = "";

    @Option(
            names = "--grace",
            paramLabel = "TIME",
            description = "How late it may be (default: a tenth of its period, from 1m to 1h).")
    String grace = "";

    @Option(
            names = "--hosts",
            paramLabel = "each|any",
            description = "Whether each host that has reported the job must run it (the default), or any one.")
    String hosts = "";

    /** The launcher runs the command itself, because a JVM cannot pass on its arguments, environment and descriptors unchanged. */
    @Option(names = "--report", hidden = true, description = "Run nothing, and report start or this exit code.")
    String onlyReport = "";

    @Option(names = "--retry-report", hidden = true, description = "Wait for a daemon that does not answer yet.")
    boolean retry;

    private int exitCode;
    private volatile boolean stopped;

    @Override
    public Integer call() throws Exception {
        run();
        return exitCode;
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        if (onlyReport.isEmpty()) {
            runAndReport();
        } else if (onlyReport.matches("\\d{1,3}")) {
            report(JobReport.newBuilder().setExitCode(Integer.parseInt(onlyReport)));
        } else if (!expectsDaemon(report(JobReport.newBuilder().setEvent(onlyReport)))) {
            exitCode = ExitCode.NO_DAEMON.code();
        }
        return ExitCode.OK;
    }

    /** Where no daemon is expected, a job does not wait for one. */
    private static boolean expectsDaemon(boolean answered) {
        return answered || StartAdvice.isServiceEnabled();
    }

    private void runAndReport() throws InterruptedException {
        retry = expectsDaemon(report(JobReport.newBuilder().setEvent("start")));
        CompletableFuture<Process> started = new CompletableFuture<>();
        CompletableFuture<Boolean> reported = new CompletableFuture<>();
        // The hook comes first, because a signal may arrive as soon as the command runs.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            stopped = true;
            var unused = started.thenAccept(Process::destroy);
            reported.join();
        }));
        try {
            exitCode = execute(started);
            report(JobReport.newBuilder().setExitCode(stopped && exitCode == 0 ? TERMINATED : exitCode));
        } finally {
            reported.complete(true);
        }
    }

    private int execute(CompletableFuture<Process> started) throws InterruptedException {
        try {
            Process process = new ProcessBuilder(command).inheritIO().start();
            started.complete(process);
            return process.waitFor();
        } catch (IOException e) {
            terminal().err().println("gossamer: " + Escape.line(String.valueOf(e.getMessage())));
            return NOT_STARTED;
        }
    }

    /** Monitoring must never stop the job, so a failed report is only a warning. Returns whether a daemon answered. */
    private boolean report(JobReport.Builder report) throws InterruptedException {
        report.setName(name)
                .setEvery(every)
                .setCron(cron)
                .setGrace(grace)
                .setHosts(hosts)
                .setTimezone(
                        timezone.isEmpty() && !cron.isEmpty()
                                ? CronZone.ofCaller(terminal().environment())
                                : timezone);
        long deadlineNanos = System.nanoTime() + RETRY_TIME.toNanos();
        Optional<CommandException> failure = send(report.build());
        while (isUnanswered(failure) && retry && !stopped && System.nanoTime() - deadlineNanos < 0) {
            Thread.sleep(RETRY_PAUSE_MILLIS);
            failure = send(report.build());
        }
        failure.ifPresent(e -> {
            terminal().err().println("gossamer: failed to report job " + Escape.line(name + ": " + e.getMessage()));
            terminal().err().flush();
        });
        return !isUnanswered(failure);
    }

    private static boolean isUnanswered(Optional<CommandException> failure) {
        return failure.filter(e -> e.code() == ExitCode.NO_DAEMON || e.code() == ExitCode.TIMED_OUT)
                .isPresent();
    }

    private Optional<CommandException> send(JobReport report) {
        try (MeshClient mesh = connection.connect(terminal())) {
            mesh.call(JobWatchGrpc.getReportJobMethod(), report);
            return Optional.empty();
        } catch (CommandException e) {
            return Optional.of(e);
        }
    }
}
