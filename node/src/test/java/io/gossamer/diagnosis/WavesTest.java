package io.gossamer.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.Explanation;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.StateMoment;
import io.gossamer.services.Symptom;
import io.gossamer.topology.ServiceId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WavesTest {
    private final List<String> analysed = new ArrayList<>();

    private static AlertRecord failing(String service, int second) {
        return AlertRecord.newBuilder()
                .setRule("service_errors")
                .setKey(service)
                .setPendingAt(StateMoment.newBuilder().setWallUnixMillis(second * 1_000L))
                .build();
    }

    private static Cause cause(String subject, boolean ongoing, String... services) {
        return new Cause(
                CauseSuspect.newBuilder()
                        .setIdentity(subject)
                        .setConfidence(Cause.HIGH)
                        .build(),
                ServiceId.of(subject),
                Stream.of(services).collect(Collectors.toMap(each -> Symptom.id("service_errors", each), each -> 1.0)),
                ongoing,
                true,
                0,
                Set.of(),
                false);
    }

    /** @param found by the first service of the wave that is analysed */
    private List<String> explain(Map<String, List<Cause>> found, AlertRecord... symptoms) {
        return Waves.explain(List.of(symptoms), wave -> {
                    analysed.add(wave.stream().map(AlertRecord::getKey).collect(Collectors.joining("+")));
                    return new Explanation(found.getOrDefault(wave.get(0).getKey(), List.of()));
                })
                .causes()
                .stream()
                .map(cause -> cause.suspect().getIdentity())
                .toList();
    }

    @Test
    void aNewFaultIsExplainedByItsOwnAnalysisAndNotByThatOfAnOldOne() {
        Map<String, List<Cause>> found = Map.of(
                "old", List.of(cause("chronic", true, "old"), cause("diluted", true, "api", "web")),
                "api", List.of(cause("deploy", true, "api", "web")));
        assertThat(explain(found, failing("web", 610), failing("old", 0), failing("api", 600)))
                .containsExactly("chronic", "deploy");
        assertThat(analysed).containsExactly("old", "api+web");
    }

    @Test
    void aLateSymptomOfALastingCauseNeedsNoAnalysis() {
        explain(Map.of("api", List.of(cause("db", true, "api", "web"))), failing("api", 0), failing("web", 90));
        assertThat(analysed).containsExactly("api");
    }

    @Test
    void aCauseThatHasEndedDoesNotExplainALaterSymptom() {
        explain(Map.of("api", List.of(cause("db", false, "api", "web"))), failing("api", 0), failing("web", 90));
        assertThat(analysed).containsExactly("api", "web");
    }

    @Test
    void theLatestWavesAreAnalysed() {
        explain(
                Map.of(),
                IntStream.range(0, 6).mapToObj(n -> failing("s" + n, 60 * n)).toArray(AlertRecord[]::new));
        assertThat(analysed).containsExactly("s2", "s3", "s4", "s5");
    }
}
