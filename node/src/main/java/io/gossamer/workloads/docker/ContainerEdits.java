package io.gossamer.workloads.docker;

import io.gossamer.inventory.Phrases;
import io.gossamer.workloads.model.ExitText;
import io.gossamer.workloads.model.Fields;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes what {@code docker update} and {@code docker network} have done to a running container. */
final class ContainerEdits {
    private ContainerEdits() {}

    /** As predicates. */
    static List<String> between(Fields before, Fields now) {
        if (!before.has("networks")
                || !before.text("status").equals("running")
                || !now.text("status").equals("running")) {
            return List.of();
        }
        List<String> edits = new ArrayList<>();
        networksOnlyOf(before, now).forEach(name -> edits.add("was disconnected from the network " + name));
        networksOnlyOf(now, before).forEach(name -> edits.add("was connected to the network " + name));
        newLimit(before, now, "memoryLimit")
                .ifPresent(bytes -> edits.add("got a memory limit of " + Phrases.bytes((double) bytes)));
        newLimit(before, now, "nanoCpus")
                .ifPresent(nanos -> edits.add("got a CPU limit of " + ExitText.cpuLimit(nanos / 1e9)));
        newLimit(before, now, "pidsLimit").ifPresent(count -> edits.add("got a pids limit of " + count));
        return edits;
    }

    private static Stream<String> networksOnlyOf(Fields one, Fields other) {
        return one.items("networks")
                .map(each -> each.text())
                .filter(name ->
                        other.items("networks").noneMatch(each -> each.text().equals(name)));
    }

    private static Optional<Long> newLimit(Fields before, Fields now, String key) {
        return Optional.of(now.number(key)).filter(limit -> limit > 0 && limit != before.number(key));
    }
}
