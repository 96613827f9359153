package io.gossamer.config;

import io.gossamer.config.GossamerConfig.Rule;
import io.gossamer.config.GossamerConfig.Webhook;
import io.gossamer.config.value.HttpHeaders;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Quantity;
import io.gossamer.config.value.RawValue;
import io.gossamer.config.value.RawValue.Scalar;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.text.Severities;
import io.gossamer.text.Url;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The two kinds of values that have an inside of their own: rule overrides and webhooks. */
final class AlertingTypes {
    static final List<String> SEVERITIES = Severities.NAMES;
    static final Duration WEBHOOK_TIMEOUT = Duration.ofSeconds(5);
    private static final ValueType<Duration> HOLD = Quantity.duration("0s", "24h");
    private static final ValueType<String> SEVERITY = Scalars.word(SEVERITIES);
    private static final ValueType<Duration> TIMEOUT = Quantity.duration("100ms", "1m");
    private static final ValueType<Map<String, String>> HEADERS = new HttpHeaders();
    private static final ValueType<String> NAME = Scalars.text("a name", "[A-Za-z0-9._-]{1,64}");

    private AlertingTypes() {}

    /** {@code {link_loss: {hold_for: 1m, parameters: {threshold: 0.05}}}}. */
    static ValueType<Map<String, Rule>> rules(RuleNames names) {
        return new Plain<>("a mapping from rule names to {enabled, hold_for, keep_firing_for, severity, parameters}") {
            @Override
            public Map<String, Rule> read(RawValue raw) throws WrongValueException {
                Map<String, RawValue> fields = Plurals.fields(raw);
                Plurals.requireKnown(fields, names.names());
                Map<String, Rule> rules = new TreeMap<>();
                for (Map.Entry<String, RawValue> field : fields.entrySet()) {
                    try {
                        rules.put(field.getKey(), rule(names, field.getKey(), field.getValue()));
                    } catch (WrongValueException wrong) {
                        throw wrong.within(field.getKey());
                    }
                }
                return java.util.Collections.unmodifiableMap(rules);
            }

            @Override
            public String show(Map<String, Rule> rules) {
                List<String> shown = new ArrayList<>();
                rules.forEach((name, rule) -> shown.add(name + ": " + showRule(rule)));
                return "{" + String.join(", ", shown) + "}";
            }

            @Override
            public boolean hasParts() {
                return true;
            }
        };
    }

    private static Rule rule(RuleNames names, String rule, RawValue raw) throws WrongValueException {
        Map<String, RawValue> fields = Plurals.fields(raw);
        Plurals.requireKnown(fields, Set.of("enabled", "hold_for", "keep_firing_for", "severity", "parameters"));
        Map<String, Double> parameters = new TreeMap<>();
        RawValue given = fields.get("parameters");
        if (given != null && !(given instanceof RawValue.Nothing)) {
            try {
                parameters.putAll(parameters(names, rule, Plurals.fields(given)));
            } catch (WrongValueException wrong) {
                throw wrong.within("parameters");
            }
        }
        return new Rule(
                optional(fields, "enabled", Scalars.toggle()),
                optional(fields, "hold_for", HOLD),
                optional(fields, "keep_firing_for", HOLD),
                optional(fields, "severity", SEVERITY),
                java.util.Collections.unmodifiableMap(parameters));
    }

    private static Map<String, Double> parameters(RuleNames names, String rule, Map<String, RawValue> given)
            throws WrongValueException {
        Plurals.requireKnown(given, names.parameterNames(rule));
        Map<String, Double> values = new TreeMap<>();
        for (Map.Entry<String, RawValue> field : given.entrySet()) {
            RuleNames.Parameter range = names.parameters(rule).get(field.getKey());
            ValueType<Double> type = range.max() <= 1
                    ? Quantity.ratio(range.min(), range.max())
                    : Quantity.number(range.min(), range.max());
            values.put(field.getKey(), Plurals.readPart(type, field.getKey(), field.getValue()));
        }
        return values;
    }

    private static String showRule(Rule rule) {
        List<String> parts = new ArrayList<>();
        rule.enabled().ifPresent(on -> parts.add("enabled: " + on));
        rule.holdFor().ifPresent(time -> parts.add("hold_for: " + HOLD.show(time)));
        rule.keepFiringFor().ifPresent(time -> parts.add("keep_firing_for: " + HOLD.show(time)));
        rule.severity().ifPresent(word -> parts.add("severity: " + word));
        if (!rule.parameters().isEmpty()) {
            List<String> numbers = new ArrayList<>();
            rule.parameters().forEach((name, number) -> numbers.add(name + ": " + Quantity.show(number)));
            parts.add("parameters: {" + String.join(", ", numbers) + "}");
        }
        return "{" + String.join(", ", parts) + "}";
    }

    /** {@code {name: ops, url: https://…}}, or the URL alone: then its host is the name. */
    static ValueType<Webhook> webhook() {
        return new Plain<>("a URL, or a mapping of {name, url, headers, timeout, send_resolved}") {
            @Override
            public Webhook read(RawValue raw) throws WrongValueException {
                if (raw instanceof Scalar scalar) {
                    Url url = Scalars.url().read(scalar);
                    return new Webhook(
                            defaultName(scalar, url), url.withCredentials(), Map.of(), WEBHOOK_TIMEOUT, true);
                }
                Map<String, RawValue> fields = Plurals.fields(raw);
                Plurals.requireKnown(fields, Set.of("name", "url", "headers", "timeout", "send_resolved"));
                if (!(fields.get("url") instanceof Scalar given)) {
                    throw new WrongValueException(raw, "has no url");
                }
                Url url = Scalars.url().read(given);
                Map<String, String> headers =
                        optional(fields, "headers", HEADERS).orElse(Map.of());
                if (headers.values().stream().anyMatch(HttpHeaders::isTemplate)) {
                    throw new WrongValueException(fields.get("headers").place(), "headers", HttpHeaders.NO_TEMPLATES);
                }
                return new Webhook(
                        optional(fields, "name", NAME).orElse(defaultName(given, url)),
                        url.withCredentials(),
                        headers,
                        optional(fields, "timeout", TIMEOUT).orElse(WEBHOOK_TIMEOUT),
                        optional(fields, "send_resolved", Scalars.toggle()).orElse(true));
            }

            @Override
            public String show(Webhook webhook) {
                return shown(webhook, Scalars.quote(webhook.url()), HEADERS.show(webhook.headers()));
            }

            @Override
            public String showMasked(Webhook webhook) {
                return shown(webhook, Scalars.quote(webhook.maskedUrl()), HEADERS.showMasked(webhook.headers()));
            }
        };
    }

    /** The host in the letter case it was written in, because delivery state and metrics are keyed by this name. */
    private static String defaultName(Scalar written, Url url) {
        String host = url.host().contains(":") ? "[" + url.host() + "]" : url.host();
        Matcher found = Pattern.compile("(?i)(?<=[/@])" + Pattern.quote(host)).matcher(written.text());
        return found.find() ? found.group() : host;
    }

    private static String shown(Webhook webhook, String url, String headers) {
        return "{name: " + Scalars.quote(webhook.name()) + ", url: " + url + ", headers: " + headers + ", timeout: "
                + TIMEOUT.show(webhook.timeout()) + ", send_resolved: " + webhook.sendResolved() + "}";
    }

    private static <T> Optional<T> optional(Map<String, RawValue> fields, String name, ValueType<T> type)
            throws WrongValueException {
        RawValue raw = fields.get(name);
        return raw == null || raw instanceof RawValue.Nothing
                ? Optional.empty()
                : Optional.of(Plurals.readPart(type, name, raw));
    }

    /** A type that only lacks reading and showing. */
    private abstract static class Plain<T> implements ValueType<T> {
        private final String description;

        Plain(String description) {
            this.description = description;
        }

        @Override
        public String describe() {
            return description;
        }
    }
}
