package io.gossamer.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.time.TimeRange;
import io.gossamer.diagnosis.cause.Phrases;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CauseSuspect;
import java.util.List;
import org.junit.jupiter.api.Test;

class OnsetsTest {
    private static final long MINUTE = TimeRange.MINUTE_NANOS;
    private static final TimeRange RANGE = new TimeRange(30 * MINUTE, 35 * MINUTE);

    private static CauseSuspect suspect(String subject, long minute) {
        return Phrases.summarise(CauseSuspect.newBuilder()
                        .setSubject(subject)
                        .setOnset(Timestamps.fromNanos(minute * MINUTE))
                        .setDescription(subject + " fails")
                        .addAffectedSubjects("web"))
                .build();
    }

    private static List<AlertRecord> alert(String subject, long minute) {
        return List.of(
                AlertRecord.newBuilder().setCause(suspect(subject, minute)).build());
    }

    @Test
    void aFaultThatBeginsInsideTheRangeKeepsItsOnset() {
        assertThat(Onsets.correct(suspect("pay", 32), RANGE, alert("pay", 10))).isEqualTo(suspect("pay", 32));
    }

    @Test
    void anOlderFaultGetsTheOnsetOfItsAlert() {
        assertThat(Onsets.correct(suspect("pay", 30), RANGE, alert("pay", 10))).isEqualTo(suspect("pay", 10));
    }

    @Test
    void withoutAnAlertTheOnsetIsOnlyALimit() {
        CauseSuspect corrected = Onsets.correct(suspect("pay", 30), RANGE, alert("stock", 10));
        assertThat(corrected.getSummary()).isEqualTo("pay fails since 00:30 UTC or earlier; affects web.");
        assertThat(corrected.getOnsetMayBeEarlier()).isTrue();
    }
}
