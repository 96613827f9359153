package io.gossamer.diagnosis.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.time.ManualClock;
import io.gossamer.topology.Entity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NginxSitesTest {
    @TempDir
    private Path directory;

    private final ManualClock clock = new ManualClock();

    private void write(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        Files.writeString(directory.resolve(name), text);
        Files.setLastModifiedTime(directory.resolve(name), FileTime.fromMillis(clock.wallMillis()));
    }

    private void startWorker(int secondsAgo) throws IOException {
        write("proc/uptime", "1000.00 0.00\n");
        write("proc/8/comm", "nginx\n");
        write("proc/8/cmdline", "nginx: worker process\0");
        write("proc/8/stat", "8 (nginx) S 7" + " 0".repeat(17) + " " + (1_000 - secondsAgo) * 100 + " 0\n");
    }

    private NginxSites withShop(String directives) throws IOException {
        write("proc/7/comm", "nginx\n");
        write("proc/7/cmdline", "nginx: master process nginx -g daemon on; -c " + directory + "/nginx.conf\0\0");
        startWorker(0);
        write("nginx.conf", """
                events {}
                http {
                    log_format json '{"time": "$time_local"; }';
                    access_log /var/log/nginx/access.log;
                    include sites-enabled/*;
                    upstream pool { server 10.0.0.1:81 weight=2; server 10.0.0.2; }
                }
                stream { server { proxy_pass 10.0.0.9:5432; } }
                """);
        write("sites-enabled/default", "server { location / { uwsgi_pass 127.0.0.1:3031; } }");
        write("sites-enabled/.shop.swp", "server { location / { uwsgi_pass 127.0.0.1:1; } }");
        write("sites-enabled/shop", """
                # The shop's site { proxy_pass http://127.0.0.1:2;
                server {\r
                    access_log "/var/log/nginx/shop.access.log" json;
                    location ~ "^/[a-z]{2}/" { %s }
                }
                """.formatted(directives));
        return new NginxSites("n1", directory.resolve("proc"), clock);
    }

    @ParameterizedTest
    @CsvSource({
        "proxy_pass http://127.0.0.1:8000;, 127.0.0.1, 8000",
        "proxy_pass http://localhost:8000/app/;, localhost, 8000",
        "proxy_pass http://app1:8000$request_uri;, app1, 8000",
        "proxy_pass https://[fd00::1];, fd00::1, 443",
        "proxy_pass http://unix:/run/shop.sock:/;, /run/shop.sock, 0",
        "fastcgi_pass unix:/run/php/php8.2-fpm.sock;, /run/php/php8.2-fpm.sock, 0"
    })
    void eachSiteHasTheUpstreamsOfTheServersThatWriteItsLog(String directive, String address, int port)
            throws IOException {
        NginxSites sites = withShop(directive);

        assertThat(sites.apply("shop")).containsExactly(Entity.endpoint("n1", address, port));
        assertThat(sites.apply("")).containsExactly(Entity.endpoint("n1", "127.0.0.1", 3031));
    }

    @Test
    void anEditCountsOnlyOnceNginxHasLoadedIt() throws IOException {
        NginxSites sites = withShop("proxy_pass http://app1;");
        assertThat(sites.apply("shop")).containsExactly(Entity.endpoint("n1", "app1", 80));

        clock.advance(Duration.ofMinutes(1).toNanos());
        NginxSites startedLater = withShop("proxy_pass http://app2;");
        startWorker(60);
        assertThat(sites.apply("shop")).containsExactly(Entity.endpoint("n1", "app1", 80));
        assertThat(startedLater.apply("shop")).isEmpty();

        clock.advance(Duration.ofMinutes(1).toNanos());
        startWorker(0);
        assertThat(sites.apply("shop")).containsExactly(Entity.endpoint("n1", "app2", 80));
    }

    @Test
    void aRelativePathSaysNothingAboutTheDefaultFile() throws IOException {
        withShop("");
        assertThat(NginxMaster.find(directory.resolve("proc"), 0)).hasSize(1);

        write("proc/7/cmdline", "nginx: master process nginx -p . -c nginx.conf\0");
        assertThat(NginxMaster.find(directory.resolve("proc"), 0)).isEmpty();
    }

    @Test
    void aGroupStandsForItsServers() throws IOException {
        assertThat(withShop("proxy_pass http://pool/;").apply("shop"))
                .containsExactly(Entity.endpoint("n1", "10.0.0.1", 81), Entity.endpoint("n1", "10.0.0.2", 80));
    }

    @ParameterizedTest
    @ValueSource(strings = {"proxy_pass http://${backend};", "include missing.conf;", "include sites-enabled/shop;"})
    void aSiteWithAnUnknownUpstreamHasNone(String directive) throws IOException {
        assertThat(withShop("proxy_pass http://pool; " + directive).apply("shop"))
                .isEmpty();
    }
}
