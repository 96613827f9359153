package io.gossamer.cluster.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.Await;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A daemon follows a file with the lines of Laravel 13's worker, at two jobs a second. Debian 12's Laravel writes other lines. */
@Tag("soak")
@NullMarked
class WorkerLogIT {
    private static final String WORKER = """
            for job in $(seq 600); do
                end=DONE
                if [ -e /mnt/broken ] && ((job % 5)); then end=FAIL; fi
                printf '  %(%F %T)T App\\\\Jobs\\\\Mail .................................. RUNNING\\n'
                printf '  %(%F %T)T App\\\\Jobs\\\\Mail ............................. 24.04ms %s\\n' -1 $end
                echo $job >/mnt/jobs
                sleep 0.5
            done >/mnt/worker.log
            """;

    @Test
    void aWorkerPagesWhenFourOfFiveJobsFail() throws Exception {
        try (IsolatedHost host = new IsolatedHost("curl", "python3")) {
            host.startDaemon(
                    "web-1", 7401, "host: {watch: false, logs: {files: [{path: /mnt/worker.log, service: queue}]}}");
            host.write("/mnt/worker", WORKER);
            host.start(2001, "bash /mnt/worker");
            Await.until("twenty good jobs", 60, () -> host.read("/mnt/jobs").matches("[2-9]\\d\\n"));
            assertThat(host.summaries("firing")).isEmpty();

            host.write("/mnt/broken", "");
            Await.until("a page", 90, () -> !host.pages("firing").isEmpty());
            assertThat(host.summaries("firing")).singleElement().asString().contains("queue", "fail");
        }
    }
}
