package io.gossamer.diagnosis.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.SocketSample;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Topology;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SocketSourceTest {
    private static SocketSample sample(long atMillis, int open, int lasting) {
        SocketSample.Builder sample = SocketSample.newBuilder().setAtMillis(atMillis);
        sample.addFlowsBuilder()
                .addCallers("php")
                .setAddress("/run/db.sock")
                .setOpen(open)
                .setLasting(lasting);
        sample.addFlowsBuilder()
                .addCallers("php")
                .setAddress("192.0.2.53")
                .setPort(53)
                .setLookups(lasting);
        return sample.build();
    }

    @Test
    void twoSamplesShowLastingConnectionsAndPendingLookups() {
        SocketSource source = new SocketSource("n1");
        source.add(sample(400_000, 0, 0));
        source.add(sample(605_000, 5, 0));
        source.add(sample(607_000, 5, 5));
        Facts facts = new Facts();
        source.observe(new Inquiry(600_000, 608_000), facts);
        assertThat(new Topology(facts).about(Entity.instance("n1", "php")))
                .extracting(Observation::kind)
                .contains(Observation.Kind.KEEPS_OPEN, Observation.Kind.LOOKS_UP);
    }

    /** @param servers each a name and an address, with an @ between them */
    private static SocketSample servers(long atMillis, String... servers) {
        SocketSample.Builder sample = SocketSample.newBuilder().setAtMillis(atMillis);
        for (String server : servers) {
            String[] parts = server.split("@", -1);
            sample.addInstancesBuilder()
                    .setName(parts[0])
                    .setStartedMillis(1)
                    .addListenersBuilder()
                    .setAddress(parts[1])
                    .setPort(6379);
        }
        return sample.build();
    }

    private static Topology after(SocketSample... samples) {
        SocketSource source = new SocketSource("n1");
        List.of(samples).forEach(source::add);
        Facts facts = new Facts();
        source.observe(new Inquiry(600_000, 608_000), facts);
        return new Topology(facts);
    }

    @Test
    void aFreezeIsNotDatedBeforeASampleInWhichTheProgramRan() {
        SocketSample.Builder frozen = servers(607_000, "Redis@0.0.0.0").toBuilder();
        frozen.getInstancesBuilder(0).setSuspended(true);

        assertThat(after(servers(605_000, "Redis@0.0.0.0"), frozen.build()).about(Entity.instance("n1", "Redis")))
                .filteredOn(seen -> seen.is(Observation.Kind.FROZEN))
                .extracting(Observation::onsetMillis)
                .containsExactly(605_000L);
    }

    private static List<String> stopped(Topology topology) {
        return topology.instancesOn("n1").stream()
                .filter(instance ->
                        topology.about(instance).stream().anyMatch(each -> each.is(Observation.Kind.STOPPED)))
                .map(Entity::name)
                .toList();
    }

    @Test
    void aReplacedPodLeavesNothingUnderTheNameThatItsProgramFirstHad() {
        Topology topology = after(
                servers(10_000, "Redis@10.0.0.5"),
                servers(20_000, "cache@10.0.0.5"),
                servers(605_000, "cache@10.0.0.6"));
        assertThat(stopped(topology)).isEmpty();
        assertThat(topology.instancesOn("n1")).containsExactly(Entity.instance("n1", "cache"));
    }

    @ParameterizedTest
    @CsvSource({"43519, 580000, 0", "43519, 0, 0", "50051, 1, 1", "8080, 580000, 1"})
    void aBriefListenerOnARandomPortIsNoServerThatStopped(int port, long startedMillis, int stops) {
        SocketSample.Builder sample = servers(590_000, "java@::").toBuilder();
        sample.getInstancesBuilder(0)
                .setStartedMillis(startedMillis)
                .getListenersBuilder(0)
                .setPort(port);
        assertThat(stopped(after(sample.build(), servers(605_000)))).hasSize(stops);
    }

    @ParameterizedTest
    @CsvSource({"'', '', 0", "127.0.0.1, '', 0", "127.0.0.1, gossamer, 0", "127.0.0.1, nginx, 1", "10.0.0.9, '', 1"})
    void aRandomPortWithoutAnOwnerIsAServerOnlyIfSomebodyUsesIt(String client, String caller, int stops) {
        SocketSample.Builder sample = servers(10_000, "port 42111@127.0.0.1").toBuilder();
        sample.getInstancesBuilder(0)
                .clearStartedMillis()
                .getListenersBuilder(0)
                .setPort(42111)
                .setMainClient(client);
        sample.addFlowsBuilder()
                .setAddress("127.0.0.1")
                .setPort(42111)
                .addAllCallers(caller.isEmpty() ? List.of() : List.of(caller));
        assertThat(stopped(after(sample.build(), sample.setAtMillis(590_000).build(), servers(605_000))))
                .hasSize(stops);
    }

    @ParameterizedTest
    @CsvSource({
        "'', false, 10000, 0",
        "RabbitMQ, false, 10000, 0",
        "shop, false, 10000, 1",
        "'', true, 10000, 1",
        "shop, true, 580000, 0"
    })
    void aRandomPortIsMissedOnlyIfItLastedAndOthersCalledIt(
            String caller, boolean measured, long openedMillis, int closes) {
        SocketSample.Builder open = servers(openedMillis, "RabbitMQ@::").toBuilder();
        open.getInstancesBuilder(0)
                .addListenersBuilder()
                .setAddress("::")
                .setPort(41_873)
                .setCalled(measured);
        if (!caller.isEmpty()) {
            open.addFlowsBuilder().setAddress("127.0.0.1").setPort(41_873).addCallers(caller);
        }
        Topology topology = after(
                servers(5_000, "RabbitMQ@::"),
                open.build(),
                open.setAtMillis(590_000).build(),
                servers(605_000, "RabbitMQ@::"));
        assertThat(topology.observations().filter(seen -> seen.is(Observation.Kind.CLOSED, Observation.Kind.STOPPED)))
                .hasSize(closes);
    }

    @Test
    void aWorkerThatClosesItsOnlyRandomPortHasNotStopped() {
        SocketSample.Builder worker = servers(10_000, "worker@::").toBuilder();
        worker.getInstancesBuilder(0).getListenersBuilder(0).setPort(41_873);
        SocketSample first = worker.build();
        SocketSample last = worker.setAtMillis(590_000).build();
        worker.setAtMillis(605_000).getInstancesBuilder(0).clearListeners();
        assertThat(stopped(after(first, last, worker.build()))).isEmpty();
    }

    @Test
    void whatRanBeforeTheFirstSampleHasNotRestarted() {
        SocketSample.Builder first = servers(590_000, "Redis@127.0.0.1").toBuilder();
        first.getInstancesBuilder(0).setStartedMillis(570_000);
        assertThat(after(first.build(), first.setAtMillis(607_000).build()).observations())
                .noneMatch(seen -> seen.is(Observation.Kind.STARTED));
    }

    @Test
    void aRenamedProgramStopsUnderItsLatestName() {
        assertThat(stopped(after(servers(10_000, "java@::"), servers(20_000, "orders@::"), servers(605_000))))
                .containsExactly("orders");
    }

    @Test
    void aProgramWhoseListenerBrieflyOutlivesItHasStillStopped() {
        assertThat(stopped(after(servers(10_000, "Redis@::"), servers(20_000, "port 6379@::"), servers(605_000))))
                .contains("Redis");
    }

    @ParameterizedTest
    @CsvSource({"2, false", "9, true"})
    void waitsThatComeAndGoAreUsual(int waiting, boolean observed) {
        SocketSample[] samples = LongStream.concat(
                        LongStream.range(0, 28).map(i -> 20_000 * i), LongStream.of(605_000, 607_000))
                .mapToObj(at -> SocketSample.newBuilder()
                        .setAtMillis(at)
                        .addFlows(SocketSample.Flow.newBuilder()
                                .addCallers("php")
                                .setAddress("192.0.2.1")
                                .setPort(443)
                                .setWaiting(at > 600_000 ? waiting : at % 80_000 == 0 ? 2 : 0))
                        .build())
                .toArray(SocketSample[]::new);
        assertThat(after(samples).observations().anyMatch(seen -> seen.is(Observation.Kind.WAITS)))
                .isEqualTo(observed);
    }

    @ParameterizedTest
    @CsvSource({"Redis, 2", "other, 1"})
    void aFirstStartIsToldFromARestart(String earlier, double lives) {
        SocketSample.Builder started = servers(607_000, "Redis@127.0.0.1").toBuilder();
        started.getInstancesBuilder(0).setStartedMillis(500_000);
        assertThat(after(servers(400_000, earlier + "@127.0.0.1"), started.build())
                        .about(Entity.instance("n1", "Redis")))
                .filteredOn(seen -> seen.is(Observation.Kind.STARTED))
                .map(Observation::value)
                .containsExactly(lives);
    }
}
