package io.gossamer.cluster.notify;

import static io.gossamer.cluster.notify.ConfiguredReceiver.DELIVERED;
import static io.gossamer.cluster.notify.ConfiguredReceiver.alert;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.gossamer.bench.notify.HttpSink;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.ControlState;
import io.gossamer.model.Tally;
import io.gossamer.notify.Message;
import io.gossamer.notify.MultiRecipientNotifier;
import io.gossamer.notify.Notifier;
import io.gossamer.notify.Notifier.Delivery;
import io.gossamer.notify.email.EmailNotifier;
import io.gossamer.notify.receiver.ReceiverContext;
import io.gossamer.notify.receiver.RefreshTokens;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jsmpp.SMPPConstant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers that fail in part, late, or behind a status of 200. */
@Tag("slow")
class ReceiverFaultsTest {

    private static final Message FIRING = Message.of(alert("firing", "db1"));

    private static HttpServer answering(String body) throws IOException {
        return answering(request -> Map.entry(200, body));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "slack; {'ok':false,'error':'channel_not_found'}; Refused",
                "slack; {'ok':false,'error':'ratelimited'}; Failed",
                "slack; {'ok':true,'message':{'text':'Microsoft Teams endpoint returned HTTP error 429'}}; Delivered",
                "slack; ok; Delivered",
                "telegram, bot_token: a, chat_id: 1; {'ok':false,'error_code':400}; Refused",
                "telegram, bot_token: a, chat_id: 1; {'ok':false,'error_code':429,'parameters':{'retry_after':7}}; PT7S",
                "pagerduty, routing_key: k; {'status':'invalid event'}; Refused",
                "icinga; {'results':[{'code':409.0}]}; Refused",
                "icinga; {'results':[{'code':200.0}]}; Delivered",
                "webhook; {'success':false}; Failed",
                "sms, account_sid: A, auth_token: t, from: '1', to: ['555']; {'status':'failed'}; Failed"
            })
    void aFailureInTheBodyIsAFailure(String type, String body, String expected) throws Exception {
        HttpServer server = answering(body.replace('\'', '"'));
        try {
            assertThat(ConfiguredReceiver.send("type: " + type + ", url: 'http://127.0.0.1:"
                                    + server.getAddress().getPort() + "'")
                            .toString())
                    .contains(expected);
        } finally {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "slack, channel: '#ops'; \"channel\":\"#ops\"",
                "telegram, bot_token: a, chat_id: 1, message_thread_id: 7; \"message_thread_id\":7",
                "sms, account_sid: A, auth_token: t, messaging_service_sid: MG1, to: ['555']; To=555&MessagingServiceSid=MG1&Body="
            })
    void channelsTopicsAndMessagingServicesReachTheRequest(String type, String expected) throws Exception {
        try (HttpSink sink = new HttpSink()) {
            assertThat(ConfiguredReceiver.send("type: " + type + ", url: '" + sink.url() + "'"))
                    .isEqualTo(DELIVERED);
            assertThat(sink.accepted("/").get(0).body()).contains(expected);
        }
    }

    @Test
    void eachNumberHasItsOwnResult() throws Exception {
        try (HttpSink sink = new HttpSink();
                Notifier sms = ConfiguredReceiver.of(
                        "type: sms, to: ['400', '503', '200'], url: '" + sink.url() + "/{{to}}?text={{text}}'")) {
            sink.answer(request -> Integer.parseInt(request.uri().getPath().substring(1)));

            assertThat(results(sms)).containsExactly("400 Refused", "503 Failed", "200 Delivered");
        }
    }

    private static List<String> results(Notifier notifier) {
        MultiRecipientNotifier several = (MultiRecipientNotifier) notifier;
        return several.sendTo(FIRING, several.recipients()).entrySet().stream()
                .map(result -> result.getKey() + " "
                        + result.getValue().join().getClass().getSimpleName())
                .toList();
    }

    @Test
    void aSummaryResumesAfterTheEventThatWasThrottled() throws Exception {
        List<Message.Group> groups = Stream.of("a", "b", "c")
                .map(name -> new Message.Group(name, List.of(alert("firing", name)), List.of()))
                .toList();
        Message summary = new Message("key", Message.Kind.SUMMARY, FIRING.sender(), groups, List.of(), List.of());
        try (HttpSink sink = new HttpSink();
                Notifier pager = ConfiguredReceiver.of("type: pagerduty, routing_key: k, url: '" + sink.url() + "'")) {
            AtomicInteger requests = new AtomicInteger();
            sink.answer(request -> requests.incrementAndGet() == 2 ? 429 : 202);

            assertThat(pager.sendGroup(summary).join()).isInstanceOf(Delivery.Failed.class);
            assertThat(pager.sendGroup(summary).join()).isEqualTo(DELIVERED);
            assertThat(sink.accepted("/"))
                    .extracting(request -> request.json()
                            .getAsJsonObject("payload")
                            .get("source")
                            .getAsString())
                    .containsExactly("a", "c", "b");
        }
    }

    @Test
    void aThrottledSegmentIsWaitedForAndNoSegmentIsRepeated() throws Exception {
        try (SmppServer smsc = new SmppServer();
                Notifier sms = ConfiguredReceiver.of(
                        "type: sms, to: ['555'], max_segments: 3, username: u, password: secret, smpp: 'smpp://127.0.0.1:"
                                + smsc.port() + "', text: " + "x".repeat(400))) {
            Iterator<Integer> statuses = List.of(
                            0, SMPPConstant.STAT_ESME_RTHROTTLED, 0, SMPPConstant.STAT_ESME_RSYSERR, 0)
                    .iterator();
            smsc.status = segment -> statuses.next();

            assertThat(sms.sendGroup(FIRING).join()).isInstanceOf(Delivery.Failed.class);
            assertThat(sms.sendGroup(FIRING).join()).isEqualTo(DELIVERED);
            assertThat(smsc.received)
                    .extracting(segment -> (int) segment.getShortMessage()[5])
                    .containsExactly(1, 2, 3);
        }
    }

    @Test
    void eachMailboxHasItsOwnResultAndARetryGoesOnlyToTheDeferred() throws Exception {
        try (ScriptedSmtpServer server = new ScriptedSmtpServer();
                Notifier mail = ConfiguredReceiver.of(
                        server.receiver("grey@example.org, gone@example.org, good@example.org"))) {
            server.script = command -> command.contains("<grey@")
                    ? "451 greylisted"
                    : command.contains("<gone@") ? "550 no such user" : null;
            assertThat(results(mail))
                    .containsExactly(
                            "grey@example.org Failed", "gone@example.org Refused", "good@example.org Delivered");

            server.log.clear();
            assertThat(mail.sendGroup(FIRING).join()).isInstanceOf(Delivery.Failed.class);
            server.script = command -> null;
            assertThat(mail.sendGroup(FIRING).join().cause())
                    .isEqualTo("not sent to gone@example.org: the mail server answered 550 no such user");
            assertThat(server.mails()).containsExactly("good@example.org", "grey@example.org");
        }
    }

    @Test
    void theReplyToTheFinalDotIsAwaitedBeyondTheTimeout() throws Exception {
        try (ScriptedSmtpServer server = new ScriptedSmtpServer()) {
            server.script = command -> {
                Thread.sleep(command.equals(".") ? 2_500 : 0);
                return null;
            };

            assertThat(ConfiguredReceiver.send(server.receiver("ops@example.org") + ", timeout: 1s"))
                    .isEqualTo(DELIVERED);
            assertThat(server.mails()).hasSize(1);
        }
    }

    @Test
    void aMailboxAtWhichTheServerStallsDoesNotCostTheOthersTheirMail() throws Exception {
        try (ScriptedSmtpServer server = new ScriptedSmtpServer();
                Notifier mail = ConfiguredReceiver.of(
                        server.receiver("slow@example.org, good@example.org") + ", timeout: 1s")) {
            server.script = command -> {
                Thread.sleep(command.contains("<slow@") ? 60_000 : 0);
                return null;
            };

            assertThat(results(mail)).containsExactly("slow@example.org Failed", "good@example.org Delivered");
        }
    }

    @ParameterizedTest
    @CsvSource({"ops@почта.example,ops@xn--80a1acny.example", "дежурный@почта.example,дежурный@xn--80a1acny.example"})
    void anInternationalDomainIsSentAsPunycode(String written, String sent) throws Exception {
        try (ScriptedSmtpServer server = new ScriptedSmtpServer()) {
            assertThat(ConfiguredReceiver.send(server.receiver(written))).isEqualTo(DELIVERED);

            assertThat(server.mails()).containsExactly(sent);
            assertThat(server.headers).contains("To: " + sent);
            assertThat(server.log.get(0)).matches("EHLO (\\[127\\.0\\.0\\.1]|[\\w-]+(\\.[\\w-]+)+)");
        }
    }

    @Test
    void xoauth2UsesATokenFromTheProvider() throws Exception {
        HttpServer provider = answering("{\"access_token\":\"TOKEN\",\"expires_in\":3600}");
        try (ScriptedSmtpServer server = new ScriptedSmtpServer()) {
            assertThat(ConfiguredReceiver.send(server.receiver("ops@example.org")
                            + ", hello: mesh.example.org, username: me, oauth2_client_id: c, oauth2_client_secret: s, oauth2_token_url: 'http://127.0.0.1:"
                            + provider.getAddress().getPort() + "/token'"))
                    .isEqualTo(DELIVERED);

            assertThat(server.log)
                    .startsWith(
                            "EHLO mesh.example.org",
                            "AUTH XOAUTH2 "
                                    + Base64.getEncoder()
                                            .encodeToString("user=me\1auth=Bearer TOKEN\1\1".getBytes(UTF_8)));
        } finally {
            provider.stop(0);
        }
    }

    /** Answers each request with the status and text that {@code answer} gives for its body. */
    private static HttpServer answering(Function<String, Map.Entry<Integer, String>> answer) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                Map.Entry<Integer, String> reply =
                        answer.apply(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
                exchange.sendResponseHeaders(reply.getKey(), 0);
                exchange.getResponseBody().write(reply.getValue().getBytes(UTF_8));
            }
        });
        server.start();
        return server;
    }

    private static String url(HttpServer server) {
        return "'http://127.0.0.1:" + server.getAddress().getPort() + "/'";
    }

    @Test
    void anAlertThatAStrictAlertmanagerRejectsDoesNotHoldBackTheOthers() throws Exception {
        List<String> accepted = new CopyOnWriteArrayList<>();
        HttpServer strict = answering(request -> {
            if (request.contains("poison")) {
                return Map.entry(400, "invalid label");
            }
            accepted.add(request);
            return Map.entry(200, "");
        });
        try (Notifier notifier = ConfiguredReceiver.of("type: alertmanager, url: " + url(strict))) {
            Message message = FIRING.about(Stream.of("db1", "db2", "poison", "web1", "web2")
                    .map(subject -> alert("firing", subject))
                    .toList());

            assertThat(notifier.sendGroup(message).join()).isInstanceOf(Delivery.Refused.class);
            assertThat(String.join("", accepted)).contains("db1", "db2", "web1", "web2");
        } finally {
            strict.stop(0);
        }
    }

    @Test
    void aServiceThatIcingaRejectsDoesNotHoldBackTheOthers() throws Exception {
        List<String> accepted = new CopyOnWriteArrayList<>();
        HttpServer icinga = answering(request -> {
            if (request.contains("!off")) {
                return Map.entry(403, "{\"results\":[{\"code\":403,\"status\":\"Passive checks are disabled\"}]}");
            }
            accepted.add(request);
            return Map.entry(200, "{\"results\":[{\"code\":200}]}");
        });
        try (Notifier notifier = ConfiguredReceiver.of("type: icinga, service: '{{subject}}', url: " + url(icinga))) {
            Message message = FIRING.about(Stream.of("db1", "off1", "off2", "web1")
                    .map(subject -> alert("firing", subject))
                    .toList());

            assertThat(notifier.sendGroup(message).join()).isInstanceOf(Delivery.Refused.class);
            assertThat(accepted).hasSize(2);
        } finally {
            icinga.stop(0);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "body: '{\"api_key\":\"S3CRET/K3Y9+x\",\"text\":\"{{subject}}\"}'",
                "body: 'text={{subject}}&key=S3CRET%2FK3Y9==', content_type: application/x-www-form-urlencoded",
                "body: '<a key=\"K3Y9\"><k>S3CRET</k>{{subject}}</a>', content_type: text/xml"
            })
    void aKeyInTheBodyIsMaskedWhenTheReceiverEchoesIt(String body) throws Exception {
        HttpServer echo = answering(request -> Map.entry(400, "cannot parse " + request.replace("/", "\\/")));
        try {
            assertThat(ConfiguredReceiver.send("type: webhook, url: " + url(echo) + ", " + body)
                            .cause())
                    .contains("HTTP 400: cannot parse", "db1")
                    .doesNotContain("S3CRET", "K3Y9");
        } finally {
            echo.stop(0);
        }
    }

    @Test
    void aReplacedRefreshTokenIsUsedByTheNextLeader() throws Exception {
        AtomicInteger issued = new AtomicInteger();
        HttpServer provider = answering(request -> request.endsWith("&refresh_token=REFRESH" + issued.get())
                ? Map.entry(
                        200, "{\"access_token\":\"A\",\"refresh_token\":\"REFRESH" + issued.incrementAndGet() + "\"}")
                : Map.entry(400, "{\"error\":\"invalid_grant\"}"));
        byte[] snapshot = new byte[0];
        try (ScriptedSmtpServer server = new ScriptedSmtpServer()) {
            String fields = server.receiver("ops@example.org")
                    + ", username: me, oauth2_client_id: c, oauth2_refresh_token: REFRESH0, oauth2_token_url: "
                    + url(provider);
            for (int leader = 0; leader < 3; leader++) {
                ControlState state = new ControlState(ControlLimits.SHIPPED, new Tally("control"));
                state.restore(0, snapshot);
                AtomicBoolean quorum = new AtomicBoolean();
                RefreshTokens tokens = new RefreshTokens(state::refreshTokens, token -> {
                    if (quorum.get()) {
                        state.apply(
                                1,
                                io.gossamer.proto.Command.newBuilder()
                                        .setRefreshToken(token)
                                        .build()
                                        .toByteArray());
                    }
                });
                try (Notifier notifier = ConfiguredReceiver.of(
                        fields, new ReceiverContext(() -> "", () -> 0, Map.of(), List.of(), tokens))) {
                    assertThat(notifier.sendGroup(FIRING).join()).isEqualTo(DELIVERED);
                    assertThat(((EmailNotifier) notifier).keepLoginAlive().join())
                            .isEqualTo(DELIVERED);
                }
                quorum.set(true);
                tokens.save();
                snapshot = state.snapshot();
                assertThat(new String(snapshot, UTF_8)).doesNotContain("REFRESH");
            }
            assertThat(issued).hasValue(6);
        } finally {
            provider.stop(0);
        }
    }
}
