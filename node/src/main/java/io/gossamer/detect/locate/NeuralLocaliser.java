package io.gossamer.detect.locate;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** Ranks the {@link Shortlist} with a trained network and blames what is more likely at fault than not. */
public final class NeuralLocaliser implements Localiser {
    private static final double DUPLICATE_SIMILARITY = 0.45;

    private final Perceptron network;

    public NeuralLocaliser(Perceptron network) {
        this.network = network;
    }

    @Override
    public List<Cause> locate(Tomography problem) {
        Map<Fit, Double> probabilities = new LinkedHashMap<>();
        Shortlist.of(problem).forEach(entry -> probabilities.put(entry.fit, network.probability(entry.features())));
        ToDoubleFunction<Fit> probability = fit -> probabilities.getOrDefault(fit, 0.0);
        List<Fit> ranked = new ArrayList<>(probabilities.keySet());
        ranked.removeIf(fit -> fit.ratio() == 0);
        ranked.sort(Comparator.comparingDouble(probability).reversed());
        List<Cause> causes = new ArrayList<>();
        while (!ranked.isEmpty() && probability.applyAsDouble(ranked.get(0)) > 0.5) {
            Fit best = ranked.get(0);
            List<Fit> suspects = ranked.stream()
                    .filter(other -> other.candidate().similarity(best.candidate()) >= Shortlist.RIVAL_SIMILARITY)
                    .limit(1 + StatisticalLocaliser.RIVALS)
                    .toList();
            causes.add(StatisticalLocaliser.cause(problem, suspects, probability));
            ranked.removeIf(other -> other.candidate().similarity(best.candidate()) >= DUPLICATE_SIMILARITY);
        }
        return causes;
    }
}
