package io.gossamer.diagnosis.cause;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.Timestamps;
import io.gossamer.diagnosis.LocatedCauses;
import io.gossamer.diagnosis.source.ChangeSource;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.Change;
import io.gossamer.topology.Edge;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import io.gossamer.topology.ServiceId;
import io.gossamer.topology.Topology;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Every clause is about its own component and its own outage. A site has failed for 40 s. */
@NullMarked
class ClausesTest {
    private static final long ONSET = 86_400_000;
    private static final long NOW = ONSET + 40_000;
    private static final long MINUTE = 60_000;
    private static final Entity SITE = Entity.service("shop");
    private static final Entity APP = Entity.instance("h1", "puma");
    private static final Entity DB = Entity.instance("h2", "PostgreSQL");
    private static final Entity DB_ADDRESS = Entity.endpoint("h1", "h2", 5432);
    private static final Entity POD = Entity.instance("h1", "shop/app");
    private static final Entity REDIS_POD = Entity.instance("h1", "shop/redis");

    private final Facts facts = new Facts();

    private static Observation seen(Entity entity, Kind kind, String quotation) {
        return Observation.of(entity, kind, ONSET, NOW).measuring(9, 0).quoting(quotation);
    }

    private void serve(Entity... programs) {
        Stream.of(programs).forEach(program -> facts.add(program, Edge.Kind.INSTANCE_OF, SITE, NOW));
        for (String host : List.of("h1", "h2", "h3")) {
            facts.add(Entity.endpoint("", host, 0), Edge.Kind.RESOLVES_TO, Entity.host(host), NOW);
            facts.add(seen(Entity.host(host), Kind.SAMPLED, ""));
        }
        facts.add(DB, Edge.Kind.LISTENS_ON, Entity.endpoint("h2", "0.0.0.0", 5432), NOW);
        facts.add(seen(SITE, Kind.FAILING, "GET / with status 500"));
    }

    private void serveFromPods() {
        serve(POD);
        facts.add(POD, Edge.Kind.CALLS, REDIS_POD, NOW);
        facts.add(REDIS_POD, Edge.Kind.LISTENS_ON, Entity.endpoint("h1", "redis.shop", 6379), NOW);
    }

    private void change(String host, String program, long atMillis, String summary) {
        new ChangeSource(List.of(Change.newBuilder()
                        .setKind("config")
                        .setHost(host)
                        .setProgram(program)
                        .setAt(Timestamps.fromMillis(atMillis))
                        .setSummary(summary)
                        .build()))
                .observe(Inquiry.EVER, facts);
    }

    private CauseSuspect explain(Observation... observations) {
        Stream.of(observations).forEach(facts::add);
        Complaint complaint = new Complaint("symptom", ServiceId.of("shop"), SITE, ONSET, "errors", 1, "");
        return LocatedCauses.explain(new Topology(facts), new Inquiry(ONSET, NOW), List.of(complaint), Explanation.NONE)
                .causes()
                .get(0)
                .suspect();
    }

    @Test
    void aPortOnWhichAServerNeverListenedIsItsCallersMistake() {
        serveFromPods();
        change("h1", POD.name(), ONSET - 5_000, "shop/app began rolling out revision 2");

        assertThat(explain(seen(POD, Kind.REFUSED, "refused").pointingAt(Entity.endpoint("h1", "redis", 6380)))
                        .getDescription())
                .isEqualTo(
                        "shop/app on h1 calls an address where nothing answers: \"refused\"; shop/app began rolling out revision 2");
    }

    @Test
    void aCallersReasonIsQuotedWhateverItsLevel() {
        serve(APP);

        assertThat(explain(seen(APP, Kind.WARNING, "the index answered 400: unknown field"))
                        .toString())
                .contains("unknown field")
                .doesNotContain("no log");
    }

    @Test
    void theErrorOfARepairedOutageIsNotQuoted() {
        serve(APP);
        Observation repaired = Observation.of(APP, Kind.LIMIT, ONSET - 50_000, ONSET - 20_000)
                .measuring(90, 0)
                .quoting("too many connections");

        assertThat(explain(
                                repaired,
                                Observation.of(APP, Kind.ERROR, ONSET, ONSET).quoting("KeyError: 'id'"),
                                Observation.of(APP, Kind.STOPPED, ONSET, NOW))
                        .toString())
                .contains("KeyError")
                .doesNotContain("too many");
    }

    @Test
    void aProgramWithItsOwnLogIsNotQuotedWithAnothersError() {
        Entity sidekiq = Entity.instance("h1", "sidekiq");
        serve(sidekiq);
        facts.add(Entity.instance("h1", "python3"), Edge.Kind.RUNS_ON, Entity.host("h1"), NOW);

        assertThat(explain(
                                seen(sidekiq, Kind.LOGS, ""),
                                seen(Entity.instance("h1", "mailer"), Kind.ERROR, "KeyError: 'id'"))
                        .toString())
                .doesNotContain("KeyError");
        assertThat(explain(seen(sidekiq, Kind.ERROR, "NoMethodError: undefined method 'total'"))
                        .toString())
                .contains("NoMethodError")
                .doesNotContain("KeyError");
    }

    @Test
    void aHostsPackageIsNoChangeOfAPod() {
        serveFromPods();
        change("h1", "Redis", ONSET - 5 * MINUTE, "Package redis-server 7.0 was installed on h1");

        CauseSuspect cause = explain(seen(POD, Kind.ERROR, "NOAUTH Authentication required")
                .pointingAt(Entity.endpoint("h1", "redis", 6379)));

        assertThat(cause.getSubject()).isEqualTo("shop/redis on h1");
        assertThat(cause.toString()).doesNotContain("Package");
    }

    @Test
    void anOlderReloadOfAStoreIsNoEvidence() {
        serve(APP);
        facts.add(APP, Edge.Kind.CALLS, DB_ADDRESS, NOW);
        facts.add(Observation.of(DB, Kind.CHANGED, ONSET - 3 * MINUTE, ONSET - 3 * MINUTE)
                .measuring(2, 0)
                .quoting("PostgreSQL was reloaded"));

        CauseSuspect full = explain(seen(DB, Kind.LIMIT, "too many clients"));

        assertThat(full.getDescription()).isEqualTo("PostgreSQL on h2 is at a limit: \"too many clients\"");
        assertThat(full.getEvidenceList())
                .map(CauseSuspect.Evidence::getText)
                .noneMatch(text -> text.contains("reloaded"));
        assertThat(full.getChangesList()).isEmpty();
    }

    @Test
    void whatAServerSaysAtItsRepairIsNotWhatItSaidBeforeItsStop() {
        serve(APP);
        facts.add(APP, Edge.Kind.CALLS, DB_ADDRESS, NOW);
        facts.add(Observation.of(DB, Kind.STOPPED, ONSET - 2_000, NOW));
        facts.add(Observation.of(DB, Kind.ERROR, ONSET - 1_000, ONSET).quoting("terminating connection"));
        facts.add(Observation.of(DB, Kind.ERROR, NOW, NOW).quoting("the database system is starting up"));

        assertThat(explain(seen(APP, Kind.REFUSED, "").pointingAt(DB_ADDRESS)).toString())
                .contains("PostgreSQL on h2 has stopped", "terminating connection")
                .doesNotContain("starting up");
    }

    @Test
    void aServersOwnTimeoutIsNoSaturation() {
        serve(APP);
        facts.add(seen(APP, Kind.WAITS, "").pointingAt(DB_ADDRESS));

        assertThat(explain(seen(DB, Kind.TIMEOUT, "statement timeout")).getDescription())
                .isEqualTo("PostgreSQL on h2 does not answer in time");
    }

    @Test
    void aLocksHolderIsNamedByItsPort() {
        serve(APP);
        Observation lock = Observation.of(DB, Kind.LOCKED, ONSET - 5_000, NOW)
                .quoting("idle in transaction")
                .pointingAt(Entity.endpoint("h2", "h3", 51_002));
        assertThat(explain(seen(APP, Kind.WAITS, "").pointingAt(DB_ADDRESS), lock)
                        .getDescription())
                .endsWith("in time; a client on h3 likely holds the lock");

        Stream.of("backup", "psql")
                .forEach(program ->
                        facts.add(Observation.of(Entity.instance("h3", program), Kind.CONNECTS_FROM, NOW, NOW)
                                .measuring(program.equals("psql") ? 51_002 : 51_000, 0)
                                .pointingAt(DB_ADDRESS)));
        assertThat(explain().getDescription()).contains("; psql on h3 likely holds the lock");

        facts.add(Observation.of(Entity.instance("h3", "migrate"), Kind.CONNECTS_FROM, NOW, NOW)
                .measuring(51_002, 0)
                .pointingAt(DB_ADDRESS));
        assertThat(explain().getDescription()).contains("; migrate or psql on h3 likely holds the lock");
    }

    @Test
    void theOldestTransactionFromAboutTheOnsetMayHoldTheLock() {
        serve(APP);
        Map.of("reports", ONSET - 3_600_000, "backup", ONSET - 5_000, "cron", ONSET + 30_000)
                .forEach((program, began) ->
                        facts.add(Observation.of(Entity.instance("h3", program), Kind.IN_TRANSACTION, began, NOW)
                                .pointingAt(DB_ADDRESS)));

        assertThat(explain(seen(APP, Kind.WAITS, "").pointingAt(DB_ADDRESS)).getDescription())
                .endsWith("; backup on h3 has a transaction open, and may hold a lock");
    }

    @Test
    void aProgramAndItsServiceAreListedOnce() {
        CauseSuspect.Builder suspect = CauseSuspect.newBuilder()
                .setDescription("PostgreSQL on h3 has stopped")
                .addAllAffectedSubjects(List.of("Traefik", "keycloak", "traefik"));

        assertThat(Phrases.summarise(suspect).getSummary()).endsWith("; affects Traefik and keycloak.");
    }

    @Test
    void aHeadlineKeepsItsReasonAndItsWords() {
        String cause =
                "90% of requests to shop fail: Redis on h1 is failing: \"Failed opening the temp RDB file temp-1234.rdb"
                        + " (in server root dir /var/lib/redis) for saving: Permission denied\"; it was reloaded";

        assertThat(Phrases.shorten(cause, 140))
                .hasSizeLessThanOrEqualTo(140)
                .contains("is failing: \"Failed opening the temp RDB ")
                .endsWith("for saving: Permission denied\"");
        assertThat(Phrases.shorten(
                        "shop/db has no ready endpoint: " + "failed to pull \"db:10\": ".repeat(4)
                                + "connection refused",
                        90))
                .startsWith("shop/db has no ready endpoint: failed to pull")
                .endsWith("connection refused");
        assertThat(Phrases.shorten("MariaDB on h1 does not answer in time, as behind a lock", 50))
                .isEqualTo("MariaDB on h1 does not answer in time");
    }
}
