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
                    "(?:\\[[^]]++] )?Task (?<task>[\\w.:-]++)\\[(?<id>[^]]++)] (?<stage>received|succeeded|raised unexpected|raised expected|retry|ignored|reject)"),
            new Format(
                    "sidekiq",
                    " jid=",
                    "(?=[^{]{0,300}? class=(?<task>[\\w:]*\\w))[^{]{0,300}? jid=(?<id>\\w++)[^{]{0,300}?: (?<stage>start|done|fail)$"),
            new Format("rq", "Job OK", TIME + " \\S+: (?<task>)(?<stage>Job OK) \\((?<id>[\\w-]++)\\)"),
            new Format(
                    "rq",
                    "exception raised",
                    TIME
                            + " (?:\\[Job|Worker \\S+ job) (?<id>[\\w-]++)]?: (?<stage>exception raised) while executing \\((?<task>[^)]*+)\\)"),
            new Format("rq", ") (", TIME + " \\S+: (?<stage>)(?<task>[\\w.]++)\\(.*\\) \\((?<id>[\\w-]++)\\)$"),
            new Format(
                    "laravel",
                    "] Process|] Failed:",
                    "\\[[\\d :-]{19}]\\[(?<id>[^]]*+)] (?<stage>Processing|Processed|Failed): ++(?<task>\\S++)"),
            new Format(
                    "laravel",
                    " RUNNING| DONE| FAIL",
                    " *+[\\d-]{10} " + TIME
                            + " (?<id>)(?<task>\\w++\\\\[\\w\\\\@]++) .{0,200}?\\b(?<stage>RUNNING|DONE|FAIL)$"));

    /** The events of a log record. Laravel indents its lines, so one record may hold several. */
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
            case "raised unexpected", "fail", "exception raised", "Failed", "FAIL" -> Stage.FAILED;
            case "retry", "ignored", "reject" -> Stage.DEFERRED;
            default -> Stage.RECEIVED;
        };
    }
}
