package io.gossamer.services.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.core.environment.SystemClock;
import io.gossamer.core.events.Topic;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.internal.SpanBatch;
import io.gossamer.text.Routes;
import io.gossamer.time.Clock;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessLogsTest {
    private final Clock clock = new SystemClock();
    private final AccessLogs logs = new AccessLogs(clock);
    private String line = "";

    private List<LoggedRequest> read(String file, String path, int status, Duration age) {
        return logs.requests(entry(file, path, status, age));
    }

    private List<LogEntry> entry(String file, String path, int status, Duration age) {
        Resource resource = Origin.of("nginx").resource().toBuilder()
                .addAttributes(Attributes.of(AccessLogs.PROGRAM, "nginx"))
                .addAttributes(Attributes.of("log.file.path", "/var/log/nginx/" + file))
                .build();
        return List.of(new LogEntry(
                new Origin(resource, "", InstrumentationScope.getDefaultInstance(), ""),
                LogRecord.newBuilder()
                        .setTimeUnixNano(clock.wallNanos() - age.toNanos())
                        .setBody(AnyValue.newBuilder().setStringValue(line))
                        .addAllAttributes(List.of(
                                Attributes.of("http.request.method", "GET"),
                                Attributes.of("url.path", path),
                                Attributes.of("http.response.status_code", status)))
                        .build()));
    }

    private String route(String path, int status) {
        return IntStream.range(0, 5)
                .mapToObj(i ->
                        read("access.log", path, status, Duration.ZERO).get(0).route())
                .toList()
                .get(4);
    }

    @ParameterizedTest
    @CsvSource({
        "/, /",
        "/issues/42, /issues/{id}",
        "/api/v2/users/7/cards, /api/v2/users/*",
        "/blog/how-to-fold-paths/, /blog/{id}",
        "/a/b.min.js, /*.js",
        "/wp-login.php, /wp-login.php",
        "/<b>, /{id}"
    })
    void foldsPaths(String path, String route) {
        assertThat(route(path, 200)).isEqualTo("GET " + route);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "200 5 \"-\" \"Nikto/2.5\"|Nikto/2.5",
                "200 5 \"http://a/\" \"Firefox\" \"10.0.0.1\"|Firefox",
                "200 5 \"-\" \"cut off|''",
                "200 5|''"
            })
    void findsTheUserAgent(String end, String agent) {
        line = "\"GET / HTTP/1.1\" " + end;
        assertThat(read("access.log", "/", 200, Duration.ZERO).get(0).agent()).isEqualTo(agent);
    }

    @Test
    void routesAreBoundedAndScannersTakeNone() {
        List<String> paths = IntStream.range(0, 600)
                .mapToObj(i -> "/" + (char) ('a' + i / 26) + (char) ('a' + i % 26))
                .toList();
        assertThat(paths).map(path -> route(path, 404)).containsOnly("GET /*");
        assertThat(paths.stream().map(path -> route(path, 200)).distinct()).hasSize(Routes.ROUTES_MAX + 1);
    }

    @ParameterizedTest
    @CsvSource({
        "access.log, nginx",
        "shop.access.log, shop",
        "access-shop.log, shop",
        "shop/access.log, shop",
        "shop.access_log, shop",
        "other_vhosts_access.log, nginx"
    })
    void aSiteIsNamedAfterItsFileOrItsServer(String file, String site) {
        assertThat(read(file, "/", 200, Duration.ZERO).get(0).service()).isEqualTo(site);
    }

    @Test
    void aBacklogAndRequestsWithSpansRaiseNoAlert() {
        assertThat(read("access.log", "/", 500, Duration.ofHours(1))).isEmpty();
        assertThat(read("access.log", "/", 500, Duration.ofMinutes(1)))
                .as("from before the start")
                .isEmpty();
        logs.addSpans(new SpanBatch(List.of(new SpanRecord(
                Origin.of("NGINX"),
                Span.newBuilder().setKind(Span.SpanKind.SPAN_KIND_SERVER).build()))));
        assertThat(read("shop.access.log", "/", 500, Duration.ZERO)).isEmpty();
    }

    @Test
    void aProxysOwnFailuresCountForItsTracedBackEndOnce() {
        Span.Builder span = Span.newBuilder().setKind(Span.SpanKind.SPAN_KIND_SERVER);
        logs.addSpans(new SpanBatch(List.of(new SpanRecord(Origin.of("Shop"), span.build()))));
        assertThat(read("shop.access.log", "/", 200, Duration.ZERO)).isEmpty();
        assertThat(read("shop.access.log", "/", 500, Duration.ZERO)).isEmpty();
        assertThat(read("shop.access.log", "/", 502, Duration.ZERO))
                .singleElement()
                .returns(Optional.of("Shop"), request -> request.traced().map(Origin::service));

        span.addAttributes(Attributes.of("http.response.status_code", 503))
                .getStatusBuilder()
                .setCode(Status.StatusCode.STATUS_CODE_ERROR);
        logs.addSpans(new SpanBatch(List.of(new SpanRecord(Origin.of("Shop"), span.build()))));
        assertThat(read("shop.access.log", "/", 503, Duration.ZERO))
                .as("the span shows this one")
                .isEmpty();
        assertThat(read("shop.access.log", "/", 503, Duration.ZERO)).hasSize(1);
    }

    @Test
    void manyNamesBelowOnePathLeaveRoomForOtherRoutes() {
        IntStream.range(0, 130).forEach(i -> route("/user/" + (char) ('a' + i / 26) + (char) ('a' + i % 26), 200));
        assertThat(route("/user/zoe", 200)).isEqualTo("GET /user/{id}");
        assertThat(route("/checkout", 200)).isEqualTo("GET /checkout");
    }

    @Test
    void aBacklogCountsInTheStatisticsOfItsOwnMinute() {
        AccessLogs.Topics topics = new AccessLogs.Topics(new Topic<>("current"), new Topic<>("all"));
        List<LoggedRequest> current = new ArrayList<>();
        List<LoggedMinute> all = new ArrayList<>();
        topics.current().subscribe(current::addAll);
        topics.all().subscribe(all::add);
        List<LogEntry> late = entry("access.log", "/", 500, Duration.ofMinutes(20));
        logs.publish(late, topics);
        logs.publish(entry("access.log", "/", 200, Duration.ZERO), topics);

        assertThat(current).extracting(LoggedRequest::status).containsExactly(200);
        assertThat(all)
                .flatExtracting(LoggedMinute::requests)
                .extracting(LoggedRequest::status)
                .containsExactly(500, 200);
        assertThat(all.get(0).minute())
                .isEqualTo(Duration.ofNanos(late.get(0).timeNanos()).toMinutes());
    }
}
