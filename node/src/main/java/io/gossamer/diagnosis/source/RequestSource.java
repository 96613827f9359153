package io.gossamer.diagnosis.source;

import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.services.requests.LoggedRequest;
import io.gossamer.time.Clock;
import io.gossamer.topology.Edge;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Source;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Observes from access logs which program serves a site, how its requests fail, and whether there are more of them. Thread-safe. */
public final class RequestSource implements Source {
    private static final int SITES_MAX = 500;
    private static final int EXAMPLES_MAX = 64;
    private static final String NGINX = "nginx";

    /** The present rate is that of this time. */
    private static final long RECENT_MILLIS = 15_000;

    private static final int SURGE_REQUESTS_MIN = 50;

    /** A request that is refused, as a scanner's are, is taken to cause this part of the usual work. */
    private static final double REFUSAL_COST = 0.25;

    /** Statuses from 400 are common, so they count only when this many times as frequent as usual. */
    private static final double REFUSALS_FACTOR = 4;

    private static final class Outcomes {
        final Timeline timeline = new Timeline();
        final Deque<LoggedRequest> latest = new ArrayDeque<>();
    }

    private static final class Site {
        final Timeline requests = new Timeline();
        final Outcomes failures = new Outcomes();
        final Outcomes refusals = new Outcomes();
        final Deque<LoggedRequest> latest = new ArrayDeque<>();

        final long firstMillis;

        Site(long firstMillis) {
            this.firstMillis = firstMillis;
        }
    }

    private final String node;
    private final Clock clock;
    private final Map<String, Site> sites = new LinkedHashMap<>(16, 0.75f, true);

    private Function<String, Set<Entity>> nginxUpstreams = site -> Set.of();

    public RequestSource(String node, Clock clock) {
        this.node = node;
        this.clock = clock;
    }

    /** See {@link NginxSites}. */
    public synchronized void askForNginxUpstreams(Function<String, Set<Entity>> bySite) {
        nginxUpstreams = bySite;
    }

    public synchronized void add(List<LoggedRequest> requests) {
        long now = clock.wallMillis();
        for (LoggedRequest request : requests) {
            if (!request.isFinished()) {
                continue;
            }
            Site site = sites.computeIfAbsent(request.service(), first -> new Site(now));
            site.requests.add(now);
            remember(site.latest, request);
            if (request.status() >= 400 && request.status() != LoggedRequest.ABANDONED) {
                Outcomes outcomes = request.failed() ? site.failures : site.refusals;
                outcomes.timeline.add(now);
                remember(outcomes.latest, request);
            }
        }
        sites.values().removeIf(site -> sites.size() > SITES_MAX);
    }

    private static void remember(Deque<LoggedRequest> examples, LoggedRequest request) {
        examples.addFirst(request);
        if (examples.size() > EXAMPLES_MAX) {
            examples.removeLast();
        }
    }

    @Override
    public synchronized void observe(Inquiry inquiry, Facts facts) {
        sites.forEach((name, site) -> {
            Entity service = Entity.service(name);
            long last = site.requests.lastMillis();
            site.latest.stream()
                    .map(LoggedRequest::program)
                    .distinct()
                    .forEach(program -> facts.add(
                            program.isEmpty() ? Entity.host(node) : Entity.instance(node, program),
                            Edge.Kind.INSTANCE_OF,
                            service,
                            last));
            upstreams(name, site).forEach(upstream -> facts.add(service, Edge.Kind.CALLS, upstream, last));
            Optional<Observation> failed = failures(service, site.failures, inquiry);
            failed.ifPresent(each -> facts.add(Observation.of(
                    service,
                    Observation.Kind.SERVER_ERRORS,
                    site.failures
                            .timeline
                            .runStart(
                                    each.onsetMillis(),
                                    Math.max(site.firstMillis, each.onsetMillis() - Inquiry.HISTORY_MILLIS / 3))
                            .orElse(each.onsetMillis()),
                    last)));
            failed.or(() -> failures(service, site.refusals, inquiry)
                            .filter(refused -> areUnusual(refused, site, inquiry)))
                    .ifPresent(facts::add);
            surge(service, site, inquiry).ifPresent(facts::add);
        });
    }

    /** Only a server with several sites leaves in doubt which of its calls are made for this one. */
    private Collection<Entity> upstreams(String name, Site site) {
        List<Entity> logged = site.latest.stream()
                .flatMap(request -> upstream(request).stream())
                .distinct()
                .toList();
        return logged.isEmpty()
                        && isOfNginx(site)
                        && sites.values().stream()
                                        .filter(RequestSource::isOfNginx)
                                        .count()
                                > 1
                ? nginxUpstreams.apply(name.equals(NGINX) ? "" : name)
                : logged;
    }

    private static boolean isOfNginx(Site site) {
        return site.latest.getFirst().program().equals(NGINX);
    }

    private Optional<Entity> upstream(LoggedRequest request) {
        return request.upstream().isEmpty()
                ? Optional.empty()
                : ErrorMessage.endpointIn("://" + request.upstream(), node);
    }

    private static boolean areUnusual(Observation refused, Site site, Inquiry inquiry) {
        double usualRate = site.refusals.timeline.usualRate(site.firstMillis, inquiry.sinceMillis());
        return refused.value()
                >= Math.max(
                        CauseThresholds.REFUSALS_MIN,
                        REFUSALS_FACTOR * usualRate * (inquiry.nowMillis() - inquiry.onsetMillis()) / 1e3);
    }

    private Optional<Observation> failures(Entity service, Outcomes outcomes, Inquiry inquiry) {
        long count = outcomes.timeline.countSince(inquiry.sinceMillis());
        List<LoggedRequest> failed = outcomes.latest.stream().limit(count).toList();
        String text = failed.stream().allMatch(request -> request.job().isPresent())
                ? mostly(failed, LoggedRequest::route).orElse("its") + " jobs with failures"
                : mostly(failed, LoggedRequest::route).orElse("requests") + " with status "
                        + mostly(failed, request -> String.valueOf(request.status()))
                                .orElse(failed.stream().anyMatch(LoggedRequest::failed) ? "5xx" : "4xx");
        return count == 0
                ? Optional.empty()
                : Optional.of(new Observation(
                        service,
                        Observation.Kind.FAILING,
                        outcomes.timeline.firstSince(inquiry.sinceMillis()),
                        outcomes.timeline.lastMillis(),
                        count,
                        0,
                        text,
                        mostly(failed, this::upstream).flatMap(upstream -> upstream)));
    }

    private static Optional<Observation> surge(Entity service, Site site, Inquiry inquiry) {
        long now = inquiry.nowMillis();
        double usual = site.requests.usualRate(site.firstMillis, inquiry.sinceMillis());
        long count = site.requests.count(now - RECENT_MILLIS, now);
        double rate = 1e3 * count / RECENT_MILLIS;
        // Requests that were held up end together, which is no surge over the whole time.
        double overall = 1e3 * site.requests.countSince(inquiry.sinceMillis()) / (now - inquiry.sinceMillis());
        if (inquiry.sinceMillis() - site.firstMillis < 60_000
                || usual == 0
                || count < SURGE_REQUESTS_MIN
                || rate * (1 - (1 - REFUSAL_COST) * site.refusals.timeline.count(now - RECENT_MILLIS, now) / count)
                        < CauseThresholds.LOAD_FACTOR * usual
                || overall < CauseThresholds.PEAK_FACTOR * usual) {
            return Optional.empty();
        }
        String who = mostly(site.latest, LoggedRequest::route)
                        .map(route -> " for " + route)
                        .orElse("")
                + mostly(site.latest, LoggedRequest::client)
                        .filter(client -> !client.isEmpty())
                        .map(client -> " from " + client)
                        .orElse("");
        return Optional.of(Observation.of(service, Observation.Kind.SURGE, inquiry.onsetMillis(), now)
                .measuring(rate, usual)
                .quoting(who.strip()));
    }

    /** The value that two thirds of the requests have. */
    private static <T> Optional<T> mostly(Collection<LoggedRequest> requests, Function<LoggedRequest, T> property) {
        return requests.stream().collect(Collectors.groupingBy(property, Collectors.counting())).entrySet().stream()
                .filter(each -> 3 * each.getValue() >= 2L * requests.size())
                .map(Map.Entry::getKey)
                .findFirst();
    }
}
