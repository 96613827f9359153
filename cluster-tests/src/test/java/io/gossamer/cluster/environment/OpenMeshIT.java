package io.gossamer.cluster.environment;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.Await;
import io.gossamer.cluster.Command;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Daemons without a secret, on a host that has a network address. */
@NullMarked
@NeedsRoot
@Tag("extended")
class OpenMeshIT {
    private static final String OPEN = " --set network.allow_no_secret=true";

    @Test
    void listensOnLoopbackUntilTheMeshIsOpenedAndThenDoesNotFallBackToIt() throws Exception {
        try (Sandbox host = Sandbox.withOwnNetwork(
                "ip link add eth0 type veth peer name eth1; ip address add 10.66.0.1/24 dev eth0; ip link set eth0 up; ip link set eth1 up")) {
            Process alone = start(host, "n1", "--set tracing.standard_ports=true");
            assertThat(sh(host, "ss -Hlntu | awk '{print $5}'").text().lines())
                    .hasSizeGreaterThanOrEqualTo(9)
                    .allMatch(address -> address.contains("127.0.0.1"));
            assertThat(host.log("n1")).contains("listens only on loopback");
            alone.destroy();
            alone.waitFor();

            Process first = start(host, "n1", OPEN);
            String invitation = sh(host, Sandbox.LAUNCHER + " invite").text();
            assertThat(invitation).contains("gossamer agent --join 10.66.0.1:7401" + OPEN);
            start(host, "n2", "--port-base 7411 --join 10.66.0.1:7401" + OPEN);
            Await.until(
                    "n1 to save its peer",
                    60,
                    () -> sh(host, "grep 10.66.0.1:7411 /mnt/n1/peers").code() == 0);
            assertASecuredHostSendsNoPlaintext(host);
            first.destroyForcibly().waitFor();

            Command.Outcome refused = sh(host, agent("n1"));
            assertThat(refused.code()).isEqualTo(6);
            assertThat(refused.text()).contains("its mesh has a member at 10.66.0.1:7411", "network.allow_no_secret");
        }
    }

    /** The open node answers at an address that is on no interface, as an impostor would. */
    private static void assertASecuredHostSendsNoPlaintext(Sandbox host) throws IOException {
        String ask = Sandbox.LAUNCHER + " members --at 10.66.9.9";
        assertThat(sh(host, "ip route add local 10.66.9.9 dev lo; " + ask).text())
                .contains("n1");

        sh(host, Sandbox.LAUNCHER + " init --config /mnt/n3.yaml --data-dir /mnt/n3 --port-base 7421");
        start(host, "n3", "--config /mnt/n3.yaml");
        Command.Outcome refused = sh(host, "GOSSAMER_CONFIG=/mnt/n3.yaml " + ask);
        assertThat(refused.code()).as(refused.text()).isNotZero();
        assertThat(refused.text()).contains("TLS");
    }

    private static String agent(String name) {
        return "exec " + Sandbox.LAUNCHER + " agent --name " + name + " --data-dir /mnt/" + name + " ";
    }

    private static Process start(Sandbox host, String name, String options) throws IOException {
        Map<String, String> environment = Sandbox.lean();
        environment.put(Sandbox.OPEN_MESH, "false");
        Process daemon = host.start(name, environment, "sh", "-c", agent(name) + options);
        host.awaitLog(name, "Started node", 120);
        return daemon;
    }

    private static Command.Outcome sh(Sandbox host, String script) throws IOException {
        return host.run(Sandbox.lean(), "sh", "-c", script);
    }
}
