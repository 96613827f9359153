package io.gossamer.alerting.config;

import io.gossamer.config.ConfigValues;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.RawValue;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.control.ControlLimits;
import io.gossamer.notify.email.EmailNotifier;
import io.gossamer.notify.monitoring.AlertmanagerNotifier;
import io.gossamer.notify.monitoring.IcingaNotifier;
import io.gossamer.notify.monitoring.NagiosNotifier;
import io.gossamer.notify.monitoring.ZabbixNotifier;
import io.gossamer.notify.receiver.InertNotifier;
import io.gossamer.notify.receiver.PluginNotifier;
import io.gossamer.notify.receiver.ReceiverContext;
import io.gossamer.notify.receiver.ReceiverSettings;
import io.gossamer.notify.receiver.ReceiverType;
import io.gossamer.notify.sms.SmsNotifier;
import io.gossamer.notify.web.ChatNotifier;
import io.gossamer.notify.web.GroupWebhookNotifier;
import io.gossamer.notify.web.Heartbeat;
import io.gossamer.notify.web.PagerDutyNotifier;
import io.gossamer.notify.web.PushNotifier;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Reads a receiver, whose valid settings depend on its type. A new type is one entry in {@link #TYPES}. */
public final class ReceiverSchema implements ValueType<ReceiverSettings> {
    /** The types that users can choose. */
    public static final List<ReceiverType> TYPES = List.of(
            EmailNotifier.TYPE,
            SmsNotifier.TYPE,
            ChatNotifier.SLACK,
            ChatNotifier.TEAMS,
            ChatNotifier.DISCORD,
            ChatNotifier.TELEGRAM,
            PushNotifier.NTFY,
            PushNotifier.PUSHOVER,
            PushNotifier.GOTIFY,
            PagerDutyNotifier.TYPE,
            AlertmanagerNotifier.TYPE,
            GroupWebhookNotifier.TYPE,
            NagiosNotifier.TYPE,
            IcingaNotifier.TYPE,
            ZabbixNotifier.TYPE,
            PluginNotifier.TYPE,
            Heartbeat.TYPE,
            InertNotifier.DISCARD);

    private static final List<String> NAMES =
            TYPES.stream().map(ReceiverType::name).toList();

    /** No user can write a value with this place. */
    private static final RawValue STAND_IN =
            new RawValue.Scalar(InertNotifier.UNAVAILABLE.name(), RawValue.Place.DEFAULT);

    /** The settings of a plug-in that no receiver names. */
    public static ReceiverSettings ofPlugin(String name) throws WrongValueException {
        RawValue.Place place = RawValue.Place.DEFAULT;
        return new ReceiverSchema()
                .read(new RawValue.Mapping(
                        Map.of("name", new RawValue.Scalar(name, place), "type", new RawValue.Scalar("plugin", place)),
                        place));
    }

    /** Stands in for a receiver that this host cannot set up, so that routes to it stay valid and the other receivers work. */
    public static RawValue unavailable(RawValue.Mapping receiver, String reason) {
        Map<String, RawValue> fields = new LinkedHashMap<>(receiver.fields());
        if (fields.get("type") instanceof RawValue.Scalar type && type.text().equalsIgnoreCase(Heartbeat.TYPE.name())) {
            fields.put("alerts", new RawValue.Scalar("false", type.place()));
        }
        fields.keySet().retainAll(List.of("name", "alerts"));
        fields.put("type", STAND_IN);
        fields.put(InertNotifier.REASON.path(), new RawValue.Scalar(ControlLimits.shortened(reason), receiver.place()));
        return new RawValue.Mapping(fields, receiver.place());
    }

    @Override
    public ReceiverSettings read(RawValue raw) throws WrongValueException {
        if (raw instanceof RawValue.Mapping mapping
                && STAND_IN.equals(mapping.fields().get("type"))) {
            return new ReceiverSettings(
                    InertNotifier.UNAVAILABLE, fields(InertNotifier.UNAVAILABLE).read(raw));
        }
        if (raw instanceof RawValue.Mapping mapping && mapping.fields().keySet().equals(Set.of("name"))) {
            // Alertmanager's way to write a receiver that discards.
            return new ReceiverSettings(
                    InertNotifier.DISCARD, fields(InertNotifier.DISCARD).read(raw));
        }
        RawValue typeName =
                raw instanceof RawValue.Mapping mapping ? mapping.fields().get("type") : null;
        if (typeName == null) {
            rejectAlertmanagerLayout(raw);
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

    private static void rejectAlertmanagerLayout(RawValue raw) throws WrongValueException {
        if (!(raw instanceof RawValue.Mapping mapping)) {
            return;
        }
        for (String key : mapping.fields().keySet()) {
            if (key.endsWith("_configs")) {
                String type = key.replaceFirst("_configs$", "").replaceFirst("^msteams.*", "teams");
                throw new WrongValueException(
                        raw.place(),
                        key,
                        "is Alertmanager's layout; write one receiver per destination, with its settings beside name and "
                                + (NAMES.contains(type)
                                        ? "`type: " + type + "`"
                                        : "a type: " + String.join(", ", NAMES))
                                + "; see docs/notifications.md");
            }
        }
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
