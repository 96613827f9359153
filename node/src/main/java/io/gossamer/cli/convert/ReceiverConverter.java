package io.gossamer.cli.convert;

import java.util.List;
import java.util.Optional;

/** Converts one destination of an Alertmanager receiver. What it does not take stays in the source. */
record ReceiverConverter(Fields global, Conversion out) {
    /** The fields of {@code global} that are defaults of the supported types. */
    static final String GLOBALS = "smtp_.*|slack_api_url.*|pagerduty_url|telegram_api_url|http_config";

    /** Empty for a kind that Gossamer lacks. */
    Optional<Fields> convert(String kind, String name, Fields source) {
        Fields receiver =
                new Fields(source.place).put("name", name).put("type", kind.startsWith("msteams") ? "teams" : kind);
        global.all.forEach((key, value) -> {
            String prefix = kind.equals("email") ? "smtp_" : kind + "_";
            String field = key.startsWith(prefix)
                    ? key.substring(prefix.length())
                    : key.equals("http_config") && !kind.equals("email") ? key : "";
            String plain = field.replaceFirst("_file$", "");
            if (!field.isEmpty() && !source.has(plain) && !source.has(plain + "_file")) {
                source.put(field, value);
            }
        });
        // Go templates mean nothing here, and must not be used as an address.
        List.copyOf(source.all.keySet()).stream()
                .filter(field -> source.get(field).contains("{{"))
                .forEach(field -> out.omit(
                        source.take(field).orElseThrow().place(),
                        field + " of receiver " + name,
                        "Go templates are not converted"));
        switch (kind) {
            case "email" -> email(source, receiver);
            case "slack" ->
                receiver.move(source, "api_url", "url")
                        .move(source, "channel", "channel")
                        .put("send_resolved", "false");
            case "pagerduty" ->
                receiver.move(source, "service_key", "routing_key")
                        .move(source, "routing_key", "routing_key")
                        .move(source, "url", "url");
            case "discord", "msteams", "msteamsv2" -> receiver.move(source, "webhook_url", "url");
            case "telegram" ->
                receiver.move(source, "bot_token", "bot_token")
                        .move(source, "chat_id", "chat_id")
                        .move(source, "message_thread_id", "message_thread_id")
                        .move(source, "api_url", "url");
            case "pushover" ->
                receiver.move(source, "token", "token")
                        .move(source, "user_key", "user_key")
                        .move(source, "device", "device");
            case "webhook" -> {
                receiver.move(source, "url", "url");
                out.notes.add("The webhook " + name
                        + " will get Gossamer's JSON, not Alertmanager's. Give it a `body` if it needs another.");
            }
            default -> {
                return Optional.empty();
            }
        }
        access(source.takeFields("http_config"), receiver);
        return Optional.of(receiver.move(source, "send_resolved", "send_resolved"));
    }

    private void email(Fields source, Fields receiver) {
        String host = source.takeText("smarthost");
        boolean implicitTls = host.endsWith(":465");
        boolean optionalTls = source.takeText("require_tls").matches("(?i)false|no|off");
        if (!host.isEmpty()) {
            receiver.put("smtp", (implicitTls ? "smtps://" : "smtp://") + host);
        }
        if (!implicitTls) {
            receiver.put("starttls", optionalTls ? "off" : "required");
        }
        receiver.move(source, "from", "from")
                .move(source, "to", "to")
                .move(source, "hello", "hello")
                .move(source, "auth_username", "username")
                .move(source, "auth_password", "password")
                .put("send_resolved", "false");
        tls(source.takeFields("tls_config"), receiver);
    }

    private void access(Fields http, Fields receiver) {
        Fields basic = http.takeFields("basic_auth");
        Fields token = http.takeFields("authorization");
        receiver.move(basic, "username", "username")
                .move(basic, "password", "password")
                .move(http, "bearer_token", "bearer_token");
        if (token.get("type").matches("(?i)(bearer)?")) {
            token.take("type");
            receiver.move(token, "credentials", "bearer_token");
        }
        tls(http.takeFields("tls_config"), receiver);
        List.of(basic, token, http).forEach(rest -> out.omitRest(rest, "receiver " + receiver.get("name")));
    }

    private void tls(Fields tls, Fields receiver) {
        tls.take("ca_file").ifPresent(file -> receiver.put("ca_file", file));
        out.omitRest(tls, "receiver " + receiver.get("name"));
    }

    /** The receiver with values in place of its files, which need not exist where it is converted. */
    static Fields withoutFiles(Fields receiver) {
        Fields checked = receiver.copy();
        checked.take("ca_file");
        for (String field :
                List.of("url", "password", "bearer_token", "routing_key", "bot_token", "token", "user_key")) {
            checked.take(field + "_file")
                    .ifPresent(file -> checked.put(
                            field,
                            field.equals("url") ? "https://example.org/" : field.equals("bot_token") ? "1:a" : "a"));
        }
        return checked;
    }
}
