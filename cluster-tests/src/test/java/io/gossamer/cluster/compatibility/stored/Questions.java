package io.gossamer.cluster.compatibility.stored;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** What the recorder asks a release. A release that adds a store adds its questions here. */
final class Questions {
    /**
     * @param since the minor version of the first release that answers it
     * @param expected a text without which the answer would prove nothing
     * @param grows whether a restart adds to the answer's lists
     */
    record Question(int since, String url, String expected, boolean grows) {}

    private final List<Question> all = new ArrayList<>();
    private final Instant sent;
    private final Instant end;
    private final String range;
    private final String past;

    /**
     * @param sent the time of the first span, line and point
     * @param end a whole minute, before which all data is complete
     */
    private Questions(Instant sent, Instant end) {
        this.sent = sent;
        this.end = end;
        range = "start=" + sent.minusSeconds(60) + "&end=" + end;
        past = "since=" + sent.minusSeconds(60) + "&until=" + end;
    }

    static List<Question> ofWholeMesh(int release, Instant sent, Instant end) {
        Questions questions = new Questions(sent, end);
        questions.decisions();
        questions.history();
        questions.traces();
        questions.logs();
        questions.metrics(release);
        return questions.all;
    }

    static List<Question> withoutThirdNode(Instant sent, Instant end) {
        Questions questions = new Questions(sent, end);
        questions.promQl(5, "stock[1h]", "s3");

        questions.same(5, "/api/v1/host-history?node=n3&step=10s&" + questions.past, "memory");
        return questions.all;
    }

    private void decisions() {
        for (int node = 1; node <= 3; node++) {
            all.add(new Question(1, StoredMesh.url(node, "/api/v1/status"), "meshId", false));
            all.add(new Question(1, StoredMesh.url(node, "/api/v1/raft"), "peerId", false));
            all.add(new Question(1, StoredMesh.url(node, "/api/v1/silences"), "in-tail", false));
        }
        same(1, "/api/v1/members", "n3");
        same(1, "/api/v1/targets", "closed-in-snapshot");
        grows(1, "/api/v1/alerts", "looking");
        all.add(new Question(2, "https://127.0.0.1:7405/api/v1/session", "in-snapshot", false));
        same(2, "/api/v1/audit?contains=token", "create-token");
        same(3, "/api/v1/mesh-config", "in-tail");
        same(3, "/api/v1/config-history", "version");
        same(4, "/api/v1/jobs", "backup");
        grows(4, "/api/v1/changes?" + past, "1.1.0");
        same(6, "/api/v1/list-log-deletions", "createdAt");
    }

    private void history() {
        for (int node = 1; node <= 3; node++) {
            String link = "/api/v1/history?step_seconds=10&from=n" + node + "&to=n" + (node % 3 + 1) + "&" + range;
            all.add(new Question(1, StoredMesh.url(node, link), "rtt", false));
            same(3, "/api/v1/host-history?node=n" + node + "&step=10s&" + past, "memory");
        }
        grows(1, "/api/v1/events?backlog=1000", "ended");
        same(2, "/api/v1/export/links.csv?step=1m&" + past, ",60,n1,");
        grows(2, "/api/v1/incidents", "ended");
        grows(2, "/api/v1/timeline?kind_prefix=alert&" + past, "closed-in-snapshot");
        grows(6, "/api/v1/list-incidents?include_resolved=true", "nginx");
        same(7, "/api/v1/calls?" + past, "redis");
    }

    private void traces() {
        same(2, "/api/v1/services?service=shop&" + range, "buy");
        same(2, "/api/v1/traces?service=shop&errors=true&limit=100&" + range, "traceId");
        same(2, "/api/v1/traces?service=shop&attributes=item%3Ditem-3&limit=20&" + range, "traceId");
        same(2, "/api/v1/pinned-traces", "0000000000000007");
        for (int trace : new int[] {1, 7, 450, 2_678, 5_200, 6_001, 7_001}) {
            same(2, "/api/v2/trace/%032x".formatted(trace), "item-");
        }
    }

    private void logs() {
        same(2, "/api/v1/logs?text=line-77&limit=100&" + range, "n3 line-77");
        same(2, "/api/v1/logs?text=499&service=shop&limit=100&" + range, "n1 line-4999");
        same(4, "/api/v1/logs?service=till&limit=200&" + range, "order-2998");
        same(4, "/api/v1/logs?service=cart&limit=200&" + range, "order-2998");
        logQl("sum by (service_name, level) (count_over_time({service_name=~`shop|till|cart`}[1h]))", 5, "cart");
        logQl("sum by (service_name) (bytes_over_time({service_name=~`till|cart`}[1h]))", 6, "cart");
        logQl("sum by (service_name, status) (count_over_time({service_name=~`till|cart`}[1h]))", 6, "202");
        logQl("sum by (status) (sum_over_time({service_name=~`till|cart`} | unwrap took [1h]))", 6, "202");
        logQl("{service_name=~`till|cart`} | order=`order-2998`", 6, "cart");
        logQl("{service_name=`till`}", 6, "msg=paid");
        logQl("{service_name=`cart`} | json", 6, "order-17");
    }

    private void metrics(int release) {
        String hours = "&start=" + sent.minusSeconds(60L * Telemetry.MINUTES) + "&end=" + end;
        // Release 0.2 computed rates in another way.
        for (String name : release == 2
                ? List.of("depth", "stock")
                : List.of("depth", "stock", "orders", "startless", "mails", "wait", "size", "pause")) {
            same(2, "/api/v1/app-metrics?name=" + name + hours, "value");
        }
        promQl(4, "{__name__=~\"depth|stock|orders_total|mails_bytes_total|wait_seconds_bucket|size\"}[4h]", "s3");
        promQl(4, "clock:seconds[1h]", "values");
    }

    private void promQl(int since, String query, String expected) {
        same(
                since,
                "/prometheus/api/v1/query?time=" + end.getEpochSecond() + "&query=" + URLEncoder.encode(query, UTF_8),
                expected);
    }

    private void logQl(String query, int since, String expected) {
        String kind = query.startsWith("{")
                ? "query_range?limit=5000&start=" + sent.getEpochSecond() + "&end="
                : "query?time=";
        same(
                since,
                "/loki/api/v1/" + kind + end.getEpochSecond() + "&query=" + URLEncoder.encode(query, UTF_8),
                expected);
    }

    private void same(int since, String path, String expected) {
        all.add(new Question(since, StoredMesh.url(1, path), expected, false));
    }

    private void grows(int since, String path, String expected) {
        all.add(new Question(since, StoredMesh.url(1, path), expected, true));
    }
}
