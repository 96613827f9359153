package io.gossamer.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.diagnosis.cause.Complaint;
import io.gossamer.diagnosis.cause.Explanation;
import io.gossamer.diagnosis.cause.Reach;
import io.gossamer.topology.Edge;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.ServiceId;
import io.gossamer.topology.Topology;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Several sites on one host. */
class SharedServerTest {
    private static final long NOW = 100_000;

    private final Facts facts = new Facts();

    private Complaint site(String name, String server, int status, long onsetMillis) {
        Entity site = Entity.service(name);
        facts.add(Entity.instance("n1", server), Edge.Kind.INSTANCE_OF, site, NOW);
        facts.add(Observation.of(site, Observation.Kind.FAILING, onsetMillis, NOW)
                .measuring(50, 0)
                .quoting("status " + status));
        return new Complaint(name, ServiceId.of(name), site, onsetMillis, "errors", 1, "");
    }

    private void failingBackEnd(String name, int port, Entity caller) {
        Entity program = Entity.instance("n1", name);
        Entity endpoint = Entity.endpoint("n1", "127.0.0.1", port);
        facts.add(program, Edge.Kind.LISTENS_ON, endpoint, NOW);
        facts.add(caller, Edge.Kind.CALLS, endpoint, NOW);
        facts.add(Observation.of(program, Observation.Kind.ERROR, 0, NOW)
                .measuring(port, 0)
                .quoting("Fatal"));
    }

    private Explanation rank(Complaint... complaints) {
        return LocatedCauses.explain(new Topology(facts), new Inquiry(0, NOW), List.of(complaints), Explanation.NONE);
    }

    private static Stream<String> causesOf(String site, Explanation found) {
        return found.causes().stream()
                .filter(cause -> cause.share(site) > 0)
                .map(cause -> cause.suspect().getDescription());
    }

    @Test
    void eachSiteHasItsOwnFailures() {
        Explanation found = rank(
                site("blog", "nginx", 503, 0), site("wiki", "nginx", 503, 5_000), site("pay", "nginx", 500, 80_000));
        assertThat(causesOf("pay", found)).singleElement().asString().contains("status 500");
    }

    @Test
    void eachSiteIsExplainedByTheUpstreamThatItLogs() {
        failingBackEnd("ghost", 2368, Entity.service("blog"));
        failingBackEnd("till", 8000, Entity.service("pay"));
        Explanation found = rank(site("blog", "nginx", 500, 0), site("pay", "nginx", 500, 0));
        assertThat(causesOf("blog", found)).containsExactly("ghost on n1 is failing: \"Fatal\"");
        assertThat(causesOf("pay", found)).containsExactly("till on n1 is failing: \"Fatal\"");
    }

    @Test
    void aSiteIsNotConnectedThroughTheUpstreamOfItsNeighbour() {
        failingBackEnd("ghost", 2368, Entity.service("blog"));
        failingBackEnd("till", 8000, Entity.service("pay"));
        Complaint blog = site("blog", "nginx", 500, 0);
        site("pay", "nginx", 500, 0);
        facts.add(Entity.instance("n1", "HAProxy"), Edge.Kind.CALLS, Entity.instance("n1", "till"), NOW);
        Complaint api = site("api", "HAProxy", 500, 0);

        Topology topology = new Topology(facts);
        assertThat(Reach.of(blog.entity(), topology).likely())
                .doesNotContainAnyElementsOf(Reach.of(api.entity(), topology).likely());
    }

    @Test
    void aStoreThatFreezesMinutesLaterDoesNotExplainASite() {
        Entity redis = Entity.instance("n1", "Redis");
        failingBackEnd("ghost", 2368, Entity.service("blog"));
        facts.add(Entity.instance("n1", "ghost"), Edge.Kind.CALLS, redis, NOW);
        facts.add(Observation.of(redis, Observation.Kind.FROZEN, 170_000, NOW + 170_000));

        assertThat(causesOf("blog", rank(site("blog", "nginx", 500, 0))))
                .containsExactly("ghost on n1 is failing: \"Fatal\"");
    }

    @Test
    void aLoadBalancerIsNotGuessedToCallPhp() {
        failingBackEnd("orders", 8000, Entity.host("n1"));
        failingBackEnd("php-fpm8.2", 9000, Entity.host("n1"));
        assertThat(causesOf("api", rank(site("api", "HAProxy", 500, 0))))
                .containsExactly("orders on n1 is failing: \"Fatal\"");
    }

    @Test
    void aStoppedApplicationExplainsOnlyTheSiteThatFailedWithIt() {
        for (int port : List.of(8000, 8001)) {
            Entity endpoint = Entity.endpoint("n1", "127.0.0.1", port);
            facts.add(Entity.instance("n1", "app" + port), Edge.Kind.LISTENS_ON, endpoint, NOW);
            facts.add(Entity.instance("n1", "nginx"), Edge.Kind.CALLS, endpoint, NOW);
        }
        facts.add(Observation.of(Entity.instance("n1", "app8000"), Observation.Kind.STOPPED, 40_000, NOW));
        Explanation found = rank(
                site("blog", "nginx", 500, 0), site("wiki", "nginx", 502, 45_000), site("pay", "nginx", 500, 80_000));
        assertThat(causesOf("wiki", found)).containsExactly("app8000 on n1 has stopped");
        assertThat(Stream.concat(causesOf("blog", found), causesOf("pay", found)))
                .hasSize(2)
                .allMatch(cause -> cause.contains("status 500"));
    }
}
