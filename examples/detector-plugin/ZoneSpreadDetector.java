package example;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.RuleDefinition;
import io.gossamer.detect.Verdict;
import io.gossamer.model.Finding;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Warns when all live nodes are in one zone, so that losing the zone would end all monitoring. */
public final class ZoneSpreadDetector implements Detector {
    @Override
    public String rule() {
        return "single_zone";
    }

    @Override
    public RuleDefinition definition() {
        return new RuleDefinition(
                "warning", Duration.ofSeconds(2), Duration.ofSeconds(2), Map.of(), "All live nodes are in one zone");
    }

    @Override
    public List<Detection> detect(MeshPicture picture) {
        long zones = picture.members().stream()
                .filter(member -> picture.isCounted(member.id()))
                .map(member -> picture.zoneOf(member.id()))
                .distinct()
                .count();
        if (zones > 1) {
            return List.of();
        }
        Finding finding = new Finding(rule(), "mesh", "mesh", "All live nodes are in one zone", Map.of(), List.of());
        return List.of(new Detection(finding, true));
    }

    @Override
    public Verdict judge(MeshPicture picture, String key) {
        return Verdict.cleared("nodes are alive in several zones");
    }
}
