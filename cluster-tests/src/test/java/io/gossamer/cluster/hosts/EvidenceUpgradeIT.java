package io.gossamer.cluster.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.PreviousRelease;
import io.gossamer.diagnosis.explain.rules.CauseRules;
import io.gossamer.lab.replay.OutageReplay;
import io.gossamer.lab.replay.RecordedRun;
import io.gossamer.lab.stock.OutageJudge;
import io.gossamer.lab.stock.Recording;
import io.gossamer.proto.EvidenceFrame;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Release 0.6 saves the sockets of an incident and exports it. This version must read both. */
@NullMarked
@Tag("extended")
class EvidenceUpgradeIT {
    private static final String GOSSAMER = "/mnt/gossamer/bin/gossamer ";

    /** Longer than the group wait, so that the replay reaches its page. */
    private static final int AFTER_SECONDS = 20;

    @Test
    void socketHistoryAndExportsOpenWhole(@TempDir Path directory) throws Exception {
        Path release = PreviousRelease.V0_6.home();
        try (IsolatedHost host = new IsolatedHost("nginx", "curl")) {
            host.run("mount --bind '" + release + "' /mnt/gossamer");
            assertThat(host.run(GOSSAMER + "version")).contains("0.6.0");
            host.write("/mnt/nginx.conf", """
                    daemon off; master_process off; pid /mnt/nginx.pid; error_log stderr; events {}
                    http { access_log off; server { listen 8080; return 200; } }""");
            String site = host.start(0, "nginx -e stderr -c /mnt/nginx.conf");
            String daemon = host.startDaemon("web", 7401, "");
            Await.until("a leader", 60, () -> host.read("/mnt/output-65534").contains("is the leader in term"));
            host.run(GOSSAMER + "targets add http://127.0.0.1:8080/ --name home --every 1s");
            Await.until("the site is known", 90, () -> host.get("programs")
                    .toString()
                    .contains("nginx"));

            host.run("kill -STOP " + site);
            Await.until("a page", 120, () -> !host.pages("firing").isEmpty());
            Instant end = Instant.now().plusSeconds(AFTER_SECONDS + 1);
            JsonObject page = host.pages("firing").get(0);
            String id = page.get("alertId").getAsString();
            Await.until("the end of the exported range", 60, () -> Instant.now().isAfter(end));
            RecordedRun before = export(host, id, directory.resolve("before"));

            host.stop(daemon);
            host.run("umount -l /mnt/gossamer");
            assertThat(host.run(GOSSAMER + "version")).doesNotContain("0.6.0");
            host.startDaemon("web", 7401, "");
            Await.until(
                    "the incident",
                    60,
                    () -> host.attempt("curl -sf 127.0.0.1:7405/api/v1/get-incident?id=" + id)
                                    .code()
                            == 0);
            RecordedRun after = export(host, id, directory.resolve("after"));

            assertThat(saved(before))
                    .anyMatch(frame -> frame.getSockets().toString().contains("nginx"))
                    .anyMatch(frame -> frame.getLeader().getTargetsCount() > 0);
            assertThat(saved(after)).containsExactlyInAnyOrderElementsOf(saved(before));
            assertThat(after.truth().hosts()).isEqualTo(before.truth().hosts());
            assertThat(OutageJudge.pages(OutageReplay.run(before, CauseRules.ALL, directory, (atMs, found) -> {})))
                    .as("the replay of the release's export, whose page was %s", page.get("summary"))
                    .anyMatch(replayed -> replayed.alert().getSummary().contains("nginx"));
        }
    }

    private static RecordedRun export(IsolatedHost host, String id, Path directory) throws IOException {
        String inside = "/mnt/" + directory.getFileName();
        host.run(GOSSAMER + "alerts export " + id + " --after " + AFTER_SECONDS + "s --out " + inside);
        Files.createDirectory(directory);
        for (String file : List.of("received.bin.gz", "truth.json")) {
            Files.write(
                    directory.resolve(file), Base64.getMimeDecoder().decode(host.run("base64 " + inside + "/" + file)));
        }
        return RecordedRun.read(new Recording(directory));
    }

    /** The frames that only the directory {@code evidence} holds. */
    private static List<EvidenceFrame> saved(RecordedRun run) throws IOException {
        List<EvidenceFrame> saved = new ArrayList<>();
        for (Recording.Frame frame : run.frames()) {
            if (frame.type() == Recording.Type.EVIDENCE) {
                saved.add(EvidenceFrame.parseFrom(frame.body()));
            }
        }
        return saved.stream()
                .filter(frame -> frame.hasSockets() || frame.hasLeader())
                .toList();
    }
}
