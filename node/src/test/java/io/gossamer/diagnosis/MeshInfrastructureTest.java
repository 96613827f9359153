package io.gossamer.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.core.time.TimeRange;
import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.Explanation;
import io.gossamer.history.hosts.HostEvidence;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.HostFinding;
import io.gossamer.proto.HostFindingsReply;
import io.gossamer.proto.HostSample;
import io.gossamer.topology.ServiceId;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MeshInfrastructureTest {
    private record Hosts(String unreached) implements HostEvidence {
        @Override
        public CompletableFuture<HostFindingsReply> findings(
                Collection<String> nodes, TimeRange range, TimeRange baseline) {
            HostFindingsReply.Builder reply = HostFindingsReply.newBuilder();
            reply.addUnreachedBuilder().getNodeBuilder().setName(unreached);
            return CompletableFuture.completedFuture(reply.build());
        }

        @Override
        public List<HostFinding> localFindings(TimeRange range, TimeRange baseline) {
            return List.of();
        }

        @Override
        public List<HostSample> localSamples(TimeRange range) {
            return List.of();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "dependency, latency, n3, n3, medium",
        "dependency, latency, n2, n3, high",
        "dependency, latency, n3, n2, high",
        "dependency, errors, n3, n3, high",
        "host, latency, n3, n3, high"
    })
    void slownessOnAHostThatAnswersNothingIsUncertain(
            String kind, String symptom, String withoutSpans, String withoutFindings, String confidence) {
        TimeRange range = new TimeRange(0, 1);
        MeshInfrastructure infrastructure =
                new MeshInfrastructure(null, new Hosts(withoutFindings)::findings, List.of(), range, range);
        CauseSuspect suspect = CauseSuspect.newBuilder()
                .setKind(kind)
                .setSymptom(symptom)
                .addNodes("n3")
                .setConfidence(Cause.HIGH)
                .build();
        Explanation explanation = new Explanation(List.of(Cause.harmless(suspect, ServiceId.of("shop"))));

        infrastructure.shortages(Set.of("n2", "n3"));

        assertThat(infrastructure.qualify(explanation, Set.of(withoutSpans)).causes())
                .extracting(cause -> cause.suspect().getConfidence())
                .containsExactly(confidence);
    }
}
