package io.gossamer.metrics.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.mirror.SimulatedMesh;
import io.gossamer.promql.Engine;
import io.gossamer.promql.QueryLimits;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.MemorySource;
import io.gossamer.promql.model.Samples;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.proto.LocalTargets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LostTargetsTest {
    private final Set<String> orphaned = new HashSet<>(Set.of("pinned"));
    private final MemorySource scraped = new MemorySource();

    private Map<String, Double> up(SimulatedMesh mesh, SimulatedMesh.Host holder) {
        SeriesView view = new CopiedSeries(scraped, holder.holder, holder.presence, orphaned::contains, mesh.clock)
                .currentView(List.of());
        return Engine.query(
                        "up", Steps.instant(mesh.clock.wallMillis()), new QueryLimits(100_000, () -> false), view.all())
                .series()
                .stream()
                .collect(Collectors.toMap(
                        series -> series.labels().get("job"),
                        series -> series.samples().value(0)));
    }

    @Test
    void aTargetThatNobodyScrapesIsDownAndEndsWithItsNode(@TempDir Path directory) throws Exception {
        LocalTargets.Builder targets = LocalTargets.newBuilder();
        try (SimulatedMesh mesh = new SimulatedMesh(
                directory, 1, host -> List.of(LostTargets.feed(() -> Optional.of(targets.build()))))) {
            for (String job : List.of("loopback", "pinned")) {
                targets.addTargetsBuilder()
                        .addAllLabels(List.of("__name__", "up", "job", job))
                        .setIntervalMillis(5_000)
                        .setRemoteJob(job.equals("pinned") ? job : "");
                Samples last = new Samples();
                last.add(mesh.clock.wallMillis(), 1);
                scraped.add(Labels.of("__name__", "up", "job", job), last);
            }
            SimulatedMesh.Host holder = mesh.add("n1", "a");
            SimulatedMesh.Host lost = mesh.add("n2", "b");
            mesh.run(3);
            lost.kill();
            mesh.run(10);
            assertThat(up(mesh, holder)).isEqualTo(Map.of("loopback", 0.0, "pinned", 0.0));

            orphaned.clear();
            assertThat(up(mesh, holder))
                    .as("once the job has another node")
                    .isEqualTo(Map.of("loopback", 0.0, "pinned", 1.0));

            orphaned.add("pinned");
            lost.forget();
            mesh.run(10);
            assertThat(up(mesh, holder)).isEmpty();
        }
    }
}
