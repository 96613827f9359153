package io.gossamer.cluster.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.Await;
import java.io.IOException;

/** An {@link IsolatedHost} with private database servers, and a daemon {@code db-1} whose database alerts fire quickly. */
public final class DatabaseHost implements AutoCloseable {
    public static final String POSTGRES = "/run/postgresql/.s.PGSQL.5432";

    private static final String AS_POSTGRES = "setpriv --reuid postgres --regid postgres --clear-groups ";
    private static final String PG_BIN = "$(ls -d /usr/lib/postgresql/*/bin | tail -n 1)";
    private static final String QUICK = "{keep_firing_for: 0s, parameters: {sustain_seconds: 0";

    public final IsolatedHost host = new IsolatedHost(
            "/usr/lib/postgresql/*/bin/initdb", "psql", "mariadbd", "mariadb", "python3", "curl", "socat", "script");
    String daemon = "";

    /** An unprivileged daemon tells the clients of a server apart by their users. */
    private int clientUid = 2100;

    public DatabaseHost() throws IOException {
        host.rules = ("database_replica: %1$s, lag_seconds: 3}}, database_slot: %1$s, retained_bytes: 20000000}}, "
                        + "database_connections: %1$s}}, database_transaction_ids: %1$s}}, host_blind: %1$s}}")
                .formatted(QUICK);
        host.run("""
                mount -t tmpfs tmpfs /var/log; mount -t tmpfs tmpfs /var/lib/mysql
                install -d -o postgres /run/postgresql /mnt/pg; install -d -o mysql /run/mysqld
                """);
    }

    public void startDaemon() throws IOException {
        daemon = host.startDaemon("db-1", 7401, "host: {ignored_mounts: [/]}\nmetrics: {own_interval: 2s}");
    }

    /** With Debian's rules for local logins, and room for 20 ordinary connections. */
    public void createPostgres() throws IOException {
        host.run(AS_POSTGRES + PG_BIN + "/initdb -N --auth-local=peer --auth-host=trust -D /mnt/pg/5432");
        host.run(
                "printf '%s\\n' max_connections=23 autovacuum=off max_standby_streaming_delay=-1 >>/mnt/pg/5432/postgresql.conf");
        pgCtl(5432, "start");
        psql(
                5432,
                "CREATE ROLE shop LOGIN; CREATE TABLE orders AS SELECT 1 AS id, 'new' AS state; GRANT ALL ON orders TO shop");
    }

    void createPostgresReplica() throws IOException {
        host.run(AS_POSTGRES + PG_BIN + "/pg_basebackup -N -c fast -R -C -S standby -h 127.0.0.1 -D /mnt/pg/5433");
        pgCtl(5433, "start");
    }

    void pgCtl(int port, String action) throws IOException {
        host.run(AS_POSTGRES
                + PG_BIN
                + "/pg_ctl -D /mnt/pg/%1$d -l /mnt/pg/%1$d.log -o '-p %1$d' %2$s </dev/null".formatted(port, action));
    }

    String psql(int port, String sql) throws IOException {
        host.write("/mnt/statement.sql", sql);
        return host.run(AS_POSTGRES + "psql -XAtq -v ON_ERROR_STOP=1 -p " + port + " -f /mnt/statement.sql");
    }

    /** Runs this as the user {@code shop}, and then leaves the session open. */
    public void shopSession(int port, String sql) throws IOException {
        session(IsolatedHost.as(clientUid++) + "psql -X -h 127.0.0.1 -U shop -p " + port + " postgres", sql);
    }

    void session(String client, String sql) throws IOException {
        String file = host.run("mktemp -p /mnt");
        host.write(file, sql + "\n");
        host.start(0, "sh -c '(cat " + file + "; sleep 600) | " + client + "'");
    }

    /** Returns its pid. Its socket is {@code /run/mysqld/PORT.sock}. */
    String startMariadb(int port) throws IOException {
        host.run("[ -d /mnt/%1$d ] || mariadb-install-db --no-defaults --skip-test-db --user=mysql --datadir=/mnt/%1$d"
                .formatted(port));
        String pid = host.start(
                0,
                ("setpriv --reuid mysql --regid mysql --clear-groups mariadbd --no-defaults --datadir=/mnt/%1$d --port=%1$d"
                                + " --socket=/run/mysqld/%1$d.sock --server-id=%1$d --log-bin=log --max-connections=20")
                        .formatted(port));
        Await.until("MariaDB to answer", 60, () -> mariadb(port, "SELECT 1").equals("1"));
        return pid;
    }

    String mariadb(int port, String sql) throws IOException {
        host.write("/mnt/statement.sql", sql);
        return host.attempt("mariadb -N -S /run/mysqld/" + port + ".sock </mnt/statement.sql")
                .text()
                .strip();
    }

    /** What the command prints, whatever its exit code. */
    public String gossamer(String arguments) throws IOException {
        return host.attempt("/mnt/gossamer/bin/gossamer " + arguments + " 2>&1").text();
    }

    public void connect(String socket) throws IOException {
        assertThat(gossamer("databases connect --yes " + socket))
                .contains("Connected ")
                .doesNotContain("ERROR", "NOTICE");
    }

    @Override
    public void close() throws IOException {
        System.out.println(host.summaries("firing"));
        host.close();
    }
}
