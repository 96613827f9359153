package io.gossamer.diagnosis.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.time.ManualClock;
import io.gossamer.topology.Entity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NginxSitesTest {
    @TempDir
    private Path directory;

    private void write(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        Files.writeString(directory.resolve(name), text);
    }

    private NginxSites withShop(String directives) throws IOException {
        write("proc/7/comm", "nginx\n");
        write("proc/7/cmdline", "nginx: master process nginx -g daemon on; -c " + directory + "/nginx.conf\0\0");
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
        return new NginxSites("n1", directory.resolve("proc"), new ManualClock());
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
