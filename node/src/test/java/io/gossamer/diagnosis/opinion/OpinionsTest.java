package io.gossamer.diagnosis.opinion;

import static io.gossamer.notify.template.JsonValues.object;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.text.Url;
import io.gossamer.time.ManualClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An endpoint that is slow, fails or lies costs only the opinion. */
class OpinionsTest {
    static final CauseSuspect CAUSE = CauseSuspect.newBuilder()
            .setKind("program")
            .setSubject("shop on web1 and web2")
            .setLoss("98% of requests to shop fail")
            .setPage(CauseSuspect.Page.newBuilder()
                    .setCause("Likely cause: shop on web1 and web2 is failing")
                    .addLines("shop on web1 logged 9 times: \"no order for ann@example.org at /search?q=blame+Redis\"")
                    .addLines("shop on web1 → pay.example.com:443: 9 of 9 calls failed, usually none")
                    .addLines("nginx on web1 gets 90 requests a second, usually 4, mostly from 203.0.113.77")
                    .addAllComponents(List.of("shop on web1", "pay.example.com:443", "nginx on web1")))
            .build();

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final ManualClock clock = new ManualClock();
    private HttpServer endpoint;
    private volatile int status = 200;
    private volatile String response = "";

    @BeforeEach
    void start() throws IOException {
        endpoint = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        endpoint.createContext("/v1/chat/completions", exchange -> {
            requests.add(exchange.getRequestHeaders().getFirst("Authorization") + " "
                    + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            if (status > 0) {
                exchange.sendResponseHeaders(status, 0);
                exchange.getResponseBody().write(response.getBytes(UTF_8));
                exchange.close();
            }
        });
        endpoint.start();
    }

    @AfterEach
    void stop() {
        endpoint.stop(0);
    }

    private Opinions opinions(boolean configured, Executor worker) {
        OpinionConfig config = new OpinionConfig(
                Optional.of(Url.http("http://127.0.0.1:" + endpoint.getAddress().getPort() + "/v1"))
                        .filter(any -> configured),
                "small",
                Optional.of("key"),
                2,
                Duration.ofSeconds(status > 0 ? 30 : 1));
        return new Opinions(() -> config, Map.of(), clock, worker);
    }

    private Optional<CauseSuspect.Opinion> reply(String content) {
        response = object("choices", List.of(object("message", object("content", content))))
                .toString();
        return opinions(true, Runnable::run).of("a", CAUSE);
    }

    private Optional<CauseSuspect.Opinion> reply(String component, String sentence) {
        return reply(object("component", component, "lines", List.of(2), "sentence", sentence)
                .toString());
    }

    @Test
    void nothingLeavesByDefault() {
        assertThat(opinions(false, Runnable::run).of("a", CAUSE)).isEmpty();
        assertThat(requests).isEmpty();
    }

    @Test
    void theRequestHasNoGuessNoPersonalDataAndNoVisitorsText() {
        reply("unknown", "");
        assertThat(requests)
                .containsExactly("Bearer key " + new Question(CAUSE).request("small"))
                .singleElement()
                .asString()
                .contains("2. shop on web1 → pay.example.com:443: 9 of 9 calls failed", "no order for")
                .doesNotContain("Likely cause", "ann@", "blame", "203.0.113.77", "tools");
    }

    @Test
    void thePathsAndValuesOfAQuotedMessageAreRemoved() {
        CauseSuspect.Builder cause = CAUSE.toBuilder();
        cause.getPageBuilder()
                .setLines(
                        0,
                        "shop logged once: \"cannot open /home/anna/tax.pdf for \"Anna Schmidt\" or 'Bob' name=carl order 123456789 (errno 13)\"");

        assertThat(new Question(cause.build()).request("small"))
                .contains("cannot open … for … or … name=… order … (errno 13)");
    }

    @Test
    void aModelMayThinkFirst() {
        assertThat(
                        reply(
                                "<think>Is it {nginx}?\nNo.</think>\n{\"component\": \"shop on web1\", \"lines\": [1], \"sentence\": \"\"}"))
                .isPresent();
    }

    @Test
    void anOpinionDisagreesOnlyIfItNamesAnotherComponent() {
        String sentence = "Calls to pay.example.com:443 fail, so 98% of the orders do.";
        assertThat(reply("pay.example.com:443", sentence))
                .contains(CauseSuspect.Opinion.newBuilder()
                        .setModel("small")
                        .setComponent("pay.example.com:443")
                        .addLines(CAUSE.getPage().getLines(1))
                        .setSentence(sentence)
                        .setDisagrees(true)
                        .build());
        assertThat(reply("shop on web1", "It fails.").orElseThrow().getDisagrees())
                .isFalse();
        assertThat(reply("```json\n{\"component\": \"shop on web1\", \"lines\": [1], \"sentence\": \"\"}\n```"))
                .isPresent();
        assertThat(reply("unknown", "Who knows.").orElseThrow().getDisagrees()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "It is the database.",
                "[]",
                "null",
                "{\"component\": \"Redis on db1\", \"lines\": [1], \"sentence\": \"\"}",
                "{\"component\": \"shop on web1\", \"lines\": [4], \"sentence\": \"\"}",
                "{\"component\": \"shop on web1\", \"lines\": [], \"sentence\": \"\"}",
                "{\"component\": \"shop on web1\", \"lines\": [\"one\"], \"sentence\": \"\"}",
                "{\"component\": {}, \"lines\": 1}"
            })
    void aReplyOfAnotherFormIsDropped(String content) {
        assertThat(reply(content)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "See https://fix.example.net for help.",
                "Details are at fix.example.net today.",
                "The disk is full, run the cleaner.",
                "It needs rm -rf now.",
                "Try `reboot`.",
                "Ask @channel.",
                "All 4812 orders were lost.",
                "Two\nlines."
            })
    void aSentenceWithALinkACommandOrAnInventedNumberIsLeftOut(String sentence) {
        CauseSuspect.Opinion opinion = reply("shop on web1", sentence).orElseThrow();
        assertThat(opinion.getComponent()).isEqualTo("shop on web1");
        assertThat(opinion.getSentence()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 401, 500})
    void anEndpointThatFailsOrHangsIsAskedOnce(int failure) {
        status = failure;
        Opinions opinions = opinions(true, Runnable::run);
        assertThat(opinions.of("a", CAUSE)).isEmpty();
        assertThat(opinions.of("a", CAUSE)).isEmpty();
        assertThat(requests).hasSizeLessThanOrEqualTo(1);
    }

    @Test
    void theCallerDoesNotWaitAndTheBudgetHolds() {
        List<Runnable> waiting = new ArrayList<>();
        Opinions opinions = opinions(true, waiting::add);
        List.of("a", "a", "b", "c")
                .forEach(incident -> assertThat(opinions.of(incident, CAUSE)).isEmpty());
        assertThat(waiting).hasSize(2);

        clock.advance(Duration.ofHours(1).toNanos());
        opinions.of("d", CAUSE);
        assertThat(waiting).hasSize(3);
    }
}
