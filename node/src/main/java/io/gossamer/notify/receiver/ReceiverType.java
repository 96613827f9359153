package io.gossamer.notify.receiver;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.notify.Notifier;
import java.util.List;
import java.util.stream.Stream;

/**
 * A value of a receiver's {@code type}.
 *
 * @param fields the settings that it takes besides {@link ReceiverSettings#COMMON}
 */
public record ReceiverType(String name, List<ConfigKey<?>> fields, Factory factory) {
    /** Validates the settings. {@code config check} calls it too, so it opens no connection and starts no thread. */
    public interface Factory {
        Notifier create(ReceiverSettings settings, ReceiverContext context) throws WrongValueException;
    }

    /** A type that takes the HTTP settings and {@code fields}. */
    public static ReceiverType http(String name, Factory factory, ConfigKey<?>... fields) {
        return new ReceiverType(
                name,
                Stream.concat(HttpReceiver.FIELDS.stream(), Stream.of(fields)).toList(),
                factory);
    }
}
