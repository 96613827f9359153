package io.gossamer.host.databases;

import java.util.List;

/** All SQL that is sent to one kind of server. Each query has the same columns in every dialect, except that of the replicas. */
record Dialect(
        List<String> setup,
        String active,
        String waiters,
        String holder,
        String server,
        String clients,
        String replicas) {

    /** SET ROLE fails without the grant, which would otherwise only hide the other sessions. It also drops any further privileges. */
    static final Dialect POSTGRESQL = new Dialect(
            List.of(
                    "SET application_name = gossamer",
                    "SET statement_timeout = 2000",
                    "SET default_transaction_read_only = on",
                    "SET ROLE pg_monitor"),
            """
            SELECT query AS statement, extract(epoch FROM now() - query_start) AS seconds FROM pg_stat_activity
            WHERE state = 'active' AND backend_type = 'client backend' AND pid <> pg_backend_pid() LIMIT 1000""",
            """
            SELECT count(*) AS waiting, extract(epoch FROM now() - min(query_start)) AS seconds FROM pg_stat_activity
            WHERE wait_event_type = 'Lock' AND query_start < now() - interval '1 s'""",
            // pg_blocking_pids stops the lock manager for a moment, so only the oldest waits are followed.
            """
            SELECT pid AS id, coalesce(usename, backend_type) AS login, host(client_addr) || ':' || client_port AS address,
                state, query AS statement, extract(epoch FROM now() - state_change) AS seconds, 1 AS named
            FROM pg_stat_activity
            WHERE wait_event_type IS DISTINCT FROM 'Lock' AND pid IN (
                SELECT unnest(pg_blocking_pids(pid))
                FROM (SELECT pid FROM pg_stat_activity WHERE wait_event_type = 'Lock' ORDER BY query_start LIMIT 8) oldest)
            ORDER BY xact_start LIMIT 1""",
            """
            SELECT current_setting('port') AS port,
                current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int
                    - coalesce(current_setting('reserved_connections', true)::int, 0) AS connections_limit,
                (SELECT max(greatest(age(datfrozenxid), mxid_age(datminmxid))) / 2 ^ 31 FROM pg_database
                    WHERE NOT pg_is_in_recovery()) AS ids_used,
                slot.*
            FROM (SELECT) one LEFT JOIN (
                SELECT slot_name::text, active::int AS slot_active, pg_wal_lsn_diff(
                    CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END,
                    restart_lsn) AS slot_bytes
                FROM pg_replication_slots WHERE restart_lsn IS NOT NULL ORDER BY 3 DESC LIMIT 1) slot ON true""",
            """
            SELECT usename AS login, host(client_addr) AS address, count(*) AS connections FROM pg_stat_activity
            WHERE backend_type = 'client backend' GROUP BY 1, 2 ORDER BY 3 DESC""",
            // The last commit is old whenever the primary is idle, so it counts only while WAL waits to be replayed.
            """
            SELECT CASE WHEN pg_is_wal_replay_paused() THEN 'paused'
                    WHEN status IS DISTINCT FROM 'streaming' AND current_setting('primary_conninfo') <> '' THEN 'broken'
                    ELSE 'replicating' END AS state,
                CASE WHEN greatest(latest_end_lsn, pg_last_wal_receive_lsn()) > pg_last_wal_replay_lsn()
                    THEN extract(epoch FROM now() - coalesce(pg_last_xact_replay_timestamp(), pg_postmaster_start_time())
                        - current_setting('recovery_min_apply_delay')::interval)
                    WHEN status = 'streaming' THEN 0 END AS lag
            FROM (SELECT) one LEFT JOIN pg_stat_wal_receiver ON true WHERE pg_is_in_recovery()""");

    static final Dialect MARIADB = mysql(
            "max_statement_time = 2",
            "blocking_trx_id FROM information_schema.INNODB_LOCK_WAITS",
            "SHOW ALL REPLICAS STATUS");

    static final Dialect MYSQL = mysql(
            "max_execution_time = 2000",
            "BLOCKING_ENGINE_TRANSACTION_ID FROM performance_schema.data_lock_waits",
            "SHOW REPLICA STATUS");

    /**
     * Only row locks have a known holder. Transactions that have not written share the id 0. The setup reads the tables of locks, which
     * fails without the grants. The list of sessions would only hide the others.
     */
    private static Dialect mysql(String timeout, String blockers, String replicas) {
        String sessions = " FROM information_schema.PROCESSLIST ";
        String transactions = "JOIN information_schema.INNODB_TRX ON trx_mysql_thread_id = ID ";
        String waits = "(trx_state <=> 'LOCK WAIT' OR coalesce(STATE, '') LIKE 'Waiting for%lock')";
        String ofClients = "USER NOT IN ('system user', 'event_scheduler')";
        String statement = "LEFT(INFO, " + StatementShape.READ_MAX + ") AS statement, TIME AS seconds";
        return new Dialect(
                List.of(
                        "SET SESSION " + timeout + ", time_zone = 'SYSTEM'",
                        "SET SESSION TRANSACTION READ ONLY",
                        "SELECT count(*) FROM information_schema.INNODB_TRX",
                        "SELECT " + blockers + " LIMIT 1"),
                "SELECT " + statement + sessions + "WHERE COMMAND IN ('Query', 'Execute') AND INFO IS NOT NULL AND "
                        + ofClients + " AND ID <> CONNECTION_ID() LIMIT 1000",
                "SELECT count(*) AS waiting, max(TIME) AS seconds" + sessions + "LEFT " + transactions
                        + "WHERE TIME >= 1 AND " + waits,
                "SELECT ID AS id, USER AS login, HOST AS address, IF(INFO IS NULL, 'idle in transaction', 'active') AS state, "
                        + statement + ", TIMESTAMPDIFF(SECOND, trx_started, NOW()) AS transaction_seconds, "
                        + "trx_id <> 0 AND trx_id IN (SELECT " + blockers + ") AS named" + sessions + transactions
                        + "WHERE NOT " + waits + " ORDER BY named DESC, trx_started LIMIT 1",
                "SELECT @@port AS port, @@max_connections AS connections_limit",
                "SELECT USER AS login, REGEXP_REPLACE(HOST, ':[0-9]+$', '') AS address, count(*) AS connections"
                        + sessions + "WHERE " + ofClients + " GROUP BY 1, 2 ORDER BY 3 DESC",
                replicas);
    }
}
