package io.gossamer.history.reports;

import com.google.protobuf.ByteString;
import io.gossamer.core.time.TimeRange;
import io.gossamer.history.reports.render.ReportLayout;
import io.gossamer.notify.Mailer;
import io.gossamer.notify.Notifier;
import io.gossamer.proto.NetworkReport;
import io.gossamer.proto.ReportRequest;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Mails each scheduled report once per period.
 *
 * <p>The record of a delivery is a {@code report.sent} event in the mesh's timeline. The leader acts first; other nodes with the same
 * schedule follow one after another and send only if they find no such event. One thread at a time calls {@link #run}.
 */
final class ReportMailer {
    static final String SENT = "report.sent";
    private static final Logger LOG = LoggerFactory.getLogger(ReportMailer.class);
    private static final long MINUTE_MILLIS = 60_000;
    private static final long RETRY_MILLIS_MAX = 60 * MINUTE_MILLIS;

    private final Environment environment;
    private final Mailer mailer;
    private final Map<ReportsConfig.Schedule, Job> jobs = new ConcurrentHashMap<>();

    /** What the mailer needs from its node. */
    interface Environment {
        /** How long this node leaves a due report to others, or empty while it must not send. */
        Optional<Duration> turn();

        /** Whether any node has recorded the delivery with this key since the given time. */
        boolean wasSent(String key, long sinceMillis);

        void recordSent(String key, String text);

        NetworkReport report(ReportRequest request);
    }

    /** The delivery of one period's report. */
    private static final class Job {
        final TimeRange period;
        long dueMillis;
        long retryMillis;
        int attempts;
        boolean done;
        volatile String problem = "";

        Job(TimeRange period, long dueMillis) {
            this.period = period;
            this.dueMillis = dueMillis;
        }
    }

    ReportMailer(Environment environment, Mailer mailer) {
        this.environment = environment;
        this.mailer = mailer;
    }

    /** Sends what is due. Blocks. */
    void run(ReportsConfig config, long nowMillis) {
        jobs.keySet().retainAll(config.schedules());
        for (ReportsConfig.Schedule schedule : config.schedules()) {
            TimeRange period =
                    schedule.every().lastBefore(nowMillis - MINUTE_MILLIS); // its last windows are stored by then
            Job job = jobs.compute(
                    schedule,
                    (key, known) -> known != null && known.period.equals(period) ? known : new Job(period, nowMillis));
            Optional<Duration> turn = environment.turn();
            if (turn.isEmpty()) {
                job.dueMillis = nowMillis; // or all turns would be due at once when a leader returns
            }
            if (job.done
                    || nowMillis < job.retryMillis
                    || turn.filter(wait -> nowMillis >= job.dueMillis + wait.toMillis())
                            .isEmpty()) {
                continue;
            }
            job.retryMillis = nowMillis + Math.min(RETRY_MILLIS_MAX, MINUTE_MILLIS << Math.min(10, job.attempts++));
            try {
                job.done = send(schedule, job, config);
                job.problem = "";
            } catch (IOException | RuntimeException e) {
                job.problem = "Failed to mail the report '" + schedule.name() + "': " + e.getMessage()
                        + "; check the receiver '" + schedule.receiver() + "' (delivery is retried)";
                LOG.warn("{}", job.problem);
            }
        }
    }

    private boolean send(ReportsConfig.Schedule schedule, Job job, ReportsConfig config) throws IOException {
        String key = schedule.name() + ", " + schedule.every().name().toLowerCase(Locale.ROOT) + " of "
                + LocalDate.ofEpochDay(job.period.startMillis() / TimeRange.DAY_MILLIS);
        if (environment.wasSent(key, job.period.endMillis())) {
            return true;
        }
        NetworkReport report = environment.report(ReportRequest.newBuilder()
                .setTitle(schedule.name())
                .setSince(job.period.since())
                .setUntil(job.period.until())
                .setFrom(schedule.from().toString())
                .setTo(schedule.to().toString())
                .build());
        if (report.getUnreachedCount() > 0 && job.attempts == 1) {
            return false; // nodes may still be starting; the next attempt sends what there is
        }
        ReportFormat format = ReportFormat.parse(schedule.format());
        Mailer.Attachment file = new Mailer.Attachment(
                format.fileName(report), format.contentType, ByteString.copyFrom(format.render(report, config)));
        String text = ReportLayout.period(report) + "\n\n" + ReportLayout.summary(report)
                + "\n\nThe full report is attached.\n";
        Notifier.Delivery delivery = mailer.send(
                        schedule.receiver(), new Mailer.Mail(key, key, text, "", List.of(file)))
                .orTimeout(30, TimeUnit.MINUTES)
                .join();
        String problem = delivery.cause();
        if (delivery instanceof Notifier.Delivery.Refused && problem.startsWith(Mailer.PARTLY_SENT)) {
            LOG.warn("The report '{}' was {}", schedule.name(), problem);
        } else if (!problem.isEmpty()) {
            throw new IOException(problem);
        }
        environment.recordSent(
                key,
                "Report mailed through receiver " + schedule.receiver()
                        + (problem.isEmpty() ? "" : ", but " + problem));
        return true;
    }

    /** Any thread. */
    List<String> problems(ReportsConfig config) {
        return config.schedules().stream()
                .flatMap(schedule -> Stream.ofNullable(jobs.get(schedule)))
                .map(job -> job.problem)
                .filter(problem -> !problem.isEmpty())
                .toList();
    }
}
