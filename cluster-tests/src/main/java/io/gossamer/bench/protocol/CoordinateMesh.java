package io.gossamer.bench.protocol;

import io.gossamer.coordinate.Coordinate;
import io.gossamer.coordinate.CoordinateCodec;
import io.gossamer.coordinate.Vivaldi;
import io.gossamer.coordinate.VivaldiConfig;
import io.gossamer.model.NodeId;
import io.gossamer.model.Tally;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.DoubleStream;

/**
 * Runs coordinates as a large mesh does: each node measures a fixed set of neighbours once per window, and reads their coordinates as
 * they were encoded for gossip at the start of the window. Accuracy is judged on the pairs that nobody measures.
 */
final class CoordinateMesh {
    private final double[][] rtts;
    private final boolean[][] measured;
    private final List<Vivaldi> nodes = new ArrayList<>();

    /** Half of all pairs are measured. */
    CoordinateMesh(double[][] rtts, Random random) {
        this.rtts = rtts;
        this.measured = new boolean[rtts.length][rtts.length];
        for (int a = 0; a < rtts.length; a++) {
            nodes.add(new Vivaldi(VivaldiConfig.defaults(), new Random(random.nextLong()), new Tally("coordinate")));
            for (int b = 0; b < a; b++) {
                measured[a][b] = random.nextBoolean();
                measured[b][a] = measured[a][b];
            }
        }
    }

    static CoordinateMesh of(NetworkModel model, long seed) {
        Random random = new Random(seed);
        return new CoordinateMesh(model.generate(random), random);
    }

    List<Vivaldi> nodes() {
        return nodes;
    }

    CoordinateMesh run(int windows) {
        for (int window = 0; window < windows; window++) {
            List<Coordinate> published = published();
            for (int a = 0; a < rtts.length; a++) {
                for (int b = 0; b < rtts.length; b++) {
                    if (measured[a][b]) {
                        nodes.get(a).observe(new NodeId(0, b), published.get(b), rtts[a][b]);
                    }
                }
            }
        }
        return this;
    }

    /** The relative error of the estimate for each unmeasured pair, ascending. */
    double[] errors() {
        List<Coordinate> published = published();
        DoubleStream.Builder errors = DoubleStream.builder();
        for (int a = 0; a < rtts.length; a++) {
            for (int b = 0; b < a; b++) {
                if (!measured[a][b]) {
                    errors.add(Math.abs(published.get(a).secondsTo(published.get(b)) / rtts[a][b] - 1));
                }
            }
        }
        return errors.build().sorted().toArray();
    }

    double medianError() {
        double[] errors = errors();
        return errors[errors.length / 2];
    }

    private List<Coordinate> published() {
        return nodes.stream().map(node -> encodeAndDecode(node.place())).toList();
    }

    private static Coordinate encodeAndDecode(Coordinate coordinate) {
        ByteBuffer wire = ByteBuffer.allocate(CoordinateCodec.BYTES);
        CoordinateCodec.encode(coordinate, wire);
        return CoordinateCodec.decode(wire.flip()).orElseThrow();
    }
}
