package io.gossamer.diagnosis.spans;

import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.topology.Entity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Decides which end of a slow call is at fault. A service that is slow to accept requests delays all calls to it, and one on a slow or
 * starved host also those that it makes; its neighbours see only their calls with it slow down.
 */
final class TransitBlame {
    /** A service, the slow calls that it explains, and how well. */
    record Blame(Entity service, List<Anomaly> edges, double score) {}

    private TransitBlame() {}

    /**
     * Repeatedly picks the service that explains the remaining edges best.
     *
     * @param edges every pair of caller and callee, slow or not
     * @param ownScore a service's other evidence, which breaks ties
     */
    static List<Blame> assign(List<Anomaly> edges, ToDoubleFunction<Entity> ownScore) {
        List<Anomaly> remaining = new ArrayList<>(edges);
        List<Blame> blames = new ArrayList<>();
        while (true) {
            Optional<Blame> best = remaining.stream()
                    .filter(TransitBlame::isSlow)
                    .flatMap(edge -> Stream.of(edge.key().peer(), edge.key().service()))
                    .distinct()
                    .map(service -> hypothesis(service, remaining))
                    .max(Comparator.comparingDouble(blame ->
                            blame.score() * (1 + 0.3 * Math.min(1, ownScore.applyAsDouble(blame.service())))));
            if (best.isEmpty()) {
                return blames;
            }
            blames.add(best.get());
            remaining.removeIf(edge ->
                    best.get().edges().stream().anyMatch(taken -> taken.key().equals(edge.key())));
        }
    }

    private static Blame hypothesis(Entity service, List<Anomaly> edges) {
        List<Anomaly> incoming =
                edges.stream().filter(edge -> edge.key().peer().equals(service)).toList();
        List<Anomaly> all = edges.stream()
                .filter(edge -> edge.key().peer().equals(service)
                        || edge.key().service().equals(service))
                .toList();
        double score = Math.max(0.9 * fit(incoming), (incoming.isEmpty() ? 0.85 : 1) * fit(all));
        return new Blame(service, all.stream().filter(TransitBlame::isSlow).toList(), score);
    }

    /** The mean score, in which rarely used edges weigh less, with a bonus for agreement between several. */
    private static double fit(List<Anomaly> edges) {
        double sum = 0;
        double weights = 0;
        for (Anomaly edge : edges) {
            double weight = edge.all().size() / (edge.all().size() + 10.0);
            sum += weight * edge.score();
            weights += weight;
        }
        long slow = edges.stream().filter(TransitBlame::isSlow).count();
        return slow == 0 ? 0 : sum / weights * (1 + 0.25 * Math.log((double) slow));
    }

    private static boolean isSlow(Anomaly edge) {
        return edge.surprise() >= CauseThresholds.SURPRISE_MIN && edge.size() > 0;
    }
}
