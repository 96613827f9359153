package io.gossamer.metrics.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.SharedFilesConfig;
import io.gossamer.config.YamlDocument;
import io.gossamer.core.outbound.HttpSender;
import io.gossamer.inventory.targets.Discovery;
import io.gossamer.inventory.targets.Polling;
import io.gossamer.inventory.targets.TargetGroup;
import io.gossamer.metrics.client.AuthenticatedClient;
import io.gossamer.time.ManualClock;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

class DiscoveryTest {
    private final ManualClock clock = new ManualClock();
    private final List<String> problems = new ArrayList<>();
    private volatile String answer = "";

    @TempDir
    Path directory;

    private ConfigValues entry(ConfigKey<List<ConfigValues>> key, String yaml) throws Exception {
        return YamlDocument.read(
                        Files.writeString(directory.resolve("entry"), "a: [" + yaml + "]"),
                        Map.of(),
                        false,
                        new ArrayList<>(),
                        (root, errors) -> key.type().read(root.fields().get("a")))
                .get(0);
    }

    private List<String> targets(Discovery discovery) {
        clock.advance(Duration.ofMinutes(1).toNanos());
        problems.clear();
        return discovery.groups(problems::add).stream()
                .flatMap(group -> group.targets().stream())
                .toList();
    }

    @Test
    void aBrokenFileKeepsItsTargetsAndADeletedOneLosesThem() throws Exception {
        Path file = Files.writeString(
                directory.resolve("a.yml"), "- targets: [db:9187]\n  labels: {version: 1.10, rack: 007, none: }");
        Discovery files = new FileDiscovery(
                entry(FileDiscovery.KEY, "{files: [a.yml]}"), () -> new SharedFilesConfig(Optional.of(directory)));

        assertThat(files.groups(problems::add).get(0).labels())
                .containsAllEntriesOf(Map.of("version", "1.10", "rack", "007", "none", ""));
        Files.writeString(file, "[{");
        assertThat(targets(files)).containsExactly("db:9187");
        Files.delete(file);
        assertThat(targets(files)).isEmpty();
    }

    @Test
    void aServerThatFailsLeavesTheLastTargets() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(
                    "Bearer t".equals(exchange.getRequestHeaders().getFirst("Authorization")) ? 200 : 401, 0);
            exchange.getResponseBody().write(answer.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
        try (HttpSender http = new HttpSender("discovery")) {
            Discovery discovery = HttpDiscovery.open(
                    entry(
                            HttpDiscovery.KEY,
                            "{bearer_token: t, url: 'http://127.0.0.1:"
                                    + server.getAddress().getPort() + "'}"),
                    new AuthenticatedClient(http, () -> new SharedFilesConfig(Optional.empty())),
                    Runnable::run,
                    clock);
            answer = "[{\"targets\":[\"a:1\",\"b:2\"],\"labels\":{\"__metrics_path__\":\"\\/m\"}}]";
            await().until(() -> targets(discovery).equals(List.of("a:1", "b:2")));
            answer = "<html>";
            await().until(() -> targets(discovery).size() == 2 && !problems.isEmpty());
            answer = "[]";
            await().until(() -> targets(discovery).isEmpty() && problems.isEmpty());
        } finally {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "SRV, 0 0 9187 db.example., db.example:9187",
        "A, 192.0.2.7, 192.0.2.7:80",
        "AAAA, 2001:db8::7, [2001:db8::7]:80",
        "MX, 5 mail.example., mail.example:80"
    })
    void recordsAreTargetsUntilTheNameIsGone(String type, String data, String target) throws Exception {
        try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress("127.0.0.1", 0))) {
            new Thread(() -> serveNames(socket)).start();
            Discovery discovery = DnsDiscovery.open(
                    entry(DnsDiscovery.KEY, "{names: [all.example.], port: 80, type: " + type + "}"),
                    () -> new SimpleResolver((InetSocketAddress) socket.getLocalSocketAddress()),
                    Runnable::run,
                    clock);
            answer = data;
            assertThat(targets(discovery)).containsExactly(target);
            answer = "SERVFAIL";
            assertThat(targets(discovery)).containsExactly(target);
            assertThat(problems).singleElement().asString().contains("all.example", "SERVFAIL");
            answer = "NXDOMAIN";
            assertThat(targets(discovery)).isEmpty();
        }
    }

    private Polling polling(String source, Supplier<String> target) {
        return new Polling(
                source,
                "",
                Duration.ofSeconds(1),
                clock,
                () -> target.get().isEmpty()
                        ? CompletableFuture.failedFuture(new IOException("refused"))
                        : CompletableFuture.completedFuture(List.of(new TargetGroup(List.of(target.get()), Map.of()))));
    }

    private List<String> borrow(Polling failing, Polling peer) {
        targets(peer);
        failing.borrow(peer.share(failing.nextRequest().orElseThrow().getAgeMillisMax()));
        return targets(failing);
    }

    @Test
    void aFailingSourceFollowsTheNewestListOfItsPeers() {
        Polling failing = polling("http://localhost:8500", () -> "");
        Polling peer = polling("http://localhost:8500", () -> answer);
        answer = "a:1";
        assertThat(borrow(failing, peer)).containsExactly("a:1");
        assertThat(peer.nextRequest()).isEmpty();
        answer = "b:1";
        assertThat(borrow(failing, peer)).containsExactly("b:1");
        answer = "localhost:1";
        assertThat(borrow(failing, peer))
                .as("a list of the peer's own programs")
                .containsExactly("b:1");
        assertThat(problems).singleElement().asString().contains("refused");
    }

    @Test
    void aConnectionToANameServerEndsWithItsAnswer() throws Exception {
        try (ServerSocket server = new ServerSocket()) {
            server.bind(new InetSocketAddress("127.0.0.1", 0));
            server.setSoTimeout(10_000);
            SimpleResolver resolver = new SimpleResolver((InetSocketAddress) server.getLocalSocketAddress());
            resolver.setTCP(true);
            resolver.setIoClientFactory(new ClosingDnsClient());
            Message query = Message.newQuery(Record.newRecord(Name.fromString("all.example."), Type.A, DClass.IN));
            CompletableFuture<Message> reply = resolver.sendAsync(query).toCompletableFuture();
            try (Socket client = server.accept()) {
                client.setSoTimeout(10_000);
                DataInputStream in = new DataInputStream(client.getInputStream());
                byte[] echo = in.readNBytes(in.readUnsignedShort());
                client.getOutputStream().write(new byte[] {0, (byte) echo.length});
                client.getOutputStream().write(echo);
                assertThat(in.read()).isEqualTo(-1);
            }
            assertThat(reply.join().getQuestion()).isEqualTo(query.getQuestion());
        }
    }

    private void serveNames(DatagramSocket socket) {
        try {
            while (true) {
                DatagramPacket packet = new DatagramPacket(new byte[512], 512);
                socket.receive(packet);
                Message message = new Message(packet.getData());
                Record question = message.getQuestion();
                message.getHeader().setFlag(Flags.QR);
                if (answer.matches("[A-Z]+")) {
                    message.getHeader().setRcode(Rcode.value(answer));
                } else {
                    message.addRecord(
                            Record.fromString(
                                    question.getName(),
                                    question.getType(),
                                    question.getDClass(),
                                    60,
                                    answer,
                                    Name.root),
                            Section.ANSWER);
                }
                packet.setData(message.toWire());
                socket.send(packet);
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }
}
