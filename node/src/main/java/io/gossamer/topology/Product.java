package io.gossamer.topology;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Common servers, and the words by which programs, client libraries and exporters refer to them. Any other program is an application. */
@SuppressWarnings("ImmutableEnumChecker") // a pattern is immutable
public enum Product {
    POSTGRESQL(
            Role.STORE, 5432, "postgres.*|pg|pgbouncer", "postgres|psql|psycopg|asyncpg|\\bpg(::|_|sql|x\\b)|\\bpq:"),
    MYSQL(
            Role.STORE,
            3306,
            "mysql.*|mariadb.*",
            "mysql|mariadb|SQLSTATE\\[HY000]|access denied for user '|lock wait timeout"),
    MONGODB(Role.STORE, 27017, "mongo.*", "mongo"),
    REDIS(
            Role.STORE,
            6379,
            "redis.*|valkey.*",
            "redis\\b|redis(exc|err|conn|comm|client)|jedis|lettuce|valkey|\\b(MISCONF|NOAUTH|WRONGPASS|maxmemory)\\b"),
    MEMCACHED(Role.STORE, 11211, "memcached", "memcache|dalli"),
    RABBITMQ(Role.STORE, 5672, "rabbitmq.*", "rabbit|amqp"),
    KAFKA(Role.STORE, 9092, "kafka", "kafka"),
    ELASTICSEARCH(Role.STORE, 9200, "elasticsearch|opensearch", "elasticsearch|opensearch"),
    CASSANDRA(Role.STORE, 9042, "cassandra", "cassandra"),
    CLICKHOUSE(Role.STORE, 8123, "clickhouse.*", "clickhouse"),
    ETCD(Role.STORE, 2379, "etcd", "\\betcd"),
    NATS(Role.STORE, 4222, "nats(-server)?", "\\bnats\\b"),
    MOSQUITTO(Role.STORE, 1883, "mosquitto", "mosquitto"),
    /** Stands for any SQL server. */
    DATABASE(
            Role.STORE,
            0,
            "database",
            "database|SQLSTATE|SQLException|\\bJDBC|DB(Connection|Query)Error|\\.db\\.utils\\."),
    NGINX(Role.PROXY, 0, "nginx|openresty", ""),
    HAPROXY(Role.PROXY, 0, "haproxy", ""),
    TRAEFIK(Role.PROXY, 0, "traefik", ""),
    ENVOY(Role.PROXY, 0, "envoy", ""),
    CADDY(Role.PROXY, 0, "caddy", ""),
    VARNISH(Role.PROXY, 0, "varnishd?|cache-main", ""),
    LIGHTTPD(Role.PROXY, 0, "lighttpd", ""),
    APACHE(Role.WEB_SERVER, 0, "apache2?|httpd", ""),
    PHP(Role.APPLICATION, 0, "php([0-9.-].*)?", "");

    public enum Role {
        /** It passes requests on, and runs no application code. */
        PROXY,
        /** It may do either. */
        WEB_SERVER,
        APPLICATION,
        /** A database, cache or queue. */
        STORE
    }

    public static final int DNS_PORT = 53;

    private static final Pattern RUNTIME = Pattern.compile(
            "(java|node|nodejs|MainThread|python|ruby|perl|php|dotnet|bun|deno|beam\\.smp|gunicorn|uvicorn|uwsgi)[0-9.]*");

    private final Role role;
    private final int port;
    private final Pattern programs;
    private final Pattern mentions;

    Product(Role role, int port, String programs, String mentions) {
        this.role = role;
        this.port = port;
        this.programs = Pattern.compile(programs, Pattern.CASE_INSENSITIVE);
        this.mentions = Pattern.compile(mentions.isEmpty() ? "^(?!)" : mentions, Pattern.CASE_INSENSITIVE);
    }

    public Role role() {
        return role;
    }

    /** By the name of a program, its directory, or the prefix of its exporter's metrics. An exporter is not its server. */
    public static Optional<Product> ofProgram(String name) {
        return Stream.of(values())
                .filter(product -> product.programs.matcher(name).matches() && !name.contains("export"))
                .findFirst();
    }

    /** Whether a command only runs other code, so that it is a poor name for a program. */
    public static boolean isRuntime(String command) {
        return RUNTIME.matcher(command).matches();
    }

    public static Optional<Product> atPort(int port) {
        return Stream.of(values())
                .filter(product -> port > 0 && product.port == port)
                .findFirst();
    }

    /** The stores that an error message refers to, the most specific first. */
    public static List<Product> mentionedIn(String message) {
        return Stream.of(values())
                .filter(product -> product.mentions.matcher(message).find())
                .toList();
    }

    /** Whether it is commonly put directly in front of PHP-FPM. */
    boolean usesFastCgi() {
        return this == NGINX || this == CADDY || this == LIGHTTPD || this == APACHE;
    }

    boolean includes(Product other) {
        return this == other || (this == DATABASE && (other == POSTGRESQL || other == MYSQL));
    }
}
