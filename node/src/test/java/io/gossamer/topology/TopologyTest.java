package io.gossamer.topology;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TopologyTest {
    private final Facts facts = new Facts();

    @Test
    void stagingAndProductionHaveTheirOwnInstances() {
        for (String environment : List.of("production", "staging")) {
            Entity service = Entity.service(new ServiceId("cart", environment, ""));
            facts.add(Observation.of(service, Observation.Kind.TRACED, 0, 0));
            facts.add(service, Edge.Kind.RUNS_ON, Entity.host(environment + "-1"), 0);
            facts.add(Entity.instance(environment + "-1", "java"), Edge.Kind.INSTANCE_OF, Entity.service("cart"), 0);
        }
        Topology topology = new Topology(facts);
        assertThat(topology.resolve(Entity.service(new ServiceId("cart", "staging", ""))))
                .containsExactly(Entity.instance("staging-1", "java"));
        assertThat(topology.resolve(Entity.service("cart"))).hasSize(2);
    }

    @Test
    void aContainerAndItsHostMayUseOnePort() {
        Entity outside = Entity.instance("n1", "nginx");
        Entity inside = Entity.instance("n1", "Apache");
        facts.add(Entity.endpoint("n1", "172.17.0.2", 0), Edge.Kind.RESOLVES_TO, inside, 0);
        List.of(outside, inside)
                .forEach(each -> facts.add(each, Edge.Kind.LISTENS_ON, Entity.endpoint("n1", "0.0.0.0", 80), 0));
        Topology topology = new Topology(facts);
        assertThat(topology.listener(Entity.endpoint("n1", "localhost", 80))).hasValue(outside);
        assertThat(topology.listener(Entity.endpoint("n1", "172.17.0.2", 80))).hasValue(inside);
    }

    @Test
    void aHostIsFoundByItsShortNameOnlyIfThatHasADigit() {
        HostDirectory hosts = new HostDirectory();
        List.of("api", "db1", "web1.example.org").forEach(node -> hosts.add(node, node));
        assertThat(hosts.nodeAt("DB1.example.org")).hasValue("db1");
        assertThat(hosts.nodeAt("web1")).hasValue("web1.example.org");
        assertThat(hosts.nodeAt("web1.example.com")).isEmpty();
        assertThat(hosts.nodeAt("api.example.org")).isEmpty();
    }

    @Test
    void aProgramIsFoundByItsOwnNameAndPort() {
        Entity payments = Entity.instance("n3", "payments");
        facts.add(payments, Edge.Kind.LISTENS_ON, Entity.endpoint("n3", "0.0.0.0", 50051), 0);
        Topology topology = new Topology(facts);
        assertThat(topology.resolve(Entity.endpoint("n2", "payments", 50051))).containsExactly(payments);
        assertThat(topology.resolve(Entity.endpoint("n2", "payments", 443))).doesNotContain(payments);
        assertThat(topology.resolve(Entity.endpoint("n2", "payments.example.org", 50051)))
                .doesNotContain(payments);
    }

    @Test
    void aWebPortWithoutAnOwnerLeadsToTheWebServersAndNotToAStore() {
        Entity port = Entity.instance("n1", "port 80");
        Entity nginx = Entity.instance("n1", "nginx");
        facts.add(port, Edge.Kind.LISTENS_ON, Entity.endpoint("n1", "0.0.0.0", 80), 0);
        facts.add(nginx, Edge.Kind.RUNS_ON, Entity.host("n1"), 0);
        facts.add(Entity.instance("n1", "PostgreSQL"), Edge.Kind.LISTENS_ON, Entity.endpoint("n1", "0.0.0.0", 5432), 0);
        facts.add(Entity.host("n1"), Edge.Kind.CALLS, Entity.endpoint("n1", "127.0.0.1", 5432), 0);
        assertThat(new Topology(facts).calledBy(port)).containsExactly(nginx);
    }

    @Test
    void aForwardedPortLeadsToTheProgramThatLastAnsweredThere() {
        Entity port = Entity.endpoint("n1", "10.0.0.1", 30001);
        facts.add(port, Edge.Kind.ANSWERED_BY, Entity.instance("n1", "shop/old"), 1);
        facts.add(port, Edge.Kind.ANSWERED_BY, Entity.instance("n2", "shop/web"), 2);
        assertThat(new Topology(facts).resolve(port)).containsExactly(Entity.instance("n2", "shop/web"));
    }
}
