package io.gossamer.diagnosis.cause;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.Timestamps;
import io.gossamer.diagnosis.LocatedCauses;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.topology.Edge;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import io.gossamer.topology.Product;
import io.gossamer.topology.ServiceId;
import io.gossamer.topology.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two programs on h1 use two stores on h2. Their calls are measured, and some of them count as the host's. */
class OverlappingCallsTest {
    private static final long ONSET = 86_400_000;
    private static final long NOW = ONSET + 60_000;
    private static final Entity HOST = Entity.host("h1");
    private static final Entity ORDERS = Entity.instance("h1", "orders");
    private static final Entity CARTS = Entity.instance("h1", "carts");
    private static final Entity TO_DB = Entity.endpoint("h1", "h2", 5432);
    private static final Entity TO_CACHE = Entity.endpoint("h1", "h2", 6379);

    private final Facts facts = new Facts();
    private final List<Complaint> complaints = new ArrayList<>();

    private static Observation seen(Entity entity, Kind kind) {
        return Observation.of(entity, kind, ONSET, NOW).measuring(50, 0);
    }

    @BeforeEach
    void describeSystem() {
        for (String host : List.of("h1", "h2")) {
            facts.add(Entity.endpoint("", host, 0), Edge.Kind.RESOLVES_TO, Entity.host(host), NOW);
            facts.add(seen(Entity.host(host), Kind.SAMPLED));
        }
        Map.of("PostgreSQL", 5432, "Redis", 6379)
                .forEach((name, port) -> facts.add(
                        Entity.instance("h2", name),
                        Edge.Kind.LISTENS_ON,
                        Entity.endpoint("h2", "0.0.0.0", port),
                        NOW));
        Map.of(ORDERS, TO_DB, CARTS, TO_CACHE).forEach((caller, callee) -> {
            facts.add(caller, Edge.Kind.CALLS, callee, NOW);
            facts.add(HOST, Edge.Kind.CALLS, callee, NOW);
            facts.add(seen(caller, Kind.MEASURED));
        });
    }

    private void complain(Entity entity, String name) {
        complaints.add(new Complaint(name, ServiceId.of(name), entity, ONSET, "errors", 1, ""));
    }

    private void fails(Entity caller, String server, Entity callee, String reply, int count) {
        facts.add(caller, Edge.Kind.CALLS, callee, NOW);
        facts.add(seen(caller, Kind.TURNED_AWAY)
                .measuring(count, 0)
                .quoting("answers \"" + reply + '"')
                .pointingAt(callee));
        facts.add(Entity.service(server), Edge.Kind.MEASURED_AT, caller, NOW);
        facts.add(Entity.service(server), Edge.Kind.CALLED_AT, callee, NOW);
        complain(Entity.service(server), server);
    }

    private Explanation explain() {
        return LocatedCauses.explain(new Topology(facts), new Inquiry(ONSET, NOW), complaints, Explanation.NONE);
    }

    private List<String> causesOf(String symptom) {
        return explain().causes().stream()
                .filter(cause -> cause.share(symptom) > 0)
                .map(cause -> cause.suspect().getDescription())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"POSTGRESQL, 0, 1", "REDIS, 0, 2", "POSTGRESQL, 120, 2"})
    void theCallsThatWaitForAServerAndTheSpansThatWereSlowThereAreOneCause(
            Product slow, int secondsEarlier, int causes) {
        facts.add(seen(ORDERS, Kind.WAITS).pointingAt(TO_DB));
        facts.add(Entity.service("PostgreSQL"), Edge.Kind.MEASURED_AT, ORDERS, NOW);
        facts.add(Entity.service("PostgreSQL"), Edge.Kind.CALLED_AT, TO_DB, NOW);
        complain(Entity.service("PostgreSQL"), "PostgreSQL");
        CauseSuspect query = CauseSuspect.newBuilder()
                .setIdentity("query")
                .setConfidence(Cause.HIGH)
                .setOnset(Timestamps.fromMillis(ONSET - 1_000L * secondsEarlier))
                .build();
        Locus place = new Locus(Entity.product("", slow), Locus.Nature.SLOW, List.of());
        Cause traced =
                new Cause(query, ServiceId.of("site"), Map.of("site", 1.0), true, true, 1, Set.of(), false, place);

        Explanation both = LocatedCauses.explain(
                new Topology(facts), new Inquiry(ONSET, NOW), complaints, new Explanation(List.of(traced)));

        assertThat(both.causes())
                .hasSize(causes)
                .anyMatch(cause -> cause.isConfident() && cause.share("PostgreSQL") == 1);
    }

    @Test
    void programsThatOnlyShareAHostAreNotConnected() {
        facts.add(seen(ORDERS, Kind.ERROR).quoting("KeyError"));
        complain(ORDERS, "orders");
        fails(CARTS, "Redis", TO_CACHE, "READONLY", 50);

        assertApart();
    }

    @Test
    void aWorkerThatHasStoppedIsNotConnectedWithASiteThatMightCallItsQueue() {
        Entity portal = Entity.instance("h1", "portal");
        facts.add(portal, Edge.Kind.LISTENS_ON, Entity.endpoint("h1", "0.0.0.0", 8000), NOW);
        facts.add(portal, Edge.Kind.INSTANCE_OF, Entity.service("portal"), NOW);
        complain(Entity.service("portal"), "portal");
        facts.add(seen(CARTS, Kind.CALLS_STOPPED).pointingAt(TO_CACHE));
        facts.add(Entity.service("carts"), Edge.Kind.MEASURED_AT, CARTS, NOW);
        complain(Entity.service("carts"), "carts");

        assertApart();
    }

    private void getsStatus(Entity caller, String server, Entity callee, String status) {
        facts.add(caller, Edge.Kind.CALLS, callee, NOW);
        facts.add(
                seen(caller, Kind.BAD_STATUS).quoting("answers with " + status).pointingAt(callee));
        facts.add(Entity.service(server), Edge.Kind.MEASURED_AT, caller, NOW);
        facts.add(Entity.service(server), Edge.Kind.CALLED_AT, callee, NOW);
        complain(Entity.service(server), server);
    }

    @Test
    void serversThatCouldBothBeBehindACallOfTheirHostAreNotConnected() {
        facts.add(Entity.host("h2"), Edge.Kind.CALLS, Entity.endpoint("h2", "203.0.113.9", 9999), NOW);
        Map.of(ORDERS, 7001, CARTS, 7002).forEach((caller, port) -> {
            String server = "server" + port;
            facts.add(Entity.instance("h2", server), Edge.Kind.LISTENS_ON, Entity.endpoint("h2", "0.0.0.0", port), NOW);
            getsStatus(caller, server, Entity.endpoint("h1", "h2", port), "gRPC status INTERNAL");
        });

        assertApart();
    }

    @Test
    void aStrayCallOfTheirHostDoesNotConnectAServerWithAStore() {
        facts.add(Entity.host("h2"), Edge.Kind.CALLS, Entity.endpoint("h2", "h2", 5432), NOW);
        facts.add(Entity.instance("h2", "routing"), Edge.Kind.LISTENS_ON, Entity.endpoint("h2", "0.0.0.0", 7001), NOW);
        getsStatus(CARTS, "routing", Entity.endpoint("h1", "h2", 7001), "gRPC status INTERNAL");
        fails(ORDERS, "PostgreSQL", TO_DB, "no such column", 50);

        assertApart();
    }

    @Test
    void theStatusOfAnOutsideServerIsACause() {
        getsStatus(ORDERS, "fx.example", Entity.endpoint("h1", "203.0.113.9", 80), "status 429");

        assertThat(explain().causes()).singleElement().matches(Cause::isConfident);
        assertThat(causesOf("fx.example")).singleElement().asString().contains("203.0.113.9", "status 429");
    }

    @Test
    void theStatusOfAServerIsACauseOnlyIfThatCallsNothing() {
        Entity server = Entity.instance("h2", "authz");
        facts.add(server, Edge.Kind.LISTENS_ON, Entity.endpoint("h2", "0.0.0.0", 7001), NOW);
        getsStatus(ORDERS, "authz", Entity.endpoint("h1", "h2", 7001), "gRPC status INTERNAL");
        assertThat(explain().causes()).singleElement().matches(Cause::isConfident);
        assertThat(causesOf("authz")).containsExactly("authz on h2 is failing: it answers with gRPC status INTERNAL");

        facts.add(server, Edge.Kind.CALLS, Entity.endpoint("h2", "h2", 5432), NOW);
        assertThat(explain().causes()).noneMatch(Cause::isConfident);
    }

    @Test
    void aBatchThatHasEndedExplainsNeitherItsOwnCallsNorThoseOfItsNeighbour() {
        Entity quota = Entity.instance("h2", "quota");
        facts.add(quota, Edge.Kind.LISTENS_ON, Entity.endpoint("h2", "0.0.0.0", 7001), NOW);
        facts.add(quota, Edge.Kind.CALLS, Entity.endpoint("h2", "203.0.113.9", 443), NOW);
        facts.add(Entity.host("h2"), Edge.Kind.CALLS, Entity.endpoint("h2", "h2", 5432), NOW);
        facts.add(seen(ORDERS, Kind.STOPPED));
        getsStatus(CARTS, "quota", Entity.endpoint("h1", "h2", 7001), "gRPC status UNAVAILABLE");
        fails(ORDERS, "PostgreSQL", TO_DB, "no such column", 50);

        assertThat(causesOf("quota")).singleElement().asString().startsWith("quota on h2 is failing: it answers");
        assertThat(causesOf("PostgreSQL")).singleElement().asString().contains("no such column");
    }

    @Test
    void aStrayCallOfAMeasuredHostIsNotThatOfItsServer() {
        facts.add(Entity.instance("h2", "geo"), Edge.Kind.LISTENS_ON, Entity.endpoint("h2", "0.0.0.0", 7001), NOW);
        facts.add(Entity.host("h2"), Edge.Kind.CALLS, Entity.endpoint("h2", "h2", 5432), NOW);
        facts.add(seen(Entity.host("h2"), Kind.MEASURED));
        getsStatus(CARTS, "geo", Entity.endpoint("h1", "h2", 7001), "status 500");

        assertThat(explain().causes()).singleElement().matches(Cause::isConfident);
    }

    @Test
    void aServerThatFailsAMinuteAfterAStoreOfItsHostHasItsOwnCause() {
        facts.add(Entity.instance("h2", "rates"), Edge.Kind.LISTENS_ON, Entity.endpoint("h2", "0.0.0.0", 7001), NOW);
        facts.add(Entity.host("h2"), Edge.Kind.CALLS, Entity.endpoint("h2", "h2", 5432), NOW);
        facts.add(seen(Entity.host("h2"), Kind.MEASURED));
        facts.add(Observation.of(Entity.instance("h2", "PostgreSQL"), Kind.STOPPED, ONSET - 55_000, NOW));
        getsStatus(ORDERS, "rates", Entity.endpoint("h1", "h2", 7001), "status 503");

        assertThat(causesOf("rates")).containsExactly("rates on h2 is failing: it answers with status 503");
        assertThat(explain().causes()).singleElement().matches(Cause::isConfident);
    }

    @Test
    void aCallerThatOnlyLogsTheStatusOfItsServerIsNoSuspect() {
        Entity rates = Entity.instance("h2", "rates");
        facts.add(rates, Edge.Kind.LISTENS_ON, Entity.endpoint("h2", "0.0.0.0", 7001), NOW);
        facts.add(rates, Edge.Kind.CALLS, Entity.endpoint("h2", "h2", 6379), NOW);
        getsStatus(ORDERS, "rates", Entity.endpoint("h1", "h2", 7001), "status 503");
        Stream.of(Kind.ERROR, Kind.CALL_FAILS)
                .forEach(kind -> facts.add(seen(ORDERS, kind).quoting("HTTP Error 503: Service Unavailable")));

        assertThat(causesOf("rates"))
                .singleElement()
                .asString()
                .startsWith("rates on h2 is failing: it answers with status 503");
    }

    @Test
    void aServerWhoseOwnCallsHaveStoppedIsStillFollowedToWhatHoldsItUp() {
        Entity pricing = Entity.instance("h2", "pricing");
        Entity resolver = Entity.instance("h2", "dnsmasq");
        Entity provider = Entity.endpoint("h2", "203.0.113.9", 80);
        facts.add(pricing, Edge.Kind.LISTENS_ON, Entity.endpoint("h2", "0.0.0.0", 7001), NOW);
        facts.add(resolver, Edge.Kind.LISTENS_ON, Entity.endpoint("h2", "0.0.0.0", 53), NOW);
        facts.add(seen(resolver, Kind.FROZEN));
        facts.add(seen(Entity.host("h2"), Kind.LOOKS_UP).pointingAt(Entity.endpoint("h2", "h2", 53)));
        facts.add(pricing, Edge.Kind.CALLS, provider, NOW);
        facts.add(seen(pricing, Kind.MEASURED));
        facts.add(seen(pricing, Kind.CALLS_STOPPED).pointingAt(provider));
        facts.add(Entity.service("pricing"), Edge.Kind.MEASURED_AT, pricing, NOW);
        getsStatus(ORDERS, "pricing", Entity.endpoint("h1", "h2", 7001), "gRPC status UNAVAILABLE");
        facts.add(seen(ORDERS, Kind.WAITS).quoting("takes 1.9 s").pointingAt(Entity.endpoint("h1", "h2", 7001)));

        assertThat(causesOf("pricing")).singleElement().asString().startsWith("dnsmasq on h2 is frozen");
    }

    @Test
    void aStoppedProgramIsNotQuotedWithAnErrorThatItOutlived() {
        facts.add(seen(CARTS, Kind.STOPPED).measuring(0, 0));
        facts.add(Observation.of(CARTS, Kind.ERROR, ONSET - 80_000, ONSET - 20_000)
                .measuring(50, 0)
                .quoting("cannot save the cart"));
        facts.add(Entity.service("carts"), Edge.Kind.MEASURED_AT, CARTS, NOW);
        complaints.add(new Complaint("carts", ServiceId.of("carts"), Entity.service("carts"), ONSET, "absence", 1, ""));

        assertThat(causesOf("carts")).containsExactly("carts on h1 has stopped");
    }

    @Test
    void eachServerOfOneCallerHasItsOwnCause() {
        fails(ORDERS, "PostgreSQL", TO_DB, "no such column", 500);
        fails(ORDERS, "Redis", TO_CACHE, "READONLY", 50);

        assertThat(causesOf("PostgreSQL"))
                .containsExactly("PostgreSQL on h2 is failing: it answers \"no such column\"");
        assertThat(causesOf("Redis")).containsExactly("Redis on h2 is failing: it answers \"READONLY\"");
    }

    @Test
    void aNameThatDoesNotResolveExplainsNoRepliesOfAServer() {
        facts.add(seen(HOST, Kind.UNRESOLVED).pointingAt(Entity.endpoint("h1", "geo.example", 0)));
        fails(ORDERS, "PostgreSQL", TO_DB, "password authentication failed", 50);

        assertThat(causesOf("PostgreSQL")).singleElement().asString().contains("password");
    }

    @Test
    void aNameConcernsOnlyTheProgramsThatHaveCalledIt() {
        Entity name = Entity.endpoint("h1", "geo.example", 0);
        facts.add(seen(HOST, Kind.UNRESOLVED).pointingAt(name));
        facts.add(CARTS, Edge.Kind.CALLS, name, NOW);
        facts.add(seen(ORDERS, Kind.ERROR).quoting("KeyError"));
        complain(ORDERS, "orders");
        complain(CARTS, "carts");

        assertThat(causesOf("orders")).singleElement().asString().contains("KeyError");
        assertThat(causesOf("carts")).singleElement().asString().contains("name lookups fail at geo.example");
    }

    @Test
    void theServersOwnReplyIsQuotedBeforeItsCallersLog() {
        fails(CARTS, "Redis", TO_CACHE, "READONLY", 50);
        facts.add(seen(CARTS, Kind.ERROR)
                .measuring(100, 0)
                .quoting("PHP Fatal error: READONLY")
                .pointingAt(TO_CACHE));

        assertThat(causesOf("Redis")).containsExactly("Redis on h2 is failing: it answers \"READONLY\"");
    }

    @Test
    void aHandshakeThatNamesTheCertificateSaysMoreThanTheServersLog() {
        facts.add(seen(ORDERS, Kind.TURNED_AWAY)
                .quoting("completes no TLS handshake with orders (certificate expired)")
                .pointingAt(TO_DB));
        facts.add(seen(Entity.instance("h2", "PostgreSQL"), Kind.ERROR).quoting("Protocol error"));
        facts.add(Entity.service("PostgreSQL"), Edge.Kind.MEASURED_AT, ORDERS, NOW);
        facts.add(Entity.service("PostgreSQL"), Edge.Kind.CALLED_AT, TO_DB, NOW);
        complain(Entity.service("PostgreSQL"), "PostgreSQL");

        assertThat(causesOf("PostgreSQL")).first().asString().contains("certificate expired");
    }

    private void assertApart() {
        Topology topology = new Topology(facts);
        Reach one = Reach.of(complaints.get(0).entity(), topology);
        Reach other = Reach.of(complaints.get(1).entity(), topology);
        assertThat(one.leadsTo(other) || other.leadsTo(one)).isFalse();
    }
}
