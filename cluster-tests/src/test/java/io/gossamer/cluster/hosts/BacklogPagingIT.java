package io.gossamer.cluster.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.gossamer.cluster.Await;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A worker falls behind its queue, because one of its queries in fifty has come to take a second. */
@Tag("soak")
@NullMarked
@Timeout(600)
class BacklogPagingIT {
    private static final String GOSSAMER = "/mnt/gossamer/bin/gossamer ";

    private static final String RABBITMQ = """
            env HOME=/mnt/mq RABBITMQ_ENABLED_PLUGINS_FILE=/mnt/mq/plugins RABBITMQ_MNESIA_BASE=/mnt/mq RABBITMQ_LOG_BASE=/mnt/mq \
            RABBITMQ_LOGS=- RABBITMQ_NODENAME=rabbit@localhost \
            RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS='+S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none' /usr/lib/rabbitmq/bin/rabbitmq-server""";

    private static final String SHOP = """
            import itertools, pika, time
            channel = pika.BlockingConnection(pika.ConnectionParameters("127.0.0.1")).channel()
            channel.queue_declare("planted-orders")
            began = time.time()
            for number in itertools.count():
                channel.basic_publish("", "planted-orders", "planted-secret")
                channel.connection.sleep(max(0, began + number / 120 - time.time()))
            """;

    private static final String WORKER = """
            import os, pika, socket
            redis = socket.create_connection(("127.0.0.1", 6379))
            def work(channel, method, *_):
                slow = method.delivery_tag % 50 == 0 and os.path.exists("/mnt/slow")
                redis.sendall(b"*3\\r\\n$5\\r\\nDEBUG\\r\\n$5\\r\\nSLEEP\\r\\n$1\\r\\n%d\\r\\n" % slow)
                redis.recv(100)
                channel.basic_ack(method.delivery_tag)
            channel = pika.BlockingConnection(pika.ConnectionParameters("127.0.0.1")).channel()
            channel.queue_declare("planted-orders")
            channel.basic_qos(prefetch_count=20)
            channel.basic_consume("planted-orders", work)
            channel.start_consuming()
            """;

    private static JsonObject get(IsolatedHost host, String path) throws IOException {
        return JsonParser.parseString(host.run("curl -fsk 'https://127.0.0.1:7405/api/v1/" + path + "' || echo {}"))
                .getAsJsonObject();
    }

    private static List<JsonObject> firing(IsolatedHost host) throws IOException {
        return IsolatedHost.items(get(host, "alerts"), "alerts").stream()
                .filter(alert -> alert.get("rule").getAsString().matches("root_cause|service_.*"))
                .filter(alert -> alert.get("state").getAsString().matches("(?i).*firing"))
                .toList();
    }

    @Test
    void theBacklogWarnsAndTheTimeWaitedExplainsIt() throws IOException {
        try (IsolatedHost host = new IsolatedHost("redis-server", "rabbitmq-server", "python3", "curl")) {
            host.run("mkdir -m 777 /mnt/mq");
            host.write("/mnt/shop.py", SHOP);
            host.write("/mnt/worker.py", WORKER);
            host.start(5672, RABBITMQ);
            host.start(6379, "redis-server --bind 127.0.0.1 --save '' --dir /mnt --enable-debug-command yes");
            host.run(
                    IsolatedHost.as(65_534) + GOSSAMER
                            + "init --calls --config /mnt/web.yaml --data-dir /mnt/web --bind 127.0.0.1 --set api.authentication=false");
            host.start(
                    0,
                    IsolatedHost.as(65_534) + "--inh-caps +net_raw --ambient-caps +net_raw " + GOSSAMER
                            + "agent --config /mnt/web.yaml");
            Await.until(
                    "RabbitMQ starts", 90, () -> host.read("/mnt/output-5672").contains("Server startup complete"));
            host.start(7000, "/usr/bin/python3 /mnt/shop.py");
            host.start(7001, "/usr/bin/python3 /mnt/worker.py");
            Await.until(
                    "110 s of messages",
                    200,
                    () -> IsolatedHost.items(get(host, "calls"), "pairs").stream()
                            .anyMatch(pair -> pair.has("messagesOut")
                                    && pair.get("messagesOut").getAsLong() >= 13_200));
            assertThat(firing(host)).isEmpty();

            host.write("/mnt/slow", "");
            Await.until(
                    "a warning with a cause",
                    180,
                    () -> firing(host).stream()
                            .anyMatch(
                                    alert -> alert.get("summary").getAsString().contains("Redis")));

            String commands = "cd /mnt; export GOSSAMER_CONFIG=/mnt/web.yaml; " + GOSSAMER;
            String shown = host.run(commands + "calls; " + GOSSAMER + "alerts") + get(host, "list-incidents");
            assertThat(firing(host))
                    .allMatch(alert -> alert.get("severity").getAsString().equals("warning"));
            assertThat(shown).contains("falls behind: RabbitMQ takes in", "in each second, usually");
            assertThat(IsolatedHost.items(get(host, "calls?program=Redis&since=30s"), "pairs"))
                    .singleElement()
                    .satisfies(pair -> {
                        assertThat(pair.get("p95Seconds").getAsDouble()).isLessThan(0.05);
                        assertThat(pair.get("waitedPerSecond").getAsDouble()).isCloseTo(0.9, within(0.1));
                    });
            assertThat(shown).doesNotContain("planted-");
            assertThat(host.run("grep -rl planted- /mnt/web /mnt/output-0 || true"))
                    .isBlank();
        }
    }
}
