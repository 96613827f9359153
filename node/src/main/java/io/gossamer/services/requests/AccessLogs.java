package io.gossamer.services.requests;

import io.gossamer.core.events.Topic;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.internal.SpanBatch;
import io.gossamer.telemetry.TelemetryModule;
import io.gossamer.telemetry.attributes.LogAttributes;
import io.gossamer.telemetry.ingest.SkewedLogs;
import io.gossamer.text.Routes;
import io.gossamer.time.Clock;
import io.gossamer.topology.Product;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the requests and jobs among a host's log records. A server that also sends spans is counted by those, and by its proxy's own failures. For the ingest thread. */
public final class AccessLogs {
    /** The resource attribute that names the program whose log it is. */
    public static final String PROGRAM = "gossamer.program";

    private static final String STATUS = "http.response.status_code";
    private static final String PATH = "url.path";
    private static final String BETWEEN_QUOTED_FIELDS = "\" \"";
    private static final int SITES_MAX = 500;

    /** Totals are kept no longer. */
    private static final long BACKLOG_NANOS_MAX = Duration.ofDays(3).toNanos();

    private static final long MINUTE_NANOS = Duration.ofMinutes(1).toNanos();

    /** An older line is a backlog. Some servers date a request by its start, so this exceeds their usual timeouts. */
    private static final long AGE_NANOS_MAX = Duration.ofMinutes(6).toNanos();

    /** What was logged while the daemon was down is a backlog too, and would all count as this moment's requests. */
    private static final long BEFORE_START_NANOS_MAX = Duration.ofSeconds(10).toNanos();

    /** As in shop.access.log, access-shop.log or nginx/shop/access.log. */
    private static final Pattern SITE_FILE = Pattern.compile(
            ".*/(?:([^/]+)[._-]access[._]log|access[._-]([a-z][^/]*)\\.log|(?:nginx|apache2)/([^/]+)/access\\.log)");

    private static final Set<String> NO_SITE = Set.of("other_vhosts", "ssl", "localhost", "default");

    private final Clock clock;
    private final long startedNanos;
    private final JobLogs jobs = new JobLogs();
    private final JobLogs backlogJobs = new JobLogs();
    private final Map<String, Routes> sites = new LinkedHashMap<>(16, 0.75f, true);

    private final TracedServices traced = new TracedServices();

    public AccessLogs(Clock clock) {
        this.clock = clock;
        startedNanos = clock.monotonicNanos();
    }

    /**
     * The requests in this host's access logs, except those that have spans. Published on the ingest thread.
     *
     * @param current those that tell how a site does now
     * @param all the same with those of a backlog, for statistics
     */
    public record Topics(Topic<List<LoggedRequest>> current, Topic<LoggedMinute> all) {}

    public static Topics follow(TelemetryModule telemetry, Clock clock) {
        Topics topics = new Topics(new Topic<>("logged requests"), new Topic<>("logged requests by minute"));
        AccessLogs access = new AccessLogs(clock);
        telemetry.spans().subscribe(access::addSpans);
        telemetry.hostLogs().subscribe(logs -> access.publish(logs, topics));
        return topics;
    }

    void publish(List<LogEntry> entries, Topics topics) {
        Map<Long, List<LoggedRequest>> backlog = new TreeMap<>();
        List<LoggedRequest> current = requests(entries, backlog);
        if (!current.isEmpty()) {
            topics.current().publish(current);
            topics.all().publish(new LoggedMinute(clock.wallNanos() / MINUTE_NANOS, current));
        }
        backlog.values().removeIf(List::isEmpty);
        backlog.forEach((minute, requests) -> topics.all().publish(new LoggedMinute(minute, requests)));
    }

    public static boolean isRequest(LogEntry entry) {
        List<KeyValue> attributes = entry.log().getAttributesList();
        return Attributes.find(attributes, STATUS) != null && Attributes.find(attributes, PATH) != null;
    }

    public void addSpans(SpanBatch spans) {
        traced.add(spans, clock.monotonicNanos());
    }

    /** Without those of a backlog. */
    public List<LoggedRequest> requests(List<LogEntry> entries) {
        return requests(entries, new HashMap<>());
    }

    private List<LoggedRequest> requests(List<LogEntry> entries, Map<Long, List<LoggedRequest>> backlogByMinute) {
        List<LoggedRequest> current = new ArrayList<>();
        Map<String, String> namesByFile = new HashMap<>();
        long now = clock.monotonicNanos();
        long oldest = clock.wallNanos() - Math.min(AGE_NANOS_MAX, now - startedNanos + BEFORE_START_NANOS_MAX);
        traced.expire(now);
        for (LogEntry entry : entries) {
            long nanos = SkewedLogs.countedNanos(entry);
            if (nanos < oldest - BACKLOG_NANOS_MAX || isProbe(entry)) {
                continue;
            }
            boolean late = nanos < oldest;
            List<LoggedRequest> requests =
                    late ? backlogByMinute.computeIfAbsent(nanos / MINUTE_NANOS, first -> new ArrayList<>()) : current;
            if (!isRequest(entry)) {
                addJobs(entry, late ? backlogJobs : jobs, requests);
                continue;
            }
            String program = Attributes.text(entry.origin().resource().getAttributesList(), PROGRAM);
            String ofFile = namesByFile.computeIfAbsent(
                    Attributes.text(entry.origin().resource().getAttributesList(), "log.file.path"),
                    AccessLogs::siteOf);
            String site = entry.service().equals(program) && !ofFile.isEmpty() ? ofFile : siteOf(entry);
            if (site.isEmpty() || traced.has(program) || (late && traced.has(site))) {
                continue;
            }
            List<KeyValue> attributes = entry.log().getAttributesList();
            if (traced.has(site)) {
                traced.takeProxyFailure(site, status(attributes), now)
                        .ifPresent(backEnd ->
                                requests.add(request(site, program, entry).lostBefore(backEnd)));
            } else {
                requests.add(request(site, program, entry));
            }
        }
        return current;
    }

    private void addJobs(LogEntry entry, JobLogs known, List<LoggedRequest> requests) {
        List<JobEvent> events = JobEvent.in(entry.log().getBody().getStringValue());
        if (!events.isEmpty() && !entry.service().isEmpty() && !traced.has(entry.service())) {
            String program = Attributes.text(entry.origin().resource().getAttributesList(), PROGRAM);
            known.addTo(
                    requests,
                    events,
                    Product.isRuntime(entry.service()) ? events.get(0).framework() : siteOf(entry),
                    program.isEmpty() ? entry.service() : program);
        }
    }

    private static String siteOf(LogEntry entry) {
        String own = Attributes.text(entry.log().getAttributesList(), LogAttributes.SITE);
        String site = own.isEmpty()
                ? Attributes.text(entry.origin().resource().getAttributesList(), LogAttributes.SITE)
                : own;
        return site.isEmpty() ? entry.service() : site;
    }

    /** The kubelet's probes fail during every start, and are no user's requests. */
    private static boolean isProbe(LogEntry entry) {
        return Attributes.find(entry.origin().resource().getAttributesList(), "k8s.pod.name") != null
                && entry.log().getBody().getStringValue().contains("kube-probe/");
    }

    /** The site that an access log's path names, or an empty string. */
    public static String siteOf(String file) {
        Matcher name = SITE_FILE.matcher(file);
        String site = name.matches() ? name.replaceFirst("$1$2$3") : "";
        return NO_SITE.contains(site) ? "" : site;
    }

    private static int status(List<KeyValue> attributes) {
        long logged =
                Objects.requireNonNull(Attributes.find(attributes, STATUS)).getIntValue();
        // HAProxy logs no status, or 503, if the client left before the reply began.
        String ending = Attributes.text(attributes, "haproxy.termination_state");
        return logged < 100 || (ending.startsWith("C") && logged >= 400) ? LoggedRequest.ABANDONED : (int) logged;
    }

    /** In the combined format and those derived from it, it is the second of the first two quoted fields in a row. */
    private static String agent(String line) {
        int start = line.indexOf(BETWEEN_QUOTED_FIELDS) + BETWEEN_QUOTED_FIELDS.length();
        int end = line.indexOf('"', start);
        return start < BETWEEN_QUOTED_FIELDS.length() || end < 0 ? "" : line.substring(start, end);
    }

    private LoggedRequest request(String site, String program, LogEntry entry) {
        List<KeyValue> attributes = entry.log().getAttributesList();
        if (sites.size() >= SITES_MAX && !sites.containsKey(site)) {
            sites.remove(sites.keySet().iterator().next());
        }
        int status = status(attributes);
        AnyValue seconds = Attributes.find(attributes, "http.server.request.duration");
        // An upgraded connection lasts for as long as its client stays.
        boolean timed = status != 101;
        return new LoggedRequest(
                site,
                program,
                sites.computeIfAbsent(site, first -> new Routes())
                        .of(
                                Attributes.text(attributes, "http.request.method"),
                                Attributes.text(attributes, PATH),
                                status < 400),
                status,
                seconds != null && timed ? OptionalDouble.of(1e3 * seconds.getDoubleValue()) : OptionalDouble.empty(),
                Attributes.text(attributes, "client.address"),
                agent(entry.log().getBody().getStringValue()),
                Attributes.text(attributes, "upstream.address"),
                Optional.empty(),
                Optional.empty());
    }
}
