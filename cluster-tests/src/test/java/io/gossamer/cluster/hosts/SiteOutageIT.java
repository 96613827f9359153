package io.gossamer.cluster.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.gossamer.cluster.Await;
import io.gossamer.lab.replay.OutageReplay;
import io.gossamer.lab.replay.RecordedRun;
import io.gossamer.lab.stock.OutageJudge;
import io.gossamer.lab.stock.Recording;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** nginx, PHP-FPM and MariaDB on one host, joined by Unix sockets and watched by an ordinary user. None of them sends spans. */
@Tag("soak")
class SiteOutageIT {
    private static final String SITE = """
            mount -t tmpfs -o mode=755 tmpfs /var/log
            mkdir /var/log/nginx /run/php
            install -d -o mysql /run/mysqld /mnt/db
            mariadb-install-db --user=mysql --datadir=/mnt/db >/dev/null
            setpriv --reuid mysql --regid mysql --clear-groups mariadbd --datadir=/mnt/db >/mnt/db.log 2>&1 &
            /usr/sbin/php-fpm?.* >/mnt/php.log 2>&1
            echo '<?php (new mysqli("localhost", "shop", "", "shop"))->query("SELECT * FROM items");' >/mnt/index.php
            cat >/mnt/nginx.conf <<END
            user www-data; error_log /var/log/nginx/error.log; events {}
            http { server { listen 80; access_log /var/log/nginx/shop.access.log; location / {
                include /etc/nginx/fastcgi_params; fastcgi_param SCRIPT_FILENAME /mnt/index.php;
                fastcgi_pass unix:$(echo /run/php/*.sock);
            } } }
            END
            nginx -c /mnt/nginx.conf
            until mariadb -e 'CREATE DATABASE shop'; do sleep 0.5; done
            mariadb -e 'CREATE TABLE shop.items (id INT); CREATE USER shop@localhost; GRANT ALL ON shop.* TO shop@localhost'
            """;

    @Test
    void aLockedTableIsOnePageThatNamesTheDatabase(@TempDir Path directory) throws Exception {
        try (IsolatedHost host =
                new IsolatedHost("nginx", "mariadbd", "/usr/sbin/php-fpm?.*", "prometheus-mysqld-exporter", "curl")) {
            host.run(SITE);
            host.start(0, "env DATA_SOURCE_NAME='root@unix(/run/mysqld/mysqld.sock)/' prometheus-mysqld-exporter");
            host.startDaemon("web", 7401, """
                    host: {logs: {discover: true}}
                    metrics:
                      scrape_configs: [{job_name: mysql, scrape_interval: 3s, static_configs: [{targets: ['localhost:9104']}]}]
                      objectives: [{service: shop, target: 99%}]""");
            host.start(2001, "sh -c 'for i in $(seq 1000); do curl -s -m 4 127.0.0.1 & sleep 0.25; done'");
            Await.until("a leader", 60, () -> host.read("/mnt/output-65534").contains("is the leader in term"));
            host.run("/mnt/gossamer/bin/gossamer targets add http://127.0.0.1/ --name home");
            Await.until(
                    "healthy traffic",
                    120,
                    () -> host.read("/var/log/nginx/shop.access.log").lines().count() > 160);
            assertThat(host.summaries("firing")).isEmpty();
            JsonObject route = IsolatedHost.items(host.get("services?service=shop"), "operations")
                    .get(0);
            assertThat(route.get("operation").getAsString()).isEqualTo("GET /");
            assertThat(route.get("untimed").getAsBoolean()).isTrue();
            assertThat(host.run("curl -sf 127.0.0.1:7405/metrics"))
                    .contains("gossamer_service_requests_total{service=\"shop\"}");

            host.start(0, "mariadb shop -e 'LOCK TABLES items WRITE; SELECT SLEEP(200)'");

            Await.until(
                    "the target and the site to share an incident that has paged",
                    120,
                    () -> !host.pages("firing").isEmpty()
                            && IsolatedHost.items(host.get("list-incidents"), "incidents").stream()
                                    .anyMatch(incident -> IsolatedHost.items(incident, "alerts").stream()
                                            .filter(alert -> alert.has("firingAt"))
                                            .map(alert -> alert.get("rule").getAsString())
                                            .toList()
                                            .containsAll(List.of("target_down", "service_errors"))));
            assertThat(host.run("/mnt/gossamer/bin/gossamer diagnose"))
                    .contains("MariaDB on web does not answer")
                    .containsPattern("MariaDB on web: mysql_\\w+ is \\d+, usually");
            assertThat(host.run("/mnt/gossamer/bin/gossamer diagnose --why"))
                    .contains("→ MariaDB on web: ", "(abnormal-call)");
            assertThat(host.run("/mnt/gossamer/bin/gossamer alerts why shop"))
                    .contains(
                            "requests failed in the last 1m",
                            "which is enough to alert",
                            "It is covered by",
                            "It was sent to");
            Await.until(
                    "the objective to count the requests",
                    60,
                    () -> IsolatedHost.items(host.get("service-objectives"), "objectives")
                                    .get(0)
                                    .get("requests")
                                    .getAsDouble()
                            > 0);
            assertThat(host.summaries("firing"))
                    .singleElement()
                    .asString()
                    .startsWith("root_cause: MariaDB on web does not answer");
            assertThat(replayExport(host, directory))
                    .singleElement()
                    .asString()
                    .startsWith("MariaDB on web does not answer");
        }
    }

    private static List<String> replayExport(IsolatedHost host, Path directory) throws Exception {
        String id = IsolatedHost.items(host.get("list-incidents"), "incidents")
                .get(0)
                .get("id")
                .getAsString();
        host.run("/mnt/gossamer/bin/gossamer alerts export " + id + " --out /mnt/incident");
        assertThat(host.read("/mnt/incident/texts.txt")).contains("MariaDB").doesNotContain("curl/");
        for (String file : List.of("received.bin.gz", "truth.json")) {
            Files.write(
                    directory.resolve(file), Base64.getMimeDecoder().decode(host.run("base64 /mnt/incident/" + file)));
        }
        return OutageJudge.pages(
                        OutageReplay.run(RecordedRun.read(new Recording(directory)), directory, (atMs, found) -> {}))
                .stream()
                .map(page -> page.alert().getSummary())
                .toList();
    }
}
