package io.gossamer.cluster.hosts;

import static io.gossamer.cluster.hosts.DatabaseHost.POSTGRES;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.Await;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An unprivileged daemon looks inside real PostgreSQL and MariaDB servers. Every value in their statements is {@link #SECRET}. */
@Tag("extended")
class DatabasesIT {
    private static final String SECRET = "hunter2";
    private static final String SHOP = """
            import http.server, psycopg
            class Handler(http.server.BaseHTTPRequestHandler):
                def do_GET(self):
                    with psycopg.connect('host=127.0.0.1 user=shop dbname=postgres') as db:
                        db.execute("UPDATE orders SET state = 'hunter2' WHERE id = 1")
                    self.send_response(204)
                    self.end_headers()
            http.server.ThreadingHTTPServer(('127.0.0.1', 8080), Handler).serve_forever()
            """;

    private DatabaseHost db;
    private IsolatedHost host;

    @BeforeEach
    void open() throws IOException {
        db = new DatabaseHost();
        host = db.host;
    }

    @AfterEach
    void close() throws IOException {
        if (db != null) {
            db.close();
        }
    }

    private static void await(String pattern, Callable<String> text) {
        Await.untilEmpty(pattern, 90, () -> {
            String found = text.call();
            return Pattern.compile(pattern).matcher(found).find() ? List.of() : List.of(found);
        });
    }

    private void awaitPage(String status, String pattern) {
        await(pattern, () -> String.join("\n", host.summaries(status)));
    }

    private void awaitState(String pattern) {
        await(pattern, () -> host.get("databases?statements=true").toString());
    }

    private void awaitAlert(String pattern) {
        await(pattern, () -> host.get("alerts").toString());
    }

    private void assertNoValueLeft() throws IOException {
        assertThat(host.run("curl -sf 127.0.0.1:7405/metrics")
                        + host.get("databases?statements=true")
                        + host.read("/mnt/pages")
                        + host.read("/mnt/output-65534"))
                .contains("gossamer_database_statement_seconds_total")
                .doesNotContain(SECRET);
    }

    private String loadedClasses() throws IOException {
        return host.run(IsolatedHost.as(65_534) + "/mnt/java/bin/jcmd " + db.daemon
                + " VM.class_hierarchy | grep -oE 'io.(vertx|grpc)' | sort -u");
    }

    @Test
    void postgresIsConnectedOnlyByConsentAndWarnsOfItsReplicaAndLimits() throws Exception {
        db.createPostgres();
        db.startDaemon();
        await("replication of PostgreSQL, run `sudo gossamer databases connect`", () -> db.gossamer("programs"));
        assertThat(db.gossamer("queries")).contains("No database is connected");
        assertThat(db.gossamer("databases connect /mnt/none")).contains("/mnt/none is not a socket");
        assertThat(loadedClasses()).isEqualTo("io.grpc");

        assertThat(db.gossamer("databases connect")).contains("GRANT pg_monitor TO \"nobody\";", "nothing was changed");
        assertThat(db.psql(5432, "SELECT count(*) FROM pg_roles WHERE rolname = 'nobody'"))
                .isEqualTo("0");
        assertThat(host.run("echo y | script -qec '/mnt/gossamer/bin/gossamer databases connect' /dev/null"))
                .contains("[y/N]", "Connected PostgreSQL on db-1");
        assertThat(loadedClasses()).contains("io.vertx");
        assertThat(db.psql(5432, "SELECT has_table_privilege('nobody', 'orders', 'SELECT')"))
                .isEqualTo("f");
        assertThat(db.gossamer("programs")).doesNotContain("databases connect");

        db.shopSession(5432, "SELECT pg_sleep(10), E'\\'hunter2', $a$hunter2$a$ /* hunter2 */ FROM orders;");
        await("\\d+s +\\d\\.\\d\\d +- +SELECT pg_sleep\\(\\?\\), \\? FROM orders", () -> db.gossamer("queries"));

        db.createPostgresReplica();
        assertThat(db.gossamer("databases connect")).contains("several databases", POSTGRES);
        db.connect("/run/postgresql/.s.PGSQL.5433");
        db.psql(5433, "SELECT pg_wal_replay_pause()");
        awaitPage("firing", "database_replica: PostgreSQL.* on db-1 is a replica that has been paused");
        assertThat(db.gossamer("upcoming")).containsSubsequence("Now", "is a replica that has been paused");
        db.psql(5433, "SELECT pg_wal_replay_resume()");
        awaitPage("resolved", "database_replica");

        // A reader on the replica holds back the replay of the primary's lock.
        db.shopSession(5433, "BEGIN; SELECT * FROM orders;");
        await("1", () -> db.psql(5433, "SELECT count(*) FROM pg_stat_activity WHERE state = 'idle in transaction'"));
        db.psql(5432, "TRUNCATE orders");
        awaitAlert("is a replica that is \\d+ seconds behind its primary");

        db.psql(
                5432,
                "ALTER ROLE postgres NOLOGIN; SELECT pg_terminate_backend(pid) FROM pg_stat_replication;"
                        + " CREATE TABLE filler AS SELECT repeat('x', 1000) FROM generate_series(1, 30000);"
                        + " UPDATE pg_database SET datfrozenxid = '3000000000' WHERE datname = 'template0'");
        for (int i = 0; i < 18; i++) {
            db.shopSession(5432, "");
        }
        awaitAlert("is a replica that is not connected to its primary");
        awaitPage(
                "firing",
                "database_slot: PostgreSQL on db-1 retains \\d+ MiB of WAL for the unused replication slot standby");
        awaitPage("firing", "database_transaction_ids: PostgreSQL on db-1 has used 60% of its transaction ids");
        awaitPage(
                "firing",
                "database_connections: PostgreSQL on db-1 has 20 of its 20 connections in use; the user shop from 127.0.0.1 holds 19");
        System.out.println(db.gossamer("databases") + db.gossamer("queries") + db.gossamer("upcoming"));
        assertNoValueLeft();

        assertThat(db.gossamer("databases disconnect " + POSTGRES)).contains("Disconnected PostgreSQL on db-1");
        awaitPage("resolved", "database_slot");
        assertThat(db.gossamer("databases disconnect " + POSTGRES)).contains("no database is connected at");
    }

    @Test
    void mariadbShowsItsLocksAndWarnsOfItsReplica() throws Exception {
        db.startMariadb(3306);
        db.startMariadb(3307);
        db.mariadb(3306, """
                CREATE DATABASE shop; CREATE TABLE shop.orders (id VARCHAR(9) PRIMARY KEY, n INT);
                INSERT INTO shop.orders VALUES ('a', 1); CREATE USER shop@localhost; GRANT ALL ON *.* TO shop@localhost""");
        db.mariadb(3307, "CHANGE MASTER TO MASTER_HOST='127.0.0.1', MASTER_USER='shop'; START REPLICA");
        db.startDaemon();
        db.connect("/run/mysqld/3306.sock");
        db.connect("/run/mysqld/3307.sock");
        assertThat(db.mariadb(3307, "SELECT @@gtid_binlog_pos")).isEmpty();
        assertThat(db.gossamer("databases"))
                .containsPattern("3306.sock +primary +2/20")
                .contains("replica, replicating");

        String client = "mariadb -h 127.0.0.1 -u shop shop";
        db.session(client, "BEGIN; UPDATE orders SET n = 2;");
        await("2", () -> db.mariadb(3306, "SET tx_isolation='READ-UNCOMMITTED'; SELECT n FROM shop.orders"));
        String holder = db.mariadb(3306, "SELECT trx_mysql_thread_id FROM information_schema.INNODB_TRX");
        db.session(client, "UPDATE orders SET n = 3 WHERE id NOT IN (\"hunter2\", 'it\\'s hunter2');");
        awaitState("UPDATE orders SET n = \\? WHERE id NOT IN \\(\\? …");
        await(
                "1 session waiting for a lock.\\s+Holder: session " + holder
                        + " of shop from localhost, idle in transaction",
                () -> db.gossamer("queries"));
        assertThat(db.gossamer("diagnose"))
                .contains("1 session waiting for a lock", "as connection " + holder + " of the user shop")
                .doesNotContain(SECRET);
        db.mariadb(3306, "KILL " + holder);

        db.session(client, "BEGIN; SELECT * FROM orders;");
        await("1", () -> db.mariadb(3306, "SELECT count(*) FROM information_schema.INNODB_TRX WHERE trx_id = 0"));
        db.session(client, "ALTER TABLE orders COMMENT 'hunter2';");
        await("Likely holder: session \\d+ of shop", () -> db.gossamer("databases"));

        db.mariadb(3307, "STOP REPLICA");
        awaitPage("firing", "database_replica: MariaDB.* on db-1 is a replica that has been paused");
        db.mariadb(
                3307,
                "CREATE TABLE shop.users (name VARCHAR(9) PRIMARY KEY); INSERT INTO shop.users VALUES ('hunter2'); START REPLICA");
        awaitPage("resolved", "database_replica");
        db.session("mariadb -S /run/mysqld/3307.sock", "LOCK TABLES shop.users WRITE; SELECT SLEEP(599);");
        await(
                "1",
                () -> db.mariadb(
                        3307, "SELECT count(*) FROM information_schema.PROCESSLIST WHERE STATE = 'User sleep'"));
        db.mariadb(3306, """
                SET sql_log_bin = 0; CREATE TABLE shop.users (name VARCHAR(9) PRIMARY KEY);
                SET sql_log_bin = 1; INSERT INTO shop.users VALUES ('hunter2')""");
        awaitAlert("is a replica that is \\d+ seconds behind its primary");
        db.mariadb(
                3307,
                "KILL " + db.mariadb(3307, "SELECT ID FROM information_schema.PROCESSLIST WHERE STATE = 'User sleep'"));
        awaitAlert("is a replica that fails with error 1062");
        assertNoValueLeft();
    }

    @Test
    @Tag("soak")
    void aDatabaseThatIsHungDownOrRefusesHasOneMessageAndDelaysNothingElse() throws Exception {
        db.createPostgres();
        String mariadb = db.startMariadb(3306);
        db.startDaemon();
        db.connect(POSTGRES);
        db.connect("/run/mysqld/3306.sock");
        host.stop(db.daemon);
        db.startDaemon();
        awaitState("(\"connectionsLimit\":20.*){2}");

        host.run("kill -STOP " + mariadb);
        awaitState("MariaDB on db-1 has not answered within 3 s");
        assertThat(db.gossamer("databases connect /run/mysqld/3306.sock"))
                .containsOnlyOnce("has not answered within 3 s");
        db.shopSession(5432, "SELECT pg_sleep(6);");
        awaitState("pg_sleep");
        assertThat(host.run("curl -sf -m 2 127.0.0.1:7405/metrics"))
                .contains("gossamer_database_up{socket=\"/run/mysqld/3306.sock\"} 0")
                .doesNotContain("gossamer_database_connections{socket=\"/run/mysqld");
        assertThat(db.gossamer("status")).containsOnlyOnce("has not answered");
        // Only the attempt that is under way may have a socket and an event loop.
        await("^1$", () -> host.run("cat /proc/" + db.daemon + "/task/*/comm | grep -c vert.x-eventloo"));
        host.run("kill -CONT " + mariadb);
        awaitState("(\"connectionsLimit\":20.*){2}");

        db.pgCtl(5432, "stop");
        awaitState("PostgreSQL on db-1 is not running");
        assertThat(host.attempt("/mnt/gossamer/bin/gossamer databases").code()).isEqualTo(1);
        db.pgCtl(5432, "start");
        awaitState("(\"connectionsLimit\":20.*){2}");
        assertThat(host.summaries("firing")).isEmpty();
        assertThat(host.read("/mnt/output-65534"))
                .containsOnlyOnce("PGSQL.5432 is not running")
                .doesNotContain("ERROR", "io.vertx");

        db.psql(
                5432,
                "ALTER ROLE nobody NOLOGIN; SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'nobody'");
        awaitPage(
                "firing", "host_blind: .*PostgreSQL on db-1 denies access: role \"nobody\" is not permitted to log in");
        assertThat(host.get("upcoming").toString())
                .containsPattern("unwatched[^}]*PostgreSQL on db-1 denies access[^}]*databases connect " + POSTGRES);
        db.connect(POSTGRES);
        awaitPage("resolved", "host_blind");
        assertThat(host.summaries("firing")).hasSize(1);
        assertThat(host.get("upcoming").toString()).doesNotContain("denies access");

        // The daemon's open session keeps its privileges, so only the new login of the command meets these.
        db.mariadb(3306, "REVOKE PROCESS ON *.* FROM nobody@localhost");
        db.connect("/run/mysqld/3306.sock");
        assertThat(db.mariadb(3306, "SHOW GRANTS FOR nobody@localhost")).contains("GRANT PROCESS");
        db.mariadb(3306, "ALTER USER nobody@localhost ACCOUNT LOCK");
        db.connect("/run/mysqld/3306.sock");

        host.run("sed -i '1i local all nobody scram-sha-256' /mnt/pg/5432/pg_hba.conf");
        db.pgCtl(5432, "reload");
        assertThat(db.gossamer("databases connect --yes " + POSTGRES))
                .contains("PostgreSQL on db-1 denies access", "if-it-does-not-connect");
    }

    @Test
    @Tag("soak")
    void anIncidentNamesTheHolderOfTheLockAndOfTheConnectionsAndTheStatementThatGrew() throws Exception {
        db.createPostgres();
        host.write("/mnt/shop.py", SHOP);
        host.start(2001, "python3 /mnt/shop.py");
        host.alerting = """
                  receivers: [{name: phone, type: webhook, url: 'http://127.0.0.1:9099/', body: '{"status": "text", "text": "{{text}}"}'}]
                """;
        db.startDaemon();
        db.connect(POSTGRES);
        await("is the leader in term", () -> host.read("/mnt/output-65534"));
        host.run("/mnt/gossamer/bin/gossamer targets add http://127.0.0.1:8080/ --name shop --every 5s");
        awaitState("\"sampledSeconds\":[5-9]\\d\\.");

        db.shopSession(5432, "BEGIN; UPDATE orders SET state = 'hunter2';");
        await("\\d", () -> db.psql(5432, "SELECT pid FROM pg_stat_activity WHERE state = 'idle in transaction'"));
        String holder = "idle in transaction as process "
                + db.psql(5432, "SELECT pid FROM pg_stat_activity WHERE state = 'idle in transaction'")
                + " of the user shop after \"UPDATE orders SET state = ?;\"";

        Await.until("a page", 120, () -> !host.pages("text").isEmpty());
        String message = host.pages("text").getFirst().get("text").getAsString();
        assertThat(message).contains(holder);
        for (int i = 0; i < 20; i++) {
            host.start(2002, "curl -s 127.0.0.1:8080");
        }
        await("20 of its 20 connections in use; the user shop from 127.0.0.1 holds 19", () -> db.gossamer("diagnose"));
        String diagnosis = db.gossamer("diagnose");
        System.out.println(message + "\n" + diagnosis);
        assertThat(diagnosis.replaceAll("\\s+", " "))
                .contains(holder, "the number of sessions in \"UPDATE orders SET state = ? WHERE id = ?\"");
        assertNoValueLeft();
    }
}
