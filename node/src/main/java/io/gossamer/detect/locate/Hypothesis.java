package io.gossamer.detect.locate;

import io.gossamer.detect.PathComponent;
import io.gossamer.detect.locate.Tomography.Candidate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** A set of blamed components, improved by local search. A path is bad with probability {@code 1 − Π(1 − ratio)} over those on it. */
final class Hypothesis {
    private static final int BLAMED_MAX = 64;
    private static final int RESTARTS_MAX = 4;
    private static final int FRAGMENTS_MIN = 3;
    private static final double TOUCHED_SHARE_MIN = 0.8;
    private static final double CONTAINED_SHARE = 0.75;
    /** Larger problems get one greedy pass, to bound the time of an evaluation. */
    private static final int THOROUGH_OBSERVATIONS_MAX = 10_000;

    private final Tomography problem;
    private final double[] expected;
    private final Map<Candidate, Fit> cache = new HashMap<>();
    private final List<Fit> blamed = new ArrayList<>();

    /** The hypothesis that nothing is at fault. */
    Hypothesis(Tomography problem) {
        this.problem = problem;
        this.expected = problem.observations.stream()
                .mapToDouble(Observation::background)
                .toArray();
    }

    /** Greedy search, restarted without each of its first choices: a wide component can mask the narrow ones really at fault. */
    static Hypothesis mostLikely(Tomography problem) {
        if (problem.observations.size() > THOROUGH_OBSERVATIONS_MAX) {
            Hypothesis greedy = new Hypothesis(problem);
            greedy.grow(candidate -> true);
            return greedy;
        }
        Hypothesis best = search(problem, candidate -> true);
        List<Predicate<Candidate>> restarts = new ArrayList<>();
        best.blamed.stream()
                .map(Fit::candidate)
                .filter(first -> !first.component().isSingle())
                .limit(RESTARTS_MAX)
                .forEach(first -> restarts.add(candidate -> candidate.index != first.index));
        if (!restarts.isEmpty()) {
            restarts.add(candidate -> candidate.component().node().isPresent());
        }
        if (best.blamed.stream().anyMatch(fit -> fit.candidate().component().isHop())) {
            restarts.add(candidate -> !candidate.component().isHop());
        }
        for (Predicate<Candidate> allowed : restarts) {
            Hypothesis other = search(problem, allowed);
            if (other.logPosterior() > best.logPosterior() + 0.01) {
                best = other;
            }
        }
        return best;
    }

    private static Hypothesis search(Tomography problem, Predicate<Candidate> allowedFirst) {
        Hypothesis hypothesis = new Hypothesis(problem);
        hypothesis.grow(allowedFirst);
        hypothesis.grow(candidate -> true);
        // Withdrawing each choice in turn refits, replaces or drops it.
        for (int pass = 0; pass < 2; pass++) {
            for (Fit fit : hypothesis.blamed()) {
                hypothesis.remove(fit);
                hypothesis.grow(candidate -> true);
            }
        }
        return hypothesis;
    }

    private void grow(Predicate<Candidate> allowed) {
        while (blamed.size() < BLAMED_MAX) {
            Fit best = null;
            for (Candidate candidate : problem.candidates) {
                if (allowed.test(candidate)) {
                    Fit fit = fit(candidate);
                    if (fit.plausible()
                            && fit.score() > (best == null ? 0 : best.score() + 1e-9)
                            && !blames(candidate)) {
                        best = fit;
                    }
                }
            }
            if (best == null) {
                return;
            }
            add(best);
        }
    }

    /**
     * Replaces many small findings by the one component that contains them. A fault that hits its paths unevenly fits the model badly and
     * would otherwise be reported in pieces.
     */
    void consolidate() {
        if (blamed.size() < FRAGMENTS_MIN) {
            return;
        }
        Hypothesis empty = new Hypothesis(problem);
        List<Fit> wide = problem.candidates.stream()
                .map(empty::fit)
                .filter(fit -> fit.score() > 0
                        && fit.touchedShare() >= TOUCHED_SHARE_MIN
                        && !fit.candidate().component().isSingle())
                .sorted(Comparator.comparingDouble(Fit::score).reversed())
                .toList();
        for (Fit whole : wide) {
            List<Fit> fragments = blamed.stream()
                    .filter(part -> part.candidate().overlap(whole.candidate())
                            >= CONTAINED_SHARE * part.candidate().through.length)
                    .toList();
            // Several faulty nodes are not fragments of their zone.
            long count = fragments.stream()
                    .filter(part -> part.candidate().component().kind() != PathComponent.Kind.NODE
                            || part.candidate().index == whole.candidate().index)
                    .count();
            if (count >= FRAGMENTS_MIN && 4 * count >= blamed.size()) {
                fragments.forEach(this::remove);
                Fit merged = fit(whole.candidate());
                if (merged.score() > 0) {
                    add(merged);
                } else {
                    fragments.forEach(this::add);
                }
            }
        }
    }

    List<Fit> blamed() {
        return List.copyOf(blamed);
    }

    boolean blames(Candidate candidate) {
        return blamed.stream().anyMatch(fit -> fit.candidate().index == candidate.index);
    }

    Fit fit(Candidate candidate) {
        return cache.computeIfAbsent(candidate, unseen -> Fit.of(candidate, problem.observations, expected));
    }

    void add(Fit fit) {
        blamed.add(fit);
        scale(fit.candidate(), 1 - fit.ratio());
    }

    void remove(Fit fit) {
        blamed.remove(fit);
        scale(fit.candidate(), 1 / (1 - fit.ratio()));
    }

    private void scale(Candidate changed, double survival) {
        for (int at : changed.through) {
            expected[at] = 1 - (1 - expected[at]) * survival;
        }
        cache.keySet().removeIf(candidate -> candidate.overlap(changed) > 0);
    }

    /** The best candidates to take the place of a blamed one, best first. */
    List<Fit> rivals(Fit fit, int count) {
        remove(fit);
        List<Fit> rivals = problem.candidates.stream()
                .filter(other ->
                        other.index != fit.candidate().index && other.overlap(fit.candidate()) > 0 && !blames(other))
                .map(this::fit)
                .filter(other -> other.score() > 0)
                .sorted(Comparator.comparingDouble(Fit::score).reversed())
                .limit(count)
                .toList();
        add(fit);
        return rivals;
    }

    private double logPosterior() {
        double sum =
                -blamed.stream().mapToDouble(fit -> fit.candidate().penalty).sum();
        for (int at = 0; at < expected.length; at++) {
            Observation path = problem.observations.get(at);
            sum += path.bad() * Math.log(expected[at]) + (path.trials() - path.bad()) * Math.log(1 - expected[at]);
        }
        return sum;
    }
}
