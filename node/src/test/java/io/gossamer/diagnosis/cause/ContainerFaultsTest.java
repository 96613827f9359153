package io.gossamer.diagnosis.cause;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.diagnosis.LocatedCauses;
import io.gossamer.topology.Edge;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import io.gossamer.topology.ServiceId;
import io.gossamer.topology.Topology;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** nginx, an application and a database in one project, whose site has failed for 40 s. */
@NullMarked
class ContainerFaultsTest {
    private static final long ONSET = 86_400_000;
    private static final long NOW = ONSET + 40_000;
    private static final Entity SITE = Entity.service("shop/web");
    private static final Entity WEB = Entity.instance("n1", "shop/web (nginx)");
    private static final Entity APP = Entity.instance("n1", "shop/app");
    private static final Entity DB = Entity.instance("n1", "shop/db (MariaDB)");
    private static final Entity ADDRESS = Entity.endpoint("n1", "172.18.0.3", 9000);

    private final Facts facts = new Facts();

    private static Observation seen(Entity entity, Kind kind, String quotation) {
        return Observation.of(entity, kind, ONSET, NOW)
                .measuring(kind == Kind.CLOSED ? 1 : 9, 0)
                .quoting(quotation);
    }

    private String causeOf(Observation... observations) {
        facts.add(WEB, Edge.Kind.INSTANCE_OF, SITE, NOW);
        facts.add(WEB, Edge.Kind.CALLS, APP, NOW);
        facts.add(APP, Edge.Kind.CALLS, DB, NOW);
        facts.add(APP, Edge.Kind.LISTENS_ON, ADDRESS, NOW);
        facts.add(ADDRESS, Edge.Kind.RESOLVES_TO, Entity.host("n1"), NOW);
        facts.add(DB, Edge.Kind.LISTENS_ON, Entity.endpoint("n1", "db.shop", 0), NOW);
        facts.add(seen(Entity.host("n1"), Kind.SAMPLED, ""));
        facts.add(seen(SITE, Kind.FAILING, "GET / with status 502"));
        Stream.of(observations).forEach(facts::add);
        Complaint complaint = new Complaint("symptom", ServiceId.of("shop/web"), SITE, ONSET, "errors", 1, "");
        return LocatedCauses.explain(new Topology(facts), new Inquiry(ONSET, NOW), List.of(complaint), Explanation.NONE)
                .causes()
                .stream()
                .filter(Cause::isConfident)
                .map(cause -> cause.suspect().getDescription())
                .findFirst()
                .orElse("unclear");
    }

    @Test
    void aProxyKeepsTheAddressOfAReplacedContainer() {
        assertThat(causeOf(
                        seen(WEB, Kind.REFUSED, "connect() failed").pointingAt(ADDRESS),
                        seen(APP, Kind.CLOSED, "").pointingAt(ADDRESS),
                        seen(APP, Kind.MOVED, "172.18.0.5").pointingAt(ADDRESS)))
                .isEqualTo(
                        "shop/web (nginx) on n1 calls an address where nothing answers: shop/app has left 172.18.0.3:9000 for 172.18.0.5");
    }

    @Test
    void aServerOnLoopbackIsNoBlockedPath() {
        assertThat(causeOf(
                        seen(WEB, Kind.REFUSED, "connect() failed").pointingAt(ADDRESS), seen(APP, Kind.LOOPBACK, "")))
                .startsWith("shop/app on n1 listens only on localhost");
    }

    @Test
    void aNameThatDoesNotResolveIsItsWorkloadsFaultUnlessTheCallerHasChanged() {
        assertThat(causeOf(seen(APP, Kind.UNRESOLVED, "no such host").pointingAt(Entity.endpoint("n1", "db", 0))))
                .isEqualTo("name lookups fail at shop/db (MariaDB) on n1: shop/app on n1 logs \"no such host\"");
        assertThat(causeOf(seen(APP, Kind.CHANGED, "it was recreated")))
                .isEqualTo("name lookups fail at shop/app on n1: \"no such host\"; it was recreated");
    }

    @Test
    void aCallerThatServesDnsIsNotItsOwnResolver() {
        facts.add(APP, Edge.Kind.LISTENS_ON, Entity.endpoint("n1", "172.18.0.3", 53), NOW);
        assertThat(causeOf(
                        seen(APP, Kind.UNRESOLVED, "no such host").pointingAt(Entity.endpoint("n1", "db", 0)),
                        seen(APP, Kind.CHANGED, "it was recreated")))
                .isEqualTo("name lookups fail at shop/app on n1: \"no such host\"; it was recreated");
    }

    @Test
    void aCrashWithoutItsDatabaseIsAnEffect() {
        assertThat(causeOf(seen(APP, Kind.CRASHED, "shop/app crashed"), seen(APP, Kind.KILLED, "its probe failed")))
                .isEqualTo("shop/app crashed");
        assertThat(causeOf(seen(DB, Kind.HALTED, "shop/db is paused"))).isEqualTo("shop/db is paused");
    }

    @Test
    void aWaitOnAPooledConnectionIsSeenAtTheDatabase() {
        assertThat(causeOf(seen(APP, Kind.OWES, ""), seen(DB, Kind.OWES, "")))
                .startsWith("shop/db (MariaDB) on n1 does not answer in time");
    }

    @Test
    void neitherAHostsLogNorAnotherProjectExplainsAContainer() {
        Entity other = Entity.instance("n1", "tools/busybox");
        facts.add(other, Edge.Kind.LISTENS_ON, Entity.endpoint("n1", "172.19.0.2", 80), NOW);

        assertThat(causeOf(seen(Entity.instance("n1", "cron"), Kind.ERROR, "it failed"), seen(other, Kind.STOPPED, "")))
                .isEqualTo("unclear");
    }

    @Test
    void aReplicaThatLeftAnotherNodeIsNoCause() {
        Entity former = Entity.instance("n2", APP.name());
        facts.add(WEB, Edge.Kind.CALLS, former, NOW);

        assertThat(causeOf(seen(former, Kind.STOPPED, ""), seen(APP, Kind.ERROR, "bad template")))
                .isEqualTo("shop/app on n1 is failing: \"bad template\"");
    }
}
