package io.gossamer.topology;

import static io.gossamer.topology.ProductEntry.cache;
import static io.gossamer.topology.ProductEntry.database;
import static io.gossamer.topology.ProductEntry.protocol;
import static io.gossamer.topology.ProductEntry.queue;
import static io.gossamer.topology.ProductEntry.service;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The catalogue of common servers, with one entry each. {@link ProductEntry} explains the properties. Any other program is an application.
 *
 * <p>Nodes exchange the names of these constants, so never rename one. A node that lacks an entry takes its name for that of an application.
 */
@SuppressWarnings("ImmutableEnumChecker") // an entry does not change once its constant exists
public enum Product {
    POSTGRESQL(database("PostgreSQL")
            .sql()
            .commands("postgres", "postmaster")
            .ports(5432, 5433)
            .names("postgres.*|pg")
            .mentions("postgres|psql|psycopg|asyncpg|\\bpg(::|_|sql|x\\b)|\\bpq:")
            .scheme("postgresql")
            .logs("postgresql/postgresql*.log", "/var/lib/pgsql/data/log/*.log", "/var/lib/pgsql/*/data/log/*.log")
            .series("pg")),
    PGBOUNCER(database("PgBouncer")
            .variantOf(POSTGRESQL)
            .commands("pgbouncer")
            .ports(6432)
            .names("pgbouncer")
            .logs("postgresql/pgbouncer.log", "pgbouncer/*.log")
            .series("pgbouncer")),
    MYSQL(database("MySQL")
            .sql()
            .commands("mysqld")
            .ports(3306, 33060)
            .names("mysql.*")
            .mentions("mysql|mariadb|SQLSTATE\\[HY000]|access denied for user '|lock wait timeout")
            .scheme("mysql")
            .logs("mysql/*err*.log", "mysql/*.err", "mysql/mysqld.log", "mariadb/mariadb.log", "mysqld.log")
            .series("mysql")),
    MARIADB(database("MariaDB")
            .variantOf(MYSQL)
            .commands("mariadbd")
            .ports(3306)
            .names("mariadb.*")
            .scheme("mariadb")
            .logs("mysql/*err*.log", "mysql/*.err", "mysql/mysqld.log", "mariadb/mariadb.log", "mysqld.log")
            .formats("mysql")),
    MONGODB(database("MongoDB")
            .commands("mongod")
            .ports(27017)
            .names("mongo.*")
            .mentions("mongo")
            .scheme("mongodb")
            .logs("mongodb/*.log")
            .series("mongodb")),
    REDIS(cache("Redis")
            .commands("redis-server")
            .ports(6379)
            .names("redis.*")
            .mentions(
                    "redis\\b|redis(exc|err|conn|comm|client)|jedis|lettuce|valkey|\\b(MISCONF|NOAUTH|WRONGPASS|maxmemory)\\b")
            .scheme("redis")
            .logs("redis/*.log")
            .logsOf(List.of("redis-sentinel"), "redis/redis-sentinel.log", "redis/sentinel.log")
            .series("redis")),
    VALKEY(cache("Valkey")
            .variantOf(REDIS)
            .commands("valkey-server")
            .ports(6379)
            .names("valkey.*")
            .scheme("valkey")
            .logs("valkey/*.log")),
    MEMCACHED(cache("memcached")
            .commands("memcached")
            .ports(11211)
            .names("memcached")
            .mentions("memcache|dalli")
            .scheme("memcached")
            .series("memcached")),
    RABBITMQ(queue("RabbitMQ")
            .ports(5672)
            .names("rabbitmq.*")
            .mentions("rabbit|amqp")
            .series("rabbitmq")),
    KAFKA(queue("Kafka").ports(9092).names("kafka").mentions("kafka")),
    ELASTICSEARCH(database("Elasticsearch")
            .ports(9200)
            .names("elasticsearch|opensearch")
            .mentions("elasticsearch|opensearch")
            .series("elasticsearch")),
    CASSANDRA(database("Cassandra").ports(9042).names("cassandra").mentions("cassandra")),
    CLICKHOUSE(database("ClickHouse")
            .commands("clickhouse-serv")
            .ports(8123, 9000, 9009)
            .names("clickhouse.*")
            .mentions("clickhouse")
            .logs("clickhouse-server/*.err.log")),
    ETCD(database("etcd").commands("etcd").ports(2379, 2380).names("etcd").mentions("\\betcd")),
    NATS(queue("NATS")
            .commands("nats-server")
            .ports(4222)
            .names("nats(-server)?")
            .mentions("\\bnats\\b")),
    MOSQUITTO(queue("Mosquitto")
            .commands("mosquitto")
            .ports(1883, 8883)
            .names("mosquitto")
            .mentions("mosquitto")),
    BEANSTALKD(queue("beanstalkd")
            .commands("beanstalkd")
            .ports(11300)
            .names("beanstalkd")
            .mentions("beanstalk(?!\\.com)|pheanstalk|greenstalk")),
    GEARMAND(
            queue("gearmand").commands("gearmand").ports(4730).names("gearmand").mentions("gearman")),
    INFLUXD(database("influxd").commands("influxd").names("influx(d|db)").mentions("influxdb")),
    SOLR(database("Solr").ports(8983).names("solr").mentions("\\b(py|r)?solr")),
    SLAPD(service("slapd", Role.APPLICATION).commands("slapd").ports(389, 636).names("slapd|openldap")),
    LDAP(protocol("LDAP", 389, 636).mentions("ldap")),
    IMAP(protocol("IMAP", 143, 993).mentions("\\bimap")),
    SMTP(protocol("SMTP", 25, 465, 587).mentions("\\bsmtp")),
    MQTT(protocol("MQTT", 1883, 8883).mentions("\\bmqtt")),
    /** Stands for any SQL server. It is the last of the stores, because the first that an error mentions counts. */
    DATABASE(database("database")
            .names("database")
            .mentions("database|SQLSTATE|SQLException|\\bJDBC|DB(Connection|Query)Error|\\.db\\.utils\\.")),
    NGINX(service("nginx", Role.PROXY)
            .fastCgi()
            .commands("nginx")
            .ports(80, 443)
            .names("nginx|openresty")
            .logsOf(
                    List.of("nginx", "openresty"),
                    "nginx/*.log",
                    "nginx/*_log",
                    "nginx/*/*.log",
                    "/usr/local/nginx/logs/*.log")
            .formats("access", "nginx_error", "json")
            .series("nginx")
            .accessLogFix("Turn on access_log, or give its path and log_format in host.logs.files.")
            .durationFix("Add $request_time to the end of its log_format.")),
    HAPROXY(service("HAProxy", Role.PROXY)
            .commands("haproxy")
            .ports(80, 443)
            .names("haproxy")
            .logs("haproxy*.log", "haproxy/*.log")
            .series("haproxy")
            .accessLogFix("Set `log global` and `option httplog`.")),
    TRAEFIK(service("Traefik", Role.PROXY)
            .commands("traefik")
            .ports(80, 443)
            .names("traefik")
            .formats("access", "traefik_error", "json", "logfmt")
            .accessLogFix("Start it with --accesslog.")),
    ENVOY(service("Envoy", Role.PROXY).commands("envoy").ports(9901).names("envoy")),
    CADDY(service("Caddy", Role.PROXY)
            .fastCgi()
            .commands("caddy")
            .ports(80, 443, 2019)
            .names("caddy")
            .accessLogFix("Add the log directive to its sites.")),
    VARNISH(service("Varnish", Role.PROXY).names("varnishd?|cache-main").series("varnish")),
    LIGHTTPD(service("lighttpd", Role.PROXY)
            .commands("lighttpd")
            .ports(80, 443)
            .fastCgi()
            .names("lighttpd")),
    APACHE(service("Apache", Role.WEB_SERVER)
            .fastCgi()
            .commands("apache2", "httpd")
            .ports(80, 443)
            .names("apache2?|httpd")
            .logs("apache2/*.log", "apache2/*/*.log", "httpd/*access_log", "httpd/*error_log", "httpd/*.log")
            .formats("access", "apache_error")
            .series("apache")
            .accessLogFix("Add a CustomLog in the combined format, or give its path in host.logs.files.")
            .durationFix("Add %{ms}Tms to the end of its LogFormat.")),
    PHP(service("PHP", Role.APPLICATION)
            .names("php([0-9.-].*)?")
            .logsOf(List.of("php-fpm"), "php*-fpm.log", "php-fpm/*.log", "php/*.log", "php_errors.log", "fpm-php.*.log")
            .series("phpfpm")),
    POSTFIX(service("postfix", Role.APPLICATION)
            .commands("master")
            .withHelpers()
            .ports(25, 465, 587)),
    EXIM(service("exim4", Role.APPLICATION).commands("exim4").ports(25, 465, 587)),
    DOVECOT(service("dovecot", Role.APPLICATION)
            .commands("dovecot")
            .withHelpers()
            .ports(143, 993, 110, 995, 24, 4190)),
    SQUID(service("squid", Role.PROXY)
            .commands("squid")
            .withHelpers()
            .ports(3128)
            .names("squid")),
    SSHD(service("sshd", Role.APPLICATION).commands("sshd").ports(22)),
    BIND(service("BIND", Role.APPLICATION).commands("named").ports(53, 953)),
    DNSMASQ(service("dnsmasq", Role.APPLICATION).commands("dnsmasq").ports(53)),
    UNBOUND(service("Unbound", Role.APPLICATION).commands("unbound").ports(53));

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

    private static final List<Product> ALL = List.of(values());

    final ProductEntry entry;

    Product(ProductEntry entry) {
        this.entry = entry;
    }

    /** By the name of a program, its directory, or the prefix of its exporter's metrics. An exporter is not its server. A variant counts as its original. */
    public static Optional<Product> ofProgram(String program) {
        String name = WorkloadName.serverOf(program);
        return first(entry -> entry.names != null && entry.names.matcher(name).matches() && !name.contains("export"))
                .map(product -> product.entry.original == null ? product : product.entry.original);
    }

    /** Whether a program is this very product, and not the one of which it is a variant. */
    public boolean isNameOf(String program) {
        return entry.names != null
                && entry.names.matcher(WorkloadName.serverOf(program)).matches();
    }

    public static Optional<Product> ofCommand(String command) {
        return first(entry -> entry.commands.contains(command));
    }

    /** The server whose processes are listed under this name. */
    public static Optional<Product> listedAs(String name) {
        String title = WorkloadName.instanceOf(name).isPresent() ? WorkloadName.labelOf(name) : name;
        return first(entry -> !entry.commands.isEmpty() && entry.title.equals(title));
    }

    public static boolean isTitle(String text) {
        return first(entry -> entry.title.equals(text)).isPresent();
    }

    /** The server that a package contains, such as PostgreSQL for {@code postgresql-15}. */
    public static Optional<Product> ofPackage(String name) {
        String base = name.replaceFirst("(-?[0-9.]+)?(-(server|core|bin|full|light|extras))?(-[0-9.]+)?$", "");
        return ofCommand(name)
                .or(() -> first(entry -> !entry.commands.isEmpty() && entry.title.equalsIgnoreCase(base)));
    }

    /** The store that has this default port. */
    public static Optional<Product> atPort(int port) {
        return first(entry -> entry.role == Role.STORE && entry.original == null && entry.ports.indexOf(port) == 0);
    }

    public static Optional<Integer> defaultPort(String scheme) {
        return first(entry -> scheme.equals(entry.scheme))
                .map(product -> product.ports().get(0));
    }

    /** The stores and protocols that an error message refers to, the most specific first. */
    public static List<Product> mentionedIn(String message) {
        return ALL.stream()
                .filter(product -> product.entry.mentions != null
                        && product.entry.mentions.matcher(message).find())
                .toList();
    }

    /** Whether a command only runs other code, so that it is a poor name for a program. */
    public static boolean isRuntime(String command) {
        return RUNTIME.matcher(command).matches();
    }

    private static Optional<Product> first(Predicate<ProductEntry> wanted) {
        for (Product product : ALL) {
            if (wanted.test(product.entry)) {
                return Optional.of(product);
            }
        }
        return Optional.empty();
    }

    /** Such as "postgresql". */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Such as "PostgreSQL". */
    public String title() {
        return entry.title;
    }

    public Role role() {
        return entry.role;
    }

    /** "database", "cache", "queue" or "service". */
    public String type() {
        return entry.type;
    }

    public List<Integer> ports() {
        return entry.ports;
    }

    public Map<String, List<String>> logsByCommand() {
        return Collections.unmodifiableMap(entry.logsByCommand);
    }

    public List<String> formats() {
        return entry.formats;
    }

    public Optional<String> seriesPrefix() {
        return Optional.ofNullable(entry.series);
    }

    public Optional<String> accessLogFix() {
        return Optional.ofNullable(entry.accessLogFix);
    }

    public Optional<String> durationFix() {
        return Optional.ofNullable(entry.durationFix);
    }

    public boolean hasHelpers() {
        return entry.helpers;
    }

    /** Whether it is a protocol that is served on this port. */
    boolean isServedAt(int port) {
        return entry.protocol && entry.ports.contains(port);
    }

    boolean usesFastCgi() {
        return entry.fastCgi;
    }

    boolean includes(Product other) {
        return this == other || (this == DATABASE && other.entry.sql);
    }
}
