package io.gossamer.swim;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.model.MemberState;
import io.gossamer.swim.SimMesh.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class InfluxTest {
    private static final long SECOND = SimMesh.SECOND;

    private static Influx of(int count, int members) {
        Influx influx = new Influx(0);
        for (int i = 0; i < count; i++) {
            influx.one(SECOND + i, members);
        }
        return influx;
    }

    @ParameterizedTest
    @CsvSource({
        // came, members, many, a mass
        "1, 10, false, false",
        "2, 10, true, false",
        "40, 64, true, false",
        "7, 65, true, false",
        "8, 65, true, true",
        "19, 1000, false, false",
        "20, 1000, true, true"
    })
    void aFiftiethOfTheMeshIsManyAndInALargeMeshAMass(int came, int members, boolean areMany, boolean isMass) {
        Influx influx = of(came, members);
        assertThat(influx.areMany(2 * SECOND)).isEqualTo(areMany);
        assertThat(influx.isMass(2 * SECOND)).isEqualTo(isMass);
    }

    @Test
    void aMassLastsFifteenSecondsAfterItsLastAndKeepsItsBeginning() {
        Influx influx = of(20, 1000);
        influx.one(9 * SECOND, 1000);
        assertThat(influx.isMass(23 * SECOND)).isTrue();
        assertThat(influx.isMass(25 * SECOND)).isFalse();
        assertThat(influx.massSinceNanos()).isLessThanOrEqualTo(SECOND);
    }

    @Test
    void whoComesNowAndThenIsNoMass() {
        Influx influx = new Influx(0);
        for (long now = 6 * SECOND; now < 600 * SECOND; now += 6 * SECOND) {
            influx.one(now, 100 * 50);
            assertThat(influx.areMany(now)).as("at %s ns", now).isFalse();
            assertThat(influx.isMass(now)).as("at %s ns", now).isFalse();
        }
    }

    @Test
    @Tag("soak")
    void theHalvesOfALargeMeshMeetAgainAndWhoDiesMeanwhileIsFoundAsSoonAsEver() {
        SimMesh mesh = SimMesh.of(80, 3);
        mesh.partition(mesh.nodes.subList(0, 40));
        mesh.run(30 * SECOND);
        assertThat(mesh.nodes.get(0).states().values().stream().filter(state -> state == MemberState.ALIVE))
                .hasSize(40);
        mesh.cut = link -> false;
        mesh.run(7 * SECOND);
        assertThat(mesh.nodes)
                .as("%s", mesh)
                .anyMatch(node -> node.swim.tally().value("accusations_dropped", "mass_return") > 0);
        Node victim = mesh.nodes.get(50);
        long killedNanos = mesh.nowNanos;
        victim.crash();
        mesh.run(5 * SECOND);
        assertThat(mesh.saidSince(killedNanos, MembershipEvent.Unreachable.class))
                .as("%s", mesh)
                .hasSize(79)
                .allSatisfy(said -> assertThat(((MembershipEvent.Unreachable) said.event()).member())
                        .isEqualTo(victim.id()));
        mesh.run(3 * SECOND);
        assertThat(mesh.isWhole()).as("%s", mesh).isTrue();
    }
}
