package io.gossamer.notify.monitoring;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.notify.Message;
import io.gossamer.notify.receiver.ReceiverContext;
import io.gossamer.notify.receiver.ReceiverSettings;
import io.gossamer.notify.template.MessageModel;
import io.gossamer.notify.template.MessageTemplate;
import io.gossamer.proto.AlertNotification;
import io.gossamer.text.Escape;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Maps alerts to Nagios-style services. A service takes the state of its worst alert, so one resolution cannot hide another alert. */
final class PassiveChecks {
    static final ConfigKey<String> HOST = ConfigKey.field("host", MessageTemplate.SOURCE, "gossamer");
    static final ConfigKey<String> SERVICE = ConfigKey.field("service", MessageTemplate.SOURCE, "gossamer");

    private static final int OUTPUT_MAX = 1_000;
    private static final String DEFAULT_TEXT = MessageTemplate.DEFAULT_LINE
            + "{{#firing}}, since {{onset}}{{#lines}}; {{.}}{{/lines}}{{/firing}}{{#resolved}} ({{resolveReason}}){{/resolved}} {{link}}";

    private final MessageTemplate host;
    private final MessageTemplate service;
    private final MessageTemplate text;
    private final ReceiverContext context;

    /** {@code code} is 0 for OK, 1 for WARNING and 2 for CRITICAL. */
    record CheckResult(String host, String service, int code, String output) {}

    private record Service(String host, String name) {}

    PassiveChecks(ReceiverSettings settings, ReceiverContext context) throws WrongValueException {
        this.context = context;
        host = new MessageTemplate(settings.get(HOST), Escape::line);
        service = new MessageTemplate(settings.get(SERVICE), Escape::line);
        // A vertical bar would start performance data.
        text = new MessageTemplate(
                settings.find(ReceiverSettings.TEXT).orElse(DEFAULT_TEXT),
                value -> Escape.line(value).replace('|', '/'));
    }

    List<CheckResult> results(Message message) {
        Map<Service, List<AlertNotification>> firing = byService(message.active());
        List<CheckResult> results = new ArrayList<>();
        (message.kind() == Message.Kind.REFRESH ? restated(message) : byService(message.changed()))
                .forEach((target, alerts) -> {
                    MessageModel model = new MessageModel(
                            message.about(firing.getOrDefault(target, alerts)),
                            context.webUrl().get());
                    int code = firing.containsKey(target) ? Message.level(model.mostUrgent()) - 1 : 0;
                    results.add(new CheckResult(
                            target.host(), target.name(), code, Escape.line(text.render(model, OUTPUT_MAX))));
                });
        return results;
    }

    /** The alerts that fire, and the last resolution of each other service. */
    private Map<Service, List<AlertNotification>> restated(Message refresh) {
        Map<Service, List<AlertNotification>> services = new LinkedHashMap<>(byService(refresh.unchanged()));
        byService(refresh.changed())
                .forEach((target, ended) -> services.putIfAbsent(
                        target, List.of(Collections.max(ended, Comparator.comparing(AlertNotification::getEndsAt)))));
        return services;
    }

    private Map<Service, List<AlertNotification>> byService(List<AlertNotification> alerts) {
        return alerts.stream().collect(Collectors.groupingBy(alert -> {
            Map<String, Object> variables = new MessageModel(Message.of(alert), "").variables();
            return new Service(name(host.render(variables)), name(service.render(variables)));
        }));
    }

    /** Semicolons separate the fields of a Nagios command, and exclamation marks those of an Icinga name. */
    private static String name(String rendered) {
        return rendered.isEmpty() ? "gossamer" : Escape.line(rendered).replaceAll("[;!]", "_");
    }
}
