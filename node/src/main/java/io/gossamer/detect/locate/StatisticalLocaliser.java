package io.gossamer.detect.locate;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Blames the set of components with the highest posterior probability, and ranks the alternatives to each by likelihood. */
public final class StatisticalLocaliser implements Localiser {
    static final int RIVALS = 2;

    @Override
    public List<Cause> locate(Tomography problem) {
        Hypothesis hypothesis = Hypothesis.mostLikely(problem);
        hypothesis.consolidate();
        List<Cause> causes = new ArrayList<>();
        for (Fit blamed : hypothesis.blamed().stream()
                .sorted(Comparator.comparingDouble(Fit::score).reversed())
                .toList()) {
            List<Fit> ranked = new ArrayList<>(List.of(blamed));
            ranked.addAll(hypothesis.rivals(blamed, RIVALS));
            causes.add(cause(
                    problem,
                    ranked,
                    fit -> fit.plausible() || !blamed.plausible()
                            ? Math.exp(Math.min(0, fit.score() - blamed.score()))
                            : 0));
        }
        return causes;
    }

    static Cause cause(Tomography problem, List<Fit> fits, ToDoubleFunction<Fit> weight) {
        double total = fits.stream().mapToDouble(weight).sum();
        return new Cause(fits.stream()
                .map(fit -> problem.suspect(fit.candidate(), fit.ratio(), weight.applyAsDouble(fit) / total))
                .sorted(Comparator.comparingDouble(Suspect::weight).reversed())
                .toList());
    }
}
