package io.gossamer.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.google.protobuf.ByteString;
import com.google.protobuf.util.Timestamps;
import io.gossamer.core.time.TimeRange;
import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.Complaint;
import io.gossamer.diagnosis.cause.Explanation;
import io.gossamer.diagnosis.sample.LocalSampler;
import io.gossamer.diagnosis.sample.Period;
import io.gossamer.diagnosis.sample.Sampler;
import io.gossamer.diagnosis.source.ChangeSource;
import io.gossamer.diagnosis.spans.Baseline;
import io.gossamer.diagnosis.spans.Explainer;
import io.gossamer.diagnosis.spans.Infrastructure;
import io.gossamer.diagnosis.spans.Sample;
import io.gossamer.diagnosis.spans.SlowThresholds;
import io.gossamer.proto.CauseSampleReply;
import io.gossamer.proto.CauseSampleRequest;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.Change;
import io.gossamer.proto.HostFinding;
import io.gossamer.services.Symptom;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.StoreLimits;
import io.gossamer.storage.trace.Telemetry;
import io.gossamer.storage.trace.Tier;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.topology.Edge;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.ServiceId;
import io.gossamer.topology.Topology;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.trace.v1.Span;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kinds of fault, each through real stores on three nodes, the sampler and the explanation. */
@Tag("slow")
class ExplanationTest {
    private static final long MINUTE = TimeRange.MINUTE_NANOS;
    private static final long START = Instant.parse("2026-01-05T18:00:00Z").getEpochSecond() * 1_000_000_000;
    private static final Map<String, String> HOSTS =
            Map.of("frontend", "n1", "search", "n1", "checkout", "n2", "stock", "n2", "payments", "n3", "fraud", "n3");
    private static final Map<String, TraceStore> STORES = new TreeMap<>();

    private static final Sampler.Nodes NODES = new Sampler.Nodes() {
        @Override
        public int count() {
            return STORES.size();
        }

        @Override
        public void ask(CauseSampleRequest request, BiConsumer<String, CauseSampleReply> onReply) {
            STORES.forEach((node, store) -> {
                try {
                    onReply.accept(node, LocalSampler.read(store, request));
                } catch (StorageException failed) {
                    throw new AssertionError(failed);
                }
            });
        }

        @Override
        public String place(Map<String, String> resource, String receiver) {
            return receiver;
        }

        @Override
        public Optional<String> nodeAt(String address) {
            return Optional.empty();
        }
    };

    private static Baseline baseline;
    private static final AtomicLong NEXT = new AtomicLong(START + 10 * MINUTE);

    private final Shop shop = new Shop(NEXT.get());
    private final long start = NEXT.addAndGet(2 * MINUTE);
    private final List<Change> changes = new ArrayList<>();
    private Set<ServiceId> failing = Set.of();
    private Infrastructure infrastructure = Infrastructure.UNKNOWN;

    @BeforeAll
    static void learnBaseline(@TempDir Path directory) throws Exception {
        for (String node : List.of("n1", "n2", "n3")) {
            STORES.put(node, TraceStore.open(directory.resolve(node), StoreLimits.DEFAULT, () -> 1));
        }
        store(new Shop(1).requests(START + 8 * MINUTE, START + 10 * MINUTE, 1_200));
        baseline = new Baseline(draw(START, START + 10 * MINUTE, Sampler.Size.BASELINE), SlowThresholds.UNKNOWN);
    }

    @AfterAll
    static void close() {
        STORES.values().forEach(TraceStore::close);
    }

    private static void store(List<Telemetry> records) throws Exception {
        for (Map.Entry<String, TraceStore> node : STORES.entrySet()) {
            List<Telemetry> own = records.stream()
                    .filter(record -> node.getKey()
                            .equals(HOSTS.getOrDefault(record.origin().service(), "n1")))
                    .toList();
            node.getValue().append(Tier.RECENT, own, duplicate -> {});
        }
    }

    private static Sample draw(long from, long to, Sampler.Size size) {
        return new Sampler(NODES, List.of()).draw(Period.of(new TimeRange(from, to)), size, Long.MAX_VALUE);
    }

    private List<Cause> explain(Sample sample, Baseline usual, String service) {
        return Explainer.explain(
                        sample, usual, new Explainer.Context(infrastructure, List.of(), changes, failing), service)
                .causes();
    }

    private static String errors(String service) {
        return Symptom.id("service_errors", ServiceId.of(service).key());
    }

    private static String latency(String service) {
        return Symptom.id("service_latency", ServiceId.of(service).key());
    }

    private List<Cause> rank(String service) throws Exception {
        store(shop.requests(start + MINUTE / 2, start + MINUTE, 300));
        return explain(draw(start, start + MINUTE, Sampler.Size.RANGE), baseline, service);
    }

    private List<CauseSuspect> confident() throws Exception {
        return rank("").stream().filter(Cause::isConfident).map(Cause::suspect).toList();
    }

    /** The best suspect, which must be the only confident one. */
    private CauseSuspect cause() throws Exception {
        List<Cause> ranked = rank("");
        assertThat(ranked.stream().filter(Cause::isConfident))
                .as("of %s", ranked)
                .containsExactly(ranked.get(0));
        return ranked.get(0).suspect();
    }

    @Test
    void nothingStandsOutInHealthyTraffic() throws Exception {
        assertThat(rank("")).isEmpty();
    }

    @Test
    void anotherMixOfRequestsDoesNotPage() throws Exception {
        shop.checkoutShare = 0.9;
        assertThat(rank("")).noneMatch(each -> !each.suspect().getConfidence().equals(Cause.LOW));
    }

    @Test
    void aDatabaseLockIsNamedWithItsMessageOnsetAndVictims() throws Exception {
        store(shop.requests(start, start + MINUTE / 2, 100));
        shop.databaseMillis = 900;
        shop.databaseError = "Lock wait timeout exceeded";
        CauseSuspect cause = cause();
        assertThat(cause.getSummary())
                .matches("mysql db1: UPDATE payments fails with \"Lock wait timeout exceeded\" since \\d\\d:\\d\\d UTC;"
                        + " affects checkout, frontend and payments; [2-4]\\d% of requests to frontend fail\\.");
        assertThat(List.of(cause.getKind(), cause.getService(), cause.getDependency()))
                .containsExactly("dependency", "payments", "mysql db1");
        assertThat(Timestamps.toNanos(cause.getOnset())).isCloseTo(start + MINUTE / 2, within(MINUTE / 20));
        assertThat(cause.getExampleTracesList()).hasSize(3);
        assertThat(cause.getImpact(0).getErrorRatio()).as("since the onset").isGreaterThan(0.95);
        assertThat(cause.getEvidence(0).getText()).contains("the failure begins at calls from payments to mysql db1");
        assertThat(cause.getEvidence(0).getBrief()).endsWith("to mysql db1.");
        assertThat(cause.getEvidence(0).getQuotation()).isEqualTo("\"Lock wait timeout exceeded\"");
    }

    @Test
    void anOutageOlderThanAllDataIsExplainedWithoutABaseline() throws Exception {
        shop.lockDatabase();
        store(shop.requests(start, start + MINUTE, 600));
        Baseline none = new Baseline(draw(START - MINUTE, START, Sampler.Size.BASELINE), SlowThresholds.UNKNOWN);
        assertThat(explain(draw(start, start + MINUTE, Sampler.Size.RANGE), none, ""))
                .singleElement()
                .satisfies(cause -> {
                    assertThat(cause.isConfident()).isTrue();
                    assertThat(cause.suspect().getSummary()).startsWith("mysql db1: UPDATE payments fails with");
                });
    }

    @Test
    void aSlowCallThatSucceededDoesNotExplainALaterErrorOfItsCaller() throws Exception {
        shop.databaseMillis = 300;
        shop.failingLate.put("checkout", "TypeError: total is undefined");
        assertThat(cause().getSummary()).startsWith("checkout:").contains("total is undefined");
    }

    @Test
    void aSlowCallThatSucceededExplainsItsCallersMissedDeadline() throws Exception {
        shop.databaseMillis = 300;
        shop.failingLate.put("checkout", "context deadline exceeded");
        assertThat(cause().getSubject()).isEqualTo("mysql db1");
    }

    @Test
    void timeoutsAndQueuesAboveASlowDatabaseAreNotCauses() throws Exception {
        shop.databaseMillis = 200;
        shop.transit.put("checkout>payments", 1_000.0);
        assertThat(cause().getDependency()).isEqualTo("mysql db1");
    }

    @Test
    void aSlowServiceAccountsForItsCallersTimeouts() throws Exception {
        shop.slow.put("stock", 600.0);
        shop.timeoutMillis = 200;
        List<Cause> ranked = rank("");
        assertThat(ranked.stream().filter(Cause::isConfident)).hasSize(1);
        assertThat(ranked.get(0).suspect().getService()).isEqualTo("stock");
        assertThat(ranked.get(0).shares())
                .extractingByKeys(errors("checkout"), errors("frontend"))
                .allSatisfy(share -> assertThat(share).isGreaterThan(0.9));
    }

    @Test
    void aFaultThatBeganInsideTheBaselineStillAccountsForSlowRequests() throws Exception {
        store(shop.requests(start - MINUTE, start - MINUTE / 10, 540));
        shop.databaseMillis = 300;
        store(shop.requests(start - MINUTE / 10, start + MINUTE, 660));
        Baseline tainted = new Baseline(draw(start - MINUTE, start, Sampler.Size.BASELINE), SlowThresholds.UNKNOWN);
        List<Cause> ranked = explain(draw(start, start + MINUTE, Sampler.Size.RANGE), tainted, "");
        assertThat(ranked.get(0).shares()).containsKeys(latency("payments"), latency("checkout"), latency("frontend"));
    }

    @Test
    void requestsAreSlowByTheThresholdThatTheAlertLearned() throws Exception {
        Sample healthy = draw(START, START + 10 * MINUTE, Sampler.Size.BASELINE);
        shop.databaseMillis = 300;
        store(shop.requests(start, start + MINUTE, 600));
        Baseline learned =
                new Baseline(healthy, (service, operation) -> service.name().equals("frontend") ? 5_000 : 0);
        assertThat(explain(draw(start, start + MINUTE, Sampler.Size.RANGE), learned, "")
                        .get(0)
                        .shares())
                .containsKey(latency("payments"))
                .doesNotContainKey(latency("frontend"));
    }

    @Test
    void anOutageInTheBaselineDoesNotMakeFailuresUsual() throws Exception {
        long past = START - 100 * MINUTE;
        shop.down.add("search");
        store(shop.requests(past, past + MINUTE, 100));
        shop.down.clear();
        store(shop.requests(past + MINUTE, past + 6 * MINUTE, 500));
        Baseline tainted = new Baseline(draw(past, past + 6 * MINUTE, Sampler.Size.BASELINE), SlowThresholds.UNKNOWN);
        shop.failing.put("payments-1", "out of disk");
        store(shop.requests(start, start + MINUTE, 300));
        List<Cause> ranked = explain(draw(start, start + MINUTE, Sampler.Size.RANGE), tainted, "");
        assertThat(ranked.get(0).shares()).containsEntry(errors("frontend"), 1.0);
    }

    @Test
    void oldSpansOfTheSameTracesDoNotMoveTheOnset() throws Exception {
        for (long from : List.of(START - 1_000 * MINUTE, start)) {
            Shop sameIds = new Shop(7);
            sameIds.lockDatabase();
            store(sameIds.requests(from, from + MINUTE, 200).stream()
                    .filter(record -> record instanceof SpanRecord)
                    .<Telemetry>map(record -> from == start ? record : withOtherIds((SpanRecord) record))
                    .toList());
        }
        List<Cause> ranked = explain(draw(start, start + MINUTE, Sampler.Size.RANGE), baseline, "");
        assertThat(Timestamps.toNanos(ranked.get(0).suspect().getOnset())).isBetween(start, start + MINUTE / 10);
    }

    private static SpanRecord withOtherIds(SpanRecord record) {
        Span span = record.span();
        return new SpanRecord(
                record.origin(),
                span.toBuilder()
                        .setSpanId(rotated(span.getSpanId()))
                        .setParentSpanId(rotated(span.getParentSpanId()))
                        .build());
    }

    private static ByteString rotated(ByteString id) {
        return id.isEmpty() ? id : id.substring(1).concat(id.substring(0, 1));
    }

    @Test
    void aServiceThatLosesSpansIsNotBlamedForTheFaultBelowIt() throws Exception {
        shop.lockDatabase();
        Random loss = new Random(3);
        store(shop.requests(start, start + MINUTE, 400).stream()
                .filter(record -> !record.origin().service().equals("checkout") || loss.nextBoolean())
                .toList());
        List<Cause> ranked = explain(draw(start, start + MINUTE, Sampler.Size.RANGE), baseline, "");
        assertThat(ranked.get(0).suspect().getDependency()).isEqualTo("mysql db1");
        assertThat(ranked.stream().filter(Cause::isConfident)).containsExactly(ranked.get(0));
    }

    @Test
    void failuresWhoseOtherSpansHaveNotArrivedCountTowardsTheLoss() throws Exception {
        shop.databaseError = "read-only";
        shop.checkoutShare = 1;
        long settled = start + 3 * MINUTE / 4;
        store(shop.requests(start + MINUTE / 2, start + MINUTE, 300).stream()
                .filter(record -> record.origin().service().equals("frontend")
                        || (record instanceof SpanRecord span && span.startNanos() < settled))
                .toList());
        Sample sample = new Sampler(NODES, List.of())
                .draw(Period.of(new TimeRange(start, start + MINUTE)), Sampler.Size.RANGE, settled - MINUTE / 60);
        assertThat(explain(sample, baseline, "").get(0).suspect().getLoss())
                .isEqualTo("100% of requests to frontend fail");
    }

    /** Learns a baseline of the shop as it is now, and ranks a minute with the fault. */
    private List<Cause> confidentAfter(Runnable fault) throws Exception {
        store(shop.requests(start, start + MINUTE / 2, 200));
        Baseline own = new Baseline(draw(start, start + MINUTE / 2, Sampler.Size.BASELINE), SlowThresholds.UNKNOWN);
        fault.run();
        store(shop.requests(start + MINUTE / 2, start + MINUTE, 150));
        return explain(draw(start + MINUTE / 2, start + MINUTE, Sampler.Size.RANGE), own, "").stream()
                .filter(Cause::isConfident)
                .toList();
    }

    @Test
    void aCallWithoutTraceContextLeadsToTheCauseBehindItsName() throws Exception {
        shop.untraced.add("payments");
        assertThat(confidentAfter(shop::lockDatabase)).singleElement().satisfies(cause -> {
            assertThat(cause.suspect().getDependency()).isEqualTo("mysql db1");
            assertThat(cause.shares()).containsKeys(errors("payments"), errors("checkout"), errors("frontend"));
        });
    }

    @Test
    void aCallWithoutTraceContextIsPairedByTimeIfItsAddressNamesNoService() throws Exception {
        shop.untraced.add("stock");
        shop.addresses.put("stock", "10.0.0.7");
        assertThat(confidentAfter(() -> shop.slow.put("stock", 200.0)))
                .singleElement()
                .satisfies(cause -> {
                    assertThat(cause.suspect().getSubject()).isEqualTo("stock");
                    assertThat(cause.suspect().getAffectedServicesList()).containsExactly("checkout", "frontend");
                    assertThat(cause.suspect().getChainList())
                            .map(step -> step.getFrom() + " > " + step.getTo())
                            .containsExactly("stock > checkout", "checkout > frontend");
                });
    }

    @Test
    void aSlowOutsideApiStaysApartFromAFailingService() throws Exception {
        shop.untraced.addAll(List.of("stock", "search"));
        shop.unreported.add("stock");
        assertThat(confidentAfter(() -> {
                    shop.slow.put("stock", 200.0);
                    shop.searchErrorShare = 0.3;
                }))
                .extracting(cause -> cause.suspect().getSubject())
                .containsExactlyInAnyOrder("stock.shop", "search");
    }

    @Test
    void aNewServiceThatSlowsItsCallersIsNamed() throws Exception {
        shop.checksFraud = true;
        shop.slow.put("fraud", 500.0);
        assertThat(cause().getSummary())
                .matches(
                        "fraud: GET /fraud takes \\d+ ms and is new since .*; affects checkout and frontend; .* are slow\\.");
    }

    @Test
    void aHarmlessNewServiceIsNotBlamedForAnotherFault() throws Exception {
        shop.checksFraud = true;
        shop.slow.put("stock", 500.0);
        assertThat(rank(""))
                .extracting(each -> each.suspect().getService())
                .startsWith("stock")
                .doesNotContain("fraud");
    }

    @Test
    void aStepThatBecameRarerIsWorded() throws Exception {
        store(shop.requests(start, start + MINUTE / 2, 100));
        shop.skipsStock = true;
        assertThat(rank("").get(0).suspect().getSummary())
                .startsWith("checkout: GET /checkout calls stock GET /stock less often since");
    }

    @Test
    void aFewTracesDoNotGiveTheAllClear() throws Exception {
        store(shop.requests(start, start + MINUTE, 8));
        Sample sample = draw(start, start + MINUTE, Sampler.Size.RANGE);
        assertThat(RootCauseAnalysis.conclusion(List.of(), sample, baseline, "", true))
                .contains("too few traces to rule one out");
    }

    @Test
    void aSlightDelayIsNotAlarming() throws Exception {
        shop.databaseMillis = 25;
        assertThat(rank("").get(0).alarming()).isFalse();
    }

    @Test
    void aLongDelayIsAlarming() throws Exception {
        shop.databaseMillis = 200;
        assertThat(rank("").get(0).alarming()).isTrue();
    }

    @Test
    void oneSlowReplicaOfThree() throws Exception {
        shop.slow.put("payments-1", 250.0);
        CauseSuspect cause = cause();
        assertThat(cause.getKind()).isEqualTo("instance");
        assertThat(cause.getSummary())
                .matches("payments on payments-1: GET /payments takes 2\\d\\d ms instead of 7\\.\\d ms since .*");
    }

    @Test
    void errorsOfOneVersion() throws Exception {
        shop.versions.put("payments-2", "2.0");
        shop.failing.put("payments-2", "no column 'currency'");
        CauseSuspect cause = cause();
        assertThat(cause.getSummary())
                .startsWith("payments version 2.0: GET /payments fails with \"no column 'currency'\"");
        assertThat(cause.getAttributesMap()).containsEntry("service.version", "2.0");
    }

    @Test
    void theChainOfAVersionWithABadQueryStartsAtItsService() throws Exception {
        List.of("payments-0", "payments-1", "payments-2").forEach(instance -> shop.versions.put(instance, "2.0"));
        shop.databaseError = "no column 'currency'";
        CauseSuspect cause = cause();
        assertThat(cause.getSubject()).isEqualTo("payments version 2.0");
        assertThat(cause.getChainList())
                .map(step -> step.getFrom() + " > " + step.getTo())
                .containsExactly("payments > checkout", "checkout > frontend");
    }

    @Test
    void aVersionThatReplacedTheOldOneEverywhere() throws Exception {
        shop.versions.put("search-0", "3.1");
        shop.slow.put("search", 90.0);
        assertThat(cause().getSubject()).isEqualTo("search version 3.1");
    }

    @Test
    void aVersionThatServedWellForMinutesIsMentionedButNotBlamed() throws Exception {
        shop.versions.put("search-0", "3.1");
        shop.slow.put("search", 90.0);
        changes.add(Change.newBuilder()
                .setKind("deploy")
                .setService("search")
                .setTo("3.1")
                .setSummary("search 3.1 was deployed")
                .setAt(Timestamps.fromNanos(start + MINUTE / 2 - 3 * MINUTE))
                .build());
        CauseSuspect cause = cause();
        assertThat(cause.getKind()).isEqualTo("service");
        assertThat(cause.getSummary()).contains("(3 min before: search 3.1 was deployed)");
        assertThat(cause.toString()).doesNotContain("first appeared");
    }

    @Test
    void anAttributeThatSetsSlowRequestsApart() throws Exception {
        shop.slow.put("search/t3", 400.0);
        assertThat(cause().getAttributesMap()).containsExactly(Map.entry("tenant", "t3"));
    }

    @Test
    void aCacheThatMissesIsNamedByTheCallsBehindIt() throws Exception {
        shop.databaseMillis = 400;
        shop.queryShare = 0.03;
        store(shop.requests(start - MINUTE, start, 2_400));
        Baseline cached = new Baseline(draw(start - MINUTE, start, Sampler.Size.BASELINE), SlowThresholds.UNKNOWN);
        shop.queryShare = 0.9;
        store(shop.requests(start, start + MINUTE / 4, 600));
        assertThat(explain(draw(start, start + MINUTE, Sampler.Size.RANGE), cached, "")
                        .get(0)
                        .suspect()
                        .getSummary())
                .containsPattern(
                        "^payments: GET /payments calls UPDATE payments at mysql db1 in \\d\\d% of cases instead of \\d%");
    }

    @Test
    void manyUnrelatedFaultsAtOnceAreAllExplained() throws Exception {
        List<Telemetry> records = new ArrayList<>();
        for (int copy = 0; copy < 15; copy++) {
            String name = "service-" + copy;
            Shop other = new Shop(start + copy);
            other.failing.put("frontend", "broken");
            other.names = service -> name;
            records.addAll(other.requests(start, start + MINUTE, 40));
        }
        store(records);
        assertThat(explain(draw(start, start + MINUTE, Sampler.Size.RANGE), baseline, ""))
                .filteredOn(Cause::isConfident)
                .hasSize(15);
    }

    @Test
    void failuresThatFillTheBaselineAreExplainedOnceTheyAlert() throws Exception {
        shop.databaseError = "Access denied";
        store(shop.requests(start - MINUTE, start + MINUTE, 600));
        Baseline broken = new Baseline(draw(start - MINUTE, start, Sampler.Size.BASELINE), SlowThresholds.UNKNOWN);
        Sample sample = draw(start, start + MINUTE, Sampler.Size.RANGE);
        assertThat(explain(sample, broken, "")).noneMatch(Cause::isConfident);
        failing = Set.of(ServiceId.of("payments"));
        assertThat(explain(sample, broken, "").get(0).suspect())
                .returns("mysql db1", CauseSuspect::getSubject)
                .returns(Cause.HIGH, CauseSuspect::getConfidence);
    }

    @Test
    void aQueryInALoop() throws Exception {
        shop.queries = 40;
        assertThat(cause().getSummary())
                .startsWith("payments: GET /payments calls UPDATE payments at mysql db1 40 times instead of 1 ");
    }

    @Test
    void aServiceThatIsDownIsBlamedRatherThanItsCaller() throws Exception {
        shop.down.add("stock");
        CauseSuspect cause = cause();
        assertThat(cause.getSummary()).startsWith("stock: calls from checkout fail with \"connection refused\"");
        assertThat(cause.getEvidenceList())
                .anyMatch(evidence -> evidence.getSignal().equals("silence"));
    }

    @Test
    void lostTelemetryIsMentionedAndNotHeldAgainstTheCaller() throws Exception {
        shop.unreported.add("stock");
        assertThat(rank(""))
                .singleElement()
                .returns("stock", each -> each.suspect().getService())
                .returns(Cause.LOW, each -> each.suspect().getConfidence());
    }

    @Test
    void rareErrorsThatAreSpreadOverManyOperations() throws Exception {
        shop.searchErrorShare = 0.08;
        Cause cause = rank("").get(0);
        assertThat(cause.suspect())
                .returns("search", CauseSuspect::getService)
                .returns(Cause.HIGH, CauseSuspect::getConfidence);
        assertThat(cause.shares().get(errors("frontend"))).isGreaterThan(0.9);
    }

    @Test
    void aSkippedStepIsFoundButDoesNotPage() throws Exception {
        shop.skipsStock = true;
        CauseSuspect suspect = rank("").get(0).suspect();
        assertThat(suspect.getSummary()).startsWith("checkout: GET /checkout no longer calls stock");
        assertThat(suspect.getConfidence()).isEqualTo(Cause.MEDIUM);
    }

    @Test
    void delayOnAllOfAServicesCallsIsHeldAgainstIt() throws Exception {
        List.of("frontend>checkout", "checkout>stock", "checkout>payments")
                .forEach(edge -> shop.transit.put(edge, 60.0));
        assertThat(cause().getService()).isEqualTo("checkout");
    }

    @Test
    void twoFaultsStayTwo() throws Exception {
        shop.slow.put("search", 150.0);
        shop.failing.put("stock", "out of disk");
        assertThat(confident()).extracting(CauseSuspect::getService).containsExactlyInAnyOrder("search", "stock");
    }

    @Test
    void aQueryForOneServiceLeavesOutWhatItDoesNotDependOn() throws Exception {
        shop.slow.put("search", 150.0);
        shop.slow.put("payments", 150.0);
        assertThat(rank("checkout"))
                .extracting(each -> each.suspect().getService())
                .containsExactly("payments");
    }

    @Test
    void aLinkTakesTheCallsThatItsProbesExplain() throws Exception {
        shop.transit.put("checkout>payments", 120.0);
        shop.failing.put("search", "index missing");
        infrastructure = new Infrastructure() {
            @Override
            public Optional<Component> explain(Calls calls) {
                return Optional.of(new Component("network", "n2 ↔ n3", List.of("n2", "n3"), "the link is slow", "RTT."))
                        .filter(link -> calls.calleeNodes().equals(Set.of("n3")));
            }
        };
        assertThat(confident()).extracting(CauseSuspect::getSubject).containsExactlyInAnyOrder("n2 ↔ n3", "search");
    }

    private void shortOfCpu(String... nodes) {
        infrastructure = new Infrastructure() {
            @Override
            public List<HostFinding> shortages(Set<String> asked) {
                return Stream.of(nodes)
                        .map(node -> HostFinding.newBuilder()
                                .setNode(node)
                                .setKind("cpu")
                                .setSeverity(0.9)
                                .setSummary("Tasks on " + node + " waited for a CPU 87% of the time, normally 7%.")
                                .build())
                        .toList();
            }
        };
    }

    @Test
    void aStarvedHostStandsForItsServices() throws Exception {
        shop.slow.putAll(Map.of("checkout", 80.0, "stock", 80.0));
        shortOfCpu("n2");
        assertThat(cause().getSummary())
                .matches("n2: the host is short of CPU since .*; affects checkout, frontend and stock; .*");
    }

    @Test
    void aWaitForTheCpuIsABetterGuessThanAnOldDeploy() throws Exception {
        shop.slow.put("checkout", 80.0);
        shortOfCpu("n2");
        long onsetMillis = (start + MINUTE / 2) / 1_000_000;
        changes.add(Change.newBuilder()
                .setKind("deploy")
                .setService("checkout")
                .setSummary("checkout 2.0 was deployed")
                .setAt(Timestamps.fromMillis(onsetMillis - 16 * 60_000))
                .build());
        Entity service = Entity.service("checkout");
        Facts facts = new Facts();
        facts.add(Entity.instance("n2", "checkout"), Edge.Kind.INSTANCE_OF, service, onsetMillis);
        new ChangeSource(changes).observe(Inquiry.EVER, facts);
        Complaint complaint =
                new Complaint(latency("checkout"), ServiceId.of("checkout"), service, onsetMillis, "latency", 1, "");

        List<Cause> causes = LocatedCauses.explain(
                        new Topology(facts),
                        new Inquiry(onsetMillis, onsetMillis + 30_000),
                        List.of(complaint),
                        new Explanation(rank("")))
                .causes();

        assertThat(causes.get(0).suspect().toString()).contains("waited for a CPU 87%");
        assertThat(causes).extracting(each -> each.suspect().getSummary()).noneMatch(text -> text.contains("deployed"));
    }

    @Test
    void theDatabaseIsNotBlamedForQueriesThatAStarvedHostTimes() throws Exception {
        shop.slow.put("payments", 80.0);
        shop.databaseMillis = 150;
        shortOfCpu("n3");
        List<Cause> ranked = rank("");
        assertThat(ranked.stream().filter(Cause::isConfident))
                .extracting(each -> each.suspect().getSubject())
                .containsExactly("n3");
        assertThat(ranked.get(0).shares().get(latency("payments"))).isGreaterThan(0.9);
    }

    @Test
    void aSlowServiceWhoseSpansAreMissingIsNamedByItsCalls() throws Exception {
        shop.slow.put("payments", 300.0);
        shop.unreported.add("payments");
        assertThat(cause().getSummary())
                .matches("payments: calls from checkout take .* and have no server spans since .*");
    }

    @Test
    void aStarvedHostIsNamedWhenItsSpansAreMissing() throws Exception {
        shop.slow.put("payments", 300.0);
        shortOfCpu("n3");
        store(shop.requests(start, start + MINUTE, 400).stream()
                .filter(record -> !record.origin().service().equals("payments"))
                .toList());
        assertThat(explain(draw(start, start + MINUTE, Sampler.Size.RANGE), baseline, ""))
                .filteredOn(Cause::isConfident)
                .extracting(each -> each.suspect().getSubject())
                .containsExactly("n3");
    }

    @Test
    void aStarvedHostDoesNotHideAFarSlowerDatabase() throws Exception {
        shop.slow.put("payments", 40.0);
        shop.databaseMillis = 2_000;
        shortOfCpu("n3");
        assertThat(confident().get(0).getDependency()).isEqualTo("mysql db1");
    }

    @Test
    void theOnlyPodWhoseQueriesAreSlowIsNamed() throws Exception {
        shop.slowQueries.put("payments-1", 300.0);
        assertThat(cause().getSummary()).startsWith("payments on payments-1: UPDATE payments at mysql db1 takes ");
    }

    @Test
    void theCallerOfADeadServiceDoesNotSetItsFailuresApart() throws Exception {
        store(shop.requests(start, start + MINUTE / 2, 200));
        shop.down.add("stock");
        assertThat(cause().getAttributesMap()).isEmpty();
    }

    @Test
    void aMessageThatVariesIsQuotedAsAnExample() throws Exception {
        shop.failing.putAll(Map.of("payments-0", "no account 17", "payments-1", "no account 42"));
        assertThat(cause().getSummary()).contains(" with errors like \"no account ");
    }

    @Test
    void aBusyHostIsNotBlamedForOneSlowServiceOfTwo() throws Exception {
        shop.slow.put("stock", 80.0);
        shortOfCpu("n2");
        assertThat(cause().getSubject()).isEqualTo("stock");
    }

    @Test
    void aShortageOnEveryHostDoesNotPickOne() throws Exception {
        shop.slow.put("payments", 80.0);
        shortOfCpu("n1", "n2", "n3");
        assertThat(cause().getSubject()).isEqualTo("payments");
    }

    @Test
    void ofTwoPlacesThatSlowDownTogetherOnlyOneIsCertain() throws Exception {
        shop.slow.putAll(Map.of("stock", 200.0, "search", 200.0));
        assertThat(rank(""))
                .extracting(each ->
                        each.suspect().getService() + " " + each.suspect().getConfidence())
                .startsWith("search high", "stock medium");
    }

    @Test
    void middlewareWithoutAStatusDoesNotMakeEachCallerACause() throws Exception {
        shop.middleware = true;
        assertThat(confidentAfter(shop::lockDatabase))
                .extracting(cause -> cause.suspect().getSubject())
                .containsExactly("mysql db1");
    }

    @Test
    void aCallThatNeverReturnsIsFoundWhereTheSpansEnd() throws Exception {
        shop.databaseMillis = 10_000;
        store(shop.requests(start, start + MINUTE / 2, 300).stream()
                .filter(record -> !(record instanceof SpanRecord span
                        && span.span().getName().startsWith("UPDATE")))
                .toList());
        assertThat(explain(draw(start, start + MINUTE, Sampler.Size.RANGE), baseline, "")
                        .get(0)
                        .suspect()
                        .getSummary())
                .startsWith("mysql db1: UPDATE payments from payments does not return");
    }

    private CauseSuspect withExhaustedPool(int hanging) throws Exception {
        shop.pooled = true;
        store(shop.requests(start - MINUTE, start, 600));
        Baseline pooled = new Baseline(draw(start - MINUTE, start, Sampler.Size.BASELINE), SlowThresholds.UNKNOWN);
        shop.freeConnections = hanging;
        store(shop.requests(start, start + MINUTE / 2, 300));
        return explain(draw(start, start + MINUTE, Sampler.Size.RANGE), pooled, "")
                .get(0)
                .suspect();
    }

    @Test
    void oneCallThatHangsWithAConnectionExplainsTheExhaustedPool() throws Exception {
        assertThat(withExhaustedPool(1).getSummary())
                .startsWith("mysql db1: UPDATE payments from payments does not return");
    }

    @Test
    void anExhaustedPoolWithoutSuchACallPointsToTheDatabaseToo() throws Exception {
        assertThat(withExhaustedPool(0).getSummary())
                .startsWith(
                        "payments: it gets no connection from its pool, and none of its calls to mysql db1 has returned");
    }

    @Test
    void aRefusalThatOnlyTheClientMarksBelongsToTheServer() throws Exception {
        shop.statuses.put("stock", 401);
        assertThat(cause().getSummary()).startsWith("stock: it refuses GET /stock with status 401");
    }

    @Test
    void aRefusalIsGivenWithItsCommonestStatus() throws Exception {
        shop.statuses.put("stock", 404);
        store(shop.requests(start + MINUTE / 2 - MINUTE / 60, start + MINUTE / 2, 10));
        shop.statuses.put("stock", 401);
        assertThat(cause().getSummary()).startsWith("stock: it refuses GET /stock with status 401");
    }

    @Test
    void badRequestsBelongToTheNewVersionOfTheirSender() throws Exception {
        shop.statuses.put("stock", 400);
        shop.versions.put("checkout-0", "2.0");
        assertThat(cause().getSummary()).startsWith("checkout version 2.0: stock refuses GET /stock with status 400");
    }

    @Test
    void badRequestsWithoutAChangeAreNobodysFaultForCertain() throws Exception {
        shop.statuses.put("stock", 400);
        assertThat(rank("").get(0).suspect().getConfidence()).isEqualTo(Cause.MEDIUM);
    }

    @Test
    void aStatementThatANewVersionGetsWrongIsNotTheDatabasesFault() throws Exception {
        shop.databaseError = "Unknown column 'currency'";
        List.of("payments-0", "payments-1", "payments-2").forEach(pod -> shop.versions.put(pod, "2.0"));
        assertThat(cause().getSummary())
                .startsWith("payments version 2.0: UPDATE payments at mysql db1 fails with \"Unknown column");
    }

    @Test
    void aNewVersionThatAnsweredEarlierInTheTraceMayHaveSuppliedTheBadData() throws Exception {
        shop.versions.put("stock-0", "2.0");
        shop.failing.put("payments", "the amount must be positive");
        assertThat(cause().getSummary()).startsWith("stock version 2.0: GET /payments in payments fails");
    }

    @Test
    void aDeployUpstreamDoesNotExplainADeadDatabase() throws Exception {
        shop.databaseError = "Connection refused";
        shop.versions.put("checkout-0", "2.0");
        assertThat(cause().getSummary()).startsWith("mysql db1: connections fail with \"Connection refused\"");
    }

    @Test
    void aReportedChangeIsListedAndNamed() throws Exception {
        shop.failing.put("stock", "no such setting");
        for (String service : List.of("stock", "search")) {
            changes.add(Change.newBuilder()
                    .setKind("config")
                    .setService(service)
                    .setSummary("new limits for " + service)
                    .setAt(Timestamps.fromNanos(start + MINUTE / 3))
                    .build());
        }
        CauseSuspect cause = cause();
        assertThat(cause.getChangesList()).containsExactly(changes.get(0));
        assertThat(cause.getSummary()).contains("(just before: new limits for stock)");
    }

    @Test
    void aReportedChangeOfTheCallersConfigurationIsNamedWithTheDatabasesRefusal() throws Exception {
        shop.databaseError = "Unknown database 'paymnets'";
        changes.add(Change.newBuilder()
                .setKind("config")
                .setService("payments")
                .setSummary("DB_NAME changed")
                .setAt(Timestamps.fromNanos(start + MINUTE / 2))
                .build());
        assertThat(cause().getSummary()).contains("(just before: DB_NAME changed)");
    }

    @Test
    void refusalsThatReplaceHalfOfTheSuccessesAreFailures() throws Exception {
        store(shop.requests(start, start + MINUTE, 300));
        shop.statuses.put("frontend", 401);
        store(shop.requests(start + 1_000_000, start + MINUTE, 300));
        assertThat(explain(draw(start, start + MINUTE, Sampler.Size.RANGE), baseline, ""))
                .filteredOn(Cause::isConfident)
                .singleElement()
                .satisfies(cause -> assertThat(cause.suspect().getSummary())
                        .startsWith("frontend")
                        .contains("401"));
    }

    @Test
    void refusalsBesideAsManySuccessesAsEverAreNot() throws Exception {
        store(shop.requests(start, start + MINUTE, 600));
        shop.statuses.put("frontend", 404);
        store(shop.requests(start + 1_000_000, start + MINUTE, 400));
        assertThat(explain(draw(start, start + MINUTE, Sampler.Size.RANGE), baseline, ""))
                .noneMatch(Cause::isConfident);
    }

    @Test
    void anErrorNamesADependencyThatHasNoSpans() throws Exception {
        shop.failing.put(
                "stock", "redis.exceptions.ConnectionError: Error 111 connecting to cache:6379. Connection refused.");
        assertThat(rank("").get(0))
                .returns("redis", each -> each.suspect().getDependency())
                .returns(Set.of(6379), Cause::ports);
    }

    @Test
    void moreTrafficIsTheCauseOfWhatItOverloads() throws Exception {
        shop.slow.put("search", 300.0);
        store(shop.requests(start, start + MINUTE, 3_300));
        assertThat(explain(draw(start, start + MINUTE, Sampler.Size.RANGE), baseline, "")
                        .get(0)
                        .suspect()
                        .getSummary())
                .matches("load on frontend: [5-6]\\.\\d× the usual requests; search is overloaded since .*");
    }

    @Test
    void theFirstSecondsOfTrafficAreNotTheUsualLoad() throws Exception {
        store(shop.requests(start, start + MINUTE / 4, 60));
        Baseline brief = new Baseline(draw(start, start + MINUTE / 4, Sampler.Size.BASELINE), SlowThresholds.UNKNOWN);
        shop.slow.put("search", 300.0);
        store(shop.requests(start + MINUTE / 2, start + MINUTE, 900));
        assertThat(explain(draw(start + MINUTE / 2, start + MINUTE, Sampler.Size.RANGE), brief, "")
                        .get(0)
                        .suspect()
                        .getSubject())
                .isEqualTo("search");
    }

    @Test
    void aPeakThatWasServedWellBeforeIsNotTheCause() throws Exception {
        long past = START - 600 * MINUTE;
        store(shop.requests(past, past + 3 * MINUTE, 720));
        store(shop.requests(past + 3 * MINUTE, past + 3 * MINUTE + MINUTE / 3, 200));
        Baseline swinging = new Baseline(draw(past, past + 4 * MINUTE, Sampler.Size.BASELINE), SlowThresholds.UNKNOWN);
        shop.databaseMillis = 300;
        store(shop.requests(start, start + MINUTE / 2, 300));
        assertThat(explain(draw(start, start + MINUTE, Sampler.Size.RANGE), swinging, "")
                        .get(0)
                        .suspect()
                        .getSubject())
                .isEqualTo("mysql db1");
    }

    @Test
    void gapsInTheBaselineDoNotMakeUsualTrafficASurge() throws Exception {
        long past = START - 5_000 * MINUTE;
        for (int part = 0; part < 40; part++) {
            store(shop.requests(past + part * MINUTE, past + part * MINUTE + MINUTE / 30, 20));
        }
        Baseline patchy = new Baseline(draw(past, past + 40 * MINUTE, Sampler.Size.BASELINE), SlowThresholds.UNKNOWN);
        shop.slow.put("search", 300.0);
        store(shop.requests(start, start + MINUTE / 2, 300));
        assertThat(explain(draw(start, start + MINUTE, Sampler.Size.RANGE), patchy, "")
                        .get(0)
                        .suspect()
                        .getSubject())
                .isEqualTo("search");
    }

    @Test
    void failuresTooRareForARandomSampleAreFoundFromTheFullCounts() throws Exception {
        // The number of failures is random, so it must not depend on the order of the tests.
        Shop own = new Shop(2);
        store(own.requests(start - MINUTE, start, 4_000));
        Baseline busy = new Baseline(draw(start - MINUTE, start, Sampler.Size.BASELINE), SlowThresholds.UNKNOWN);
        own.searchErrorShare = 0.005;
        store(own.requests(start, start + MINUTE, 6_000));
        assertThat(explain(draw(start, start + MINUTE, Sampler.Size.RANGE), busy, "")
                        .get(0)
                        .suspect())
                .returns("search", CauseSuspect::getService)
                .returns(Cause.HIGH, CauseSuspect::getConfidence);
    }

    @Test
    void theVersionSurvivesAmongManyResourceAttributes() throws Exception {
        shop.resourceAttributes = 60;
        shop.versions.put("search-0", "3.1");
        shop.failing.put("search", "index missing");
        assertThat(cause().getSubject()).isEqualTo("search version 3.1");
    }

    @Test
    void oneFailingServiceIsFoundAmongHundreds() throws Exception {
        store(IntStream.range(0, 7_000)
                .<Telemetry>mapToObj(i -> new SpanRecord(
                        Origin.of("filler-" + i % 700),
                        Span.newBuilder()
                                .setTraceId(new TraceId(start, i + 1).bytes())
                                .setSpanId(ByteString.copyFromUtf8("12345678"))
                                .setKind(Span.SpanKind.SPAN_KIND_SERVER)
                                .setStartTimeUnixNano(start + i)
                                .setEndTimeUnixNano(start + i + 1_000)
                                .build()))
                .toList());
        shop.failing.put("stock", "out of disk");
        assertThat(cause().getSubject()).isEqualTo("stock");
    }

    @Test
    void newErrorLinesWithoutATrace() throws Exception {
        store(IntStream.range(0, 20)
                .<Telemetry>mapToObj(i -> new LogEntry(
                        Origin.of("stock"),
                        LogRecord.newBuilder()
                                .setTimeUnixNano(start + i)
                                .setSeverityText("ERROR")
                                .setBody(AnyValue.newBuilder()
                                        .setStringValue("2026-01-05 18:00:01 ERROR Replica lag is " + i + " s"))
                                .build()))
                .toList());
        assertThat(rank("").get(0).suspect().getSummary()).startsWith("stock: it logs \"Replica lag is 0 s\"");
    }

    @Test
    void theSampleStaysWithinItsLimitAndKeepsRareServices() throws Exception {
        shop.checkoutShare = 0.01;
        store(shop.requests(start, start + MINUTE, 5_000));
        Sample sample = draw(start, start + MINUTE, new Sampler.Size(400, 1_500, false));
        assertThat(sample.traces().stream().mapToInt(List::size).sum()).isLessThan(1_500);
        assertThat(sample.traces().stream()
                        .flatMap(List::stream)
                        .filter(span ->
                                span.counted && span.source.service.name().equals("stock")))
                .hasSizeGreaterThan(30);
        assertThat(sample.requests().get("frontend").estimated()).isCloseTo(5_000, within(500.0));
    }

    @Test
    void aRareErrorOfTheSlowRequestsBelongsToTheSlowdown() throws Exception {
        shop.checkoutShare = 1;
        shop.slow.put("stock", 900.0);
        shop.searchErrorShare = 0.08;
        CauseSuspect cause = cause();
        assertThat(cause.getSubject()).isEqualTo("stock");
        assertThat(cause.getEvidenceList()).anyMatch(each -> each.getText().contains("shard unavailable"));
    }
}
