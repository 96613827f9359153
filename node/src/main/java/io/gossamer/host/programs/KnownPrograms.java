package io.gossamer.host.programs;

import io.gossamer.topology.Product;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What is known about common commands. It gives names and breaks ties; any other program is discovered too. */
public final class KnownPrograms {
    /** A well-known server and its usual ports. */
    record Known(String name, String type, List<Integer> ports) {}

    private static final Map<String, Known> SERVERS = new HashMap<>();

    /** These start or wrap other programs, and own no sockets themselves. */
    private static final Set<String> WRAPPERS = words(
            "sh bash dash ash zsh fish sleep sudo su runuser setpriv nohup timeout env time tini docker-init dumb-init"
                    + " catatonit pause cron crond atd agetty login tail cat tee less watch logger tmux screen unshare nsenter runsv runsvdir s6-supervise (sd-pam)");

    static {
        add("postgres postmaster", "PostgreSQL", "database", 5432, 5433);
        add("mysqld", "MySQL", "database", 3306, 33060);
        add("mariadbd", "MariaDB", "database", 3306);
        add("mongod", "MongoDB", "database", 27017);
        add("clickhouse-serv", "ClickHouse", "database", 8123, 9000, 9009);
        add("etcd", "etcd", "database", 2379, 2380);
        add("pgbouncer", "PgBouncer", "database", 6432);
        add("redis-server", "Redis", "cache", 6379);
        add("valkey-server", "Valkey", "cache", 6379);
        add("memcached", "memcached", "cache", 11211);
        add("nats-server", "NATS", "queue", 4222);
        add("mosquitto", "Mosquitto", "queue", 1883, 8883);
        add("nginx", "nginx", "service", 80, 443);
        add("apache2 httpd", "Apache", "service", 80, 443);
        add("haproxy", "HAProxy", "service", 80, 443);
        add("caddy", "Caddy", "service", 80, 443, 2019);
        add("traefik", "Traefik", "service", 80, 443);
        add("envoy", "Envoy", "service", 9901);
        add("sshd", "sshd", "service", 22);
        add("named", "BIND", "service", 53, 953);
        add("dnsmasq", "dnsmasq", "service", 53);
        add("unbound", "Unbound", "service", 53);
    }

    private KnownPrograms() {}

    private static Set<String> words(String text) {
        return Set.of(text.split(" "));
    }

    private static void add(String commands, String name, String type, Integer... ports) {
        words(commands).forEach(command -> SERVERS.put(command, new Known(name, type, List.of(ports))));
    }

    static Optional<Known> server(String command) {
        return Optional.ofNullable(SERVERS.get(command));
    }

    /** The server that a package contains, such as PostgreSQL for {@code postgresql-15}. */
    public static Optional<String> ofPackage(String name) {
        String base = name.replaceFirst("(-?[0-9.]+)?(-(server|core|bin|full|light|extras))?(-[0-9.]+)?$", "");
        return server(name)
                .or(() -> SERVERS.values().stream()
                        .filter(known -> known.name().equalsIgnoreCase(base))
                        .findFirst())
                .map(Known::name);
    }

    static List<Integer> usualPorts(String name) {
        return SERVERS.values().stream()
                .filter(known -> known.name().equals(name))
                .findFirst()
                .map(Known::ports)
                .orElse(List.of());
    }

    static boolean isWrapper(String command) {
        return WRAPPERS.contains(command) || command.endsWith(".sh");
    }

    static boolean isRuntime(String command) {
        return Product.isRuntime(command);
    }

    static String name(String command, Scope scope) {
        if (!scope.unit().isEmpty() && !scope.isSession() && isRuntime(command)) {
            return scope.unit().substring(0, scope.unit().length() - ".service".length());
        }
        return server(command).map(Known::name).orElse(command);
    }
}
