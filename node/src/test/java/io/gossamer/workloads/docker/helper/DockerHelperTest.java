package io.gossamer.workloads.docker.helper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossamer.workloads.model.Fields;
import java.io.IOException;
import java.io.InputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Against a scripted engine, because a real one cannot be made to hang or to send nonsense. {@code DockerIT} has the real one. */
@NullMarked
class DockerHelperTest {
    private static final String OK = "HTTP/1.0 200 OK\r\n\r\n";
    private static final String RUNNING = "State: {Status: running, Running: true}";

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private final Map<String, Callable<String>> replies = new ConcurrentHashMap<>();

    @TempDir
    Path directory;

    @AfterEach
    void stop() throws InterruptedException {
        threads.shutdownNow();
        assertThat(threads.awaitTermination(10, TimeUnit.SECONDS)).isTrue();
    }

    private static String container(String fields) {
        return OK + "{Name: app, HostConfig: {LogConfig: {Type: none}}, " + fields + "}";
    }

    private void background(Callable<?> work) {
        var unused = threads.submit(work);
    }

    private void start() throws IOException {
        Path socket = directory.resolve("socket");
        ServerSocketChannel server =
                ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket));
        background(() -> {
            while (true) {
                SocketChannel client = server.accept();
                background(() -> serve(client));
            }
        });
        background(() -> {
            new DockerHelper(new Engine(socket), new HelperFiles(directory)).run();
            return 0;
        });
    }

    private int serve(SocketChannel client) throws Exception {
        try (client) {
            InputStream in = Channels.newInputStream(client);
            String request = Engine.readLine(in, 4096);
            Engine.readLine(in, 4096);
            Engine.readLine(in, 4096);
            if (request.startsWith("GET /events")) {
                for (String next = OK; ; next = events.take() + "\n") {
                    client.write(UTF_8.encode(next));
                }
            }
            return client.write(UTF_8.encode(
                    request.startsWith("GET /containers/json")
                            ? replies.keySet().stream()
                                    .map(id -> "{Id: " + id + ", State: running}")
                                    .collect(Collectors.joining(",", OK + "[", "]"))
                            : Objects.requireNonNull(replies.get(request.split("/", -1)[2]))
                                    .call()));
        }
    }

    private Fields state() throws IOException {
        Path file = new HelperFiles(directory).state();
        return Files.exists(file) ? Fields.parse(Files.readString(file)) : Fields.NONE;
    }

    private void awaitText(String id, String field, String expected) {
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(
                        () -> assertThat(state().text("containers", id, field)).isEqualTo(expected));
    }

    private static String event(String id, String action, String attributes) {
        return "{Type: container, Action: %s, timeNano: %d, Actor: {ID: %s, Attributes: {%s}}}"
                .formatted(action, System.currentTimeMillis() * 1_000_000, id, attributes);
    }

    @Test
    void nothingAboutOneContainerHidesTheCrashOfAnother() throws IOException {
        CountDownLatch unlocked = new CountDownLatch(1);
        replies.putAll(Map.of(
                "routed", () -> container(RUNNING + ", NetworkSettings: {Ports: {'80/tcp': [{HostPort: ''}]}}"),
                "undated", () -> container(RUNNING + ", Created: yesterday"),
                "cut", () -> OK + "{Name: ",
                "silent", () -> "",
                "refused", () -> "HTTP/1.0 500 Internal Server Error\r\n\r\n",
                "hung", () -> unlocked.await(1, TimeUnit.MINUTES) ? container(RUNNING) : "",
                "db", () -> container(RUNNING)));
        start();
        awaitText("db", "status", "running");

        replies.put("db", () -> container("State: {Status: exited}"));
        events.add("{Type: ");
        events.add("{Type: container, Action: start, Actor: {ID: cut}}");
        events.add(event("hung", "die", ""));
        events.add(event("db", "die", "exitCode: '3'"));

        awaitText("db", "status", "exited");
        Fields containers = state().at("containers");
        assertThat(state().text("problem")).isEmpty();
        assertThat(containers.number("db", "exitCode")).isEqualTo(3);
        assertThat(containers.names())
                .filteredOn(id -> containers.has(id, "inspectProblem"))
                .containsExactlyInAnyOrder("undated", "cut", "silent", "refused", "hung");

        unlocked.countDown();
        await().pollInterval(Duration.ofMillis(100)).until(() -> {
            events.add(event("db", "update", ""));
            return !state().has("containers", "hung", "inspectProblem");
        });
        awaitText("hung", "status", "running");
    }

    @Test
    void theHelperGoesOnAfterItsDiskWasFull() throws Exception {
        Path full = Files.createSymbolicLink(directory.resolve("containers.new"), Path.of("/dev/full"));
        CountDownLatch inspections = new CountDownLatch(2);
        replies.put("db", () -> {
            inspections.countDown();
            return container(RUNNING);
        });
        start();
        assertThat(inspections.await(20, TimeUnit.SECONDS)).as("it tries again").isTrue();
        Files.delete(full);
        awaitText("db", "status", "running");
    }

    @Test
    void aRemovedContainerStaysUntilItsLogIsStoredOrItsLossIsCounted() throws IOException {
        ContainerTable table = new ContainerTable(new HelperFiles(directory).state(), 0);
        Fields inspected = Fields.parse("{Name: app, State: {Status: exited}}");
        for (String id : List.of("unread", "stored")) {
            table.update(id, inspected);
            table.markRemoved(id, 0);
        }
        long later = 2 * HelperFiles.REMOVED_MILLIS;
        ToLongFunction<String> unread = id -> id.equals("unread") ? 70 : 0;
        table.expire(0, unread, later);
        assertThat(table.ids()).containsExactly("unread");

        for (int i = 0; i < HelperFiles.CONTAINERS_MAX; i++) {
            table.update("c" + i, inspected);
        }
        table.expire(0, unread, later);
        table.save(later);
        assertThat(table.ids()).doesNotContain("unread");
        assertThat(state().number("forgotten", "lostBytes")).isEqualTo(70);
    }
}
