package io.gossamer.notify.web;

import static io.gossamer.notify.template.JsonValues.object;

import com.google.gson.JsonObject;
import io.gossamer.config.ConfigKey;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.notify.Message;
import io.gossamer.notify.Notifier.Delivery;
import io.gossamer.notify.receiver.BlockingNotifier;
import io.gossamer.notify.receiver.HttpReceiver;
import io.gossamer.notify.receiver.ReceiverContext;
import io.gossamer.notify.receiver.ReceiverSettings;
import io.gossamer.notify.receiver.ReceiverType;
import io.gossamer.notify.template.JsonValues;
import io.gossamer.notify.template.MessageModel;
import io.gossamer.notify.template.MessageTemplate;
import io.gossamer.proto.AlertNotification;
import io.gossamer.text.Escape;
import io.gossamer.text.Url;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Posts to Slack, Microsoft Teams, Discord or Telegram, which differ only in escaping, size limit and envelope. */
public final class ChatNotifier extends BlockingNotifier {
    private static final ConfigKey<String> BOT_TOKEN = ConfigKey.field(
                    "bot_token", Scalars.text("a bot token such as 123456:ABC-def", "[A-Za-z0-9:_-]{1,128}"))
            .asSecret();
    private static final ConfigKey<String> CHAT_ID = ConfigKey.field("chat_id", Scalars.line());

    private static final ConfigKey<Integer> TOPIC =
            ConfigKey.field("message_thread_id", Scalars.whole(1, Integer.MAX_VALUE));
    private static final ConfigKey<String> CHANNEL = ConfigKey.field("channel", Scalars.line());

    public static final ReceiverType SLACK =
            ReceiverType.http("slack", ChatNotifier::slack, CHANNEL, ReceiverSettings.TITLE, ReceiverSettings.TEXT);

    /** A request holds 28 KB, and a character may take four bytes in JSON. */
    public static final ReceiverType TEAMS = incomingWebhook(
            "teams", url -> url, new Format(Escape::line, MessageTemplate.DEFAULT_BODY, 6_000, ChatNotifier::teams));

    /** An embed's description holds 4,096 characters. */
    public static final ReceiverType DISCORD = incomingWebhook(
            "discord",
            ChatNotifier::confirmed,
            new Format(Escape::markdown, MessageTemplate.DEFAULT_TEXT, 4_096, ChatNotifier::discord));

    public static final ReceiverType TELEGRAM = ReceiverType.http(
            "telegram",
            ChatNotifier::telegram,
            BOT_TOKEN,
            CHAT_ID,
            TOPIC,
            ReceiverSettings.TITLE,
            ReceiverSettings.TEXT);

    /** Slack's limit for a header, the lowest of the four. */
    private static final int TITLE_MAX = 150;

    private record Format(
            UnaryOperator<String> escape, String defaultText, int textMax, Function<Post, JsonObject> envelope) {}

    /** {@code title} is plain text; {@code text} is escaped. */
    private record Post(String title, String text, String link, AlertNotification mostUrgent) {
        String linkLabel() {
            return "Open in Gossamer (cluster " + mostUrgent.getCluster() + ")";
        }

        <T> T byState(T resolved, T warning, T critical) {
            if (!Message.isFiring(mostUrgent)) {
                return mostUrgent.getLapsed() ? warning : resolved;
            }
            return mostUrgent.getSeverity().equals("critical") ? critical : warning;
        }
    }

    private final HttpReceiver http;
    private final Format format;
    private final MessageTemplate title;
    private final MessageTemplate text;

    private ChatNotifier(ReceiverSettings settings, ReceiverContext context, Url url, Format format)
            throws WrongValueException {
        super(settings, context);
        this.http = new HttpReceiver(settings, context, url);
        this.format = format;
        this.title = new MessageTemplate(settings.get(ReceiverSettings.TITLE), Escape::line);
        this.text = settings.text(settings.get(ReceiverSettings.TITLE), format.defaultText(), format.escape());
    }

    private static JsonObject with(JsonObject envelope, String name, Optional<?> value) {
        value.ifPresent(given -> envelope.add(name, JsonValues.of(given)));
        return envelope;
    }

    private static ReceiverType incomingWebhook(String name, UnaryOperator<Url> address, Format format) {
        return ReceiverType.http(
                name,
                (settings, context) ->
                        new ChatNotifier(settings, context, address.apply(settings.get(HttpReceiver.URL)), format),
                ReceiverSettings.TITLE,
                ReceiverSettings.TEXT);
    }

    /** The services reject empty fields, which a custom template can produce. */
    @Override
    protected Delivery deliver(Message message) {
        MessageModel model = model(message);
        String heading = title.renderOrTitle(model, TITLE_MAX);
        String body = text.render(model, format.textMax());
        return http.post(format.envelope()
                .apply(new Post(heading, body.isEmpty() ? model.link() : body, model.link(), model.mostUrgent())));
    }

    /** A section holds 3,000 characters. With a bot token and no URL, the Web API is used, which needs a channel. */
    private static ChatNotifier slack(ReceiverSettings settings, ReceiverContext context) throws WrongValueException {
        boolean webApi = settings.find(HttpReceiver.URL).isEmpty()
                && settings.find(HttpReceiver.BEARER_TOKEN).isPresent();
        Optional<String> channel = webApi ? Optional.of(settings.get(CHANNEL)) : settings.find(CHANNEL);
        // Slack cannot escape * or _, so only a text of the user's own is markup.
        boolean markup = settings.find(ReceiverSettings.TEXT).isPresent();
        return new ChatNotifier(
                settings,
                context,
                webApi ? Url.http("https://slack.com/api/chat.postMessage") : settings.get(HttpReceiver.URL),
                new Format(
                        markup ? Escape::slack : Escape::line,
                        MessageTemplate.DEFAULT_BODY,
                        3_000,
                        post -> with(slack(post, markup), "channel", channel)));
    }

    /** {@code verbatim} keeps "@channel" in an alert from becoming a mention, so the link needs its own markup. */
    private static JsonObject slack(Post post, boolean markup) {
        return object(
                "text",
                Escape.slack(post.title()),
                "blocks",
                List.of(
                        object("type", "header", "text", object("type", "plain_text", "text", post.title())),
                        object(
                                "type",
                                "section",
                                "text",
                                markup
                                        ? object("type", "mrkdwn", "verbatim", true, "text", post.text())
                                        : object("type", "plain_text", "emoji", false, "text", post.text())),
                        object(
                                "type",
                                "context",
                                "elements",
                                List.of(object(
                                        "type",
                                        "mrkdwn",
                                        "text",
                                        "<" + Escape.slack(post.link()) + "|" + Escape.slack(post.linkLabel())
                                                + ">")))));
    }

    /** Text runs are not parsed as Markdown. */
    private static JsonObject teams(Post post) {
        JsonObject heading = object(
                "type",
                "TextRun",
                "text",
                post.title(),
                "weight",
                "Bolder",
                "size",
                "Medium",
                "color",
                post.byState("Good", "Warning", "Attention"));
        JsonObject card = object(
                "type",
                "AdaptiveCard",
                "version",
                "1.2",
                "body",
                Stream.of(heading, object("type", "TextRun", "text", post.text()))
                        .map(run -> object("type", "RichTextBlock", "inlines", List.of(run)))
                        .toList(),
                "actions",
                List.of(object("type", "Action.OpenUrl", "title", post.linkLabel(), "url", post.link())));
        return object(
                "type",
                "message",
                "attachments",
                List.of(object("contentType", "application/vnd.microsoft.card.adaptive", "content", card)));
    }

    /** Without {@code wait=true}, Discord answers with success even if it does not save the message. */
    private static Url confirmed(Url url) {
        String query = Stream.concat(
                        Stream.of(url.query().replaceFirst("^\\?", "").split("&"))
                                .filter(each -> !each.isEmpty() && !each.startsWith("wait=")),
                        Stream.of("wait=true"))
                .collect(Collectors.joining("&", "?", ""));
        return new Url(url.scheme(), url.userInfo(), url.host(), url.explicitPort(), url.path(), query);
    }

    private static JsonObject discord(Post post) {
        return object(
                "content",
                Escape.markdown(post.title()),
                "allowed_mentions",
                object("parse", List.of()),
                "embeds",
                List.of(object("description", post.text(), "color", post.byState(0x2e7d32, 0xf9a825, 0xc62828))));
    }

    /** A message holds 4,096 characters. Without a parse mode, nothing in it is markup. */
    private static ChatNotifier telegram(ReceiverSettings settings, ReceiverContext context)
            throws WrongValueException {
        String chat = settings.get(CHAT_ID);
        Url base = settings.find(HttpReceiver.URL).orElse(Url.http("https://api.telegram.org"));
        Url url = base.path().endsWith("/sendMessage")
                ? base
                : HttpReceiver.endingIn(base, "/bot" + settings.get(BOT_TOKEN) + "/sendMessage");
        return new ChatNotifier(
                settings,
                context,
                url,
                new Format(
                        Escape::line,
                        MessageTemplate.DEFAULT_TEXT,
                        4_096 - TITLE_MAX - 2,
                        post -> with(
                                object(
                                        "chat_id",
                                        chat,
                                        "text",
                                        post.title() + "\n\n" + post.text(),
                                        "link_preview_options",
                                        object("is_disabled", true)),
                                "message_thread_id",
                                settings.find(TOPIC))));
    }
}
