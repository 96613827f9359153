package io.gossamer.cluster.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.bench.traces.TraceServer;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.PreviousRelease;
import io.gossamer.proto.AggregateGroup;
import io.gossamer.proto.AggregateReply;
import io.gossamer.proto.AggregateRequest;
import io.gossamer.proto.Alert;
import io.gossamer.proto.AlertsRequest;
import io.gossamer.proto.ArchiveGrpc;
import io.gossamer.proto.RequestStats;
import io.gossamer.proto.SearchTracesReply;
import io.gossamer.proto.SearchTracesRequest;
import io.gossamer.proto.ServiceStatsReply;
import io.gossamer.proto.ServiceStatsRequest;
import io.gossamer.proto.StatusRequest;
import io.gossamer.proto.TraceQueryGrpc;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import zipkin2.Endpoint;
import zipkin2.Span;
import zipkin2.codec.SpanBytesEncoder;

/** Six daemons with TLS and relays, one of them of release 0.2.0. The four in the far zone form one relay group and receive spans. */
@Tag("soak")
class RelaysBesideReleaseIT extends ClusterTest {
    private static final List<String> FAR = List.of("f1", "f2", "f3", "f4");
    private static final int MEMBERS = 6;
    private static final int PATIENCE_SECONDS = 120;

    private final Map<String, DaemonProcess> daemons = new HashMap<>();
    private int rounds;

    @Test
    void aReleasedMemberIsReachedThroughARelay() throws Exception {
        run("f4");
    }

    @Test
    void aReleasedLeaderHearsMembersThatUseRelays() throws Exception {
        run("leader");
    }

    private void run(String released) throws Exception {
        start("leader", "near", released);
        start("asker", "near", released);
        for (String name : FAR) {
            start(name, "far", released);
        }
        mesh.awaitComplete(PATIENCE_SECONDS);
        Await.until(
                "the leader knows every link",
                PATIENCE_SECONDS,
                () -> daemons.get("leader")
                                .api()
                                .status(StatusRequest.getDefaultInstance())
                                .getLinks()
                                .getUp()
                        == MEMBERS * (MEMBERS - 1));

        Await.untilEmpty("an alert for each far node's service", PATIENCE_SECONDS, () -> {
            sendFailedRequests();
            return withoutAlert(daemons.get("leader"));
        });
        for (DaemonProcess daemon : daemons.values()) {
            Await.untilEmpty("the alerts reach " + daemon, PATIENCE_SECONDS, () -> withoutAlert(daemon));
        }
        assertThat(queriesRelayed(released)).as("service reports relayed").isPositive();

        checkTraceQueries(daemons.get("asker"));
        checkTraceQueries(daemons.get(released));
        checkHistory(daemons.get("asker"));
    }

    private void start(String name, String zone, String released) throws IOException {
        Map<String, String> settings = new HashMap<>(Map.of(
                "node.zone", zone,
                "network.secret", "a secret of sixteen characters",
                "raft.never_vote", String.valueOf(!name.equals("leader")),
                "probe.window", "2s",
                "api.fanout_timeout", "10s",
                "tracing.alerts.interval", "2s",
                "tracing.alerts.for", "0s",
                "tracing.alerts.requests_min", "1"));
        if (!name.equals(released)) {
            settings.put("scale.direct_max", "4");
        }
        List<String> join =
                daemons.isEmpty() ? List.of() : List.of(daemons.get("leader").gossipAddress());
        DaemonProcess daemon = mesh.add(name, join, settings);
        if (name.equals(released)) {
            daemon.useLauncher(PreviousRelease.V0_2.launcher());
        }
        daemons.put(name, daemon.start());
    }

    /** One trace, with a failed request on each far node. */
    private void sendFailedRequests() throws IOException {
        rounds++;
        for (int i = 0; i < FAR.size(); i++) {
            Span span = Span.newBuilder()
                    .traceId(1, rounds)
                    .id(i + 1)
                    .parentId(i)
                    .kind(Span.Kind.SERVER)
                    .name("get")
                    .localEndpoint(Endpoint.newBuilder().serviceName(FAR.get(i)).build())
                    .timestamp(1_000 * (System.currentTimeMillis() - 10))
                    .duration(500)
                    .putTag("error", "true")
                    .build();
            TraceServer.of(daemons.get(FAR.get(i))).send(SpanBytesEncoder.JSON_V2.encodeList(List.of(span)));
        }
    }

    private static Set<String> withoutAlert(DaemonProcess daemon) {
        Set<String> services = new TreeSet<>(FAR);
        daemon.api().alerts(AlertsRequest.getDefaultInstance()).getAlertsList().stream()
                .filter(alert -> alert.getRule().equals("service_errors"))
                .map(Alert::getSubject)
                .forEach(services::remove);
        return services;
    }

    private double queriesRelayed(String released) throws IOException {
        List<String> lines = new ArrayList<>();
        for (String name : FAR) {
            if (!name.equals(released)) {
                lines.addAll(TraceServer.of(daemons.get(name))
                        .get("/metrics")
                        .lines()
                        .toList());
            }
        }
        return lines.stream()
                .filter(line -> !line.startsWith("#") && line.contains("queries_relayed"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    private void checkTraceQueries(DaemonProcess asker) {
        TraceQueryGrpc.TraceQueryBlockingStub traces = TraceQueryGrpc.newBlockingStub(
                        asker.api().getChannel())
                .withDeadlineAfter(PATIENCE_SECONDS, TimeUnit.SECONDS);

        SearchTracesReply search = traces.searchTraces(
                SearchTracesRequest.newBuilder().setService("f4").setLimit(1).build());
        assertThat(search.getCoverage().getAsked()).isEqualTo(MEMBERS);
        assertThat(search.getCoverage().getMissingList()).isEmpty();
        assertThat(search.getTraces(0).getSpans()).isEqualTo(FAR.size());

        ServiceStatsReply services = traces.serviceStats(ServiceStatsRequest.getDefaultInstance());
        assertThat(services.getCoverage().getMissingList()).isEmpty();
        assertThat(services.getServicesList())
                .allMatch(row -> row.getCount() == rounds && row.getErrors() == rounds)
                .extracting(RequestStats::getService)
                .containsExactlyInAnyOrderElementsOf(FAR);
    }

    private static void checkHistory(DaemonProcess asker) {
        Await.until("every link is in the history, once", PATIENCE_SECONDS, () -> {
            AggregateReply reply = ArchiveGrpc.newBlockingStub(asker.api().getChannel())
                    .withDeadlineAfter(PATIENCE_SECONDS, TimeUnit.SECONDS)
                    .aggregate(AggregateRequest.getDefaultInstance());
            assertThat(reply.getUnreachedList()).isEmpty();
            // far → far, far → near, near → far, near → near
            return reply.getGroupsList().stream()
                    .map(AggregateGroup::getLinks)
                    .toList()
                    .equals(List.of(12, 8, 8, 2));
        });
    }
}
