package io.gossamer.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.gossamer.logs.format.LogParser;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks every entry of the catalogue, so a new one needs no test of its own. */
class ProductTest {
    @ParameterizedTest
    @EnumSource
    void anEntryIsWellFormed(Product product) {
        assertThat(product.title()).isNotBlank();
        assertThat(product.ports()).doesNotHaveDuplicates().allMatch(port -> port > 0 && port < 65_536);
        assertThat(product.entry.commands)
                .allMatch(command -> command.matches("\\S{1,15}"))
                .noneMatch(Product::isRuntime);
        product.seriesPrefix().ifPresent(prefix -> assertThat(prefix).matches("[a-zA-Z][a-zA-Z0-9]*"));
        product.logsByCommand().forEach((command, patterns) -> {
            assertThat(command).matches("\\S{1,15}");
            assertThat(patterns).isNotEmpty().noneMatch(pattern -> pattern.matches("|.*(\\s|\\.\\.).*|/var/log/.*"));
        });
        for (String format : product.formats()) {
            assertThatNoException()
                    .as(format)
                    .isThrownBy(() -> LogParser.forFile(format, Optional.empty(), ZoneOffset.UTC));
        }
    }

    @ParameterizedTest
    @EnumSource
    void anEntryIsFoundByEachOfItsKeys(Product product) {
        ProductEntry entry = product.entry;
        Product original = Objects.requireNonNullElse(entry.original, product);
        assertThat(original.entry.original).as("a variant of a variant").isNull();
        assertThat(original.role()).isEqualTo(product.role());
        entry.commands.forEach(command -> assertThat(Product.ofCommand(command)).contains(product));
        if (entry.names != null
                || entry.series != null
                || entry.commands.isEmpty()
                || entry.role != Product.Role.APPLICATION) {
            assertThat(Entity.product("n1", product).product())
                    .as("names must match the constant")
                    .contains(original);
            assertThat(Product.ofProgram(product.title()))
                    .as("names must match the title")
                    .contains(original);
        }
        if (entry.role == Product.Role.STORE && entry.original == null && !entry.ports.isEmpty()) {
            assertThat(Product.atPort(entry.ports.get(0))).contains(product);
        }
        if (entry.scheme != null) {
            assertThat(Product.defaultPort(entry.scheme)).contains(entry.ports.get(0));
        }
        if (entry.accessLogFix != null || entry.durationFix != null) {
            assertThat(Product.listedAs(product.title())).contains(product);
        }
        if (entry.mentions != null) {
            assertThat(product).isLessThanOrEqualTo(Product.DATABASE);
        }
    }

    @Test
    void noTwoEntriesShareAKey() {
        assertThat(all(product -> Stream.of(product.title()))).doesNotHaveDuplicates();
        assertThat(all(product -> product.seriesPrefix().stream())).doesNotHaveDuplicates();
        assertThat(all(product -> product.logsByCommand().keySet().stream())).doesNotHaveDuplicates();
    }

    @Test
    void noEntryClaimsAnApplication() {
        assertThat(List.of("", "shop", "java", "redis_exporter"))
                .allMatch(name -> Product.ofProgram(name).isEmpty());
        assertThat(List.of(0, 80, 443, 8080))
                .allMatch(port -> Product.atPort(port).isEmpty());
        assertThat(Product.mentionedIn("connection refused")).isEmpty();
    }

    @Test
    void theNamesThatOlderNodesExchangeKeepTheirMeaning() {
        String sent = "POSTGRESQL MYSQL MONGODB REDIS MEMCACHED RABBITMQ KAFKA ELASTICSEARCH CASSANDRA CLICKHOUSE ETCD"
                + " NATS MOSQUITTO DATABASE NGINX HAPROXY TRAEFIK ENVOY CADDY VARNISH LIGHTTPD APACHE PHP";

        assertThat(sent.split(" "))
                .allSatisfy(name ->
                        assertThat(Product.ofProgram(name).map(Product::name)).contains(name));
    }

    private static List<String> all(Function<Product, Stream<String>> keys) {
        return Stream.of(Product.values()).flatMap(keys).toList();
    }
}
