package io.gossamer.storage.series;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A test of one label. A missing label counts as empty.
 *
 * @param onlyValues all values that pass, if they can be listed
 */
public record Condition(String name, Optional<Set<String>> onlyValues, Predicate<String> test) {
    static boolean allPass(List<Condition> conditions, LabelSet labels) {
        for (Condition condition : conditions) {
            if (!condition.test.test(labels.get(condition.name))) {
                return false;
            }
        }
        return true;
    }

    boolean needsLabel() {
        return !test.test("");
    }
}
