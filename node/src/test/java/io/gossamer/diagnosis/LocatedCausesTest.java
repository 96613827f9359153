package io.gossamer.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.Timestamps;
import io.gossamer.diagnosis.cause.Complaint;
import io.gossamer.diagnosis.cause.Explanation;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.topology.Edge;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import io.gossamer.topology.Topology;
import java.util.List;
import org.junit.jupiter.api.Test;

/** From the findings around a failing site to the fields of its cause. */
class LocatedCausesTest extends ShopFacts {
    private static final Entity DATABASE_PORT = Entity.endpoint("web1", "10.0.0.2", 8002);

    private String symptom = "errors";
    private long onset = ONSET;

    private CauseSuspect cause() {
        facts.add(Entity.endpoint("", "10.0.0.2", 0), Edge.Kind.RESOLVES_TO, Entity.host("db1"), NOW);
        Facts received = received();
        Complaint complaint =
                new Complaint("id", Entity.service("site").service(), PROXY, onset, symptom, 1, "all requests fail");
        return LocatedCauses.explain(
                        new Topology(received), new Inquiry(onset, NOW), List.of(complaint), Explanation.NONE)
                .causes()
                .getFirst()
                .suspect();
    }

    private String verdict() {
        CauseSuspect cause = cause();
        return cause.getConfidence() + " " + cause.getMechanism() + " " + cause.getSubject();
    }

    private void sees(Entity subject, Kind kind, int count, Entity other) {
        facts.add(Observation.of(subject, kind, ONSET, NOW).measuring(count, 0).pointingAt(other));
    }

    @Test
    void oneWaitingConnectionCountsOnlyOnceACallerWaitsForItsHolder() {
        failing(PROXY, SHOP, "500", "");
        sees(SHOP, Kind.WAITS, 1, DATABASE_PORT);
        assertThat(verdict()).startsWith("medium");

        sees(PROXY, Kind.WAITS, 20, SHOP);
        assertThat(verdict()).isEqualTo("high no_answer PostgreSQL on db1");
    }

    @Test
    void connectionsThatStayOpenAreWaitsOnceACallerWaitsForTheirHolder() {
        failing(PROXY, SHOP, "500", "");
        sees(SHOP, Kind.KEEPS_OPEN, 5, DATABASE_PORT);
        assertThat(verdict()).startsWith("medium");

        sees(PROXY, Kind.WAITS, 20, SHOP);
        assertThat(verdict()).isEqualTo("high no_answer PostgreSQL on db1");
    }

    @Test
    void aProgramThatFreezesDuringAnOutageKeepsItsOwnOnset() {
        onset = ONSET - 60_000;
        sees(PROXY, Kind.WAITS, 20, SHOP);
        sees(SHOP, Kind.WAITS, 4, DATABASE_PORT);
        facts.add(Observation.of(DATABASE, Kind.FROZEN, ONSET, NOW));

        assertThat(verdict()).endsWith("frozen PostgreSQL on db1");
        assertThat(Timestamps.toMillis(cause().getOnset())).isEqualTo(ONSET);
    }

    @Test
    void aBareStatusConvictsAServerOnlyIfAllThatItCallsIsCleared() {
        failing(PROXY, SHOP, "500", "");
        healthy(SHOP, DATABASE, "postgresql");
        healthy(SHOP, BROKER, "amqp");
        assertThat(verdict()).isEqualTo("medium failing shop on web1");

        healthy(SHOP, PROVIDER, "http");
        assertThat(verdict()).isEqualTo("high error shop on web1");
    }

    @Test
    void unansweredConnectionsShowABlockedPathUnlessTheServersQueueIsFull() {
        sees(SHOP, Kind.UNANSWERED, 9, DATABASE_PORT);
        assertThat(verdict()).isEqualTo("high blocked the path to port 8002 of PostgreSQL on db1");
        assertThat(cause().getNodesList()).containsExactly("db1", "web1");

        facts.add(Observation.of(DATABASE, Kind.QUEUED, ONSET, NOW).measuring(128, 0));
        assertThat(verdict()).isEqualTo("high no_answer PostgreSQL on db1");
    }

    @Test
    void aChangedCallerThatIsRefusedHasTheWrongAddress() {
        sees(SHOP, Kind.REFUSED, 9, DATABASE_PORT);
        changed(SHOP, 3, "/etc/shop.conf changed");

        assertThat(verdict()).isEqualTo("high misdirected shop on web1");
        assertThat(cause().getDescription()).endsWith("; /etc/shop.conf changed");
    }

    @Test
    void aWaitOnConnectionsThatLosePacketsIsTheLinks() {
        symptom = "latency";
        sees(PROXY, Kind.WAITS, 20, SHOP);
        sees(SHOP, Kind.WAITS, 4, DATABASE_PORT);
        sees(Entity.host("web1"), Kind.RESENDS, 5, DATABASE_PORT);

        assertThat(verdict()).isEqualTo("high bad_link db1 ↔ web1");
    }

    @Test
    void replicasThatLogTheSameErrorAreOneCause() {
        Entity replica = Entity.instance("web2", "shop");
        facts.add(replica, Edge.Kind.LISTENS_ON, Entity.endpoint("web2", "0.0.0.0", 8001), NOW);
        facts.add(PROXY, Edge.Kind.CALLS, replica, NOW);
        facts.add(logs(replica, "KeyError: 'price'"));
        CauseSuspect one = cause();
        assertThat(one.getDescription()).isEqualTo("shop on web2 is failing: \"KeyError: 'price'\"");

        facts.add(logs(SHOP, "KeyError: 'price'").measuring(2, 0));
        assertThat(cause().getSubject()).isEqualTo("shop on web1 and web2");
        assertThat(cause().getIdentity()).isEqualTo(one.getIdentity());
    }

    @Test
    void aTrailWithoutAReasonYieldsToAServerThatHasJustEndedBesideIt() {
        Entity manager = Entity.instance("db1", "patroni");
        facts.add(manager, Edge.Kind.LISTENS_ON, Entity.endpoint("db1", "0.0.0.0", 8008), NOW);
        facts.add(Observation.of(manager, Kind.STOPPED, ONSET - 9_000, NOW));
        failing(PROXY, SHOP, "500", "");
        assertThat(verdict()).isEqualTo("high stopped patroni on db1");

        facts.add(logs(SHOP, "KeyError: 'price'"));
        assertThat(verdict()).isEqualTo("high error shop on web1");
    }

    @Test
    void theReasoningFollowsTheTrailAndNamesTheRunnerUp() {
        failing(PROXY, SHOP, "500", "");
        failing(SHOP, DATABASE, "53300", "too many connections");
        facts.add(logs(SHOP, "OperationalError"));

        CauseSuspect cause = cause();
        assertThat(cause.getMechanism()).isEqualTo("limit");
        assertThat(cause.getReasoning().getStepsList())
                .map(CauseSuspect.Reasoning.Step::getTo)
                .containsExactly("shop on web1", "PostgreSQL on db1", "PostgreSQL on db1");
        assertThat(cause.getReasoning().getRunnerUp()).isEqualTo("shop on web1 is failing");
        assertThat(cause.getChainList()).map(CauseSuspect.Step::getTo).containsExactly("shop on web1", "nginx on web1");
    }

    @Test
    void aFullDiskIsNotTheFaultOfAServerThatNoFailingCallLeadsTo() {
        Entity cache = Entity.instance("web1", "memcached");
        facts.add(cache, Edge.Kind.LISTENS_ON, Entity.endpoint("web1", "0.0.0.0", 11_211), NOW);
        facts.add(SHOP, Edge.Kind.CALLS, cache, NOW);
        facts.add(Observation.of(Entity.host("web1"), Kind.SHORTAGE, ONSET, NOW).quoting("/srv on web1 is full"));
        failing(PROXY, SHOP, "500", "");

        assertThat(verdict()).isEqualTo("high limit shop on web1");
    }
}
