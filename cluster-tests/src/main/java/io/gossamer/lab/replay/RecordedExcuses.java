package io.gossamer.lab.replay;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.alerting.paging.Relation;
import io.gossamer.alerting.rule.DetectorRegistry;
import io.gossamer.lab.stock.Recording;
import io.gossamer.proto.EvidenceFrame;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Keeps a service's absence quiet for as long as the recorded leader knew that its workload was stopped on purpose. */
@NullMarked
final class RecordedExcuses implements DetectorRegistry.Relations {
    /** An excuse is recorded only some evaluations after its alert has opened. */
    private static final long LAG_MILLIS = 5_000;

    private final NavigableMap<Long, Map<String, String>> byTime = new TreeMap<>();

    void read(List<Recording.Frame> frames) throws IOException {
        for (Recording.Frame frame : frames) {
            if (frame.type() == Recording.Type.EVIDENCE) {
                EvidenceFrame evidence = EvidenceFrame.parseFrom(frame.body());
                if (evidence.hasLeader()) {
                    byTime.put(frame.atMs(), evidence.getLeader().getExcusedAbsencesMap());
                }
            }
        }
    }

    @Override
    public Optional<Relation> relationOf(MeshPicture picture, String rule, String key) {
        return Stream.of(picture.wallUnixMillis(), picture.wallUnixMillis() + LAG_MILLIS)
                .filter(millis -> rule.equals("service_absent"))
                .flatMap(millis -> Stream.ofNullable(byTime.floorEntry(millis)))
                .flatMap(entry -> Stream.ofNullable(entry.getValue().get(key)))
                .findFirst()
                .map(Relation.Expected::new);
    }
}
