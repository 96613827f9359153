package io.gossamer.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.diagnosis.cause.Complaint;
import io.gossamer.diagnosis.cause.Explanation;
import io.gossamer.diagnosis.cause.Phrases;
import io.gossamer.diagnosis.source.LinkLossSource;
import io.gossamer.diagnosis.source.SocketSource;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.ProbeWindow;
import io.gossamer.proto.SocketSample;
import io.gossamer.topology.Edge;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import io.gossamer.topology.Product;
import io.gossamer.topology.Topology;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A site with two replicas behind a proxy, and a database outside the mesh. */
class ReasoningTest {
    private static final long MINUTE = 60_000;
    private static final long ONSET = 10_000 * MINUTE;
    private static final long NOW = ONSET + MINUTE;
    private static final Entity SITE = Entity.service("shop");
    private static final Entity FIRST = Entity.instance("h1", "puma");
    private static final Entity SECOND = Entity.instance("h2", "puma");
    private static final Entity DATABASE = Entity.endpoint("h1", "192.0.2.5", 5432);

    private final Facts facts = new Facts();
    private long earliest = ONSET;

    @BeforeEach
    void describeSite() {
        Entity proxy = Entity.instance("h1", "nginx");
        facts.add(proxy, Edge.Kind.INSTANCE_OF, SITE, NOW);
        for (Entity replica : List.of(FIRST, SECOND)) {
            facts.add(Entity.endpoint("", replica.node(), 0), Edge.Kind.RESOLVES_TO, Entity.host(replica.node()), NOW);
            facts.add(replica, Edge.Kind.LISTENS_ON, Entity.endpoint(replica.node(), "0.0.0.0", 3000), NOW);
            facts.add(proxy, Edge.Kind.CALLS, Entity.endpoint("h1", replica.node(), 3000), NOW);
            facts.add(replica, Edge.Kind.CALLS, DATABASE, NOW);
            facts.add(seen(Entity.host(replica.node()), Kind.SAMPLED, 1, ""));
        }
        facts.add(seen(SITE, Kind.FAILING, 200, "status 500"));
    }

    private static Observation seen(Entity entity, Kind kind, int count, String words) {
        return Observation.of(entity, kind, ONSET, NOW).measuring(count, 0).quoting(words);
    }

    private void deploy(int minutesBefore) {
        facts.add(Observation.of(FIRST, Kind.CHANGED, ONSET - minutesBefore * MINUTE, NOW)
                .quoting("2.0 was deployed"));
    }

    private CauseSuspect explain() {
        return LocatedCauses.explain(
                        new Topology(facts),
                        new Inquiry(ONSET, NOW, earliest),
                        List.of(new Complaint("symptom", SITE.service(), SITE, ONSET, "errors", 1, "")),
                        Explanation.NONE)
                .causes()
                .get(0)
                .suspect();
    }

    @Test
    void replicasThatFailAlikeAreOneCause() {
        facts.add(seen(SECOND, Kind.ERROR, 100, "KeyError"));
        CauseSuspect one = explain();
        facts.add(seen(FIRST, Kind.ERROR, 1, "KeyError"));
        assertThat(one.getSubject()).isEqualTo("puma on h2");
        assertThat(explain().getDescription()).isEqualTo("puma on h1 and h2 is failing: \"KeyError\"");
        assertThat(explain().getIdentity()).isEqualTo(one.getIdentity());
    }

    @Test
    void aRareErrorDoesNotExplainManyFailures() {
        facts.add(seen(FIRST, Kind.ERROR, 4, "KeyError"));
        assertThat(explain().getConfidence()).isEqualTo("medium");
        assertThat(explain().getReasoning().getDoubtsList())
                .containsExactly("its message is far rarer than the failures");
    }

    @Test
    void aDeployIsATriggerForAsLongAsItsFaultCouldHaveGoneUnseen() {
        deploy(3);
        assertThat(explain().getConfidence()).isEqualTo("medium");
        earliest = ONSET - 3 * MINUTE;
        assertThat(explain().getConfidence()).isEqualTo("high");
        assertThat(explain().getSubject()).isEqualTo("puma on h1");
    }

    @Test
    void aStoreThatRejectsANewReleaseIsNotAtFault() {
        facts.add(seen(FIRST, Kind.ERROR, 100, "no such column").pointingAt(DATABASE));
        assertThat(explain().getSubject()).isEqualTo("PostgreSQL at 192.0.2.5:5432");
        deploy(0);
        assertThat(explain().getDescription()).isEqualTo("puma on h1 is failing: \"no such column\"; 2.0 was deployed");
    }

    @Test
    void anOutsideServerIsNamedByALookupOrBetterByItsCaller() {
        facts.add(seen(FIRST, Kind.WAITS, 5, "").pointingAt(DATABASE));
        facts.add(seen(DATABASE, Kind.NAMED, 1, "vm5.cloud.test"));
        assertThat(explain().getSubject()).isEqualTo("PostgreSQL at vm5.cloud.test:5432");
        facts.add(seen(FIRST, Kind.TIMEOUT, 1, "timed out").pointingAt(Entity.endpoint("h1", "db.test", 5432)));
        assertThat(explain().getSubject()).isEqualTo("PostgreSQL at db.test:5432");
    }

    @Test
    void theReasoningGivesThePathTheRunnerUpAndWhatWasNotSeen() {
        facts.add(seen(FIRST, Kind.WAITS, 5, "").pointingAt(DATABASE));
        facts.add(seen(FIRST, Kind.ERROR, 100, "Worker failed"));
        facts.add(seen(FIRST, Kind.LOGS, 1, ""));
        CauseSuspect.Reasoning reasoning = explain().getReasoning();
        assertThat(reasoning.getStepsList())
                .map(step -> step.getRule() + " " + step.getTo())
                .containsExactly(
                        "dependency puma on h1",
                        "abnormal-call PostgreSQL at 192.0.2.5:5432",
                        "reason PostgreSQL at 192.0.2.5:5432");
        assertThat(reasoning.getRunnerUp()).isEqualTo("puma on h1 is failing");
        assertThat(reasoning.getLostBecause()).isEqualTo("it is on the trail, so it may be an effect");
        assertThat(reasoning.getUnseenList())
                .contains(
                        "PostgreSQL at 192.0.2.5:5432 has no daemon on its host",
                        "no log line of puma on h2 has been read")
                .noneMatch(text -> text.contains("puma on h1"));
    }

    @Test
    void aClauseIsWholeOrAbsent() {
        String text = "puma says \"a; b\"; it was reloaded";
        assertThat(Phrases.shorten(text, 40)).isEqualTo(text);
        assertThat(Phrases.shorten(text, 25)).isEqualTo("puma says \"a; b\"");
    }

    @Test
    void aServerIsFoundByItsAliasOrItsProtocol() {
        Entity directory = Entity.instance("h3", "authd");
        facts.add(Entity.endpoint("", "10.0.0.3", 0), Edge.Kind.RESOLVES_TO, Entity.host("h3"), NOW);
        facts.add(directory, Edge.Kind.LISTENS_ON, Entity.endpoint("h3", "0.0.0.0", 389), NOW);
        facts.add(FIRST, Edge.Kind.CALLS, Entity.endpoint("h1", "10.0.0.3", 389), NOW);
        Topology topology = new Topology(facts);

        assertThat(topology.resolve(Entity.endpoint("", "users.internal", 389))).containsExactly(directory);
        assertThat(topology.resolve(FIRST, Entity.product("h1", Product.LDAP))).containsExactly(directory);

        facts.add(seen(FIRST, Kind.REFUSED, 100, "refused").pointingAt(Entity.endpoint("h1", "typo.internal", 389)));
        assertThat(explain().getSubject()).isEqualTo("typo.internal:389");
    }

    @Test
    void anAliasIsFoundFromTheServersSideIfNoSampleCaughtAShortCall() {
        Entity keyring = Entity.instance("h3", "keyring");
        Entity alias = Entity.endpoint("h1", "certs.internal", 8090);
        facts.add(Entity.endpoint("", "10.0.0.1", 0), Edge.Kind.RESOLVES_TO, Entity.host("h1"), NOW);
        facts.add(keyring, Edge.Kind.LISTENS_ON, Entity.endpoint("h3", "0.0.0.0", 8090), NOW);
        assertThat(new Topology(facts).resolve(alias)).doesNotContain(keyring);

        SocketSource sockets = new SocketSource("h3");
        sockets.add(SocketSample.newBuilder()
                .setAtMillis(NOW)
                .addInstances(SocketSample.Instance.newBuilder()
                        .setName("keyring")
                        .addListeners(SocketSample.Listener.newBuilder()
                                .setAddress("0.0.0.0")
                                .setPort(8090)
                                .setMainClient("10.0.0.1")))
                .build());
        sockets.observe(new Inquiry(ONSET, NOW), facts);
        assertThat(new Topology(facts).resolve(alias)).containsExactly(keyring);
        assertThat(new Topology(facts).resolve(Entity.endpoint("h2", "certs.internal", 8090)))
                .doesNotContain(keyring);
    }

    @Test
    void heavyLossExplainsAWaitBeforeItsAlertDoes() {
        facts.add(seen(FIRST, Kind.WAITS, 5, "").pointingAt(Entity.endpoint("h1", "h2", 5432)));
        LinkLossSource links = new LinkLossSource("h1");
        for (int lost : List.of(1, 7)) {
            links.add(ProbeWindow.newBuilder()
                    .setTo("h2")
                    .setStartNanos(ONSET * 1_000_000)
                    .setEndNanos(NOW * 1_000_000)
                    .setSent(20)
                    .setLost(lost)
                    .build());
            links.observe(new Inquiry(ONSET, NOW), facts);
            assertThat(explain().getMechanism()).isEqualTo(lost == 1 ? "no_answer" : "bad_link");
        }
    }
}
