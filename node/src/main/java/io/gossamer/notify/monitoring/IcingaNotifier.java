package io.gossamer.notify.monitoring;

import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.notify.Message;
import io.gossamer.notify.Notifier.Delivery;
import io.gossamer.notify.receiver.HttpReceiver;
import io.gossamer.notify.receiver.ReceiverContext;
import io.gossamer.notify.receiver.ReceiverSettings;
import io.gossamer.notify.receiver.ReceiverType;
import io.gossamer.notify.receiver.SentParts;
import io.gossamer.notify.template.JsonValues;

/** Submits passive check results through Icinga 2's REST API. */
public final class IcingaNotifier extends StateNotifier {
    public static final ReceiverType TYPE = ReceiverType.http(
            "icinga",
            IcingaNotifier::new,
            PassiveChecks.HOST,
            PassiveChecks.SERVICE,
            ReceiverSettings.TEXT,
            ReceiverSettings.REFRESH);

    private final HttpReceiver http;
    private final PassiveChecks checks;

    private IcingaNotifier(ReceiverSettings settings, ReceiverContext context) throws WrongValueException {
        super(settings, context);
        http = new HttpReceiver(
                settings,
                context,
                HttpReceiver.endingIn(settings.get(HttpReceiver.URL), "/v1/actions/process-check-result"));
        checks = new PassiveChecks(settings, context);
    }

    @Override
    protected Delivery deliver(Message message) {
        return inParts(
                message,
                checks.results(message).stream()
                        .map(check -> new SentParts.Part(
                                check.toString(),
                                () -> http.post(JsonValues.object(
                                        "type",
                                        "Service",
                                        "service",
                                        check.host() + "!" + check.service(),
                                        "exit_status",
                                        check.code(),
                                        "plugin_output",
                                        check.output(),
                                        "check_source",
                                        message.sender().nodeName()))))
                        .toList());
    }
}
