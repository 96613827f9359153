package io.gossamer.cluster.targets;

import com.google.protobuf.TextFormat;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Command;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.FreePorts;
import io.gossamer.cluster.MeshProcesses;
import io.gossamer.proto.AddTargetRequest;
import io.gossamer.proto.ProbeOptions;
import io.gossamer.proto.TargetAdminGrpc;
import io.gossamer.proto.TestTargetReply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** One daemon whose only name service is a hosts file, with nginx, dnsmasq and two proxies to probe. All of it is on loopback. */
final class ProbeFixture implements AutoCloseable {
    private static final List<String> NAMES = List.of(
            "web_app",
            "xn--bcher-kva.test",
            "xn--fa-hia.test",
            "shop",
            "shop.",
            "other.test",
            "short.test",
            "cross.test",
            "partial.test",
            "expired.test",
            "self.test",
            "mutual.test",
            "two.test");

    final LocalServers servers;
    final ScriptedServer scripted = new ScriptedServer();
    final int https = FreePorts.block();
    final int http2 = https + 1;
    final int dns = https + 2;
    final int httpProxy = https + 3;
    final int socksProxy = https + 4;
    final int closed = FreePorts.block();

    private final MeshProcesses mesh;
    private final DaemonProcess daemon;

    ProbeFixture(Path directory) throws IOException {
        servers = new LocalServers(directory);
        mesh = new MeshProcesses(ClusterTest.launcher(), Files.createDirectory(directory.resolve("mesh")));
        daemon = mesh.add("n1", List.of(), Map.of());
    }

    void start() throws IOException {
        // Nothing listens on the first address of two.test.
        String hosts =
                servers.write("hosts", "127.0.0.2 two.test\n127.0.0.1 localhost " + String.join(" ", NAMES) + "\n");
        daemon.addVariable("GOSSAMER_JAVA_OPTS", "-Djdk.net.hosts.file=" + hosts);
        daemon.start();
        makeCertificates();
        servers.nginx(
                https,
                site("_", "", "self")
                        + site("shop web_app xn--bcher-kva.test other.test", "", "leaf")
                        + site("short.test", "", "below-short", "short")
                        + site("partial.test", "", "below-short")
                        + site("cross.test", "", "leaf", "cross")
                        + site("expired.test", "", "expired")
                        + site("mutual.test", "ssl_verify_client on; ssl_client_certificate root.pem;", "leaf"));
        servers.start(
                dns,
                "dnsmasq",
                "--no-daemon",
                "--conf-file=/dev/null",
                "--no-resolv",
                "--no-hosts",
                "--bind-interfaces",
                "--listen-address=127.0.0.1",
                "--port=" + dns,
                "--local=/test/",
                "--host-record=db.test,192.0.2.7",
                "--mx-host=db.test,mail.db.test,10",
                "--txt-record=big.test," + ("x".repeat(200) + ",").repeat(3) + "end");
        servers.start(
                httpProxy,
                "tinyproxy",
                "-d",
                "-c",
                servers.write("proxy.conf", "Listen 127.0.0.1\nPort " + httpProxy + "\nTimeout 60\nBasicAuth u pw\n"));
        servers.start(
                socksProxy, "microsocks", "-i", "127.0.0.1", "-p", String.valueOf(socksProxy), "-u", "u", "-P", "pw");
        Await.until(
                "the daemon probes",
                120,
                () -> probe(scripted.replying("HTTP/1.1 204 \r\n\r\n"), "")
                        .getError()
                        .isEmpty());
    }

    private void makeCertificates() throws IOException {
        String names =
                "IP:127.0.0.1,DNS:shop,DNS:web_app,DNS:xn--bcher-kva.test,DNS:short.test,DNS:cross.test,DNS:partial.test,DNS:expired.test,DNS:mutual.test";
        servers.certificate("root", "Root", "root", 1000, "");
        servers.certificate("leaf", "Leaf", "root", 300, names);
        servers.certificate("short", "Intermediate", "root", 3, "");
        servers.certificate("below-short", "Leaf", "short", 300, names);
        servers.certificate("expired", "Expired", "root", 0, names);
        servers.certificate("self", "Self", "self", 30, "DNS:self.test");
        // The trusted root once more, signed by a retired root and already expired.
        servers.certificate("retired", "Retired", "retired", 1, "");
        servers.write("cross.key", servers.read("root.key"));
        servers.certificate("cross", "Root", "retired", 0, "");
    }

    private String site(String names, String extra, String... chain) throws IOException {
        StringBuilder pem = new StringBuilder();
        for (String certificate : chain) {
            pem.append(servers.read(certificate + ".pem"));
        }
        return """
                server {
                  listen 127.0.0.1:%d ssl; listen 127.0.0.1:%d ssl http2; server_name %s; ssl_protocols TLSv1.2 TLSv1.3;
                  ssl_certificate %s; ssl_certificate_key %s.key; %s
                  location / { return 200 "$server_protocol"; }
                  location /drop { return 444; }
                  location /script { proxy_pass http://127.0.0.1:%d; proxy_buffering off; }
                }
                """.formatted(
                        https,
                        http2,
                        names,
                        servers.write(String.join("+", chain), pem.toString()),
                        chain[0],
                        extra,
                        scripted.port());
    }

    /** Probes from the daemon, with options in protobuf text format. TLS targets trust the test root. */
    TestTargetReply probe(String url, String options) throws IOException {
        return probe(request(url, options));
    }

    TestTargetReply probe(AddTargetRequest.Builder request) {
        return TargetAdminGrpc.newBlockingStub(daemon.api().getChannel())
                .withDeadlineAfter(60, TimeUnit.SECONDS)
                .testTarget(request.build());
    }

    AddTargetRequest.Builder request(String url, String options) throws IOException {
        ProbeOptions.Builder parsed = TextFormat.parse(options, ProbeOptions.class).toBuilder();
        if (url.matches("(https?|tls|grpcs):.*")) {
            parsed.setCaPem(servers.read("root.pem"));
        }
        return AddTargetRequest.newBuilder()
                .setUrl(url)
                .setEverySeconds(30)
                .setTimeoutSeconds(30)
                .setOptions(parsed);
    }

    /** Runs curl with the same names and trust. The output is the status code, preceded by any error. */
    Command.Outcome curl(String url, String... flags) throws IOException {
        List<String> words = new ArrayList<>(List.of(
                LocalServers.program("curl"),
                "-q",
                "-sSg",
                "--noproxy",
                "*",
                "-m",
                "30",
                "-o",
                "/dev/null",
                "-w",
                "%{http_code}",
                "--cacert",
                servers.file("root.pem"),
                "-K",
                servers.write("url", "url = \"" + url + "\"")));
        for (int port : new int[] {https, http2, closed, scripted.port()}) {
            words.addAll(List.of(
                    "--resolve", "two.test:" + port + ":127.0.0.2,127.0.0.1", "--resolve", "*:" + port + ":127.0.0.1"));
        }
        words.addAll(List.of(flags));
        return Command.run(Map.of("LC_ALL", "C.UTF-8"), 60, words);
    }

    @Override
    public void close() throws IOException {
        servers.close();
        scripted.close();
        mesh.close();
    }
}
