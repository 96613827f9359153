package io.gossamer.notify.receiver;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.value.Quantity;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.notify.Digest;
import io.gossamer.notify.RateLimit;
import io.gossamer.notify.template.MessageTemplate;
import io.gossamer.text.Url;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** One entry of {@code alerting.receivers}. */
public record ReceiverSettings(ReceiverType type, ConfigValues values) {
    private static final ConfigKey<Integer> MESSAGES = ConfigKey.field("messages", Scalars.whole(1, 10_000));
    private static final ConfigKey<Duration> PER = ConfigKey.field("per", Quantity.duration("1s", "24h"), "1h");
    private static final ConfigKey<ConfigValues> RATE_LIMIT =
            ConfigKey.field("rate_limit", ConfigValues.mapping(MESSAGES, PER));
    /** The settings that basic authentication encodes together with a secret. */
    private static final List<String> LOGINS = List.of("username", "account_sid");

    public static final ConfigKey<String> NAME =
            ConfigKey.field("name", Scalars.text("up to 64 letters, digits, '.', '_' or '-'", "[A-Za-z0-9._-]{1,64}"));
    public static final ConfigKey<Boolean> ALERTS = ConfigKey.field("alerts", Scalars.toggle(), "true");
    public static final ConfigKey<Boolean> SEND_RESOLVED = ConfigKey.field("send_resolved", Scalars.toggle(), "true");
    /** Generous, because giving up on a server that then accepts the message sends a duplicate. */
    public static final ConfigKey<Duration> TIMEOUT =
            ConfigKey.field("timeout", Quantity.duration("100ms", "10m"), "1m");

    public static final List<ConfigKey<?>> COMMON =
            List.of(NAME, ConfigKey.field("type", Scalars.line()), ALERTS, SEND_RESOLVED, TIMEOUT, RATE_LIMIT);

    // Settings that several types share.
    public static final ConfigKey<String> USERNAME = ConfigKey.field("username", Scalars.line());
    public static final ConfigKey<String> PASSWORD =
            ConfigKey.field("password", Scalars.line()).asSecret();
    public static final ConfigKey<Path> CA_FILE = ConfigKey.field("ca_file", Scalars.path());
    public static final ConfigKey<String> TITLE =
            ConfigKey.field("title", MessageTemplate.SOURCE, MessageTemplate.DEFAULT_TITLE);
    public static final ConfigKey<String> TEXT = ConfigKey.field("text", MessageTemplate.SOURCE);
    public static final ConfigKey<Duration> REFRESH = ConfigKey.field("refresh", Quantity.duration("1s", "1h"), "1m");

    /** A server's URL such as {@code smtp://host:25}. The first scheme may be left out. */
    public static ValueType<Url> serverUrl(String... schemes) {
        return Scalars.of(
                String.join("://HOST[:PORT] or ", schemes) + "://HOST[:PORT]",
                text -> {
                    Url url = Url.parse(Url.hasScheme(text) ? text : schemes[0] + "://" + text);
                    if (!List.of(schemes).contains(url.scheme())) {
                        throw new IllegalArgumentException("unsupported scheme");
                    }
                    if (!url.userInfo().isEmpty()) {
                        throw new IllegalArgumentException("put credentials in username and password, not in the URL");
                    }
                    return url;
                },
                url -> Scalars.quote(url.origin()));
    }

    public String name() {
        return values.find(NAME).orElseThrow();
    }

    public <T> T get(ConfigKey<T> key) throws WrongValueException {
        return values.get(key);
    }

    public <T> Optional<T> find(ConfigKey<T> key) {
        return values.find(key);
    }

    public <T> List<T> nonEmpty(ConfigKey<List<T>> key) throws WrongValueException {
        if (get(key).isEmpty()) {
            throw values.error(key, "needs at least one entry");
        }
        return get(key);
    }

    public Optional<RateLimit> rateLimit() throws WrongValueException {
        Optional<ConfigValues> limit = find(RATE_LIMIT);
        return limit.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new RateLimit(limit.get().get(MESSAGES), limit.get().get(PER)));
    }

    /** The configured message body, or the default one. That begins with the default title, unless the title's template has it. */
    public MessageTemplate text(String title, UnaryOperator<String> escape) {
        return text(title, MessageTemplate.DEFAULT_TEXT, escape);
    }

    /** @param standard the text below the default title */
    public MessageTemplate text(String title, String standard, UnaryOperator<String> escape) {
        String heading = title.contains(MessageTemplate.DEFAULT_TITLE) ? "" : MessageTemplate.DEFAULT_TITLE + "\n";
        return new MessageTemplate(find(TEXT).orElse(heading + standard), escape);
    }

    /** Equal on nodes that would notify the same people. Passwords, which could be guessed from it, and file names are left out. */
    public String fingerprint() throws WrongValueException {
        List<Object> parts = new ArrayList<>(List.of(type.name(), get(ALERTS), get(SEND_RESOLVED), rateLimit()));
        type.fields().stream()
                .filter(field -> !field.equals(PASSWORD) && !field.equals(CA_FILE) && values.isSet(field))
                // The reason names the host, and a new leader would take that for changed settings.
                .filter(field -> !field.equals(InertNotifier.REASON))
                .forEach(field -> parts.add(field.path() + find(field)));
        return Digest.of(parts.toString()).substring(0, 6);
    }

    /** A digest of where messages go, which stays the same when the receiver is renamed or its texts and logins change. */
    public String destination() {
        List<String> address = List.of(
                "url",
                "routing_key",
                "user_key",
                "device",
                "to",
                "channel",
                "chat_id",
                "message_thread_id",
                "server",
                "host",
                "service",
                "plugin",
                "options");
        String parts = type.fields().stream()
                .filter(field -> address.contains(field.path()))
                .map(field -> find(field)
                        .map(value -> value instanceof Url url ? url.origin() + url.requestTarget() : value.toString())
                        .orElse(""))
                .toList()
                .toString();
        boolean namedAfterPlugin =
                type.equals(PluginNotifier.TYPE) && find(PluginNotifier.PLUGIN).isEmpty();
        return Digest.of(type.name() + parts + (namedAfterPlugin ? name() : ""));
    }

    /** Removes this receiver's secrets from an error, in case a server or library repeats them. */
    public String redact(String error) {
        List<String> secrets = new ArrayList<>();
        List<String> inBody = new ArrayList<>();
        for (ConfigKey<?> field : type.fields()) {
            Object value = find(field).orElse(null);
            if (value instanceof Map<?, ?> map) {
                map.values()
                        .forEach(each -> secrets.addAll(List.of(each.toString().split(" ", -1))));
                map.values().forEach(each -> secrets.addAll(literals(each.toString())));
            } else if (value instanceof String template && field.path().equals("body")) {
                inBody.addAll(literals(template));
            } else if (value instanceof Url url && field.secret()) {
                secrets.addAll(List.of((url.userInfo() + url.requestTarget()).split("[:/?&=]", -1)));
                url.basicAuthorization().ifPresent(header -> secrets.addAll(encodedLogin(header)));
            } else if (value != null && field.secret()) {
                secrets.add(value.toString());
                secrets.addAll(List.of(value.toString().split("[:/?&=@]", -1)));
                type.fields().stream()
                        .filter(login -> LOGINS.contains(login.path()))
                        .flatMap(login -> find(login).stream())
                        .forEach(login ->
                                secrets.addAll(encodedLogin(HttpReceiver.basic(login.toString(), value.toString()))));
            }
        }
        secrets.addAll(inBody);
        // A short secret inside a longer one must not keep the longer one from matching.
        secrets.sort(Comparator.comparingInt(String::length).reversed());
        String redacted = error;
        for (String secret : secrets) {
            // Hiding every short fragment of a URL would make the error unreadable.
            if (secret.length() >= (inBody.contains(secret) ? 4 : 6)
                    || find(PASSWORD).filter(secret::equals).isPresent()) {
                redacted = redacted.replace(secret, "***");
            }
        }
        return redacted;
    }

    /**
     * The fixed values in a JSON, form or XML template, without its variables and field names. Each is given whole and in its
     * alphanumeric parts, because a reply may escape the other characters.
     */
    private static List<String> literals(String template) {
        String values = template.replaceAll(
                "\\{\\{.*?}}|\"\\w+\"\\s*:|</?\\w+>|(^|&)\\w+=(?=[^=])|\\b(true|false|null)\\b", " ");
        List<String> literals = new ArrayList<>(List.of(values.split("[\\s\"',;{}\\[\\]<>]+", -1)));
        literals.addAll(List.of(values.split("[^\\p{L}\\p{N}]+", -1)));
        return literals;
    }

    /** The Base64 text of a basic Authorization header, whole and between the characters that JSON may escape. */
    private static List<String> encodedLogin(String header) {
        String encoded = header.substring(header.indexOf(' ') + 1);
        List<String> forms = new ArrayList<>(List.of(encoded.split("[+/=]", -1)));
        forms.add(encoded);
        return forms;
    }

    @Override
    public String toString() {
        return type.name() + " receiver " + name();
    }
}
