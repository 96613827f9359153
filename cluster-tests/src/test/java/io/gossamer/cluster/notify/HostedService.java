package io.gossamer.cluster.notify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.gossamer.bench.notify.HttpSink;
import io.gossamer.bench.notify.HttpSink.Received;
import io.gossamer.notify.Notifier;
import java.net.URLDecoder;
import java.util.List;
import java.util.stream.Stream;

/** The request formats and size limits that hosted services document, as checks for a local server. */
enum HostedService {
    SLACK("type: slack") {
        @Override
        void check(Received request) {
            text(json(request), "text", 40_000);
            for (JsonObject block : list(json(request), "blocks", 50)) {
                String type = oneOf(block, "type", "header", "section", "context");
                for (JsonObject part :
                        type.equals("context") ? list(block, "elements", 10) : List.of(block.getAsJsonObject("text"))) {
                    oneOf(part, "type", "plain_text", type.equals("header") ? "plain_text" : "mrkdwn");
                    text(part, "text", type.equals("header") ? 150 : 3_000);
                }
            }
        }
    },
    TEAMS("type: teams") {
        @Override
        void check(Received request) {
            assertThat(request.body().getBytes(UTF_8).length).isLessThanOrEqualTo(28_000);
            oneOf(json(request), "type", "message");
            JsonObject attachment = list(json(request), "attachments", 1).get(0);
            oneOf(attachment, "contentType", "application/vnd.microsoft.card.adaptive");
            JsonObject card = attachment.getAsJsonObject("content");
            oneOf(card, "type", "AdaptiveCard");
            oneOf(card, "version", "1.2", "1.3", "1.4");
            for (JsonObject block : list(card, "body", 100)) {
                oneOf(block, "type", "RichTextBlock");
                list(block, "inlines", 100).forEach(run -> oneOf(run, "type", "TextRun"));
            }
        }
    },
    DISCORD("type: discord") {
        @Override
        void check(Received request) {
            text(json(request), "content", 2_000);
            assertThat(list(json(request), "embeds", 10).stream()
                            .mapToInt(embed -> text(embed, "description", 4_096).length())
                            .sum())
                    .isLessThanOrEqualTo(6_000);
        }
    },
    TELEGRAM("type: telegram, bot_token: '12:abc', chat_id: -100") {
        @Override
        void check(Received request) {
            assertThat(request.uri()).hasPath("/bot12:abc/sendMessage");
            oneOf(json(request), "chat_id", "-100");
            text(json(request), "text", 4_096);
        }
    },
    PUSHOVER("type: pushover, token: " + "a".repeat(30) + ", user_key: " + "u".repeat(30)) {
        @Override
        void check(Received request) {
            assertThat(request.uri()).hasPath("/1/messages.json");
            oneOf(json(request), "token", "a".repeat(30));
            oneOf(json(request), "user", "u".repeat(30));
            oneOf(json(request), "priority", "-2", "-1", "0", "1");
            text(json(request), "title", 250);
            text(json(request), "message", 1_024);
            text(json(request), "url", 512);
        }
    },
    GOTIFY("type: gotify, token: A.b-c_d") {
        @Override
        void check(Received request) {
            assertThat(request.uri()).hasPath("/message");
            assertThat(request.headers().getFirst("X-Gotify-Key")).isEqualTo("A.b-c_d");
            assertThat(json(request).getAsJsonPrimitive("priority").isNumber()).isTrue();
            text(json(request), "message", 4_000);
        }
    },
    PAGERDUTY("type: pagerduty, routing_key: " + "k".repeat(32)) {
        @Override
        void check(Received request) {
            assertThat(request.body().getBytes(UTF_8).length).isLessThanOrEqualTo(512_000);
            oneOf(json(request), "routing_key", "k".repeat(32));
            text(json(request), "dedup_key", 255);
            if (oneOf(json(request), "event_action", "trigger", "resolve").equals("trigger")) {
                JsonObject payload = json(request).getAsJsonObject("payload");
                text(payload, "summary", 1_024);
                text(payload, "source", 255);
                oneOf(payload, "severity", "critical", "error", "warning", "info");
            }
        }
    },
    TWILIO(
            "type: sms, account_sid: AC1, auth_token: token, from: '+15555550199', to: ['+15555550100'], max_segments: 10") {
        @Override
        void check(Received request) {
            assertThat(request.uri()).hasPath("/2010-04-01/Accounts/AC1/Messages.json");
            assertThat(request.headers().getFirst("Authorization")).isEqualTo("Basic QUMxOnRva2Vu");
            assertThat(request.headers().getFirst("Content-Type")).isEqualTo("application/x-www-form-urlencoded");
            JsonObject form = new JsonObject();
            Stream.of(request.body().split("&"))
                    .map(pair -> pair.split("=", 2))
                    .forEach(pair -> form.addProperty(pair[0], URLDecoder.decode(pair[1], UTF_8)));
            oneOf(form, "To", "+15555550100");
            oneOf(form, "From", "+15555550199");
            text(form, "Body", 1_600);
        }
    };

    private final String fields;

    HostedService(String fields) {
        this.fields = fields;
    }

    abstract void check(Received request);

    /** A receiver of this type that sends to {@code sink}, which from now on rejects invalid requests. */
    Notifier at(HttpSink sink) throws Exception {
        sink.answer(request -> {
            check(request);
            return 200;
        });
        return ConfiguredReceiver.of(fields + ", url: '" + sink.url() + "'");
    }

    private static JsonObject json(Received request) {
        assertThat(request.headers().getFirst("Content-Type")).startsWith("application/json");
        return request.json();
    }

    private static String text(JsonObject object, String name, int lengthMax) {
        assertThat(object.get(name).getAsString().length()).as(name).isBetween(1, lengthMax);
        return object.get(name).getAsString();
    }

    private static String oneOf(JsonObject object, String name, String... allowed) {
        assertThat(object.get(name).getAsString()).as(name).isIn(List.of(allowed));
        return object.get(name).getAsString();
    }

    private static List<JsonObject> list(JsonObject object, String name, int sizeMax) {
        assertThat(object.getAsJsonArray(name)).as(name).hasSizeBetween(1, sizeMax);
        return object.getAsJsonArray(name).asList().stream()
                .map(JsonElement::getAsJsonObject)
                .toList();
    }
}
