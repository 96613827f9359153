package io.gossamer.cluster.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.Await;
import io.gossamer.cluster.Command;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Jobs report with curl or under {@code gossamer run} to any of three daemons, and their alerts survive the leader. */
@Tag("extended")
class JobsIT {
    @Test
    void aFailedAndAMissedJobEachPageOnceAcrossAFailover() throws Exception {
        try (IsolatedHost host = new IsolatedHost("curl", "python3")) {
            String join = "host: {watch: false}\nnetwork: {join: ['127.0.0.1:7501']}\n";
            String first = host.startDaemon("n1", 7501, "host: {watch: false}\n");
            host.startDaemon("n2", 7401, join);
            host.startDaemon("n3", 7601, join);
            Await.until(
                    "three voters",
                    90,
                    () -> IsolatedHost.items(host.get("raft"), "voters").size() == 3);
            assertThat(host.get("raft")
                            .getAsJsonObject("summary")
                            .getAsJsonObject("leader")
                            .get("name")
                            .getAsString())
                    .isEqualTo("n1");

            Command.Outcome failed = host.attempt(
                    "/mnt/gossamer/bin/gossamer run export -- sh -c 'echo $0 $1; exit 3' @/etc/hostname --help");
            assertThat(failed).isEqualTo(new Command.Outcome(3, "@/etc/hostname --help\n"));
            assertThat(host.attempt("/mnt/gossamer/bin/gossamer run export --at 127.0.0.1:1 -- echo ran")
                            .text())
                    .contains("failed to report job export", "ran\n");
            assertThat(host.run("curl -s -X POST '127.0.0.1:7605/api/v1/jobs/backup/0?cron=61+*+*+*+*'"))
                    .contains("'61' is not a value");
            Await.until("the failure's page", 30, () -> !host.pages("firing").isEmpty());
            host.run("curl -fsS -X POST 127.0.0.1:7605/api/v1/jobs/export/success");
            assertThat(host.run("curl -fsS -X POST '127.0.0.1:7605/api/v1/jobs/backup/0?every=10s&grace=2s'"))
                    .isEmpty();
            host.start(
                    2001,
                    "sh -c \"while :; do curl -s -X POST '127.0.0.1:7405/api/v1/jobs/steady/success?every=2s&grace=8s'; sleep 2; done\"");
            Thread.sleep(2_000);
            host.run("kill -9 " + first);

            Await.until(
                    "the missed job's page",
                    60,
                    () -> host.summaries("firing").stream().anyMatch(page -> page.startsWith("job_missed")));
            assertThat(host.attempt("/mnt/gossamer/bin/gossamer jobs").text())
                    .containsPattern("export +failed +- +n2")
                    .containsPattern("export +ok +- +n3");
            assertThat(host.summaries("resolved")).isEmpty();
            host.run(
                    "curl -fsS -X POST 127.0.0.1:7405/api/v1/jobs/export/success; /mnt/gossamer/bin/gossamer jobs rm backup");
            Await.until("both to resolve", 30, () -> host.summaries("resolved").size() == 2);
            assertThat(host.summaries("firing"))
                    .filteredOn(page -> page.startsWith("job_"))
                    .satisfiesExactly(
                            page -> assertThat(page)
                                    .matches("job_failed: Job export failed on n2 at .* \\(exit code 3\\)"),
                            page -> assertThat(page)
                                    .matches("job_missed: Job backup did not run at .* on n3 \\(every 10s\\)"));
        }
    }
}
