package io.gossamer.calls.query;

import static io.gossamer.calls.query.Windows.ask;
import static io.gossamer.calls.query.Windows.failing;
import static io.gossamer.calls.query.Windows.last;
import static io.gossamer.calls.query.Windows.next;
import static io.gossamer.calls.query.Windows.pair;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.gossamer.mirror.HostQuery;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.MemorySource;
import io.gossamer.promql.model.Samples;
import io.gossamer.promql.model.SeriesSource;
import io.gossamer.proto.CallFailures;
import io.gossamer.proto.CallPairStats;
import io.gossamer.proto.CallWindow;
import io.gossamer.proto.CallsReply;
import io.gossamer.proto.CallsRequest;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.QueryCoverage;
import io.gossamer.proto.Unreached;
import io.gossamer.time.ManualClock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NodeCallsTest {
    private static final Duration MINUTES = Duration.ofMinutes(5);

    private final ManualClock clock = new ManualClock();
    private final Map<Labels, Samples> recorded = new HashMap<>();
    private final SeriesSource store = (matchers, from, to, visitor) -> {
        MemorySource source = new MemorySource();
        recorded.forEach(source::add);
        source.select(matchers, from, to, visitor);
    };
    private NodeCalls a = new NodeCalls("a", clock, store);
    private final NodeCalls b = new NodeCalls("b", clock, store);

    private CallsReply list(Duration length) {
        return CallList.of(CallsRequest.getDefaultInstance(), ask(last(length, clock), a, b));
    }

    private Map<String, Double> scrape() throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter.create()
                .write(text, a.collect());
        return text.toString(StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.startsWith("#"))
                .collect(Collectors.toMap(
                        line -> line.substring(0, line.lastIndexOf(' ')),
                        line -> Double.valueOf(line.substring(line.lastIndexOf(' ')))));
    }

    /** As a node records its own metrics. */
    private void record() throws IOException {
        scrape().forEach((series, value) -> {
            Map<String, String> labels = new HashMap<>(
                    Map.of(Labels.NAME, series.replaceFirst("\\{.*", ""), "job", "gossamer", "instance", "a"));
            Pattern.compile("(\\w+)=\"([^\"]+)\"")
                    .matcher(series)
                    .results()
                    .forEach(label -> labels.put(label.group(1), label.group(2)));
            Samples samples = recorded.computeIfAbsent(Labels.of(labels), first -> new Samples());
            if (samples.size() == 0) {
                samples.add(clock.wallMillis() - 1, 0);
            }
            samples.add(clock.wallMillis(), value);
        });
    }

    @Test
    void replicasAreMergedAndEachCallCountsOnce() {
        for (int i = 0; i < 10; i++) {
            CallWindow window = next(clock, pair("shop@a", "db@b", 20, 1), pair("", "shop@a", 2, 50))
                    .build();
            a.add(window);
            b.add(window.toBuilder()
                    .clearPairs()
                    .addPairs(pair("shop@a", "db@b", 20, 1).setCountedElsewhere(true))
                    .addPairs(pair("shop@b", "db@b", 4, 100))
                    .build());
        }
        CallsReply reply = list(MINUTES);
        assertThat(reply.getPairsList())
                .extracting(
                        CallPairStats::getCaller,
                        CallPairStats::getCallee,
                        CallPairStats::getCalls,
                        CallPairStats::getPerSecond)
                .containsExactly(tuple("shop", "db", 240L, 12.0), tuple("outside", "shop", 20L, 1.0));
        assertThat(reply.getPairs(0).getCallerNodesList()).containsExactly("a", "b");
        assertThat(reply.getPairs(0).getP50Seconds()).isCloseTo(0.001, withinPercentage(10));
        assertThat(reply.getPairs(0).getP95Seconds()).isCloseTo(0.1, withinPercentage(10));
        assertThat(reply.getCoverage().getWarningsList()).isEmpty();

        CallsReply apart = CallList.of(
                CallsRequest.newBuilder().setHosts(true).setLimit(1).build(),
                ask(last(MINUTES, clock).setProgram("DB"), a, b));
        assertThat(apart.getPairsList()).extracting(CallPairStats::getCalls).containsExactly(200L);
        assertThat(apart.getOmitted()).isOne();
    }

    @Test
    void routineRejectionsNeitherFailNorHideAFailure() {
        CallWindow.Pair.Builder pair = pair("shop@a", "db@b", 10, 1);
        failing(pair, CallFailures.Kind.REJECTED, "23505", "duplicate key", 50);
        failing(pair, CallFailures.Kind.ABANDONED, "", "", 5);
        failing(pair, CallFailures.Kind.ERROR, "25006", "read-only, says bob", 3);
        failing(pair, CallFailures.Kind.REFUSED, "", "", 1);
        a.add(next(clock, pair).build());
        CallPairStats stats = list(MINUTES).getPairs(0);
        assertThat(List.of(stats.getCalls(), stats.getFailed(), stats.getRejected(), stats.getAbandoned()))
                .containsExactly(69L, 4L, 50L, 5L);
        assertThat(stats.getCommonestError().getCode()).isEqualTo("25006");
        assertThat(a.answer(last(MINUTES, clock).build(), text -> text.replace("bob", "***"))
                        .toString())
                .contains("says ***")
                .doesNotContain("bob");
    }

    @Test
    void inexactWindowsMarkTheRangesThatHoldThem() throws IOException {
        a.add(next(clock, pair("shop@a", "db@b", 1, 1)).setIncomplete(true).build());
        clock.advance(Duration.ofMinutes(1).toNanos());
        a.add(next(clock, pair("shop@a", "db@b", 1, 1)).setWatchedShare(0.25f).build());
        clock.advance(Duration.ofMinutes(1).toNanos());
        a.add(next(clock, pair("shop@a", "db@b", 1, 1)).build());
        assertThat(Stream.of(30, 90, 150)
                        .map(seconds ->
                                list(Duration.ofSeconds(seconds)).getPairs(0).getAccuracy()))
                .containsExactly("exact", "estimated", "incomplete");
        assertThat(scrape()).containsEntry("gossamer_calls_observed_seconds_total{accuracy=\"estimated\"}", 2.0);
    }

    @Test
    void aStoppedObserverEndsItsSeriesAndLowersNoRate() throws IOException {
        assertThat(a.add(next(clock).build()))
                .as("an idle host records nothing")
                .isFalse();
        assertThat(scrape()).isEmpty();
        CallWindow.Pair.Builder pair = pair("shop@a", "db@b", 40, 1);
        pair.getCountsBuilder().setOpen(3).getWaitsBuilder().addCounts(2);
        a.add(next(clock, pair).build());
        String labels = "{callee=\"db\",callee_node=\"b\",caller=\"shop\",caller_node=\"a\"}";
        assertThat(scrape())
                .containsEntry("gossamer_calls_waiting" + labels, 2.0)
                .containsEntry("gossamer_calls_failed_total" + labels, 0.0);
        assertThat(list(MINUTES).getPairs(0).getWaiting()).isEqualTo(2);

        clock.advance(Duration.ofMinutes(1).toNanos());
        assertThat(scrape()).isEmpty();
        CallsReply reply = list(MINUTES);
        assertThat(reply.getPairs(0).getPerSecond()).isEqualTo(10);
        assertThat(reply.getPairs(0).hasWaiting()).isFalse();
        assertThat(reply.getUnobservedList()).containsExactly("b");
        assertThat(String.join("\n", reply.getCoverage().getWarningsList()))
                .contains("has stopped on a.", "not measured on b.");

        a.add(next(clock, pair).build());
        assertThat(scrape()).containsEntry("gossamer_call_duration_seconds_count" + labels, 40.0);
    }

    @Test
    void aCrawlerLeavesRoomForTheMeshAndIdlePairsMakeRoom() throws IOException {
        CallWindow.Builder window = next(clock);
        IntStream.range(0, 1_000).forEach(i -> window.addPairs(pair("crawler@a", "site-" + i + ".example", 1, 1)));
        IntStream.range(0, 400).forEach(i -> window.addPairs(pair("shop@a", "db-" + i + "@b", 1, 1)));
        a.add(window.build());
        List<CallPairStats> pairs = list(MINUTES).getPairsList();
        assertThat(pairs).hasSize(CallLimits.PAIRS_MAX + 1);
        assertThat(pairs).filteredOn(pair -> pair.getCaller().equals("shop")).hasSize(300);
        assertThat(pairs.get(0).getCallee()).isEqualTo("(other)");
        assertThat(pairs.get(0).getCalls()).isEqualTo(a.unnamed()).isEqualTo(900);

        clock.advance(CallLimits.IDLE_MILLIS * 1_000_000);
        a.add(next(clock, pair("crawler@a", "new.example", 1, 1)).build());
        assertThat(scrape().keySet())
                .filteredOn(series -> series.startsWith("gossamer_calls_total"))
                .singleElement()
                .asString()
                .contains("new.example");
    }

    @Test
    void theSeriesAnswerForWhatMemoryHasLost() throws IOException {
        int windows = 3 * 1_800;
        for (int i = 1; i <= windows; i++) {
            CallWindow.Pair.Builder pair = pair("shop@a", "db@b", 18, 3);
            pair.getCountsBuilder().setProtocol("postgresql");
            a.add(next(clock, failing(pair, CallFailures.Kind.ERROR, "53300", "too many clients", 2))
                    .build());
            if (i % 15 == 0) {
                record();
            }
        }
        CallPairStats both = list(Duration.ofDays(1)).getPairs(0);
        assertThat(both.getCalls()).isCloseTo(20L * windows, withinPercentage(0.5));
        assertThat(both.getPerSecond()).isCloseTo(10, withinPercentage(0.01));
        assertThat(both.getCommonestError().getText()).isEqualTo("too many clients");
        assertThat(list(Duration.ofHours(1)).getCoverage().getWarningsList()).doesNotContain(CallCoverage.COARSE);

        clock.advance(Duration.ofMinutes(1).toNanos());
        a = new NodeCalls("a", clock, store);
        a.add(next(clock, pair("shop@a", "db@b", 20, 3)).build());
        record();
        CallsReply restarted = list(Duration.ofDays(1));
        CallPairStats stats = restarted.getPairs(0);
        assertThat(List.of(stats.getCalls(), stats.getFailed())).containsExactly(20L * windows + 20, 2L * windows);
        assertThat(stats.getP50Seconds()).isBetween(0.0025, 0.005);
        assertThat(stats.getProtocolsList()).containsExactly("postgresql");
        assertThat(stats.getCommonestError())
                .isEqualTo(CallPairStats.Error.newBuilder()
                        .setOutcome("error")
                        .setCount(2L * windows)
                        .build());
        assertThat(restarted.getCoverage().getWarningsList()).contains(CallCoverage.COARSE);
    }

    private static CallWindow.Pair.Builder publishing() {
        CallWindow.Pair.Builder pair = pair("shop@a", "broker@b", 20, 1);
        pair.getCountsBuilder()
                .setWaitedMicros(500_000)
                .setMessagesIn(20)
                .setMessagesOut(6)
                .setMessagesEstimated(2);
        return pair;
    }

    @Test
    void theTimeWaitedAndTheMessagesOutlastARestart() throws IOException {
        for (int i = 0; i < 30; i++) {
            a.add(next(clock, publishing()).build());
            record();
        }
        CallPairStats remembered = list(MINUTES).getPairs(0);
        clock.advance(Duration.ofMinutes(1).toNanos());
        a = new NodeCalls("a", clock, store);

        assertThat(List.of(remembered, list(MINUTES).getPairs(0)))
                .extracting(
                        CallPairStats::getWaitedPerSecond,
                        CallPairStats::getMessagesIn,
                        CallPairStats::getMessagesOut,
                        CallPairStats::getMessagesEstimated)
                .containsOnly(tuple(0.25, 600L, 180L, 60L));
    }

    @Test
    void theTimeWaitedIsUnknownWhereAnEarlierReleaseHasCounted() throws IOException {
        for (int i = 0; i < 120; i++) {
            if (i == 60) {
                a = new NodeCalls("a", clock, store);
            }
            a.add(next(clock, i < 60 ? pair("shop@a", "broker@b", 20, 1) : publishing())
                    .build());
            record();
        }
        assertThat(list(MINUTES).getPairs(0).hasWaitedPerSecond()).isFalse();
        assertThat(list(Duration.ofMinutes(1)).getPairs(0).getWaitedPerSecond()).isEqualTo(0.25);

        b.add(next(clock, pair("shop@b", "broker@b", 20, 1)).build());
        assertThat(list(Duration.ofMinutes(1)).getPairs(0).hasWaitedPerSecond()).isFalse();
    }

    @Test
    void aDamagedWindowBreaksNeitherScrapesNorQueries() throws IOException {
        CallWindow.Pair.Builder pair = pair("a\"\n\\@a", "x".repeat(5_000), -1, 1);
        pair.getCountsBuilder()
                .setOpen(-1)
                .getLatencyBuilder()
                .setFirstBucket(-7)
                .addCounts(-1)
                .setSumMicros(-1);
        pair.getCountsBuilder()
                .addFailuresBuilder()
                .setKindValue(99)
                .setCount(-1)
                .setText("y".repeat(5_000));
        a.add(next(clock, pair).setDurationMillis(-1).build());
        assertThat(scrape().values()).isNotEmpty().allMatch(value -> value >= 0);
        CallPairStats stats = list(MINUTES).getPairs(0);
        assertThat(stats.getFailed()).isZero();
        assertThat(stats.getSerializedSize()).isLessThan(600);
    }

    @Test
    void silentNodesAreNamed() {
        Unreached silent = Unreached.newBuilder()
                .setNode(NodeRef.newBuilder().setName("c"))
                .setReason("it is dead")
                .build();
        CallsReply reply =
                CallList.of(CallsRequest.getDefaultInstance(), new HostQuery.Replies<>(List.of(), List.of(silent)));
        assertThat(reply.getCoverage().getMissingList())
                .extracting(QueryCoverage.Missing::getNode, QueryCoverage.Missing::getReason)
                .containsExactly(tuple("c", "it is dead"));
    }
}
