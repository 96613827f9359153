package io.gossamer.cluster.environment;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.Await;
import io.gossamer.cluster.Command;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Sandboxed hosts on one bridge, and a host that records the webhooks sent to it. Nothing is routed outside. */
final class VirtualNetwork implements AutoCloseable {
    private static final String RECEIVER = """
            import http.server
            class Hook(http.server.BaseHTTPRequestHandler):
                def do_POST(self):
                    print(self.rfile.read(int(self.headers['Content-Length'])).decode(), flush=True)
                    self.send_response(204)
                    self.end_headers()
            http.server.socket.getfqdn = str
            server = http.server.HTTPServer(('', 8080), Hook)
            print('listening', flush=True)
            server.serve_forever()
            """;

    private final String prefix;
    private final Sandbox hub;
    private final List<Sandbox> hosts = new ArrayList<>();

    /** {@code prefix} is the first three octets of the network, with the last dot. */
    VirtualNetwork(String prefix) throws IOException {
        this.prefix = prefix;
        hub = Sandbox.withOwnNetwork(
                "ip link add lan type bridge; ip addr add " + prefix + "254/24 dev lan; ip link set lan up");
        hub.start("hook", Sandbox.bare(), "/usr/bin/python3", "-c", RECEIVER);
        hub.awaitLog("hook", "listening", 60);
    }

    Sandbox addHost(int number, String setup) throws IOException {
        String port = "port" + hosts.size();
        Sandbox host = Sandbox.withOwnNetwork("""
                ip link add eth0 type veth peer name %s netns %d
                ip addr add %s/24 dev eth0
                ip link set eth0 up
                %s""".formatted(port, hub.pid(), address(number), setup));
        hosts.add(host);
        Command.Outcome plugged = hub.run(Sandbox.bare(), "ip", "link", "set", port, "master", "lan", "up");
        assertThat(plugged.code()).as(plugged.text()).isZero();
        return host;
    }

    String address(int number) {
        return prefix + number;
    }

    String webhookUrl() {
        return "http://" + address(254) + ":8080/";
    }

    /** The bodies that the webhook has received. */
    String webhooks() throws IOException {
        return hub.log("hook");
    }

    void awaitWebhook(String text) {
        Await.until("a webhook with " + text, 180, () -> webhooks().contains(text));
    }

    @Override
    public void close() throws IOException {
        for (Sandbox host : hosts) {
            host.close();
        }
        hub.close();
    }
}
