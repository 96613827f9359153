package io.gossamer.lab.replay.variation;

import io.gossamer.lab.replay.RecordedRun;
import io.gossamer.lab.stock.Truth;
import java.util.List;
import java.util.function.Predicate;

/**
 * One varied recording to replay.
 *
 * @param detail what the variation chose; may be empty
 * @param applies the scenarios that the variation is about
 */
public record Trial(String detail, RecordedRun run, Predicate<Truth.Scenario> applies) {
    static Trial of(RecordedRun run) {
        return new Trial("", run, scenario -> true);
    }

    public List<Truth.Scenario> scored() {
        return run.truth().scenarios().stream().filter(applies).toList();
    }
}
