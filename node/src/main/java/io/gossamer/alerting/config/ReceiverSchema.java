package io.gossamer.alerting.config;

import io.gossamer.config.ConfigValues;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.RawValue;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.notify.email.EmailNotifier;
import io.gossamer.notify.monitoring.AlertmanagerNotifier;
import io.gossamer.notify.monitoring.IcingaNotifier;
import io.gossamer.notify.monitoring.NagiosNotifier;
import io.gossamer.notify.monitoring.ZabbixNotifier;
import io.gossamer.notify.receiver.PluginNotifier;
import io.gossamer.notify.receiver.ReceiverContext;
import io.gossamer.notify.receiver.ReceiverSettings;
import io.gossamer.notify.receiver.ReceiverType;
import io.gossamer.notify.sms.SmsNotifier;
import io.gossamer.notify.web.ChatNotifier;
import io.gossamer.notify.web.GroupWebhookNotifier;
import io.gossamer.notify.web.Heartbeat;
import io.gossamer.notify.web.PagerDutyNotifier;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads a receiver, whose valid settings depend on its type. A new type is one entry in {@link #TYPES}. */
public final class ReceiverSchema implements ValueType<ReceiverSettings> {
    private static final List<ReceiverType> TYPES = List.of(
            EmailNotifier.TYPE,
            SmsNotifier.TYPE,
            ChatNotifier.SLACK,
            ChatNotifier.TEAMS,
            ChatNotifier.DISCORD,
            ChatNotifier.TELEGRAM,
            PagerDutyNotifier.TYPE,
            AlertmanagerNotifier.TYPE,
            GroupWebhookNotifier.TYPE,
            NagiosNotifier.TYPE,
            IcingaNotifier.TYPE,
            ZabbixNotifier.TYPE,
            PluginNotifier.TYPE,
            Heartbeat.TYPE);

    private static final List<String> NAMES =
            TYPES.stream().map(ReceiverType::name).toList();

    /** The settings of a plug-in that no receiver names. */
    public static ReceiverSettings ofPlugin(String name) throws WrongValueException {
        RawValue.Place place = RawValue.Place.DEFAULT;
        return new ReceiverSchema()
                .read(new RawValue.Mapping(
                        Map.of("name", new RawValue.Scalar(name, place), "type", new RawValue.Scalar("plugin", place)),
                        place));
    }

    @Override
    public ReceiverSettings read(RawValue raw) throws WrongValueException {
        RawValue typeName =
                raw instanceof RawValue.Mapping mapping ? mapping.fields().get("type") : null;
        if (typeName == null) {
            throw new WrongValueException(
                    raw, "expected " + describe() + "; the types are " + String.join(", ", NAMES));
        }
        ReceiverType type = TYPES.get(NAMES.indexOf(Plurals.readPart(Scalars.word(NAMES), "type", typeName)));
        ReceiverSettings settings = new ReceiverSettings(type, fields(type).read(raw));
        String name = settings.get(ReceiverSettings.NAME);
        try {
            settings.rateLimit();
            type.factory().create(settings, ReceiverContext.OFFLINE).close();
        } catch (WrongValueException wrong) {
            throw wrong.within(name);
        } catch (IllegalArgumentException wrong) {
            throw settings.values()
                    .error(settings.redact(String.valueOf(wrong.getMessage())))
                    .within(name);
        }
        return settings;
    }

    private static ValueType<ConfigValues> fields(ReceiverType type) {
        return ConfigValues.mapping(() -> Stream.concat(ReceiverSettings.COMMON.stream(), type.fields().stream())
                .toList());
    }

    @Override
    public String show(ReceiverSettings settings) {
        return fields(settings.type()).show(settings.values());
    }

    @Override
    public String showMasked(ReceiverSettings settings) {
        return fields(settings.type()).showMasked(settings.values());
    }

    @Override
    public String describe() {
        return "a mapping of {name, type, ...}";
    }
}
