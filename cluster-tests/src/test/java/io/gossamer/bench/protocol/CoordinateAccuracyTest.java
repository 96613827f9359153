package io.gossamer.bench.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.coordinate.Coordinate;
import io.gossamer.coordinate.Vivaldi;
import io.gossamer.model.NodeId;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Coordinates predict the RTT of pairs that were never measured. */
class CoordinateAccuracyTest {
    private static final int HALF_HOUR_WINDOWS = 180;

    @ParameterizedTest
    @EnumSource(NetworkModel.class)
    void estimatesConvergeAndStayAccurate(NetworkModel model) {
        CoordinateMesh mesh = CoordinateMesh.of(model, 1);
        assertThat(mesh.run(HALF_HOUR_WINDOWS).medianError())
                .as("after half an hour")
                .isLessThan(model.medianErrorMax());
        assertThat(mesh.run(3 * HALF_HOUR_WINDOWS).medianError())
                .as("after two hours")
                .isLessThan(model.medianErrorMax());
    }

    @Test
    void satelliteUplinkIsEstimatedToEveryPeer() {
        Random random = new Random(3);
        double[][] rtts = NetworkModel.CLOUD_REGIONS.generate(random);
        for (int peer = 1; peer < rtts.length; peer++) {
            rtts[0][peer] += 0.6;
            rtts[peer][0] += 0.6;
        }
        CoordinateMesh mesh = new CoordinateMesh(rtts, random).run(HALF_HOUR_WINDOWS);

        Coordinate remote = mesh.nodes().get(0).place();
        assertThat(remote.height()).isGreaterThan(0.3);
        for (int peer = 1; peer < rtts.length; peer++) {
            assertThat(remote.secondsTo(mesh.nodes().get(peer).place()) / rtts[0][peer])
                    .isBetween(0.9, 1.1);
        }
    }

    @Test
    void displacedMeshReturnsTowardsTheOrigin() {
        CoordinateMesh mesh = CoordinateMesh.of(NetworkModel.CLOUD_REGIONS, 1).run(HALF_HOUR_WINDOWS);
        for (Vivaldi node : mesh.nodes()) {
            Coordinate place = node.place();
            double[] vector = place.vector().clone();
            vector[0] += 3;
            node.moveTo(new Coordinate(vector, place.height(), place.adjustment(), place.error()));
        }

        mesh.run(4 * HALF_HOUR_WINDOWS);

        assertThat(mesh.nodes())
                .allSatisfy(node -> assertThat(node.place().vector()[0]).isLessThan(2.7));
    }

    @Test
    void onePeerWithFalseCoordinatesDoesLimitedHarm() {
        CoordinateMesh mesh = CoordinateMesh.of(NetworkModel.CLOUD_REGIONS, 1).run(HALF_HOUR_WINDOWS);
        Random random = new Random(2);
        for (int window = 0; window < HALF_HOUR_WINDOWS; window++) {
            double[] far = new double[Coordinate.DIMENSIONS_MAX];
            far[random.nextInt(far.length)] = 9.9;
            mesh.nodes().forEach(node -> node.observe(new NodeId(1, 0), new Coordinate(far, 0, 0, 0), 0.05));
            mesh.run(1);
        }
        assertThat(mesh.medianError()).isLessThan(0.25);
    }
}
