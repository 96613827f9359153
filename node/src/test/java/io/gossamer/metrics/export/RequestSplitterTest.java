package io.gossamer.metrics.export;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.RemoteWriteSeries;
import io.gossamer.time.ManualClock;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RequestSplitterTest {
    private final RequestSplitter splitter = new RequestSplitter(new ManualClock());
    private final List<String> accepted = new ArrayList<>();
    private int requests;

    static RemoteWriteSeries series(String instance, int number, long... times) {
        RemoteWriteSeries.Builder series = RemoteWriteSeries.newBuilder();
        series.addLabelsBuilder().setName("instance").setValue(instance);
        series.addLabelsBuilder().setName("number").setValue("" + number);
        LongStream.of(times).forEach(time -> series.addSamplesBuilder().setTimestamp(time));
        return series.build();
    }

    private void send(List<RemoteWriteSeries> request, String conflicts) {
        requests++;
        List<String> samples = request.stream()
                .flatMap(each -> RemoteWriteEncoder.times(each)
                        .mapToObj(time ->
                                each.getLabels(0).getValue() + each.getLabels(1).getValue() + "@" + time))
                .toList();
        if (samples.stream().anyMatch(sample -> sample.matches(conflicts))) {
            splitter.split(request, false).forEach(half -> send(half, conflicts));
        } else {
            accepted.addAll(samples);
        }
    }

    @Test
    void onlyTheSamplesWithAConflictAreLostAndTheOthersStayInOrder() {
        send(List.of(series("a", 1, 1, 2, 3), series("a", 2, 1, 2, 3), series("b", 1, 1)), "a1@[12]");

        assertThat(accepted)
                .containsExactlyInAnyOrder("a1@3", "a2@1", "a2@2", "a2@3", "b1@1")
                .containsSubsequence("a2@1", "a2@2", "a2@3");
    }

    @Test
    void largeScrapesThatConflictCostFewRequestsAndNoOtherScrape() {
        send(
                IntStream.range(0, 2_000)
                        .mapToObj(i -> series("abcd".substring(i % 4, i % 4 + 1), i, 1, 2))
                        .toList(),
                "[abd].*@1");

        assertThat(accepted).hasSize(2_500);
        assertThat(requests).isLessThan(450);
        assertThat(splitter.split(List.of(series("a", 1, 1), series("a", 2, 1)), true))
                .as("too large")
                .hasSize(2);
    }
}
