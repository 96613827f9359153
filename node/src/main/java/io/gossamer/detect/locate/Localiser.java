package io.gossamer.detect.locate;

import java.util.List;

/** Decides which components are at fault. Implementations are stateless and deterministic. */
public interface Localiser {
    /** The names that {@link #named} accepts. */
    List<String> NAMES = List.of("statistical", "neural");

    /** The faults found, the best supported first. */
    List<Cause> locate(Tomography problem);

    /** Throws IllegalArgumentException for an unknown name. */
    static Localiser named(String name) {
        return switch (name) {
            case "statistical" -> new StatisticalLocaliser();
            case "neural" -> new NeuralLocaliser(Perceptron.shipped());
            default ->
                throw new IllegalArgumentException("Unknown localiser '" + name + "': use statistical or neural");
        };
    }
}
