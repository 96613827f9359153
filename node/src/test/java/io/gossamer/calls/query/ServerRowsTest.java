package io.gossamer.calls.query;

import static io.gossamer.calls.query.Windows.ask;
import static io.gossamer.calls.query.Windows.failing;
import static io.gossamer.calls.query.Windows.last;
import static io.gossamer.calls.query.Windows.next;
import static io.gossamer.calls.query.Windows.pair;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.gossamer.inventory.ProgramMap;
import io.gossamer.promql.model.MemorySource;
import io.gossamer.proto.CallFailures;
import io.gossamer.proto.CallWindow;
import io.gossamer.proto.HostPrograms;
import io.gossamer.proto.Program;
import io.gossamer.proto.RequestStats;
import io.gossamer.proto.ServiceStatsReply;
import io.gossamer.time.ManualClock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ServerRowsTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private final ManualClock clock = new ManualClock();
    private final NodeCalls a = new NodeCalls("a", clock, new MemorySource());
    private final NodeCalls b = new NodeCalls("b", clock, new MemorySource());
    private final ServiceStatsReply.Builder known = ServiceStatsReply.newBuilder();
    private final HostPrograms.Builder programs = HostPrograms.newBuilder();

    private List<RequestStats> list(CallWindow.Pair.Builder... pairs) {
        CallWindow window = next(clock, pairs).build();
        a.add(window);
        b.add(window.toBuilder().clearPairs().build());
        return new ServerRows(ask(last(HOUR, clock).setCalleesOnly(true), a, b))
                .addToList(known.build(), List.of(programs.build()), Map.of("HAProxy", Set.of("a")))
                .getServicesList();
    }

    private void traced(String service, String node) {
        known.addServicesBuilder()
                .setService(service)
                .setCount(7)
                .addNodes(node)
                .setSlowestTraceId("ab");
    }

    private void logged(String site, String node) {
        known.addServicesBuilder().setService(site).setCount(7).addNodes(node);
    }

    private Program.Builder program(String name, String node) {
        return programs.addProgramsBuilder().setName(name).setNode(node);
    }

    @Test
    void everyCalledServerIsListedWithItsOwnFailures() {
        CallWindow.Pair.Builder database = pair("shop@a", "db@b", 10, 2);
        failing(database, CallFailures.Kind.ERROR, "53300", "", 3);
        failing(database, CallFailures.Kind.REJECTED, "23505", "", 5);
        failing(database, CallFailures.Kind.ABANDONED, "", "", 1);
        List<RequestStats> rows = list(
                database,
                pair("cron@a", "db@b", 1, 2),
                pair("cron@a", "idle@b", 0, 0),
                pair("shop@a", "cache@unobserved", 4, 2),
                failing(pair("shop@a", "pay.example", 0, 0), CallFailures.Kind.REFUSED, "", "", 2));
        assertThat(rows)
                .extracting(
                        RequestStats::getService,
                        RequestStats::getCount,
                        RequestStats::getErrors,
                        RequestStats::getOutside,
                        RequestStats::getAccuracy,
                        RequestStats::getUntimed)
                .containsExactly(
                        tuple("cache", 4L, 0L, false, "incomplete", false),
                        tuple("db", 20L, 3L, false, "exact", false),
                        tuple("pay.example", 2L, 2L, true, "exact", true));
        assertThat(rows.get(1).getPerSecond()).isEqualTo(10);
        assertThat(rows.get(1).getP95Seconds()).isCloseTo(0.002, withinPercentage(10));
    }

    @Test
    void aServerWithSpansOrALogIsNotListedAgain() {
        traced("checkout", "b");
        traced("cart", "collector");
        logged("blog", "a");
        program("java", "b").setService("checkout");
        program("nginx", "a").setLogsRequests(true);
        program("Caddy", "b").setLogsRequests(true);
        program("Apache", "a").setLogsRequests(true);
        assertThat(list(
                        pair("", "nginx@a", 1, 1),
                        pair("", "Apache@a", 1, 1),
                        pair("", "HAProxy@a", 1, 1),
                        pair("", "Caddy@b", 1, 1),
                        pair("Caddy@b", "java@b", 1, 1),
                        pair("Caddy@b", "java@former", 1, 1),
                        pair("java@b", "Cart@b", 1, 1)))
                .extracting(RequestStats::getService, RequestStats::getCount, RequestStats::getMeasuredBy)
                .containsExactly(tuple("blog", 7L, "log"), tuple("cart", 7L, "spans"), tuple("checkout", 7L, "spans"));
    }

    @Test
    void aHostWhoseLogIsNotReadHasItsOwnRow() {
        logged("nginx", "a");
        program("nginx", "a").setLogsRequests(true);
        program("nginx", "b")
                .addLogs("/var/log/nginx/access.log")
                .addBlindSpotsBuilder()
                .setKind("unreadable");
        assertThat(list(pair("", "nginx@a", 7, 1), pair("", "nginx@b", 3, 1)))
                .extracting(RequestStats::getService, RequestStats::getCount)
                .containsExactly(tuple("nginx", 7L), tuple("nginx on b", 3L));
        ServiceStatsReply one = new ServerRows(
                        ask(last(HOUR, clock).setCalleesOnly(true).setProgram("nginx on b"), a, b))
                .addToService(ServiceStatsReply.getDefaultInstance(), "nginx on b", 60_000);
        assertThat(one.getServices(0).getCount()).isEqualTo(3);
    }

    @Test
    void theCallsFromBeforeAServerWasIdentifiedCountForIt() {
        program("db", "b").addListenersBuilder().setAddress("0.0.0.0").setPort(5432);
        a.add(next(
                        clock,
                        pair("shop@a", "10.0.0.2:5432", 1, 1),
                        pair("shop@a", "b:5432@b", 2, 1),
                        pair("shop@a", "db@b", 4, 1),
                        pair("shop@a", "192.0.2.1:5432", 8, 1))
                .build());
        assertThat(new ServerRows(ask(last(HOUR, clock).setCalleesOnly(true), a))
                        .namedBy(new ProgramMap(List.of(
                                programs.setNode("b").addAddresses("10.0.0.2").build())))
                        .addToList(known.build(), List.of(), Map.of())
                        .getServicesList())
                .extracting(RequestStats::getService, RequestStats::getCount)
                .containsExactly(tuple("192.0.2.1:5432", 8L), tuple("db", 7L));
    }

    @Test
    void aTracedServerThatRefusesEveryConnectIsListed() {
        logged("blog", "a");
        program("java", "b").setService("checkout");
        assertThat(list(failing(pair("nginx@a", "java@b", 0, 0), CallFailures.Kind.REFUSED, "", "", 9)))
                .extracting(RequestStats::getService, RequestStats::getErrors)
                .containsExactly(tuple("blog", 0L), tuple("java", 9L));
    }

    @Test
    void theChartHasIdleMinutesButNoneThatWereNotMeasured() {
        a.add(next(clock, pair("shop@a", "db@a", 10, 1)).build());
        clock.advance(Duration.ofMinutes(1).toNanos());
        a.add(next(clock).build());
        clock.advance(Duration.ofMinutes(5).toNanos());
        a.add(next(clock, pair("shop@a", "db@a", 20, 1)).build());
        ServiceStatsReply reply = new ServerRows(ask(
                        last(HOUR, clock).setCalleesOnly(true).setProgram("db").setStepMillis(60_000), a))
                .addToService(ServiceStatsReply.getDefaultInstance(), "db", 60_000);
        assertThat(reply.getSeriesList()).extracting(RequestStats::getPerSecond).containsExactly(5.0, 0.0, 10.0);
        assertThat(reply.getServices(0).getPerSecond()).isEqualTo(5);
    }
}
