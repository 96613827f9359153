package io.gossamer.cluster.compatibility.stored;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.lab.replay.OutageReplay;
import io.gossamer.lab.replay.RecordedRun;
import io.gossamer.lab.stock.OutageJudge;
import io.gossamer.lab.stock.Recording;
import io.gossamer.proto.EvidenceFrame;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** Checks the socket history that a release saved for an incident, and the export that it made of it. */
record StoredEvidence(StoredMesh mesh, Path work) {
    void assertExportsTheSame(String incident, String clock) throws Exception {
        mesh.cli(1, clock, "alerts export " + incident + " --before 30s --after 20s --out again");
        RecordedRun before = read("export");
        RecordedRun after = read("again");

        assertThat(saved(before))
                .anyMatch(frame -> frame.getSockets().toString().contains("nginx"))
                .anyMatch(frame -> frame.getLeader().getTargetsCount() > 0);
        assertThat(saved(after)).containsExactlyInAnyOrderElementsOf(saved(before));
        assertThat(after.truth().hosts()).isEqualTo(before.truth().hosts());
        assertThat(OutageJudge.pages(OutageReplay.run(before, work, (atMs, found) -> {})))
                .as("the replay of the release's export")
                .anyMatch(replayed -> replayed.alert().getSummary().contains("nginx"));
    }

    private RecordedRun read(String export) throws IOException {
        Path directory = Files.createDirectory(work.resolve(export));
        for (String file : List.of("received.bin.gz", "truth.json")) {
            String encoded = mesh.host.run("base64 " + StoredMesh.HOME + "/" + export + "/" + file);
            Files.write(directory.resolve(file), Base64.getMimeDecoder().decode(encoded));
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
