package io.gossamer.diagnosis;

import io.gossamer.proto.CallCounts;
import io.gossamer.proto.CallFailures;
import io.gossamer.topology.CallTotals;
import io.gossamer.topology.Edge;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import io.gossamer.topology.PairCalls;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/** What is measured of a shop behind a proxy, with a database, a broker and a provider. */
public abstract class ShopFacts {
    protected static final long ONSET = 36_000_000;
    protected static final long NOW = ONSET + 30_000;

    protected static final Entity PROXY = Entity.instance("web1", "nginx");
    protected static final Entity SHOP = Entity.instance("web1", "shop");
    protected static final Entity DATABASE = Entity.instance("db1", "PostgreSQL");
    protected static final Entity BROKER = Entity.instance("db1", "RabbitMQ");
    protected static final Entity PROVIDER = Entity.endpoint("web1", "pay.example.com", 443);

    protected final Facts facts = new Facts();

    @BeforeEach
    protected void theSystem() {
        int port = 8000;
        for (Entity program : List.of(PROXY, SHOP, DATABASE, BROKER)) {
            facts.add(program, Edge.Kind.LISTENS_ON, Entity.endpoint(program.node(), "0.0.0.0", port++), NOW);
        }
        Stream.of("web1", "db1").forEach(node -> facts.add(Observation.of(Entity.host(node), Kind.SAMPLED, 0, NOW)));
        facts.add(PROXY, Edge.Kind.CALLS, SHOP, NOW);
        List.of(DATABASE, BROKER, PROVIDER).forEach(callee -> facts.add(SHOP, Edge.Kind.CALLS, callee, NOW));
    }

    protected static CallTotals counts(String protocol, int succeeded, int millis, double waitedSeconds) {
        CallTotals totals = new CallTotals();
        totals.numbers().setProtocol(protocol);
        totals.addSuccesses("", succeeded);
        totals.latency().add(1_000L * millis, succeeded);
        totals.addWaited(Math.round(1e6 * waitedSeconds));
        return totals;
    }

    protected void calls(Entity caller, Entity callee, CallTotals now) {
        CallCounts usual = counts(now.numbers().getProtocol(), 600, 2, 1.2).build();
        facts.add(new PairCalls(caller, callee, now.build(), 30, usual, 300, false));
    }

    protected void healthy(Entity caller, Entity callee, String protocol) {
        calls(caller, callee, counts(protocol, 60, 2, 0.12));
    }

    protected void failing(Entity caller, Entity callee, String code, String text) {
        CallTotals now = counts("http", 10, 2, 0.12);
        now.addFailures(CallFailures.Kind.ERROR, code, text, "", 50);
        calls(caller, callee, now);
    }

    protected Observation logs(Entity author, String message) {
        return Observation.of(author, Kind.ERROR, ONSET, NOW).measuring(50, 0).quoting(message);
    }

    protected void changed(Entity program, int secondsBefore, String summary) {
        long at = ONSET - 1_000L * secondsBefore;
        facts.add(Observation.of(program, Kind.CHANGED, at, at).quoting(summary));
    }

    /** As another node gets them. */
    protected Facts received() {
        Facts received = new Facts();
        received.addAll(facts.toPart(NOW), NOW);
        return received;
    }
}
