package io.gossamer.cli.alerts;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ChangeVerb;
import io.gossamer.cli.command.ReadVerb;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Csv;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Style;
import io.gossamer.cli.output.Table;
import io.gossamer.cli.output.Units;
import io.gossamer.cli.output.Words;
import io.gossamer.proto.ChangeReply;
import io.gossamer.proto.Job;
import io.gossamer.proto.JobWatchGrpc;
import io.gossamer.proto.JobsReply;
import io.gossamer.proto.JobsRequest;
import io.gossamer.proto.RemoveJobRequest;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code gossamer jobs}. */
@NullMarked
@TopLevel(TopLevel.Group.ALERTING)
@Command(
        name = "jobs",
        description = {
            "List scheduled jobs and their latest runs.",
            "The systemd timers that you added are found. Any other job appears with its first report; see `gossamer run`.",
            "Exit code 1: a job failed, was missed or had an unusual run.",
            "",
            "Example: gossamer jobs"
        },
        subcommands = JobsCommand.Remove.class)
public final class JobsCommand extends ReadVerb<JobsReply> {
    @Override
    protected JobsReply fetch(MeshClient mesh) {
        return mesh.call(JobWatchGrpc.getJobsMethod(), JobsRequest.getDefaultInstance());
    }

    @Override
    protected Csv csv(JobsReply reply) {
        return Csv.of(Job.getDescriptor(), reply.getJobsList());
    }

    @Override
    protected ExitCode verdict(JobsReply reply) {
        return reply.getJobsList().stream().anyMatch(JobsCommand::isBad) ? ExitCode.NO : ExitCode.OK;
    }

    private static boolean isBad(Job job) {
        return job.getState().matches("failed|missed|unusual");
    }

    @Override
    protected void page(JobsReply reply, Page page) {
        Table table = new Table()
                .left("JOB", "STATE", "SCHEDULE", "NODE", "FINISHED", "DEADLINE")
                .right("TOOK", "USUAL");
        for (Job job : reply.getJobsList()) {
            table.row(
                    Cell.of(job.getName()),
                    isBad(job) ? Cell.of(job.getState(), Style.Tone.BAD) : Cell.of(job.getState()),
                    Cell.of(job.getSchedule().isEmpty() ? "-" : job.getSchedule()),
                    Cell.of(job.getNode().isEmpty() ? "-" : job.getNode()),
                    Cell.of(job.hasFinished() ? Units.time(Units.instant(job.getFinished()), page.now()) : "-"),
                    Cell.of(job.hasDeadline() ? Units.time(Units.instant(job.getDeadline()), page.now()) : "-"),
                    length(job.hasDurationSeconds(), job.getDurationSeconds()),
                    length(job.hasUsualSeconds(), job.getUsualSeconds()));
        }
        if (table.isEmpty()) {
            page.line("No job has reported yet. Try: gossamer run NAME --every 1h -- COMMAND");
        } else {
            page.table(table);
        }
        reply.getJobsList().stream()
                .filter(job -> !job.getProblem().isEmpty())
                .forEach(job -> page.line(job.getProblem() + "."));
        Words.unreached(reply.getUnreachedList(), page);
    }

    private static Cell length(boolean known, double seconds) {
        return Cell.of(!known ? "-" : seconds < 1 ? "<1s" : Units.age(seconds));
    }

    /** {@code gossamer jobs rm}. */
    @Command(
            name = "rm",
            description = {"Forget a job and resolve its alerts.", "Example: gossamer jobs rm backup"})
    public static final class Remove extends ChangeVerb<ChangeReply> {
        @Parameters(paramLabel = "NAME", description = "Job name, or NAME/NODE to forget it for one host.")
        String name = "";

        @Override
        protected ChangeReply change(MeshClient mesh) {
            return mesh.call(
                    JobWatchGrpc.getRemoveJobMethod(),
                    RemoveJobRequest.newBuilder().setName(name).build());
        }

        @Override
        protected String sentence(ChangeReply reply) {
            return reply.getText();
        }
    }
}
