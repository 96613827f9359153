package io.gossamer.cluster.hosts;

import static io.gossamer.cluster.hosts.ObservedClients.POSTGRESQL;
import static io.gossamer.cluster.hosts.ObservedClients.REDIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.environment.NeedsRoot;
import io.gossamer.cluster.hosts.ObservedClients.Run;
import io.gossamer.proto.CallCounts;
import io.gossamer.proto.CallReport;
import io.gossamer.topology.CallTotals;
import io.gossamer.topology.Latencies;
import java.io.IOException;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Calls whose outcome is easy to mistake, between real programs. */
@NeedsRoot
@NullMarked
@Tag("soak")
class CallOutcomesIT {
    private static final String NGINX = """
            openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=test -keyout key -out cert
            head -c 3000000 /dev/urandom >large
            echo 3 >/proc/sys/net/ipv4/tcp_fastopen
            cat >nginx.conf <<'END'
            daemon off; master_process off; user root; events {}
            http {
                access_log off; root /run/host; ssl_certificate cert; ssl_certificate_key key; ssl_protocols TLSv1.2 TLSv1.3;
                server {
                    listen 80 fastopen=16; listen 443 ssl http2; listen 444 ssl proxy_protocol;
                    location = /ok { return 200 ok; }
                    location = /fail { return 503; }
                    location = /limited { limit_rate 1m; alias /run/host/large; }
                    location ~ php$ { include /etc/nginx/fastcgi.conf; fastcgi_pass 127.0.0.1:9000; fastcgi_buffering off; }
                }
            }
            END
            nginx -e /dev/null -p $PWD -c nginx.conf -g 'pid nginx.pid;' >nginx.log 2>&1 &
            listening 444
            """;

    /** It sends one ticket, as the servers of Java and rustls do. */
    private static final String PYTHON_SERVER = """
            import http.server, ssl, sys, time
            class Handler(http.server.BaseHTTPRequestHandler):
                def do_GET(self):
                    time.sleep({'/hang': 60, '/slow': 3}.get(self.path, 0))
                    self.wfile.write(b'HTTP/1.0 200 OK\\r\\nContent-Length: 8\\r\\n\\r\\n' + (b'half' if self.path == '/cut' else b'complete'))
            server = http.server.ThreadingHTTPServer(('', int(sys.argv[1])), Handler)
            if sys.argv[1] == '8443':
                context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
                context.load_cert_chain('cert', 'key')
                context.num_tickets = 1
                server.socket = context.wrap_socket(server.socket, server_side=True)
            server.serve_forever()
            """;

    private final SoftAssertions softly = new SoftAssertions();

    @AfterEach
    void assertAll() {
        softly.assertAll();
    }

    private Run agree(ObservedClients clients, int port, String script, String... reasons) throws IOException {
        Run run = clients.run(script);
        softly.check(() -> {
            try {
                run.assertAgreement(port, reasons);
            } catch (AssertionError disagreement) {
                throw new AssertionError(script + "\n" + disagreement.getMessage(), disagreement);
            }
        });
        return run;
    }

    @Test
    void postgresql() throws IOException {
        try (ObservedClients clients = new ObservedClients("psql", "pgbench", "psycopg")) {
            clients.sh(POSTGRESQL + """
                    psql -h 127.0.0.1 <<END
                    create table wide as select n $(seq -f ', 1 as column_with_a_long_name_%g' 20) from generate_series(1, 500) n;
                    create table items (n int check (n > 0));
                    create function stall() returns trigger language plpgsql as 'begin perform pg_sleep(60); return new; end';
                    create trigger stall after insert on items for each row when (new.n = 99) execute function stall();
                    END
                    """);
            clients.host.startObserver("");
            agree(clients, 5432, """
                    for i in 1 2 3; do
                        PGOPTIONS='-c statement_timeout=100' try psql -h 127.0.0.1 -c 'select *, pg_sleep(1) from wide'
                        try psql -h 127.0.0.1 -c 'select * from wide'
                        try psql -h 127.0.0.1 -c 'select *, 1 / (400 - n) from wide'
                    done
                    """, "ERROR 57014", "REJECTED 22012");
            Run copies = agree(clients, 5432, """
                    seq 100 20000 | try psql -h 127.0.0.1 -c 'copy items from stdin'
                    seq -5 20000 | try psql -h 127.0.0.1 -c 'copy items from stdin'
                    echo 0 | try psql -h 127.0.0.1 -c 'copy items from stdin'
                    echo 99 | try timeout 4 psql -h 127.0.0.1 -c 'copy items from stdin'
                    """, "REJECTED 23514", "ABANDONED");
            softly.assertThat(copies.hasWaited(5432)).isTrue();
            agree(clients, 5432, """
                    python3 - <<'END'
                    from psycopg import pq
                    connection = pq.PGconn.connect(b'host=127.0.0.1')
                    connection.enter_pipeline_mode()
                    groups = [['select 1 / (random() * 0)::int from pg_sleep(0.2)', 'select 1'], ['select 2'] * 1000, ['select 3']]
                    for group in groups:
                        for statement in group:
                            connection.send_query_params(statement.encode(), [])
                        connection.pipeline_sync()
                    for group in groups:
                        while (result := connection.get_result()) is None or result.status != pq.ExecStatus.PIPELINE_SYNC:
                            if result is not None:
                                print({pq.ExecStatus.TUPLES_OK: 'ok', pq.ExecStatus.FATAL_ERROR: 'failed'}.get(result.status))
                    END
                    """, "REJECTED 22012");
        }
    }

    @Test
    void aPauseWithinAReplyIsAWaitUnlessItIsTheReadersOrADownloads() throws IOException {
        try (ObservedClients clients = new ObservedClients("psql", "nginx", "curl")) {
            clients.sh(POSTGRESQL + NGINX);
            clients.host.startObserver("");
            String stall =
                    "psql -h 127.0.0.1 -o /dev/null -c \"select repeat('x', %d) union all select pg_sleep(%s)::text\"";
            for (int bytes : List.of(20_000, 1_000_000)) {
                Run paused =
                        agree(clients, 5432, "for i in 1 2 3 4 5; do try " + stall.formatted(bytes, "0.6") + "; done");
                softly.assertThat(paused.counts(5432).getWaitedMicros()).isBetween(2_900_000L, 3_600_000L);
                Run hung = agree(clients, 5432, "try timeout 6 " + stall.formatted(bytes, "60"), "ABANDONED");
                softly.assertThat(hung.hasWaited(5432)).isTrue();
                softly.assertThat(hung.counts(5432).getWaitedMicros()).isBetween(5_500_000L, 6_100_000L);
            }

            Run slow = agree(clients, 5432, """
                    psql -h 127.0.0.1 -c "copy (select repeat('x', 1000) from generate_series(1, 7000)) to stdout" |
                        (sleep 5; for i in 1 2 3 4 5; do head -c 1000000; sleep 0.4; done; cat) >/dev/null
                    echo ok
                    """);
            softly.assertThat(slow.hasWaited(5432)).isFalse();
            softly.assertThat(slow.counts(5432).getWaitedMicros()).isLessThan(200_000);

            Run downloads = agree(clients, 80, """
                    try curl -o /dev/null http://127.0.0.1/limited
                    curl -s http://127.0.0.1/large | (sleep 8; cat >/dev/null)
                    echo ok
                    """);
            softly.assertThat(downloads.hasWaited(80)).isFalse();
            softly.assertThat(downloads.counts(80).getWaitedMicros()).isLessThan(300_000);
        }
    }

    @Test
    void mariadbWithAndWithoutCompression() throws IOException {
        try (ObservedClients clients = new ObservedClients("mariadbd")) {
            clients.sh("""
                    mkdir maria
                    mariadbd --no-defaults --user root --datadir $PWD/maria --socket $PWD/maria.sock --skip-grant-tables \\
                        --innodb-log-file-size 4M --innodb-buffer-pool-size 16M >maria.log 2>&1 &
                    listening 3306
                    mariadb --no-defaults -h 127.0.0.1 -e 'create database shop; create table shop.items (n int primary key)'
                    """);
            clients.host.startObserver("");
            for (String option : List.of("--skip-compress", "--compress")) {
                agree(clients, 3306, """
                        sql() { try mariadb --no-defaults -h 127.0.0.1 -D shop %s -e "$1"; }
                        wide=$(seq -f ', 1 as column_with_a_long_name_%%g' 20)
                        sql 'delete from items'
                        sql 'insert into items values (1)'
                        sql 'insert into items values (1)'
                        sql "select seq $wide from seq_1_to_3"
                        sql "select seq $wide from seq_1_to_5000"
                        sql "select (select 1 from seq_1_to_2 s where t.seq > 3000) $wide from seq_1_to_5000 t"
                        sql "set statement max_statement_time = 0.1 for select seq $wide from seq_1_to_9000000000 where seq %% 2 = 2"
                        """.formatted(option), "REJECTED 1062", "REJECTED 1242", "ERROR 1969");
            }
        }
    }

    @Test
    void redisPipelines() throws IOException {
        try (ObservedClients clients = new ObservedClients("redis-server", "redis")) {
            clients.sh(REDIS
                    + "ip netns exec out redis-server --port 7001 --save '' --protected-mode no >/dev/null 2>&1 &");
            clients.host.startObserver("");
            String pipeline = """
                    python3 - <<'END'
                    import redis, time
                    client = redis.Redis('%s', %d)
                    print('ok' if client.ping() else 'failed')
                    time.sleep(0.5)
                    for command in ('SET', 'GET', 'LPUSH'):
                        pipeline = client.pipeline(transaction=False)
                        for n in range(1000):
                            pipeline.execute_command(command, f'key{n}', *([] if command == 'GET' else ['v' * 100]))
                        for result in pipeline.execute(raise_on_error=False):
                            print('failed' if isinstance(result, Exception) else 'ok')
                    END
                    """;
            agree(clients, 6379, pipeline.formatted("127.0.0.1", 6379), "REJECTED WRONGTYPE");
            agree(clients, 7001, pipeline.formatted("10.30.0.2", 7001), "REJECTED WRONGTYPE");
            softly.assertThat(clients.run("redis-benchmark -t set -P 1000 -n 20000 -c 2 -q")
                            .counts(6379)
                            .getOperationsMap())
                    .containsEntry("SET", 20_000);
        }
    }

    @Test
    void httpPipelines() throws IOException {
        try (ObservedClients clients = new ObservedClients("nginx")) {
            clients.sh(NGINX + "head -c 5000 large >page");
            clients.host.write("pipeline.py", """
                    import socket, sys
                    client = socket.create_connection(('127.0.0.1', 80))
                    replies = client.makefile('rb')
                    for _ in range(int(sys.argv[1])):
                        client.sendall(''.join(f'GET /{path} HTTP/1.1\\r\\nHost: a\\r\\n\\r\\n' for path in sys.argv[2:]).encode())
                        for _ in sys.argv[2:]:
                            print('ok' if b' 200 ' in replies.readline() else 'failed')
                            headers = dict(line.split(b':', 1) for line in iter(replies.readline, b'\\r\\n'))
                            replies.read(int(headers[b'Content-Length']))
                    """);
            clients.host.startObserver("");
            agree(clients, 80, "python3 pipeline.py 10 ok fail", "ERROR 503");

            // Until the port is read whole, replies may lie beyond the captured bytes.
            String deep = "python3 pipeline.py 3 $(yes page fail ok | head -n 20)";
            CallCounts first = clients.run(deep).counts(80);
            softly.assertThat(first.getSucceeded()).isLessThanOrEqualTo(120);
            softly.assertThat(first.getUnknown() > 0 || first.getSucceeded() + CallTotals.failed(first) == 180)
                    .as("%s", first)
                    .isTrue();
            agree(clients, 80, deep, "ERROR 503");
        }
    }

    @Test
    void phpBehindNginx() throws IOException {
        try (ObservedClients clients = new ObservedClients("nginx", "curl")) {
            clients.sh(NGINX + """
                    echo '<?php error_log("started"); echo str_repeat("x", 50000);' >page.php
                    echo '<?php error_log(str_repeat("#1 trace ", 600)); http_response_code(500);' >trace.php
                    echo '<?php echo str_repeat("x", 20000); flush(); usleep(100000); exec("kill -9 " . getmypid());' >crash.php
                    printf '%s\\n' [global] error_log=/dev/null log_limit=8192 [www] listen=127.0.0.1:9000 pm=static pm.max_children=2 >fpm.conf
                    $nobody $(ls /usr/sbin/php-fpm* | tail -n 1) -F -n -d log_errors=1 -y fpm.conf >fpm.log 2>&1 &
                    listening 9000
                    """);
            clients.host.startObserver("");
            Run run = agree(clients, 9000, """
                    for page in page trace crash page trace crash; do try curl -f -o /dev/null http://127.0.0.1/$page.php; sleep 0.4; done
                    """, "ERROR 500", "DROPPED cut off");
            softly.check(() -> run.assertAgreement(80, "ERROR 500", "DROPPED cut off"));
        }
    }

    @Test
    void tls() throws IOException {
        try (ObservedClients clients = new ObservedClients("nginx", "curl", "h2load")) {
            clients.host.write("web.py", PYTHON_SERVER);
            clients.sh(NGINX + "python3 web.py 8443 >/dev/null 2>&1 & listening 8443");
            clients.host.startObserver("");
            Run ticket = agree(clients, 8443, """
                    for path in ok ok hang ok; do try curl -k -m 4 https://127.0.0.1:8443/$path; done
                    """, "ABANDONED");
            softly.assertThat(ticket.hasWaited(8443)).isTrue();
            agree(clients, 444, """
                    try curl --haproxy-protocol --http1.1 https://127.0.0.1:444/ok
                    try curl --haproxy-protocol --http1.1 -k https://127.0.0.1:444/ok
                    """, "HANDSHAKE unknown certificate authority");
            for (String version : List.of("1.3", "1.2")) {
                Run idle = agree(clients, 443, """
                        curl -sk --http2 --tls-max %s --rate 15/m -w '\\n' https://127.0.0.1/ok https://127.0.0.1/ok
                        """.formatted(version));
                softly.assertThat(idle.hasWaited(443)).isFalse();
            }
            agree(clients, 443, """
                    h2load -n 5 -w 16 -W 16 https://127.0.0.1/large | grep -q '5 succeeded'
                    yes ok | head -n 5
                    """);
        }
    }

    @Test
    void connections() throws IOException {
        try (ObservedClients clients = new ObservedClients("nginx", "curl", "nc.openbsd")) {
            clients.host.write("web.py", PYTHON_SERVER);
            clients.sh(NGINX + """
                    printf '%s\\n' '::1 both.test' '127.0.0.1 both.test' '10.30.0.2 a.test b.test' >hosts
                    mount --bind hosts /etc/hosts
                    ip netns exec out python3 web.py 8000 >/dev/null 2>&1 &
                    until curl -s 10.30.0.2:8000; do sleep 0.1; done
                    """);
            clients.host.startObserver("");
            agree(clients, 80, """
                    for i in 1 2 3; do try curl -v http://both.test/ok; done
                    test $(grep -c '::1 port 80 failed' clients.log) = 3
                    """);
            agree(clients, 80, """
                    for i in 1 2 3; do try curl --tcp-fastopen http://127.0.0.1/ok; done
                    nstat -asz TcpExtTCPFastOpenPassive | grep -q 'Passive  *2'
                    """);
            Run halves = agree(clients, 8000, """
                    ask() { (printf 'GET /%s HTTP/1.0\\r\\n\\r\\n' $1; sleep $2) | nc.openbsd -N 10.30.0.2 8000 | try grep complete; }
                    ask ok 0; ask slow 0; ask slow 0.3
                    try curl -m 1 http://10.30.0.2:8000/slow
                    try curl http://10.30.0.2:8000/cut
                    """, "ABANDONED", "DROPPED cut off");
            softly.assertThat(halves.hasWaited(8000)).isTrue();

            Run names = clients.run("""
                    for i in 1 2 3; do try curl http://a.test:8000/ok; try curl http://b.test:8000/cut; done
                    ip address add 10.30.0.77/24 dev to-out
                    try curl --interface 10.30.0.77 --limit-rate 1 http://10.30.0.2:8000/slow
                    """);
            softly.assertThat(names.counts(row -> row.getServerName().equals("a.test"))
                            .getSucceeded())
                    .isEqualTo(3);
            softly.assertThat(CallTotals.failed(
                            names.counts(row -> row.getServerName().equals("b.test"))))
                    .isEqualTo(3);
            softly.assertThat(names.reports())
                    .filteredOn(report -> report.getRowsList().stream()
                            .anyMatch(row -> row.getClient().equals("10.30.0.77") && row.hasOwner()))
                    .isNotEmpty()
                    .allMatch(report -> report.getHostAddressesList().contains("10.30.0.77"));
        }
    }

    @Test
    void aDeadNameServerBesideALiveOne() throws IOException {
        try (ObservedClients clients = new ObservedClients("dnsmasq", "dig")) {
            clients.sh("""
                    ip netns exec out nft 'add table inet dead; add chain inet dead in { type filter hook input priority 0; policy drop; }'
                    ip netns exec box dnsmasq -d -C /dev/null -R -h --address=/test/192.0.2.1 >/dev/null 2>&1 &
                    dnsmasq -d -C /dev/null -R -h -c 0 --all-servers -S 10.30.0.2 -S 172.30.0.2 >/dev/null 2>&1 &
                    until dig -r +short +time=1 @127.0.0.1 db.test | grep 192.0.2.1; do sleep 0.1; done
                    """);
            clients.host.startObserver("");
            Run run = clients.run("for i in 1 2 3 4 5; do dig -r +short @127.0.0.1 db.test; done; sleep 2");

            assertThat(run.output().lines()).hasSize(5).containsOnly("192.0.2.1");
            assertThat(List.of("127.0.0.1", "172.30.0.2", "10.30.0.2"))
                    .map(server -> run.counts(row -> row.getServer().equals(server)))
                    .map(counts -> counts.getSucceeded() + " " + CallTotals.failed(counts))
                    .containsExactly("5 0", "5 0", "0 5");
        }
    }

    @Test
    void aHangIsSeenAfterAStartAboveTheBudgetAndInAFullTable() throws IOException {
        try (ObservedClients clients = new ObservedClients("psql", "redis-server")) {
            String hang = "psql -h %s -c 'select pg_sleep(200)' >/dev/null 2>&1 &\n";
            clients.sh(POSTGRESQL + REDIS + hang.formatted("127.0.0.2") + "sleep 1");
            clients.host.startObserver("");
            clients.host.write("crowd.log", "");
            clients.host.write("crowd.py", """
                    import socket, time
                    def call():
                        client = socket.create_connection((f'127.1.0.{n % 9 + 1}', 6379))
                        client.send(b'*1\\r\\n$4\\r\\nPING\\r\\n')
                        assert client.recv(99) == b'+PONG\\r\\n'
                        return client
                    idle = []
                    began = time.monotonic()
                    for n in range(46000):
                        time.sleep(max(0, began + (min(n, 16000) / 3 + max(0, n - 16000)) / 1000 - time.monotonic()))
                        idle.append(call()) if n < 16000 else call()
                    print('done')
                    """);
            clients.sh(
                    hang.formatted("127.0.0.3")
                            + "redis-cli config set maxclients 18000; prlimit --nofile=18000 python3 crowd.py >crowd.log 2>&1 &");
            while (clients.host.read("crowd.log").isEmpty()) {
                clients.host.awaitReports(1);
            }
            List<CallReport> crowded = clients.host.awaitReports(1);
            assertThat(clients.host.read("crowd.log")).isEqualTo("done\n");
            assertThat(waits(crowded.get(crowded.size() - 1)))
                    .containsExactlyInAnyOrder("127.0.0.2 0 1", "127.0.0.3 1 0");

            List<CallReport> busy = clients.run(
                            // The loops leave no core idle.
                            "for _ in $(seq $(nproc --all)); do timeout 9 nice -n 19 sh -c 'while :; do :; done' & done; "
                                    + "timeout 9 redis-benchmark -t get -P 1 -n 100000000 -q >/dev/null || true")
                    .reports();
            assertThat(busy).anyMatch(report -> report.getWatchedShare() < 1 && report.getBackedOff());
            assertThat(busy).allSatisfy(report -> assertThat(waits(report)).contains("127.0.0.3 1 0"));
        }
    }

    /** Each server with its sure and its presumed waits. */
    private static List<String> waits(CallReport report) {
        return report.getRowsList().stream()
                .filter(row -> row.getPort() == 5432)
                .map(row ->
                        row.getServer() + " " + Latencies.count(row.getCounts().getWaits()) + " "
                                + Latencies.count(row.getCounts().getPresumedWaits()))
                .toList();
    }
}
