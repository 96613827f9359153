package io.gossamer.services.requests;

import io.gossamer.text.Escape;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a worker's log says of one job.
 *
 * @param id empty if the log has none
 * @param task empty if only an earlier line names it
 */
public record JobEvent(String framework, Stage stage, String id, String task) {
    public enum Stage {
        RECEIVED,
        SUCCEEDED,
        FAILED,
        /** It will run again, or was withdrawn. That is neither a success nor a failure. */
        DEFERRED
    }

    /** A job's arguments and result come later in its line, and are not read. */
    private static final int HEAD_LENGTH_MAX = 2_000;

    private static final String TIME = "\\d\\d:\\d\\d:\\d\\d";

    private static final String CELERY = "(?:\\[[^]]++] )?";
    private static final String CELERY_JOB = "(?<task>[\\w.:-]++)\\[(?<id>[^]]++)]";

    /** Later releases name the worker in each line. */
    private static final String RQ = TIME + " (?:Worker \\S+: )?";

    /** What a job prints without a line break comes before the worker's next line. */
    private static final String LARAVEL = "(?: *+|[^\"]{1,200}?  )[\\d-]{10} " + TIME + " ";

    /** The task of the line in which Laravel's worker says that it stops because of a job's time limit. */
    static final String LARAVELS_WORKER = "Worker";

    /** @param markers one of which a line must contain, which spares most lines the pattern */
    private record Format(String framework, List<String> markers, Pattern line) {
        Format(String framework, String markers, String line) {
            this(framework, List.of(markers.split("\\|")), Pattern.compile(line));
        }
    }

    private static final List<Format> FORMATS = List.of(
            new Format(
                    "celery",
                    "Task ",
                    CELERY + "Task " + CELERY_JOB
                            + " (?<stage>received|succeeded|raised unexpected|raised expected|retry|ignored|reject requeue=False|reject|INTERNAL ERROR)"),
            new Format(
                    "celery",
                    "Hard time limit|Discarding revoked",
                    CELERY + "(?<stage>Hard time limit|Discarding revoked) (?:\\S++ exceeded for|task:) " + CELERY_JOB),
            // As when its process is killed. A time limit is logged a second time, with the job's id.
            new Format(
                    "celery",
                    "Task handler raised|Received invalid task",
                    CELERY
                            + "(?<id>)(?<task>)(?<stage>Task handler raised error|Received invalid task message): (?!TimeLimitExceeded)"),
            new Format(
                    "celery",
                    "Received unregistered",
                    CELERY + "(?<id>)(?<stage>Received unregistered) task of type '(?<task>[\\w.:-]++)'"),
            new Format(
                    "celery", "Terminating ", CELERY + "(?<task>)(?<stage>Terminating) (?<id>[\\w-]{36}) \\(\\w++\\)$"),
            new Format(
                    "sidekiq",
                    " jid=",
                    "(?=[^{]{0,300}? class=(?<task>[\\w:]*\\w))[^{]{0,300}? jid=(?<id>\\w++)[^{]{0,300}?: (?<stage>start|done|fail)$"),
            new Format("rq", "Job OK", RQ + "\\S+: (?<task>)(?<stage>Job OK) \\((?<id>[\\w-]++)\\)"),
            new Format(
                    "rq",
                    "exception raised",
                    TIME
                            + " (?:\\[Job|Worker \\S+ job) (?<id>[\\w-]++)]?: (?<stage>exception raised) while executing \\((?<task>[^)]*+)\\)"),
            new Format(
                    "rq",
                    "Work-horse terminated|stopped by user|exceeded maximum retry|AbandonedJobError",
                    RQ
                            + "(?<task>)(?:[Jj]ob|StartedJobRegistry cleanup:) (?<id>[\\w-]++) (?<stage>failed|stopped by user|has exceeded|Moved to Failed)"),
            new Format("rq", ") (", RQ + "\\S+: (?<stage>)(?<task>[\\w.]++)\\(.*\\) \\((?<id>[\\w-]++)\\)$"),
            new Format(
                    "laravel",
                    "] Process|] Failed:",
                    "\\[[\\d :-]{19}]\\[(?<id>[^]]*+)] (?<stage>Processing|Processed|Failed): ++(?<task>\\S++)"),
            new Format(
                    "laravel",
                    " RUNNING| DONE| FAIL|STOPPED Job timed out",
                    LARAVEL
                            + "(?<id>)(?:(?=Worker STOPPED)|(?=\\w++\\\\))(?<task>[\\w\\\\@]++) .{0,200}?\\b(?<stage>RUNNING|DONE|FAIL|Job timed out)$"));

    /** The events of a log record. Laravel indents its lines, so a shipper may have joined several. */
    static List<JobEvent> in(String record) {
        for (Format format : FORMATS) {
            for (String marker : format.markers()) {
                if (record.contains(marker)) {
                    List<JobEvent> events = record.lines()
                            .map(line ->
                                    format.line().matcher(line).region(0, Math.min(line.length(), HEAD_LENGTH_MAX)))
                            .filter(Matcher::lookingAt)
                            .map(found -> new JobEvent(
                                    format.framework(),
                                    stage(found.group("stage")),
                                    Escape.truncate(found.group("id"), 64),
                                    Escape.truncate(found.group("task"), 100)))
                            .toList();
                    if (!events.isEmpty()) {
                        return events;
                    }
                }
            }
        }
        return List.of();
    }

    private static Stage stage(String word) {
        return switch (word) {
            case "succeeded", "raised expected", "done", "Job OK", "Processed", "DONE" -> Stage.SUCCEEDED;
            case "retry", "ignored", "reject", "Discarding revoked", "Terminating", "stopped by user" -> Stage.DEFERRED;
            case "received", "start", "Processing", "RUNNING", "" -> Stage.RECEIVED;
            default -> Stage.FAILED;
        };
    }
}
