package io.gossamer.cluster.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.Await;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real servers on hosts with a usual kernel, a JVM that starts slowly, or very many sockets. */
@Tag("soak")
@Tag("alone")
class OrdinaryHostIT {
    private static final String GOSSAMER = "/mnt/gossamer/bin/gossamer ";

    /** Opens a random port, and 8080 later. Each request asks Redis. */
    private static final String SHOP = """
            import java.net.*;
            class Shop {
                static ServerSocket random;
                public static void main(String[] arguments) throws Exception {
                    random = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                    Thread.sleep(6000);
                    var server = com.sun.net.httpserver.HttpServer.create(new InetSocketAddress(8080), 100);
                    server.setExecutor(java.util.concurrent.Executors.newCachedThreadPool());
                    server.createContext("/", exchange -> {
                        try (exchange; Socket redis = new Socket("127.0.0.1", 6379)) {
                            redis.getOutputStream().write("GET cart\\r\\n".getBytes());
                            redis.getInputStream().read(new byte[64]);
                            exchange.sendResponseHeaders(200, -1);
                        }
                    });
                    server.start();
                }
            }
            """;

    /** Holds 10,000 sockets: both ends of its connections to itself. */
    private static final String IDLE = """
            import resource, socket, sys, time
            resource.setrlimit(resource.RLIMIT_NOFILE, (12000, 12000))
            server = socket.create_server(('127.0.0.1', int(sys.argv[1])))
            held = [(socket.create_connection(server.getsockname()), server.accept()) for i in range(5000)]
            print('ready', flush=True)
            time.sleep(600)
            """;

    private IsolatedHost host;

    @BeforeEach
    void open() throws IOException {
        host = new IsolatedHost("redis-server", "python3", "curl");
        host.write("/mnt/Shop.java", SHOP);
    }

    @AfterEach
    void close() throws IOException {
        if (host != null) {
            System.out.println(host.summaries("firing"));
            System.out.println(host.attempt(GOSSAMER + "programs").text());
            host.close();
        }
    }

    private String startRedis(int port) throws IOException {
        return host.start(port, "redis-server --port " + port + " --bind 127.0.0.1 --save '' --dir /mnt");
    }

    private String startShop() throws IOException {
        return host.start(2001, "/mnt/java/bin/java -XX:TieredStopAtLevel=1 /mnt/Shop.java");
    }

    /** Holds a connection to each port, until all of their servers are established. Returns the daemon's pid. */
    private String startDaemon(String expected, int... ports) throws IOException {
        for (int port : ports) {
            host.start(2100, "bash -c 'until exec 3<>/dev/tcp/127.0.0.1/" + port + "; do sleep 1; done; sleep 600'");
        }
        host.start(2100, "sh -c 'for i in $(seq 300); do curl -s -m 4 127.0.0.1:8080 & sleep 1; done'");
        String daemon = host.startDaemon(
                "web",
                7401,
                "host: {ignored_mounts: [/], programs: {established_after: 9s, expected: [" + expected + "]}}");
        Await.until("a leader", 60, () -> host.read("/mnt/output-65534").contains("is the leader in term"));
        for (int port : ports) {
            Await.until("a server on " + port, 90, () -> states(port).equals(List.of("established")));
        }
        return daemon;
    }

    private List<String> states(int port) throws IOException {
        return IsolatedHost.items(host.get("programs"), "hosts").stream()
                .flatMap(each -> IsolatedHost.items(each, "programs").stream())
                .filter(program -> IsolatedHost.items(program, "listeners").stream()
                        .anyMatch(listener -> listener.get("port").getAsInt() == port))
                .map(program -> program.get("state").getAsString())
                .toList();
    }

    private List<String> awaitPages(String status, int count) throws IOException {
        Await.until(
                count + " pages that are " + status,
                120,
                () -> host.pages(status).size() >= count);
        return host.summaries(status);
    }

    @Test
    void anExitOfUnknownReasonPagesOnlyIfItIsExpectedOrSomethingSuffers() throws Exception {
        startRedis(6379);
        String retired = startRedis(6380);
        String expected = startRedis(6381);
        String shop = startShop();
        startDaemon("':6381'", 6380, 6381, 8080);
        host.run(GOSSAMER + "targets add http://127.0.0.1:8080/ --name home");

        host.stop(retired);
        host.stop(expected);
        assertThat(awaitPages("firing", 1).get(0)).startsWith("program_down: Redis (uid 6381) on web exited");
        assertThat(states(6380)).containsExactly("stopped");
        host.run(GOSSAMER + "programs forget :6380");

        host.run("kill -9 " + shop);
        assertThat(awaitPages("firing", 2))
                .hasSize(2)
                .last()
                .asString()
                .matches("root_cause: \\S+ on web has stopped.*");
    }

    @Test
    void aServerThatStaysAwayWarnsEvenIfItEndedWhileTheDaemonWasStopped() throws Exception {
        String unseen = startRedis(6379);
        String seen = startRedis(6380);
        String daemon = startDaemon("", 6379, 6380);
        host.stop(daemon);
        host.run("kill -9 " + unseen);
        startDaemon("", 6380);
        host.run("kill -9 " + seen);

        Await.until("two warnings", 180, () -> host.pages("firing").size() >= 2);
        assertThat(host.summaries("firing"))
                .hasSize(2)
                .anyMatch(page -> page.matches("program_exited: Redis.* exited while Gossamer was stopped.*"))
                .anyMatch(page -> page.matches("program_exited: Redis.* exited at .*"));
    }

    @Test
    void eachCrashOfAJvmThatOpensARandomPortFirstIsOnePage() throws Exception {
        host.useActualKernel();
        startRedis(6379);
        String shop = startShop();
        startDaemon("", 8080);

        host.run("kill -9 " + shop);
        awaitPages("firing", 1);
        shop = startShop();
        awaitPages("resolved", 1);
        assertThat(states(8080)).containsExactly("established");

        host.run("kill -9 " + shop);
        assertThat(awaitPages("firing", 2)).hasSize(2).allMatch(page -> page.matches("program_down: .*signal 9.*"));
    }

    @Test
    void aStalledStoreIsTheCauseAmongTwoHundredThousandSockets() throws Exception {
        startRedis(6379);
        startShop();
        host.write("/mnt/idle.py", IDLE);
        for (int i = 0; i < 20; i++) {
            host.start(2200, "python3 /mnt/idle.py " + (10_000 + i));
        }
        Await.until("the idle sockets", 120, () -> host.read("/mnt/output-2200").equals("ready\n".repeat(20)));
        startDaemon("", 8080);
        host.run(GOSSAMER + "targets add http://127.0.0.1:8080/ --name home");
        Thread.sleep(20_000); // a wait is judged against an earlier sample

        host.run("redis-cli client pause 200000");
        assertThat(awaitPages("firing", 1))
                .singleElement()
                .asString()
                .startsWith("root_cause: Redis on web does not answer");
    }
}
