package io.gossamer.diagnosis.cause;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.diagnosis.LocatedCauses;
import io.gossamer.topology.Edge;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import io.gossamer.topology.ServiceId;
import io.gossamer.topology.Topology;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Times are seconds from the first failed request. */
@NullMarked
class ReplacementsTest {
    private static final Entity SITE = Entity.service("shop/web");
    private static final Entity WEB = Entity.instance("n1", "shop/web (nginx)");
    private static final Entity APP = Entity.instance("n1", "shop/app");
    private static final Entity DB = Entity.instance("n1", "shop/db (MariaDB)");

    private final Facts facts = new Facts();

    private static long at(int second) {
        return 86_400_000 + 1000L * second;
    }

    private void add(Entity entity, Kind kind, int second) {
        facts.add(entity, Edge.Kind.RUNS_ON, Entity.host("n1"), at(0));
        facts.add(Observation.of(entity, kind, at(second), at(second)).quoting("it is so"));
    }

    private boolean isExcused(int lastFailure, int now) {
        facts.add(WEB, Edge.Kind.INSTANCE_OF, SITE, at(0));
        facts.add(WEB, Edge.Kind.CALLS, APP, at(0));
        facts.add(APP, Edge.Kind.CALLS, DB, at(0));
        facts.add(Observation.of(SITE, Kind.FAILING, at(0), at(lastFailure)));
        Complaint complaint = new Complaint("symptom", ServiceId.of("shop/web"), SITE, at(0), "errors", 1, "");
        return Replacements.excuses(
                LocatedCauses.explain(
                        new Topology(facts), new Inquiry(at(0), at(now)), List.of(complaint), Explanation.NONE),
                "symptom");
    }

    @ParameterizedTest
    @CsvSource({
        "0, 15, 15, true",
        "-10, 20, 60, true",
        "0, 26, 26, false",
        "-40, 15, 15, false",
        "20, 22, 22, false",
        "0, 15, 121, false"
    })
    void onlyAShortGapThatBeginsWithTheReplacementIsExcused(int replaced, int lastFailure, int now, boolean excused) {
        add(APP, Kind.REPLACED, replaced);
        assertThat(isExcused(lastFailure, now)).isEqualTo(excused);
    }

    @Test
    void aNewContainerThatCrashesDoesNotWait() {
        add(APP, Kind.REPLACED, 0);
        add(APP, Kind.CRASHED, 2);
        assertThat(isExcused(12, 12)).isFalse();
    }

    @Test
    void aDeployDoesNotHideAnotherOutage() {
        add(APP, Kind.REPLACED, 0);
        add(DB, Kind.HALTED, 0);
        assertThat(isExcused(12, 12)).isFalse();
    }

    @Test
    void theKubeletsProbesDoNotConnectNamespaces() {
        Entity other = Entity.instance("n1", "staging/app");
        add(other, Kind.REPLACED, 0);
        facts.add(Entity.host("n1"), Edge.Kind.CALLS, other, at(0));
        assertThat(isExcused(12, 12)).isFalse();
    }
}
