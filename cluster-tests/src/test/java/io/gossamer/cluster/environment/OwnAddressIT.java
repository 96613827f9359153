package io.gossamer.cluster.environment;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.Await;
import io.gossamer.cluster.Command;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which address a node advertises on hosts with several interfaces. */
@NeedsRoot
@Tag("extended")
class OwnAddressIT {
    /** {@code device NAME ADDRESS [FLAG...]} adds an interface that leads nowhere. Names come only from /etc/hosts. */
    private static final String FUNCTIONS = """
            device() {
              name=$1; shift
              ip link add $name type veth peer name "p${name#?}"
              ip link set $name up; ip link set "p${name#?}" up
              ip address add dev $name "$@"
              until ip link show $name | grep -q 'state UP'; do sleep 0.1; done
            }
            hosts() {
              printf '%s\\n' '127.0.0.1 localhost' "$@" >/mnt/hosts; mount --bind /mnt/hosts /etc/hosts
              echo 'hosts: files' >/mnt/nsswitch.conf; mount --bind /mnt/nsswitch.conf /etc/nsswitch.conf
            }
            """;

    private static final String DOCKER = "device docker0 172.17.0.1/16; device br-0123456789ab 172.18.0.1/16\n";

    @Test
    void initInvitesToAnAddressThatOtherHostsReach() throws IOException {
        try (Sandbox host =
                Sandbox.withOwnNetwork(FUNCTIONS + "hosts '127.0.1.1 web-1'; device eth0 10.88.0.1/24; " + DOCKER)) {
            assertThat(init(host, "")).contains("--join 10.88.0.1:7401", "without a default route");

            run(host, "device eth1 10.99.0.1/24; ip route add default via 10.88.0.254");
            assertThat(init(host, "")).contains("--join 10.88.0.1:7401", "address is 10.88.0.1, on the default route.");
            assertThat(init(host, "--advertise web-1")).contains("--join 10.88.0.1:7401");
            assertThat(init(host, "--advertise 172.17.0.1")).contains("--join 172.17.0.1:7401");

            String join = "--set network.secret=0123456789abcdefghijklmnopqrstuv --join ";
            assertThat(init(host, join + "web-1")).contains("address is 10.88.0.1,");
            assertThat(init(host, join + "web-1,localhost,10.99.0.2")).contains("address is 10.99.0.1,");
            assertThat(init(host, join + "localhost:7411")).contains("address is 127.0.0.1,");
        }
    }

    @Test
    void anIpv6OnlyHostInvitesToItsLastingAddress() throws IOException {
        try (Sandbox host = Sandbox.withOwnNetwork(FUNCTIONS + """
                echo 2 >/proc/sys/net/ipv6/conf/default/use_tempaddr
                echo 0 >/proc/sys/net/ipv6/conf/default/accept_dad
                device eth0 fd88::1/64 mngtmpaddr
                ip route add default via fe80::1 dev eth0
                """ + DOCKER)) {
            assertThat(run(host, "ip address")).contains("temporary");
            assertThat(init(host, "")).contains("--join '[fd88::1]:7401'", "on the default route");
        }
    }

    @Test
    @Tag("soak")
    void hostsWhoseOwnNameIsLoopbackShareOneJoinList() throws IOException {
        try (VirtualNetwork network = new VirtualNetwork("10.88.0.")) {
            List<Sandbox> hosts = new ArrayList<>();
            for (int number = 1; number <= 3; number++) {
                String names = "hosts '10.88.0.1 n1' '10.88.0.2 n2' '10.88.0.3 n3'"
                        .replace(network.address(number), "127.0.1.1");
                Sandbox host = network.addHost(number, FUNCTIONS + DOCKER + names);
                hosts.add(host);
                start(host, Sandbox.LAUNCHER, "--name n" + number + " --join n1,n2,n3 --set raft.founders=n1,n2,n3");
            }
            await(hosts.get(1), "members", "10.88.0.1:7401", "10.88.0.2:7401", "10.88.0.3:7401");
            await(hosts.get(1), "status", "voters 3/3", "all 6 links up");
        }
    }

    /** The mesh knows the first node by a second address, which is neither on its default route nor on its route to the peer. */
    @Test
    @Tag("soak")
    void aWorkingMeshKeepsItsAddressesThroughAnUpgradeAndNewInterfaces() throws Exception {

        try (VirtualNetwork network = new VirtualNetwork("10.88.0.")) {
            Sandbox first = network.addHost(
                    1, FUNCTIONS + "hosts; ip route add default via 10.88.0.254; device eth1 10.99.0.1/32");
            Sandbox second = network.addHost(2, FUNCTIONS + "hosts; ip route add 10.99.0.1 via 10.88.0.1");
            Process daemon = start(first, Sandbox.LAUNCHER, "--name n1 --set network.advertise=10.99.0.1");
            start(second, Sandbox.LAUNCHER, "--name n2 --join 10.99.0.1");
            await(second, "members", "10.99.0.1:7401");
            awaitFile(first, "peers");

            // Releases up to 0.5 did not save the address.
            for (String change : List.of("rm -f /mnt/data/address; " + DOCKER, "device wg0 10.100.0.1/24")) {
                daemon.destroyForcibly().waitFor();
                run(first, change);
                daemon = start(first, Sandbox.LAUNCHER, "--name n1");
                await(first, "members", "10.99.0.1:7401", "10.88.0.2:7401");
                awaitFile(first, "address");
            }
        }
    }

    private static Map<String, String> environment() {
        Map<String, String> environment = Sandbox.lean();
        environment.put("GOSSAMER_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
        return environment;
    }

    private static String init(Sandbox host, String options) throws IOException {
        return run(
                host, Sandbox.LAUNCHER + " init --force --config /mnt/gossamer.yaml --data-dir /mnt/data " + options);
    }

    private static Process start(Sandbox host, String launcher, String options) throws IOException {
        return host.start(
                "agent", environment(), "sh", "-c", "exec \"$0\" agent --data-dir /mnt/data " + options, launcher);
    }

    private static void await(Sandbox host, String command, String... parts) {
        host.awaitLog("agent", "Started node", 120);
        Await.untilEmpty(command + " to print " + List.of(parts), 60, () -> {
            String output = host.run(environment(), Sandbox.LAUNCHER, command).text();
            return Stream.of(parts).allMatch(output::contains) ? List.of() : List.of(output);
        });
    }

    private static void awaitFile(Sandbox host, String name) throws IOException {
        run(host, "until [ -e /mnt/data/" + name + " ]; do sleep 0.2; done");
    }

    private static String run(Sandbox host, String script) throws IOException {
        Command.Outcome outcome = host.run(environment(), "sh", "-ec", FUNCTIONS + script);
        assertThat(outcome.code()).as("%s%n%s", script, outcome.text()).isZero();
        return outcome.text();
    }
}
