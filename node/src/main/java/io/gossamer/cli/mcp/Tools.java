package io.gossamer.cli.mcp;

import static io.gossamer.cli.mcp.Argument.count;
import static io.gossamer.cli.mcp.Argument.flag;
import static io.gossamer.cli.mcp.Argument.parameter;
import static io.gossamer.cli.mcp.Argument.required;
import static io.gossamer.cli.mcp.Argument.text;
import static io.gossamer.cli.mcp.Argument.texts;

import io.gossamer.cli.alerts.AlertsVerb;
import io.gossamer.cli.analysis.DiagnoseCommand;
import io.gossamer.cli.history.ChangesCommand;
import io.gossamer.cli.history.HostCommand;
import io.gossamer.cli.read.LinksVerb;
import io.gossamer.cli.read.MembersVerb;
import io.gossamer.cli.traces.CallsCommand;
import io.gossamer.cli.traces.LogsCommand;
import io.gossamer.cli.traces.PromQlCommand;
import io.gossamer.cli.traces.ServicesCommand;
import io.gossamer.cli.traces.TraceCommand;
import io.gossamer.cli.traces.TracesCommand;
import io.gossamer.proto.LinkStatus;
import io.gossamer.proto.MemberState;
import io.gossamer.proto.MemberStatus;
import io.gossamer.proto.RequestStats;
import io.gossamer.proto.ServiceDependency;
import java.util.List;

/** Every tool. A description says when to use the tool, since that is all that a model chooses by. */
final class Tools {
    private static final Argument UNTIL = text("until", "End of the range, like since. Default: now.");
    private static final Argument SERVICE = text("service", "Only this service.");
    private static final Argument PAGE = text("page", "The token that an earlier reply gave for older results.");
    private static final Argument ATTRIBUTE =
            texts("attribute", "Conditions on attributes, such as user.id=42 or status>499. Also != =~ !~.");

    static final List<Tool> ALL = List.of(
            new Tool(
                    "incidents",
                    IncidentsQuery::new,
                    "Start here when something is broken or someone was paged. Lists firing incidents, most urgent first, each"
                            + " with its cause, the evidence, the changes just before it and an example trace.",
                    List.of(
                            parameter("id", "One incident with all its alerts. The id of any of its alerts works too."),
                            flag("all", "Include resolved incidents.")),
                    List.of(ItemList.first("incidents", "the most urgent")),
                    "Pass an id, or leave out all."),
            new Tool(
                    "briefing",
                    BriefingQuery::new,
                    "Lists in at most 40 lines what differs from the usual: failing, slow and stopped calls, new log lines, changes"
                            + " and limits, and the calls that are as usual. Each line is a measurement. Use it to judge a cause"
                            + " yourself, also when nothing alerts.",
                    List.of(since("1 minute before until"), UNTIL),
                    List.of(ItemList.first("lines", "the first")),
                    "Use a shorter range."),
            new Tool(
                    "diagnose",
                    DiagnoseCommand::new,
                    "Ranks the likely causes of what got worse in a range, across services, hosts and the network, by comparing"
                            + " it with a healthy time. Use it when no incident names a cause, or for a past time. It works best"
                            + " when the range starts where the trouble did.",
                    List.of(
                            text("service", "Only causes within this service's requests."),
                            flag("why", "Add the path to each cause, the runner-up and what could not be seen."),
                            since("5 minutes before until"),
                            UNTIL,
                            text("baseline_since", "Start of the healthy time. Default: just before the range."),
                            text("baseline_until", "End of the healthy time."),
                            parameter(
                                    "node",
                                    "Only network findings about this host or target. Combines only with until.")),
                    List.of(ItemList.first("causes", "the first"), ItemList.first("alerts", "the first")),
                    "Name a service or a node."),
            new Tool(
                    "changes",
                    ChangesCommand::new,
                    "Lists deploys, restarts, scaling, flag and configuration changes, reboots and package upgrades, newest"
                            + " first. Use it to see what changed just before a fault began.",
                    List.of(
                            since("24h"),
                            UNTIL,
                            SERVICE,
                            text("host", "Only this host."),
                            text("kind", "deploy, restart, scale, flag, config, reboot, package or other."),
                            limit(100)),
                    List.of(ItemList.first("changes", "the newest")),
                    "Use a shorter range, or give a service, host or kind."),
            new Tool(
                    "services",
                    ServicesCommand::new,
                    "Shows request rate, errors and latency for each service, or for each operation of one, or which service"
                            + " calls which. Use it to learn the services' names and to see how far a fault reaches.",
                    List.of(
                            parameter("service", "Show this service's operations."),
                            flag("dependencies", "Show the calls between services instead."),
                            text("environment", "Only this deployment environment."),
                            since("1h"),
                            UNTIL),
                    List.of(
                            ItemList.heaviest(
                                    "services", "those with most errors", RequestStats.class, RequestStats::getErrors),
                            ItemList.heaviest(
                                    "operations",
                                    "those with most errors",
                                    RequestStats.class,
                                    RequestStats::getErrors),
                            ItemList.heaviest(
                                    "dependencies",
                                    "those with most errors",
                                    ServiceDependency.class,
                                    ServiceDependency::getErrors)),
                    "Give a service or an environment."),
            new Tool(
                    "calls",
                    CallsCommand::new,
                    "Shows the calls between programs as their packets show them: rate, failures, latency, time waited, calls that wait now,"
                            + " a broker's messages and the commonest error. Use it for databases, brokers and outside servers, and for programs"
                            + " that send no spans.",
                    List.of(
                            parameter("program", "Only calls from or to this program."),
                            flag("hosts", "Keep the hosts of a program apart."),
                            since("5m"),
                            UNTIL,
                            limit(50)),
                    List.of(ItemList.first("pairs", "failing and busy ones")),
                    "Give a program."),
            new Tool(
                    "traces",
                    TracesCommand::new,
                    "Finds traces, newest first, by filters or by a TraceQL query, but not both. Use it to get the id of a"
                            + " failed or slow request for the tool trace. TraceQL also aggregates: `{ status = error } |"
                            + " count_over_time() by (resource.service.name)` counts, and `{ kind = server } | compare({ status"
                            + " = error })` shows which attributes set failed requests apart.",
                    List.of(
                            parameter("query", "TraceQL, such as { span.http.response.status_code >= 500 }."),
                            SERVICE,
                            text("operation", "Traces with a span of this name."),
                            flag("errors", "Traces with a failed span."),
                            text("min_duration", "Traces with a span at least this long, such as 500ms."),
                            flag("instant", "With a query that aggregates: one value for the whole range."),
                            ATTRIBUTE,
                            since("1h"),
                            UNTIL,
                            limit(20),
                            PAGE),
                    List.of(ItemList.first("traces", "the newest"), ItemList.first("series", "the first")),
                    "Use a shorter range or more conditions."),
            new Tool(
                    "trace",
                    TraceCommand::new,
                    "Shows one request as a tree of spans with their times, its errors, its logs, and whether the network or"
                            + " a host slowed it. The deepest failed span comes with its attributes and exceptions. Use it to"
                            + " confirm a suspected cause.",
                    List.of(
                            required("id", "A trace id or a W3C traceparent."),
                            flag("details", "Add the attributes and events of every span.")),
                    List.of(ItemList.spans(), ItemList.last("logs", "the newest")),
                    "Leave out details, select spans with TraceQL in traces, or read the trace's logs with logs."),
            new Tool(
                    "logs",
                    LogsCommand::new,
                    "Searches the logs of applications and hosts, and shows the newest matches in order of time. Use it for"
                            + " the error messages of a suspected service.",
                    List.of(
                            parameter("text", "Part of the message, in any case."),
                            text(
                                    "query",
                                    "Whole words (`timeout -retry`; fastest), or a LogQL log or metric query such as `{service_name=\"api\"} | json | status>499`."),
                            count("context", "Lines to show around each hit."),
                            text("top", "Count by this field instead, such as url.path."),
                            flag("patterns", "Count by message pattern instead."),
                            text("new", "Only patterns absent for this long before since, such as 6h."),
                            SERVICE,
                            text("severity", "At least trace, debug, info, warn, error or fatal."),
                            text("trace", "Only the logs of this trace id, however old."),
                            ATTRIBUTE,
                            since("1h"),
                            UNTIL,
                            limit(100),
                            PAGE),
                    List.of(
                            ItemList.first("logs", "the newest"),
                            ItemList.first("patterns", "the most common"),
                            ItemList.first("values", "the most common"),
                            ItemList.first("series", "the first")),
                    "Use a shorter range, or give a service, severity or text."),
            new Tool(
                    "promql",
                    PromQlCommand::new,
                    "Runs PromQL over the metrics of all nodes: applications', scraped ones, and built-in series of hosts,"
                            + " links and spans. Use it for saturation, queues and trends that other tools do not show. To find"
                            + " names, query `group by (__name__) ({__name__=~\".*memory.*\"})`.",
                    List.of(
                            required("query", "A PromQL expression."),
                            text(
                                    "since",
                                    "Start of a range, such as 30m, for each series' minimum, maximum and last value. Default: one instant."),
                            text("until", "The instant, or the end of the range. Default: now."),
                            text("step", "Time between the points of a range, such as 1m. Default: a 60th of it."),
                            flag("points", "List every point of the range, to see when a value changed.")),
                    List.of(ItemList.first("series", "the first")),
                    "Aggregate, or use topk or label matchers."),
            new Tool(
                    "links",
                    LinksVerb::new,
                    "Shows the current state, loss and round-trip time of the network between hosts, in each direction. Use it"
                            + " to confirm or rule out the network now; diagnose covers the past. ~ and ≈ mark approximations.",
                    List.of(
                            parameter("node", "Only links from or to this host."),
                            flag("bad", "Only links that are degraded, down or unknown.")),
                    List.of(ItemList.heaviest("links", "the worst", LinkStatus.class, Tools::badness)),
                    "Set bad, or give a node."),
            new Tool(
                    "hosts",
                    MembersVerb::new,
                    "Lists the hosts with their state, zone and tags. Use it to learn their names and to see which are down.",
                    List.of(),
                    List.of(ItemList.heaviest(
                            "members",
                            "first those that are not alive",
                            MemberStatus.class,
                            member -> member.getState() == MemberState.ALIVE ? 0 : 1)),
                    "Ask the tool host about a particular one."),
            new Tool(
                    "host",
                    HostCommand::new,
                    "Shows one host's CPU, memory, disk and TCP retransmissions over time, its file systems, and what stands out"
                            + " against the 15 minutes before. Use it when a host is suspected. WAIT is the share of time in"
                            + " which tasks waited for the resource to its left.",
                    List.of(
                            required("node", "The host's name, from the tool hosts."),
                            since("5m"),
                            UNTIL,
                            text("step", "Time per line, a multiple of 10s, such as 1m.")),
                    List.of(ItemList.last("samples", "the newest")),
                    "Use a longer step or a shorter range."),
            new Tool(
                    "alerts",
                    AlertsVerb::new,
                    "Lists single alerts, including pending, silenced and inhibited ones. Use it to see what is about to fire"
                            + " or why nobody was paged. For causes, use incidents.",
                    List.of(flag("all", "Include resolved alerts.")),
                    List.of(ItemList.first("alerts", "firing and new ones")),
                    "Leave out all, or use incidents, which groups alerts by cause."));

    private Tools() {}

    private static Argument since(String usual) {
        return text(
                "since",
                "Start of the range: an age such as 15m or 2d, or a time such as 2030-01-31T23:59:00Z. Default: "
                        + usual + ".");
    }

    private static Argument limit(int usual) {
        return count("limit", "The most results, up to 1000. Default: " + usual + ".");
    }

    private static long badness(LinkStatus link) {
        return switch (link.getState()) {
            case LINK_DOWN -> 3;
            case LINK_DEGRADED -> 2;
            case LINK_UP -> 0;
            default -> 1;
        };
    }
}
