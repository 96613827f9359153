package io.gossamer.diagnosis.group;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.Timestamps;
import io.gossamer.diagnosis.explain.Cause;
import io.gossamer.diagnosis.explain.Explanation;
import io.gossamer.diagnosis.explain.Locus;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.topology.Entity;
import io.gossamer.topology.ServiceId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpdatesTest {
    private static CauseSuspect.Builder suspect(String program, String mechanism) {
        return CauseSuspect.newBuilder()
                .setKind(Cause.PROGRAM)
                .setIdentity(program + " on h1")
                .setSubject(program + " on h1")
                .setConfidence(Cause.HIGH)
                .setMechanism(mechanism);
    }

    @ParameterizedTest
    @CsvSource({
        "crashed,   db,   unresolved, 10, false",
        "crashed,   app,  unresolved, 10, false",
        "crowded,   db,   error,      10, false",
        "crowded,   app,  error,      90, false",
        "no_answer, db,   error,      10, false",
        "no_answer, db,   error,      90, true",
        "no_answer, db,   limit,      10, true",
        "stopped,   db,   changed,    10, true",
        "stopped,   db,   unresolved, 10, false",
        "stopped,   app,  error,      10, false",
        "error,     db,   stopped,    10, true",
        "no_answer, disk, error,      10, true"
    })
    void anUpdateTellsMore(String before, String program, String mechanism, int seconds, boolean replaces) {
        CauseSuspect.Builder sent = suspect("db", before);
        sent.addChainBuilder().setFrom("db on h1").setTo("app on h1");
        CauseSuspect found = suspect(program, mechanism).build();

        assertThat(choose(sent.build(), found, program, seconds)).isEqualTo(replaces ? found : sent.build());
    }

    @ParameterizedTest
    @CsvSource({"limit, 125, 125", "limit, 20, 0", "error, 125, 0"})
    void anotherFaultOfTheSameServerHasItsOwnOnset(String mechanism, int foundSeconds, int statedSeconds) {
        CauseSuspect sent = suspect("db", "error").setOnset(Timestamps.EPOCH).build();
        CauseSuspect found = suspect("db", mechanism)
                .setOnset(Timestamps.fromSeconds(foundSeconds))
                .build();

        assertThat(choose(sent, found, "db", 10).getOnset().getSeconds()).isEqualTo(statedSeconds);
    }

    @ParameterizedTest
    @CsvSource({"180, 10, false", "180, 90, true", "20, 10, true"})
    void slownessLongAfterFailuresReplacesTheirCauseOnlyIfItLasts(int onsetSeconds, int seconds, boolean replaces) {
        CauseSuspect sent = suspect("app", "changed").setSymptom("errors").build();
        CauseSuspect found = suspect("app", "no_answer")
                .setSymptom("latency")
                .setOnset(Timestamps.fromSeconds(onsetSeconds))
                .build();

        assertThat(choose(sent, found, "app", seconds).getMechanism()).isEqualTo(replaces ? "no_answer" : "changed");
    }

    @Test
    void theHolderStaysNamedAfterItHasLetGo() {
        CauseSuspect.Builder sent = suspect("db", "limit");
        sent.addEvidenceBuilder().setSignal(Cause.HOLDER_SIGNAL);

        assertThat(choose(sent.build(), suspect("db", "limit").build(), "db", 90))
                .isEqualTo(sent.build());
    }

    private static CauseSuspect choose(CauseSuspect sent, CauseSuspect suspect, String program, int seconds) {
        Cause found = new Cause(
                suspect,
                ServiceId.of("shop"),
                Map.of(),
                true,
                true,
                1,
                Set.of(),
                false,
                new Locus(Entity.instance("h1", program), Locus.Nature.EXPLAINED, List.of()));
        Explanation explanation = new Explanation(List.of(found), Map.of());
        Findings findings =
                Findings.NONE.next(Set.of(), explanation, 0).next(Set.of(), explanation, seconds * 1_000_000_000L);

        return Updates.choose(found, AlertRecord.newBuilder().setCause(sent).build(), findings);
    }

    @ParameterizedTest
    @CsvSource({"frozen, restarted, true", "frozen, no_answer, true", "frozen, stopped, false", "'', restarted, false"})
    void theRestartThatRepairsAFaultIsNotItsCause(String before, String mechanism, boolean repair) {
        Cause found = Cause.harmless(suspect("db", mechanism).build(), ServiceId.of("shop"));
        AlertRecord lead =
                AlertRecord.newBuilder().setCause(suspect("db", before)).build();

        assertThat(Updates.blamesRepair(found, lead)).isEqualTo(repair);
    }
}
