package io.gossamer.detect.locate;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** Inference for a multilayer perceptron with ReLU activations, in plain Java. Immutable. */
public final class Perceptron {
    /** The widths of the input, the hidden layers and the output. */
    public static final List<Integer> WIDTHS = List.of(Shortlist.FEATURES, 48, 24, 1);

    private final float[] weights;

    /** Reads big-endian float32 values: for each layer, the weights by output unit, then the biases. */
    public Perceptron(byte[] bytes) {
        int count = IntStream.range(1, WIDTHS.size())
                .map(layer -> WIDTHS.get(layer) * (WIDTHS.get(layer - 1) + 1))
                .sum();
        if (bytes.length != count * Float.BYTES) {
            throw new IllegalArgumentException(
                    "Expected %d bytes of weights, found %d".formatted(count * Float.BYTES, bytes.length));
        }
        weights = new float[count];
        ByteBuffer.wrap(bytes).asFloatBuffer().get(weights);
    }

    /** The model that is packaged with the daemon. */
    public static Perceptron shipped() {
        try (InputStream in = Objects.requireNonNull(
                Perceptron.class.getResourceAsStream("localiser.weights"), "localiser.weights is missing")) {
            return new Perceptron(in.readAllBytes());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** The output unit after a sigmoid. */
    public double probability(float[] features) {
        float[] values = features;
        int offset = 0;
        for (int layer = 1; layer < WIDTHS.size(); layer++) {
            float[] next = new float[WIDTHS.get(layer)];
            int biases = offset + next.length * values.length;
            for (int unit = 0; unit < next.length; unit++) {
                float sum = weights[biases + unit];
                for (float value : values) {
                    sum += value * weights[offset++];
                }
                next[unit] = layer == WIDTHS.size() - 1 ? sum : Math.max(0, sum);
            }
            offset += next.length;
            values = next;
        }
        return 1 / (1 + Math.exp(-values[0]));
    }
}
