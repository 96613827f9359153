package io.gossamer.tracing.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.config.ConfigLoader;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Verdict;
import io.gossamer.model.Finding;
import io.gossamer.model.NodeId;
import io.gossamer.proto.ServiceHealthReport;
import io.gossamer.proto.TraceSummary;
import io.gossamer.storage.trace.TraceId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** From requests on two nodes to the leader's findings. */
final class ServiceDetectorTest {
    private static final TraceId TRACE = new TraceId(1, 2);

    private final List<RequestWindow> nodes = List.of(new RequestWindow(), new RequestWindow());
    private List<TraceSummary> examples = List.of();
    private ServiceAlertConfig config;
    private ServiceDetector detector;

    private void configure(ServiceRule rule, String services) throws Exception {
        config = ConfigLoader.load(Optional.empty(), Map.of(), Map.of("tracing.alerts.services", services))
                .section(ServiceAlertConfig.SECTION);
        detector = new ServiceDetector(rule, config);
    }

    private void requests(int node, int count, long millis, boolean error) {
        IntStream.range(0, count)
                .forEach(i -> nodes.get(node).add(config, "shop", "GET /", TRACE, millis * 1_000_000, error));
    }

    private List<Finding> interval() {
        detector.evaluate(
                IntStream.range(0, 2)
                        .boxed()
                        .collect(Collectors.toMap(i -> new NodeId(1, i), i -> ServiceHealthReport.newBuilder()
                                .addAllRequests(nodes.get(i).advance())
                                .build())),
                ids -> examples);
        return detector.detect(null).stream().map(Detection::finding).toList();
    }

    @Test
    void errorsAddUpAcrossNodesAndClearWhenTheyLeaveTheWindow() throws Exception {
        configure(ServiceRule.ERRORS, "{}");
        requests(0, 4, 5, true);
        assertThat(interval()).as("too few requests").isEmpty();
        requests(1, 16, 5, false);
        assertThat(interval())
                .extracting(Finding::summary)
                .containsExactly("20.0% of 20 requests to shop failed in 1m");
        IntStream.range(0, 4).forEach(i -> assertThat(interval()).hasSize(1));
        assertThat(interval()).isEmpty();
        assertThat(detector.judge(null, "service:shop")).isInstanceOf(Verdict.Cleared.class);
    }

    @Test
    void anHourOfSlownessDoesNotBecomeTheBaseline() throws Exception {
        configure(ServiceRule.LATENCY, "{}");
        for (int i = 0; i < 366; i++) {
            requests(0, 40, i < 6 ? 400 : 1_500, false);
            assertThat(interval()).as("interval %d", i).hasSize(i < 6 ? 0 : 1);
        }
    }

    @Test
    void aLinkExplainsOnlyServicesThatWaitedForIt() throws Exception {
        configure(ServiceRule.LATENCY, "{Shop: {latency: 100ms}}");
        requests(0, 40, 200, false);
        TraceSummary.Builder trace =
                TraceSummary.newBuilder().setTraceId(TRACE.toString()).setDurationSeconds(0.2);
        trace.getNetworkCallBuilder()
                .setVerdict("network")
                .setCause("delay")
                .setFrom("n2")
                .setTo("n1")
                .setNetworkSeconds(0.15)
                .addWaitingServices("gateway");
        examples = List.of(trace.build());
        assertThat(interval().get(0).labels()).containsOnlyKeys("service");
        trace.getNetworkCallBuilder().addWaitingServices("shop");
        examples = List.of(trace.build());
        assertThat(interval().get(0).labels()).containsEntry("cause_link", "n1,n2");
    }
}
