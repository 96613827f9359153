package io.gossamer.telemetry.clean;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.EncodedAttribute;
import io.gossamer.storage.trace.FlatSpan;
import io.gossamer.storage.trace.Ids;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.MetricSample;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.ArrayValue;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.metrics.v1.Exemplar;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CleanerTest implements Cleaner.Listener {
    private static final long NOW = 1_800_000_000_000_000_000L;

    private final List<String> reports = new ArrayList<>();
    private static final SecretDigest DIGEST = new SecretDigest(() -> new byte[32]);

    private Cleaner cleaner = new Cleaner(RedactionRules.DEFAULT, List.of());

    @Override
    public void repaired(String service, String reason) {
        reports.add(service + " " + reason);
    }

    @Override
    public void rejected(String service, String reason) {
        reports.add(service + " rejected " + reason);
    }

    private static Span.Builder span() {
        return Span.newBuilder()
                .setTraceId(new TraceId(1, 2).bytes())
                .setSpanId(Ids.toBytes(3))
                .setStartTimeUnixNano(NOW)
                .setEndTimeUnixNano(NOW + 5);
    }

    private Span clean(Span.Builder span) {
        return cleaner.spans(List.of(new SpanRecord(Origin.of("web"), span.build())), NOW, this).stream()
                .map(SpanRecord::span)
                .findFirst()
                .orElse(null);
    }

    @Test
    void aNumberPointWithoutAValueIsAGapAndNotZero() {
        MetricSample empty = new MetricSample(
                Origin.of("web"),
                Metric.getDefaultInstance(),
                NumberDataPoint.newBuilder().setTimeUnixNano(NOW).build());
        assertThat(cleaner.metrics(List.of(empty), DIGEST, NOW, this))
                .extracting(kept -> ((NumberDataPoint) kept.point()).getFlags())
                .containsExactly(1);
        assertThat(reports).anyMatch(report -> report.endsWith("no_value"));
    }

    @Test
    void aSecretInAnyTextOfAFlatSpanIsMaskedEachTime() {
        String secret = "https://bob:hunter2@db/x";
        List<SpanRecord> spans = List.of(
                flat("GET", Span.newBuilder()),
                flat(secret, Span.newBuilder()),
                flat(secret, Span.newBuilder()),
                flat("GET", Span.newBuilder().setTraceState(secret)),
                flat("GET", Span.newBuilder().setStatus(Status.newBuilder().setMessage(secret))),
                flat(
                        "GET",
                        Span.newBuilder()
                                .addEvents(Span.Event.newBuilder()
                                        .setTimeUnixNano(NOW)
                                        .setName(secret))),
                flat(
                        "GET",
                        Span.newBuilder()
                                .addLinks(Span.Link.newBuilder()
                                        .setTraceId(new TraceId(4, 5).bytes())
                                        .setSpanId(Ids.toBytes(6))
                                        .setTraceState(secret))));
        assertThat(cleaner.spans(spans, NOW, this))
                .hasSameSizeAs(spans)
                .noneMatch(record -> record.toString().contains("hunter2"));
    }

    private static SpanRecord flat(String name, Span.Builder rest) {
        return new SpanRecord(
                Origin.of("web"),
                new FlatSpan(new TraceId(1, 2), 3, 0, name, 0, NOW, NOW + 5, new EncodedAttribute[0], rest.build()));
    }

    @Test
    void aBlankServiceNameCountsAsMissing() {
        assertThat(cleaner.spans(List.of(new SpanRecord(Origin.of(" "), span().build())), NOW, this))
                .extracting(record -> record.origin().service())
                .containsExactly("unknown_service");
    }

    @Test
    void credentialsInTextAreMasked() {
        Redactor redactor = new Redactor(RedactionRules.DEFAULT);
        for (String text : List.of(
                "postgres://«app:p@ss»@db/shop",
                "redis://«:pw»@cache",
                "AUTH «pw»",
                "AUTH default «hunter2»",
                "HELLO 3 AUTH default «pw» SETNAME app",
                "CONFIG SET requirepass «pw»",
                "ALTER USER app WITH PASSWORD '«p''w»' LOGIN",
                "CREATE USER app IDENTIFIED BY '«pw»'",
                "alter user a identified with caching_sha2_password by '«pw»'",
                "CREATE USER app IDENTIFIED BY «pw»;",
                "SELECT PASSWORD('«pw»')",
                "root:«pw»@tcp(db:3306)/shop",
                "dial \"root:«p@:w»@unix(/tmp/s)/shop\"",
                "jdbc:oracle:thin:scott/«tiger»@db:1521",
                "mysqldump --password «pw» shop",
                "password: «letmein» for user bob",
                "password=«@dmin»",
                "failed to verify authorization: «Token abcdef»",
                "failed to use password: «hunter2» was rejected",
                "update failed where password=«hunter2»",
                "/cb?access_token=«a.b»&page=2",
                "https://h/o?X-Amz-Signature=«f0»&sig=«a»",
                "Server=db;Pwd=«x»;Uid=u",
                "{\"password\": \"«two \\\" words»\",\"n\":1}",
                "Authorization: «Basic dTpw»\nHost: h",
                "{\"body\":\"{\\\"password\\\":\\\"«a \\\\\\\" b»\\\",\\\"n\\\":1}\"}",
                "<user>bob</user><password>«a b»</password>",
                "<wsse:Password Type=\"text\">«x»</wsse:Password>",
                "<password><![CDATA[«a<b]c»]]></password><user><![CDATA[bob]]></user>",
                "<ns:apiKey id=\"1\">\n  <![CDATA[«a]]]]><![CDATA[>b»]]>\n</ns:apiKey>",
                "<secret><![CDATA[«cut off»",
                "got Bearer «abc123def456»",
                "-Ddb.password=«$ecret» -Xmx1g",
                "UPDATE u SET password = '«a b»'",
                "x-api-key: «k1»",
                "curl -sSu bob:«pw» x",
                "curl -ubob:«pw» x",
                "Command '['curl', '-u', 'bob:«pw»']' failed",
                "curl --user \"bob:«a pw»\" x",
                "Parameters: {\"password\"=>\"«pw»\"}",
                "mysql -u root -p«pw» shop",
                "DB_PASS=«pw»",
                "GET /p?target=http%3A%2F%2Fu%3A«pw»%40h",
                "GET /metrics?authKey=«pw»",
                "curl -sS -u x:«hunter2» https://h/",
                "curl --user 'x:«p:w»' https://h/",
                "http -a x:«gsm_" + "0f".repeat(32) + "» h",
                "next=x%3A«gsn_" + "aB-_".repeat(32) + "»&n=1",
                "__Host-gossamer=«gsp_" + "aB-_".repeat(32) + "»; a=b",
                "git clone https://«ghp_0123456789abcdefghij»@h/r.git",
                "a:«one»@tcp(db)/x,b:«two»@tcp(db)/y",
                "root:«pw»@/shop",
                "printf %s «0123456789abcdef0123» | sudo gossamer init --secret-file -",
                "«eyJhbGciOiJIUzI1.eyJzdWIiOiIxMjM0.c2ln»",
                "authorization=«Basic» «dXNlcjpwYXNz»")) {
            assertThat(redactor.redact(text.replaceAll("[«»]", ""))).isEqualTo(text.replaceAll("«.*?»", "REDACTED"));
        }
        for (String text : List.of(
                "Unexpected token: }",
                "docker run -u 1000:1000 shop",
                "at gst_element_factory_make_with_properties_and_more",
                "at java.util.HashMap.keySet(HashMap.java:913)",
                "SELECT 1 FROM t WHERE token = :token AND secret=@secret",
                "UPDATE u SET password = %s, token = %(token)s",
                "SELECT 1 FROM a JOIN b ON a.token = b.token",
                "UPDATE u SET token = NULL",
                "WHERE api_key = #{key}",
                "failed to read secret: connection refused",
                "cannot load api key: vault is sealed",
                "failed to parse cookie: invalid syntax",
                "usage: login <password> <host>",
                "<password></password><max_tokens>5</max_tokens>",
                "<password/><![CDATA[text]]>",
                "<password></password><![CDATA[text]]>",
                "AUTH ?",
                "AUTH FAILED",
                "auth middleware",
                "field 'password' and field 'name' are required",
                "root@tcp(db:3306)/shop",
                "WHERE password = ? AND token=$1",
                "http://h:80/@me?max_tokens=5",
                "Bearer authentication failed",
                "http://h:80?to=a@b.example",
                "cache key=7")) {
            assertThat(redactor.redact(text)).isEqualTo(text);
        }
    }

    @Test
    void noPartOfARecordKeepsACredential() {
        KeyValue secret = Attributes.of("http.request.header.Authorization", "hunter2");
        AnyValue nested = AnyValue.newBuilder()
                .setKvlistValue(KeyValueList.newBuilder().addValues(secret))
                .build();
        AnyValue arguments = AnyValue.newBuilder()
                .setArrayValue(ArrayValue.newBuilder()
                        .addValues(AnyValue.newBuilder().setStringValue("--password"))
                        .addValues(secret.getValue()))
                .build();
        Origin origin = new Origin(
                Resource.newBuilder()
                        .addAttributes(Attributes.of("process.command_args", arguments))
                        .build(),
                "",
                InstrumentationScope.newBuilder().addAttributes(secret).build(),
                "");
        Span span = span().setName("GET /?token=hunter2")
                .addAttributes(Attributes.of("body", nested))
                .addAttributes(Attributes.of("time_to_first_token", 4711))
                .setStatus(Status.newBuilder().setMessage("secret=hunter2"))
                .addEvents(Span.Event.newBuilder().addAttributes(secret))
                .addLinks(Span.Link.newBuilder().addAttributes(secret))
                .build();
        NumberDataPoint point = NumberDataPoint.newBuilder()
                .addAttributes(secret)
                .addExemplars(Exemplar.newBuilder().addFilteredAttributes(secret))
                .build();

        assertThat(Otlp.resourceSpans(cleaner.spans(List.of(new SpanRecord(origin, span)), NOW, this))
                        .toString())
                .contains("4711", "unknown_service")
                .doesNotContain("hunter2");
        assertThat(cleaner.logs(
                                List.of(new LogEntry(
                                        origin,
                                        LogRecord.newBuilder()
                                                .setBody(nested)
                                                .addAttributes(secret)
                                                .build())),
                                NOW,
                                this)
                        .toString())
                .contains("REDACTED")
                .doesNotContain("hunter2");
        assertThat(cleaner.metrics(
                                List.of(new MetricSample(origin, Metric.getDefaultInstance(), point)),
                                DIGEST,
                                NOW,
                                this)
                        .toString())
                .contains("REDACTED")
                .doesNotContain("hunter2");
    }

    @Test
    void rulesMaskAndDrop() {
        cleaner = new Cleaner(
                new RedactionRules(false, List.of("user.*"), List.of("db.statement"), List.of("\\d{16}")), List.of());
        Span span = clean(span().addAttributes(Attributes.of("User.id", 7))
                .addAttributes(Attributes.of("db.statement", "x"))
                .addAttributes(Attributes.of("token", "card 4111111111111111")));
        assertThat(Attributes.toMap(span.getAttributesList()))
                .isEqualTo(Map.of("User.id", "REDACTED", "token", "card REDACTED"));
    }

    @Test
    void idsAndTimesAreRepairedOrRejected() {
        assertThat(clean(span())).isEqualTo(span().build());
        assertThat(clean(span().setTraceId(Ids.toBytes(2))).getTraceId()).isEqualTo(new TraceId(0, 2).bytes());
        assertThat(clean(span().setParentSpanId(Ids.toBytes(3))).getParentSpanId())
                .isEmpty();
        assertThat(clean(span().setEndTimeUnixNano(NOW - 1)).getEndTimeUnixNano())
                .isEqualTo(NOW);
        assertThat(clean(span().setStartTimeUnixNano(NOW / 1_000_000).setEndTimeUnixNano(NOW / 1_000_000 + 2))
                        .getEndTimeUnixNano())
                .isEqualTo(NOW + 2_000_000);
        assertThat(clean(span().setTraceId(new TraceId(0, 0).bytes()))).isNull();
        assertThat(clean(span().setStartTimeUnixNano(-1))).isNull();
        clean(span().setName("caf" + (char) 0xfffd));
        assertThat(reports)
                .containsExactly(
                        "web short_id",
                        "web invalid_parent",
                        "web invalid_duration",
                        "web time_unit",
                        "web rejected invalid_id",
                        "web rejected invalid_time",
                        "web invalid_utf8");
    }

    @Test
    void truncationIsMarkedAndSplitsNoCharacter() {
        Span span = clean(span().addAttributes(Attributes.of("long", "😀".repeat(40_000)))
                .addAllEvents(Collections.nCopies(Scrubber.ITEMS_MAX + 3, Span.Event.getDefaultInstance())));
        assertThat(Attributes.toMap(span.getAttributesList()))
                .isEqualTo(Map.of("long", "😀".repeat(32_767) + "…", Attributes.TRUNCATED, "true"));
        assertThat(span.getDroppedEventsCount()).isEqualTo(3);
    }

    @Test
    void pluginsFilterEnrichAndFailSafely() {
        cleaner = new Cleaner(RedactionRules.DEFAULT, List.of((span, report) -> switch (span.span()
                .getName()) {
            case "health" -> null;
            case "bug" -> throw new IllegalStateException("expected by the test");
            default ->
                new SpanRecord(
                        span.origin(),
                        span.span().toBuilder()
                                .addAttributes(Attributes.of("password", "x"))
                                .build());
        }));
        assertThat(clean(span().setName("health"))).isNull();
        assertThat(clean(span().setName("bug"))).isNull();
        assertThat(clean(span()).getAttributesList()).containsExactly(Attributes.of("password", "REDACTED"));
        assertThat(reports).containsExactly("web rejected filtered", "web rejected processor_failed", "web redacted");
    }

    @Test
    void aRedisCommandIsMaskedInAnyCase() {
        Scrubber scrubber = new Scrubber(RedactionRules.DEFAULT);
        SpanRecord span = new SpanRecord(
                Origin.of("shop"),
                Span.newBuilder()
                        .addAttributes(Attributes.of("db.statement", "auth hunter2"))
                        .build());
        assertThat(Attributes.text(scrubber.process(span, reason -> {}).span().getAttributesList(), "db.statement"))
                .isEqualTo("auth REDACTED");
    }
}
