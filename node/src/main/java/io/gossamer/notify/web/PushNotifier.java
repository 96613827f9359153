package io.gossamer.notify.web;

import static io.gossamer.notify.template.JsonValues.object;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.notify.Message;
import io.gossamer.notify.Notifier.Delivery;
import io.gossamer.notify.receiver.BlockingNotifier;
import io.gossamer.notify.receiver.HttpReceiver;
import io.gossamer.notify.receiver.ReceiverContext;
import io.gossamer.notify.receiver.ReceiverSettings;
import io.gossamer.notify.receiver.ReceiverType;
import io.gossamer.notify.template.MessageModel;
import io.gossamer.notify.template.MessageTemplate;
import io.gossamer.proto.AlertNotification;
import io.gossamer.text.Escape;
import io.gossamer.text.Url;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Sends to a phone through ntfy, Pushover or Gotify. The severity sets the priority, and a resolution makes no sound. */
@NullMarked
public final class PushNotifier extends BlockingNotifier {
    private static final ConfigKey<String> TOKEN = ConfigKey.field(
                    "token", Scalars.text("an application's token", "[!-~]{1,256}"))
            .asSecret();
    private static final ConfigKey<String> USER_KEY = ConfigKey.field(
                    "user_key", Scalars.text("a user's or group's key", "[A-Za-z0-9]{1,64}"))
            .asSecret();
    private static final ConfigKey<String> DEVICE = ConfigKey.field("device", Scalars.line());

    private static final Priorities NTFY_PRIORITIES = Priorities.of(1, 5, 2, 2, 3, 5);
    private static final Priorities PUSHOVER_PRIORITIES = Priorities.of(-2, 2, -1, -1, 0, 1);
    private static final Priorities GOTIFY_PRIORITIES = Priorities.of(0, 10, 1, 2, 5, 8);

    public static final ReceiverType NTFY = ReceiverType.http(
            "ntfy", PushNotifier::ntfy, NTFY_PRIORITIES.key(), ReceiverSettings.TITLE, ReceiverSettings.TEXT);
    public static final ReceiverType PUSHOVER = ReceiverType.http(
            "pushover",
            PushNotifier::pushover,
            TOKEN,
            USER_KEY,
            DEVICE,
            PUSHOVER_PRIORITIES.key(),
            ReceiverSettings.TITLE,
            ReceiverSettings.TEXT);
    public static final ReceiverType GOTIFY = ReceiverType.http(
            "gotify",
            PushNotifier::gotify,
            TOKEN,
            GOTIFY_PRIORITIES.key(),
            ReceiverSettings.TITLE,
            ReceiverSettings.TEXT);

    /** Pushover's limit, the lowest of the three. */
    private static final int TITLE_MAX = 250;

    /** ntfy turns a text of more than 4,096 bytes into an attachment, or rejects it. */
    private static final int TEXT_BYTES_MAX = 4_000;

    private static final int PUSHOVER_TEXT_MAX = 1_024;
    private static final int PUSHOVER_EMERGENCY = 2;

    /** The setting {@code priorities} on one service's scale. A level's index is {@link Message#level}, or 0 for a resolution. */
    private record Priorities(ConfigKey<ConfigValues> key, List<ConfigKey<Integer>> levels) {
        static Priorities of(int min, int max, int... defaults) {
            List<String> names = List.of("resolved", "info", "warning", "critical");
            List<ConfigKey<Integer>> levels = IntStream.range(0, names.size())
                    .mapToObj(i -> ConfigKey.field(names.get(i), Scalars.whole(min, max), String.valueOf(defaults[i])))
                    .toList();
            return new Priorities(
                    ConfigKey.field("priorities", ConfigValues.mapping(levels.toArray(ConfigKey<?>[]::new)), "{}"),
                    levels);
        }

        List<Integer> read(ReceiverSettings settings) throws WrongValueException {
            List<Integer> values = new ArrayList<>();
            for (ConfigKey<Integer> level : levels) {
                values.add(settings.get(key).get(level));
            }
            return values;
        }
    }

    /** @param envelope the fields of a request besides the title, the message and the priority */
    private record Service(
            Url url,
            Map<String, String> headers,
            Priorities priorities,
            int textMax,
            Function<Push, JsonObject> envelope) {}

    private record Push(int level, int priority, String link) {}

    private final Service service;
    private final HttpReceiver http;
    private final List<Integer> priorities;
    private final MessageTemplate title;
    private final MessageTemplate text;

    private PushNotifier(ReceiverSettings settings, ReceiverContext context, Service service)
            throws WrongValueException {
        super(settings, context);
        this.service = service;
        http = new HttpReceiver(settings, context, service.url());
        priorities = service.priorities().read(settings);
        title = new MessageTemplate(settings.get(ReceiverSettings.TITLE), Escape::line);
        text = settings.text(settings.get(ReceiverSettings.TITLE), Escape::line);
    }

    @Override
    protected Delivery deliver(Message message) {
        MessageModel model = model(message);
        // A test is meant to be heard.
        int level = message.kind() == Message.Kind.TEST
                ? 2
                : message.changed().stream().mapToInt(PushNotifier::level).max().orElse(0);
        JsonObject body = service.envelope().apply(new Push(level, priorities.get(level), model.link()));
        body.addProperty("title", title.renderOrTitle(model, TITLE_MAX));
        body.addProperty("message", body(model));
        body.addProperty("priority", priorities.get(level));
        return http.post(service.headers(), body.toString());
    }

    /** An update, or an alert that ended without a recovery, is no good news, but no new emergency either. */
    private static int level(AlertNotification alert) {
        if (alert.getUpdate() || alert.getLapsed()) {
            return Math.min(2, Message.level(alert));
        }
        return Message.isFiring(alert) ? Message.level(alert) : 0;
    }

    /** The services reject an empty text. */
    private String body(MessageModel model) {
        String body = text.render(model, service.textMax());
        for (int max = service.textMax() * 3 / 4;
                new JsonPrimitive(body).toString().getBytes(UTF_8).length > TEXT_BYTES_MAX;
                max = max * 3 / 4) {
            body = text.render(model, max);
        }
        return body.isEmpty() ? model.link() : body;
    }

    /** JSON is published to the server's root, and names the topic. Unlike headers, it carries any text. */
    private static PushNotifier ntfy(ReceiverSettings settings, ReceiverContext context) throws WrongValueException {
        Url url = settings.get(HttpReceiver.URL);
        String path = url.path().replaceFirst("/+$", "");
        String topic = path.substring(path.lastIndexOf('/') + 1);
        if (!topic.matches("[\\w-]{1,64}")) {
            throw settings.values()
                    .error(
                            HttpReceiver.URL,
                            "must end in a topic of up to 64 letters, digits, '_' or '-', as in https://ntfy.sh/TOPIC");
        }
        Url root = new Url(
                url.scheme(),
                url.userInfo(),
                url.host(),
                url.explicitPort(),
                path.substring(0, path.length() - topic.length()),
                url.query());
        List<String> icons = List.of("white_check_mark", "information_source", "warning", "rotating_light");
        return new PushNotifier(
                settings,
                context,
                new Service(
                        root,
                        Map.of("Content-Type", HttpReceiver.JSON),
                        NTFY_PRIORITIES,
                        TEXT_BYTES_MAX,
                        push -> object(
                                "topic", topic, "click", push.link(), "tags", List.of(icons.get(push.level())))));
    }

    private static PushNotifier pushover(ReceiverSettings settings, ReceiverContext context)
            throws WrongValueException {
        String token = settings.get(TOKEN);
        String user = settings.get(USER_KEY);
        Optional<String> device = settings.find(DEVICE);
        Url base = settings.find(HttpReceiver.URL).orElse(Url.http("https://api.pushover.net"));
        return new PushNotifier(
                settings,
                context,
                new Service(
                        HttpReceiver.endingIn(base, "/1/messages.json"),
                        Map.of("Content-Type", HttpReceiver.JSON),
                        PUSHOVER_PRIORITIES,
                        PUSHOVER_TEXT_MAX,
                        push -> {
                            JsonObject body = object(
                                    "token", token, "user", user, "url", push.link(), "url_title", "Open in Gossamer");
                            device.ifPresent(name -> body.addProperty("device", name));
                            if (push.priority() == PUSHOVER_EMERGENCY) {
                                body.addProperty("retry", 60);
                                body.addProperty("expire", 3_600);
                            }
                            return body;
                        }));
    }

    private static PushNotifier gotify(ReceiverSettings settings, ReceiverContext context) throws WrongValueException {
        return new PushNotifier(
                settings,
                context,
                new Service(
                        HttpReceiver.endingIn(settings.get(HttpReceiver.URL), "/message"),
                        Map.of("Content-Type", HttpReceiver.JSON, "X-Gotify-Key", settings.get(TOKEN)),
                        GOTIFY_PRIORITIES,
                        TEXT_BYTES_MAX,
                        push -> object(
                                "extras",
                                object("client::notification", object("click", object("url", push.link()))))));
    }
}
