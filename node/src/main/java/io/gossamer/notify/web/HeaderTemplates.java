package io.gossamer.notify.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.CharMatcher;
import com.google.common.collect.Maps;
import io.gossamer.config.value.HttpHeaders;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.notify.receiver.HttpReceiver;
import io.gossamer.notify.receiver.ReceiverSettings;
import io.gossamer.notify.template.MessageTemplate;
import io.gossamer.text.Escape;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;

/** A webhook's headers, split into those that are sent as they are and those that are filled in for each message. */
final class HeaderTemplates {
    /** Encoded, a value then stays within the 8 KB that servers commonly accept. */
    private static final int LENGTH_MAX = 1_000;

    private final Map<String, String> literal = new LinkedHashMap<>();
    private final Map<String, MessageTemplate> templates = new LinkedHashMap<>();

    HeaderTemplates(ReceiverSettings settings) throws WrongValueException {
        try {
            settings.get(HttpReceiver.HEADERS).forEach((name, value) -> {
                if (HttpHeaders.isTemplate(value)) {
                    templates.put(name, new MessageTemplate(MessageTemplate.validated(value), text -> text));
                } else {
                    literal.put(name, value);
                }
            });
        } catch (IllegalArgumentException wrong) {
            throw settings.values().error(HttpReceiver.HEADERS, "expected a Mustache template: " + wrong.getMessage());
        }
    }

    Map<String, String> literal() {
        return literal;
    }

    /** Each value is one line. One that is not ASCII is encoded as in RFC 2047. */
    Map<String, String> render(Map<String, Object> variables) {
        return Maps.transformValues(templates, template -> {
            String line = Escape.truncate(Escape.line(template.render(variables)), LENGTH_MAX);
            return CharMatcher.inRange(' ', '~').matchesAllOf(line)
                    ? line
                    : "=?UTF-8?B?" + Base64.getEncoder().encodeToString(line.getBytes(UTF_8)) + "?=";
        });
    }
}
