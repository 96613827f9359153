package io.gossamer.diagnosis.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.diagnosis.ShopFacts;
import io.gossamer.diagnosis.checks.Situation;
import io.gossamer.diagnosis.locate.Locate;
import io.gossamer.diagnosis.locate.Located;
import io.gossamer.diagnosis.locate.Reason;
import io.gossamer.diagnosis.locate.Trouble;
import io.gossamer.diagnosis.snapshot.Neighbours;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.topology.Edge;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import io.gossamer.topology.Topology;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The trail is followed, and its findings are listed. */
class PageTest extends ShopFacts {
    private Entity victim = PROXY;

    private Located locate() {
        Facts received = received();
        return Locate.in(
                Situation.of(new Neighbours(new Topology(received), victim), new Inquiry(ONSET, NOW)),
                new Trouble(Trouble.Kind.ERRORS, ONSET));
    }

    private String culprit() {
        return locate().reason()
                .filter(Reason::convinces)
                .orElseThrow()
                .culprit()
                .getName();
    }

    private CauseSuspect.Page page() {
        return Page.of(locate(), List.of(), List.of()).build();
    }

    @Test
    void aPortThatAHealthyBrokerClosesIsNoPartOfABadRelease() {
        failing(PROXY, SHOP, "500", "");
        healthy(SHOP, DATABASE, "postgresql");
        healthy(SHOP, BROKER, "amqp");
        changed(SHOP, 4, "shop 2.0 was deployed");
        facts.add(logs(SHOP, "KeyError: 'price'"));
        facts.add(Observation.of(BROKER, Kind.CLOSED, ONSET + 1, NOW)
                .pointingAt(Entity.endpoint("db1", "0.0.0.0", 33_595)));

        assertThat(culprit()).isEqualTo("shop");
        assertThat(page().getLinesList())
                .containsExactly(
                        "09:59:56 UTC: shop 2.0 was deployed",
                        "shop on web1 logged 50 times from 10:00:00 UTC: \"KeyError: 'price'\"",
                        "nginx on web1 → shop on web1: 50 of 60 calls failed, usually none: 500");
        assertThat(page().getAsUsual()).isEqualTo("PostgreSQL on db1");
    }

    @Test
    void anErrorInsideTlsIsFoundByTheCallersLog() {
        failing(PROXY, SHOP, "502", "");
        healthy(SHOP, DATABASE, "tls");
        healthy(SHOP, PROVIDER, "tls");
        facts.add(
                logs(SHOP, "503 Server Error for url: https://pay.example.com").pointingAt(PROVIDER));

        assertThat(culprit()).isEqualTo("pay.example.com:443");
        assertThat(page().getLines(0)).contains("503 Server Error");
        assertThat(page().getAsUsual()).isEqualTo("PostgreSQL on db1 (speed only)");
    }

    @Test
    void aServerThatRejectsAChangedCallerIsNotAtFault() {
        failing(PROXY, SHOP, "500", "");
        failing(SHOP, DATABASE, "42703", "column gift_wrap does not exist");
        assertThat(culprit()).isEqualTo("PostgreSQL");

        changed(SHOP, 4, "shop 2.0 was deployed");
        assertThat(culprit()).isEqualTo("shop");
        assertThat(page().getLinesList().subList(0, 2))
                .anyMatch(line -> line.endsWith("shop 2.0 was deployed"))
                .anyMatch(line -> line.contains("\"column gift_wrap does not exist\""));
    }

    @Test
    void slownessLeadsToWhereTheTimeGoesAndNotToAnOldChange() {
        calls(PROXY, SHOP, counts("http", 60, 900, 54));
        calls(SHOP, DATABASE, counts("tls", 60, 2, 51));
        changed(PROXY, 47 * 60, "Package nginx was installed");

        assertThat(culprit()).isEqualTo("PostgreSQL");
        assertThat(page().getLines(0))
                .isEqualTo("shop on web1 → PostgreSQL on db1: calls waited 1.7 s in each second, usually 4 ms");
        assertThat(page().getLinesList()).noneMatch(line -> line.contains("Package"));
    }

    @Test
    void aBrokersLinesAboutItsClientsComeAfterTheStoreThatHoldsItUp() {
        facts.add(BROKER, Edge.Kind.CALLS, DATABASE, NOW);
        failing(PROXY, SHOP, "504", "");
        calls(SHOP, BROKER, counts("amqp", 20, 5_000, 100));
        failing(BROKER, DATABASE, "25006", "cannot execute INSERT in a read-only transaction");
        facts.add(logs(BROKER, "client unexpectedly closed TCP connection"));

        assertThat(culprit()).isEqualTo("PostgreSQL");
        assertThat(page().getLines(0)).contains("read-only transaction");
    }

    @Test
    void aWorkerThatHasEndedIsListedAndAServerThatHasOnlyStartedIsNot() {
        failing(PROXY, SHOP, "500", "");
        healthy(SHOP, BROKER, "amqp");
        facts.add(Observation.of(BROKER, Kind.STARTED, ONSET - 5_000, ONSET - 5_000));
        facts.add(Observation.of(Entity.instance("db1", "worker"), Kind.STOPPED, ONSET - 9_000, NOW));

        assertThat(page().getLinesList())
                .contains("worker on db1 has not been seen running since 09:59:51 UTC")
                .noneMatch(line -> line.contains("RabbitMQ"));
    }

    @Test
    void theLinesAboutAWrongGuessDoNotHideTheTrail() {
        failing(PROXY, SHOP, "500", "");
        failing(SHOP, DATABASE, "53300", "too many connections");
        IntStream.range(0, 40).forEach(index -> facts.add(logs(BROKER, "noise " + "x".repeat(index * 7))));
        Located located = locate();

        List<String> lines = Page.of(
                        located, List.of(located.situation().neighbours().component(BROKER)), List.of())
                .getLinesList();
        assertThat(lines.subList(0, 2)).anyMatch(line -> line.contains("too many connections"));
        assertThat(lines).hasSizeLessThanOrEqualTo(16);
        assertThat(String.join("", lines)).hasSizeLessThan(4_000);
    }

    @Test
    void theApplicationOfAnotherSiteThatBeganToFailEarlierIsNotOnThePage() {
        Entity api = Entity.instance("web1", "api");
        facts.add(api, Edge.Kind.LISTENS_ON, Entity.endpoint("web1", "0.0.0.0", 9000), NOW);
        facts.add(PROXY, Edge.Kind.CALLS, api, NOW);
        for (Entity application : List.of(api, SHOP)) {
            Entity site = Entity.service(application.name() + ".example.com");
            long began = application.equals(api) ? ONSET - 14_000 : ONSET;
            facts.add(PROXY, Edge.Kind.INSTANCE_OF, site, NOW);
            facts.add(Observation.of(site, Kind.FAILING, began, NOW)
                    .measuring(50, 0)
                    .quoting("status 500"));
            facts.add(Observation.of(PROXY, Kind.BAD_STATUS, began + 2_000, NOW)
                    .measuring(50, 0)
                    .pointingAt(application));
            failing(PROXY, application, "500", "");
            facts.add(logs(application, "KeyError: 'price'"));
        }

        for (String name : List.of("shop", "api")) {
            victim = Entity.service(name + ".example.com");
            assertThat(culprit()).isEqualTo(name);
            assertThat(page().getComponentsList()).containsExactlyInAnyOrder("nginx on web1", name + " on web1");
        }
    }

    @Test
    void theCallsOfAnotherProjectAreNotOnThePage() {
        victim = Entity.instance("web1", "one/web");
        Entity api = Entity.instance("web1", "one/api");
        facts.add(victim, Edge.Kind.CALLS, api, NOW);
        failing(victim, api, "500", "");
        failing(Entity.dependency("clients outside the mesh"), Entity.instance("web1", "two/web"), "404", "");

        assertThat(page().getComponentsList()).containsExactly("one/web on web1", "one/api on web1");
    }
}
