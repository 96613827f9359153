package io.gossamer.diagnosis.source;

import io.gossamer.diagnosis.source.NginxConfig.Directive;
import io.gossamer.services.requests.AccessLogs;
import io.gossamer.time.Clock;
import io.gossamer.topology.Entity;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells from the configuration of a running nginx where each site passes its requests, because its default access log does not. The site
 * of the logs whose path names none is the empty string. For one thread.
 */
public final class NginxSites implements Function<String, Set<Entity>> {
    private static final long FRESH_MILLIS = 30_000;
    private static final Pattern PASS = Pattern.compile("(proxy|fastcgi|uwsgi|scgi|grpc)_pass");
    private static final Pattern ADDRESS = Pattern.compile(
            "(?:(\\w+)://)?(?:unix:(/[^:$]+)(?::.*)?|(?:\\[([\\p{XDigit}:]+)]|([\\w.-]+))(?::(\\d{1,5}))?(?:/.*|\\$(?:request_)?uri.*)?)");

    private final String node;
    private final Path proc;
    private final Clock clock;
    private Map<String, Set<Entity>> bySite = Map.of();
    private long readMillis = Long.MIN_VALUE / 2;

    public NginxSites(String node, Path proc, Clock clock) {
        this.node = node;
        this.proc = proc;
        this.clock = clock;
    }

    /** Empty unless all of the site's upstreams are known. */
    @Override
    public Set<Entity> apply(String site) {
        if (Math.abs(clock.wallMillis() - readMillis) > FRESH_MILLIS) {
            readMillis = clock.wallMillis();
            bySite = read();
        }
        return bySite.getOrDefault(site, Set.of());
    }

    private Map<String, Set<Entity>> read() {
        Map<String, Set<Entity>> found = new HashMap<>();
        Set<String> unknown = new HashSet<>();
        for (NginxMaster master : NginxMaster.find(proc, clock.wallMillis())) {
            Optional<Directive> config = NginxConfig.read(master.config(), master.loadedUnixMillis());
            if (config.isEmpty()) {
                // Until it reloads, nginx goes on as before.
                return bySite;
            }
            for (Directive http : named(config.get(), "http").toList()) {
                for (Directive server : named(http, "server").toList()) {
                    List<Optional<Entity>> upstreams = upstreams(server, http);
                    for (String site : sites(server, http)) {
                        upstreams.forEach(upstream -> upstream.ifPresentOrElse(
                                found.computeIfAbsent(site, first -> new LinkedHashSet<>())::add,
                                () -> unknown.add(site)));
                    }
                }
            }
        }
        found.keySet().removeAll(unknown);
        return found;
    }

    private static Stream<Directive> named(Directive parent, String name) {
        return parent.block().stream().filter(each -> each.is(name));
    }

    private static List<String> sites(Directive server, Directive http) {
        boolean inherits = named(server, "access_log").findAny().isEmpty();
        return Stream.concat(server.all(), inherits ? http.block().stream() : Stream.empty())
                .filter(each -> each.is("access_log") && !each.argument().equals("off"))
                .map(log -> AccessLogs.siteOf(log.argument()))
                .distinct()
                .toList();
    }

    /** An empty one is chosen by a variable, or may be in a file that cannot be read. */
    private List<Optional<Entity>> upstreams(Directive server, Directive http) {
        List<Optional<Entity>> found = new ArrayList<>();
        for (Directive directive : server.all().toList()) {
            if (directive.is(NginxConfig.UNREAD)) {
                found.add(Optional.empty());
            } else if (PASS.matcher(directive.words().getFirst()).matches()) {
                Matcher address = ADDRESS.matcher(directive.argument());
                String name = address.matches() ? address.group(4) : "";
                List<String> group = named(http, "upstream")
                        .filter(upstream -> upstream.argument().equals(name))
                        .flatMap(upstream -> named(upstream, "server"))
                        .map(Directive::argument)
                        .toList();
                (group.isEmpty() ? List.of(directive.argument()) : group).forEach(each -> found.add(endpoint(each)));
            }
        }
        return found;
    }

    private Optional<Entity> endpoint(String text) {
        Matcher address = ADDRESS.matcher(text);
        if (!address.matches()) {
            return Optional.empty();
        }
        if (address.group(2) != null) {
            return Optional.of(Entity.endpoint(node, address.group(2), 0));
        }
        int port = address.group(5) != null
                ? Integer.parseInt(address.group(5))
                : List.of("https", "grpcs").contains(String.valueOf(address.group(1))) ? 443 : 80;
        return Optional.of(Entity.endpoint(node, address.group(address.group(3) == null ? 4 : 3), port));
    }
}
