package io.gossamer.cluster.notify;

import static io.gossamer.notify.template.JsonValues.object;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.FreePorts;
import io.gossamer.cluster.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Debian's Zabbix server on PostgreSQL, with the shipped template imported through the front end's API and linked to the host {@code gossamer}. */
final class ZabbixServer {
    final int port = FreePorts.block();

    private final int databasePort = port + 1;
    private final int apiPort = port + 2;
    private final Programs programs;
    private String session;

    ZabbixServer(Programs programs) throws IOException {
        Needs.that(
                Stream.of("/usr/share/zabbix", "/usr/share/zabbix-server-pgsql", "/usr/lib/postgresql")
                        .map(Path::of)
                        .allMatch(Files::exists),
                "Zabbix and PostgreSQL are installed");
        this.programs = programs;
        startDatabase();
        startApi();
        session = call("user.login", object("username", "Admin", "password", "zabbix"))
                .getAsString();
        JsonObject create = object("createMissing", true);
        call(
                "configuration.import",
                object(
                        "format",
                        "yaml",
                        "source",
                        Files.readString(ClusterTest.checkout().resolve("config/zabbix-template.yaml")),
                        "rules",
                        object("groups", create, "templates", create, "items", create, "triggers", create)));
        call(
                "host.create",
                object(
                        "host",
                        "gossamer",
                        "groups",
                        List.of(object("groupid", "2")),
                        "templates",
                        call("template.get", object("output", List.of("templateid")))));
        programs.write("zabbix.conf", """
                ListenIP=127.0.0.1
                ListenPort=%d
                DBHost=127.0.0.1
                DBPort=%d
                DBName=postgres
                DBUser=zabbix
                AllowUnsupportedDBVersions=1
                LogType=console
                PidFile=$DIR/zabbix.pid
                SocketDir=$DIR
                StartPollers=0
                StartPingers=0
                StartDiscoverers=0
                StartHTTPPollers=0
                StartHistoryPollers=0
                StartTrappers=1
                StartDBSyncers=1
                """.formatted(port, databasePort));
        programs.serve(port, "/usr/sbin/zabbix_server", "-f", "-c", "$DIR/zabbix.conf");
    }

    /** Loads only the accounts and settings: the stock templates take long, and the stock host would be polled. */
    private void startDatabase() throws IOException {
        String bin;
        try (Stream<Path> versions = Files.list(Path.of("/usr/lib/postgresql"))) {
            bin = versions.max(Comparator.naturalOrder()).orElseThrow() + "/bin/";
        }
        programs.run(bin + "initdb", "-D", "$DIR/db", "-U", "zabbix", "-A", "trust", "-E", "UTF8", "--no-sync");
        programs.serve(
                databasePort,
                bin + "postgres",
                "-D",
                "$DIR/db",
                "-F",
                "-h",
                "127.0.0.1",
                "-p",
                "" + databasePort,
                "-k",
                "$DIR");
        programs.run("/bin/sh", "-ec", """
                export PGHOST=127.0.0.1 PGPORT=%d PGUSER=zabbix PGDATABASE=postgres PATH=%s:$PATH
                cd /usr/share/zabbix-server-pgsql
                until pg_isready -q; do sleep 0.1; done
                { zcat schema.sql.gz; zgrep -E '^INSERT INTO (role|role_rule|users|usrgrp|users_groups|hstgrp|config|config_autoreg_tls) ' data.sql.gz; } | psql -q -v ON_ERROR_STOP=1
                """.formatted(databasePort, bin));
    }

    /** Debian's front end has its configuration path in a constant, which the router points at the test's file. */
    private void startApi() throws IOException {
        programs.write(
                "front.php",
                "<?php $DB = ['TYPE' => 'POSTGRESQL', 'SERVER' => '127.0.0.1', 'PORT' => '%d', 'DATABASE' => 'postgres', 'USER' => 'zabbix', 'PASSWORD' => ''];"
                        .formatted(databasePort));
        programs.write(
                "CConfigFile.php",
                Files.readString(Path.of("/usr/share/zabbix/include/classes/core/CConfigFile.php"))
                        .replace("/etc/zabbix/zabbix.conf.php", "$DIR/front.php"));
        programs.write(
                "router.php",
                "<?php chdir('/usr/share/zabbix'); require '$DIR/CConfigFile.php'; require 'api_jsonrpc.php';");
        programs.serve(apiPort, "/usr/bin/php", "-S", "127.0.0.1:" + apiPort, "$DIR/router.php");
    }

    /** The open problems. */
    String problems() throws IOException {
        return call("problem.get", object("output", List.of("name", "severity")))
                .toString();
    }

    private JsonElement call(String method, JsonObject parameters) throws IOException {
        JsonObject request = object("jsonrpc", "2.0", "id", 1, "method", method, "params", parameters);
        request.addProperty("auth", session);
        String reply = programs.run(
                "/usr/bin/curl",
                "-sS",
                "-H",
                "Content-Type: application/json",
                "-d",
                request.toString(),
                "http://127.0.0.1:" + apiPort + "/api_jsonrpc.php");
        assertThat(reply).contains("\"result\"");
        return JsonParser.parseString(reply).getAsJsonObject().get("result");
    }
}
