package io.gossamer.cluster.notify;

import static io.gossamer.cluster.notify.ConfiguredReceiver.DELIVERED;
import static io.gossamer.cluster.notify.ConfiguredReceiver.alert;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.gossamer.bench.notify.HttpSink;
import io.gossamer.notify.Digest;
import io.gossamer.notify.HttpDelivery;
import io.gossamer.notify.Message;
import io.gossamer.notify.Notifier;
import io.gossamer.notify.Notifier.Delivery;
import io.gossamer.notify.NotifyDriver;
import io.gossamer.notify.template.JsonValues;
import io.gossamer.proto.AlertNotification;
import io.gossamer.text.Url;
import jakarta.mail.internet.MimeUtility;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** HTTP receivers against a local server. No hosted service is contacted. */
class HttpReceiversTest {
    private static final String MARKUP = "<!channel> [a](b) \"&To=1\\";

    private HttpSink sink;

    @BeforeEach
    void start() throws IOException {
        sink = new HttpSink();
    }

    @AfterEach
    void stop() {
        sink.close();
    }

    @ParameterizedTest
    @EnumSource
    void firingResolvedAndHugeMessagesFitTheSchema(HostedService service) throws Exception {
        try (Notifier notifier = service.at(sink)) {
            assertThat(notifier.send(alert("firing", "db1")).join()).isEqualTo(DELIVERED);
            assertThat(notifier.send(alert("resolved", "db1")).join()).isEqualTo(DELIVERED);
            List<AlertNotification> many = IntStream.range(0, 1_000)
                    .mapToObj(i -> alert("firing", MARKUP + "東".repeat(200) + i))
                    .toList();
            assertThat(notifier.sendGroup(Message.of(many.get(0)).about(many)).join())
                    .isEqualTo(DELIVERED);
        }
        List<String> bodies = sink.accepted("/").stream()
                .map(request -> URLDecoder.decode(request.body(), UTF_8))
                .toList();
        assertThat(bodies.get(0))
                .contains(
                        "FIRING",
                        "db1 is unreachable",
                        "08:00",
                        "https://mesh.example.org/#/incident/" + Digest.of("db1"));
        assertThat(bodies.get(1)).containsIgnoringCase("resolve");
        assertThat(bodies.get(2)).contains("FIRING:1000");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "ntfy; 5 3 2 2 3",
                "ntfy, priorities: {warning: 4, resolved: 1}; 5 4 2 1 4",
                "pushover, token: t, user_key: u; 1 0 -1 -1 0",
                "gotify, token: t; 8 5 2 1 5"
            })
    void aPhoneGetsAPriorityBySeverityAndAQuietResolution(String type, String priorities) throws Exception {
        try (Notifier notifier = ConfiguredReceiver.of("type: " + type + ", url: '" + sink.url() + "/topic'")) {
            for (String severity : List.of("critical", "warning", "info")) {
                notifier.send(alert("firing", "db1").toBuilder()
                                .setSeverity(severity)
                                .build())
                        .join();
            }
            notifier.send(alert("resolved", "db1")).join();
            notifier.send(alert("resolved", "db1").toBuilder().setLapsed(true).build())
                    .join();
            notifier.send(alert("firing", "db1").toBuilder()
                            .setSeverity("critical")
                            .setUpdate(true)
                            .build())
                    .join();
        }
        String ofWarning = priorities.split(" ", -1)[1];
        assertThat(sink.accepted("/"))
                .extracting(request -> request.json().get("priority").toString())
                .containsExactly((priorities + " " + ofWarning).split(" "));
        assertThat(sink.accepted("/").get(0).json().get("message").getAsString())
                .doesNotContain("db1 is unreachable");
    }

    @Test
    void anEmergencyAtPushoverSaysHowLongToRepeat() throws Exception {
        ConfiguredReceiver.send(
                "type: pushover, token: t, user_key: u, priorities: {critical: 2}, url: '" + sink.url() + "'");

        assertThat(sink.accepted("/").get(0).body()).contains("\"priority\":2", "\"retry\":60", "\"expire\":3600");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "ntfy, url: 'http://127.0.0.1'; must end in a topic",
                "ntfy, url: 'http://127.0.0.1/s3cret.topic'; must end in a topic",
                "ntfy, url: 'http://127.0.0.1/a', priorities: {critical: 6}; 1 to 5",
                "pushover, token: s3cret; user_key",
                "gotify, url: 'http://127.0.0.1', token: 's3cret key'; token"
            })
    void aPhoneWithWrongSettingsIsRefusedWithoutItsSecrets(String type, String problem) {
        assertThatThrownBy(() -> ConfiguredReceiver.of("type: " + type))
                .hasMessageContaining(problem)
                .hasMessageNotContaining("s3cret");
    }

    @Test
    void aTemplateThatProducesNothingStillPages() throws Exception {
        String url = ", url: '" + sink.url() + "'";
        ConfiguredReceiver.send("type: pagerduty, routing_key: k, title: '{{labels.team}}'" + url);
        ConfiguredReceiver.send("type: sms, to: [111], text: '{{labels.team}}', body: '{{text}}'" + url);

        assertThat(List.of(
                        sink.accepted("/")
                                .get(0)
                                .json()
                                .getAsJsonObject("payload")
                                .get("summary")
                                .getAsString(),
                        sink.accepted("/").get(1).body()))
                .containsOnly("[FIRING] db1 is unreachable");
    }

    @Test
    void teamsThrottlingBehindStatus200IsRetried() throws Exception {
        String reason = "Microsoft Teams endpoint returned HTTP error 429";
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(200, reason.length());
                exchange.getResponseBody().write(reason.getBytes(UTF_8));
            }
        });
        server.start();
        try {
            assertThat(ConfiguredReceiver.send("type: teams, url: 'http://127.0.0.1:"
                            + server.getAddress().getPort() + "'"))
                    .isEqualTo(Delivery.failed("HTTP 429: " + reason));
        } finally {
            server.stop(0);
        }
    }

    @Test
    void alertTextNeverBecomesMarkup() throws Exception {
        try (Notifier notifier =
                ConfiguredReceiver.of("type: slack, url: '" + sink.url() + "', text: '*{{subject}}*'")) {
            notifier.send(alert("firing", MARKUP)).join();
        }
        for (HostedService service : List.of(HostedService.SLACK, HostedService.DISCORD)) {
            try (Notifier notifier = service.at(sink)) {
                notifier.send(alert("firing", MARKUP).toBuilder()
                                .addEvidence("n2 says " + MARKUP)
                                .build())
                        .join();
            }
        }
        assertThat(slackSection(1))
                .contains("\"type\":\"plain_text\"", "<!channel>")
                .doesNotContain("mrkdwn");
        assertThat(sink.accepted("/").get(1).body()).containsOnlyOnce("Open in Gossamer");
        assertThat(slackSection(0)).contains("mrkdwn", "&lt;!channel&gt;").doesNotContain("<!");
        assertThat(sink.accepted("/").get(2).body()).contains("\"parse\":[]").doesNotContain("[a](b)");
    }

    private String slackSection(int request) {
        return sink.accepted("/")
                .get(request)
                .json()
                .getAsJsonArray("blocks")
                .get(1)
                .toString();
    }

    @Test
    void aBodyTemplateEscapesForJson() throws Exception {
        try (Notifier notifier = ConfiguredReceiver.of(
                "type: webhook, url: '" + sink.url()
                        + "', body: '{\"nodes\": [{{#alerts}}\"{{labels.node}}\"{{^-last}},{{/-last}}{{/alerts}}], \"none\": \"{{labels.role}}\"}'")) {
            notifier.send(alert("firing", MARKUP)).join();
        }
        assertThat(sink.accepted("/").get(0).json()).isEqualTo(JsonValues.object("nodes", List.of(MARKUP), "none", ""));
    }

    @Test
    void pagerDutyResolvesOnlyWithTheLastAlertOfAGroup() throws Exception {
        try (Notifier notifier = HostedService.PAGERDUTY.at(sink)) {
            for (List<AlertNotification> remaining :
                    List.of(List.of(alert("firing", "db2")), List.<AlertNotification>of())) {
                notifier.sendGroup(new Message(
                                "k",
                                Message.Kind.CHANGE,
                                new NotifyDriver.Sender("prod", "n" + remaining.size()),
                                List.of(new Message.Group("g", List.of(alert("resolved", "db1")), remaining)),
                                remaining,
                                List.of()))
                        .join();
            }
        }
        assertThat(sink.accepted("/"))
                .extracting(request -> request.json().get("event_action").getAsString())
                .containsExactly("trigger", "resolve");
        assertThat(sink.accepted("/").stream()
                        .map(request -> request.json().get("dedup_key"))
                        .distinct())
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"7|7", "Fri, 01 Jan 2100 00:00:00 GMT|600", "Sun, 06 Nov 1994 08:49:37 GMT|0"})
    void honoursBothFormsOfRetryAfter(String header, int seconds) throws Exception {
        sink.answer(request -> {
            request.replyHeaders().add("Retry-After", header);
            return 429;
        });
        assertThat(ConfiguredReceiver.send("type: slack, url: '" + sink.url() + "'"))
                .isEqualTo(new Delivery.Failed("HTTP 429", Optional.of(Duration.ofSeconds(seconds))));
    }

    @Test
    void quotesTheServersReasonWithoutSecrets() throws Exception {
        sink.answer(request -> {
            throw new IllegalArgumentException("no hook at " + request.uri());
        });
        assertThat(ConfiguredReceiver.send("type: slack, url: '" + sink.url() + "/T1/topsecret'"))
                .isEqualTo(new Delivery.Refused("HTTP 400: no hook at /T1/***"));
    }

    @Test
    void usesTheProxyFromTheEnvironment() throws Exception {
        try (Notifier notifier = ConfiguredReceiver.of(
                "type: webhook, url: 'http://chat_app.invalid/hook'",
                Map.of("http_proxy", sink.url().replace("//", "//me:pw@")))) {
            assertThat(notifier.send(alert("firing", "db1")).join()).isEqualTo(DELIVERED);
        }
        assertThat(sink.accepted("/").get(0).uri()).hasToString("http://chat_app.invalid/hook");
        assertThat(sink.accepted("/").get(0).headers().getFirst("Proxy-Authorization"))
                .isEqualTo("Basic bWU6cHc=");
        assertThat(HttpDelivery.proxy(
                        Map.of("https_proxy", sink.url(), "no_proxy", ".invalid"),
                        Url.http("https://chat_app.invalid/")))
                .isEmpty();
    }

    @Test
    void anSmsRetrySkipsTheNumbersAlreadyReached() throws Exception {
        try (Notifier notifier = ConfiguredReceiver.of(
                "type: sms, to: [111, 222], url: '" + sink.url() + "/{{to}}', body: '{\"text\": \"{{text}}\"}'")) {
            sink.answer(request -> request.uri().getPath().equals("/111") ? 503 : 200);
            assertThat(notifier.send(alert("firing", "db1")).join()).isInstanceOf(Delivery.Failed.class);
            sink.answer(request -> 200);
            assertThat(notifier.send(alert("firing", "db1")).join()).isEqualTo(DELIVERED);
        }
        assertThat(sink.accepted("/"))
                .extracting(request -> request.uri().getPath())
                .containsExactly("/222", "/111");
    }

    @Test
    void aTestOfPagerDutyResolvesItself() throws Exception {
        Message firing = Message.of(alert("firing", "db1"));
        try (Notifier notifier = HostedService.PAGERDUTY.at(sink)) {
            assertThat(notifier.sendGroup(new Message(
                                    "k", Message.Kind.TEST, firing.sender(), firing.groups(), List.of(), List.of()))
                            .join())
                    .isEqualTo(DELIVERED);
        }
        assertThat(sink.accepted("/"))
                .extracting(request -> request.json().get("event_action").getAsString())
                .containsExactly("trigger", "resolve");
        assertThat(sink.accepted("/").stream()
                        .map(request -> request.json().get("dedup_key"))
                        .distinct())
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"'',?wait=true", "?thread_id=7,?thread_id=7&wait=true", "?wait=false,?wait=true"})
    void discordIsAskedToConfirm(String query, String sent) throws Exception {
        ConfiguredReceiver.send("type: discord, url: '" + sink.url() + "/hook" + query + "'");
        assertThat(sink.accepted("/hook").get(0).uri().toString()).isEqualTo("/hook" + sent);
    }

    @Test
    void aWebhookFillsInItsHeadersWithOneLineEach() throws Exception {
        try (Notifier notifier = ConfiguredReceiver.of(
                "type: webhook, url: '" + sink.url() + "', headers: {Title: '{{title}}', Key: 'a{b}'}")) {
            for (String subject : List.of("db1", "db1\r\nInjected: yes", "東")) {
                assertThat(notifier.send(alert("firing", subject)).join()).isEqualTo(DELIVERED);
            }
        }
        List<HttpSink.Received> requests = sink.accepted("/");
        assertThat(requests.get(0).headers().getFirst("Title")).isEqualTo("[FIRING] node_unreachable: db1");
        assertThat(requests.get(0).headers().getFirst("Key")).isEqualTo("a{b}");
        assertThat(requests.get(1).headers().getFirst("Injected")).isNull();
        assertThat(MimeUtility.decodeText(requests.get(2).headers().getFirst("Title")))
                .isEqualTo("[FIRING] node_unreachable: 東");
    }

    @ParameterizedTest
    @CsvSource({"slack,title,only a receiver of the type webhook", "webhook,titel,unknown variable 'titel'"})
    void aHeaderThatCannotBeFilledInIsRefused(String type, String variable, String error) {
        assertThatThrownBy(() -> ConfiguredReceiver.of(
                        "type: %s, url: '%s', headers: {Title: '{{%s}}'}".formatted(type, sink.url(), variable)))
                .hasMessageContaining(error);
    }
}
