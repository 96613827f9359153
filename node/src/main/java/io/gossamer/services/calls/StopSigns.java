package io.gossamer.services.calls;

import io.gossamer.proto.CallBaselines;
import java.util.Optional;
import java.util.Set;

/** The signs that one pair's stop is trouble. They have to outlast the samples and the daemon that saw them, or its alert would resolve. */
final class StopSigns {
    private Optional<String> crashed = Optional.empty();
    private Optional<String> retries = Optional.empty();

    /** Retries that go on across a restart cannot be tied to the stop again, because they seem to begin with the daemon. */
    private Optional<String> retriesBeforeRestart = Optional.empty();

    void restore(CallBaselines.Pair stored) {
        crashed = Optional.of(stored.getCrashed()).filter(program -> !program.isEmpty());
        retriesBeforeRestart = Optional.of(stored.getRetries()).filter(text -> !text.isEmpty());
        retries = retriesBeforeRestart;
    }

    void store(CallBaselines.Pair.Builder stored) {
        stored.setCrashed(crashed.orElse("")).setRetries(retries.orElse(""));
    }

    void clear() {
        crashed = Optional.empty();
        retries = Optional.empty();
        retriesBeforeRestart = Optional.empty();
    }

    /** Returns the program whose crash stopped the calls, unless it runs at present. */
    Optional<String> updateCrash(Optional<String> seen, Set<String> running) {
        Optional<String> remembered = crashed.filter(program -> !running.contains(program));
        crashed = seen.isPresent() ? seen : crashed;
        return seen.or(() -> remembered);
    }

    /** Returns how the caller keeps trying. */
    Optional<String> updateRetries(Optional<String> seen) {
        retries = seen.or(() -> retriesBeforeRestart);
        return retries;
    }
}
