package io.gossamer.services;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Recognises the clients that a site refuses far more often than it has served them. Their requests do not replace those of users, even if
 * users leave at the same time. Not thread-safe.
 */
final class Scanners {
    private static final int AGENTS_MAX = 128;

    /** Per interval, as the usual rates of {@link Refusals} fade. */
    private static final double FADING = 0.9;

    /** Users who are refused may try again, but not this often. */
    private static final int REFUSALS_PER_SUCCESS_MAX = 3;

    private static final class Counts {
        double successes;
        double refusals;
    }

    /** By the hash of a user agent, least recently seen first. */
    private final Map<Integer, Counts> agents = new LinkedHashMap<>(0, 0.75f, true);

    private boolean suspended;

    /** After a restart during an outage, it has seen no client served, so every user would look like a scanner. */
    void suspend() {
        suspended = true;
    }

    void resume() {
        suspended = false;
    }

    void addSuccess(String agent) {
        countsOf(agent).successes++;
    }

    /** Returns whether the refusal went to a scanner. */
    boolean addRefusal(String agent) {
        Counts counts = countsOf(agent);
        return ++counts.refusals > SymptomLimits.REFUSALS_MIN + REFUSALS_PER_SUCCESS_MAX * counts.successes
                && !suspended;
    }

    private Counts countsOf(String agent) {
        Counts counts = agents.computeIfAbsent(agent.hashCode(), first -> new Counts());
        if (agents.size() > AGENTS_MAX) {
            agents.remove(agents.keySet().iterator().next());
        }
        return counts;
    }

    /** Successes are kept during trouble, so that users do not become scanners in a long outage. */
    void endInterval(boolean troubled) {
        for (Counts counts : agents.values()) {
            counts.successes *= troubled ? 1 : FADING;
            counts.refusals *= FADING;
        }
    }
}
