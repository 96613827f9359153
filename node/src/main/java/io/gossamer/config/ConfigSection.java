package io.gossamer.config;

import io.gossamer.config.value.ValueType.WrongValueException;
import java.util.List;
import java.util.Set;

/**
 * A feature's configuration: its keys and how their values become one typed object, read with {@link GossamerConfig#section}.
 * See {@link PluginsConfig} for an example.
 *
 * <p>Commands load every section too, so a section must not initialize Netty, Ratis or RocksDB classes.
 */
public final class ConfigSection<T> {
    /** Registers a section through {@link java.util.ServiceLoader}. */
    public interface Provider {
        ConfigSection<?> section();

        /** {@code GOSSAMER_*} variables that the feature reads itself, which the loader would otherwise reject as unknown. */
        default Set<String> otherVariables() {
            return Set.of();
        }
    }

    /** Builds the typed value and checks rules that span keys. Runs only when each key is valid on its own. */
    @FunctionalInterface
    public interface Binder<T> {
        T bind(ConfigValues values, Context context) throws WrongValueException;
    }

    /** What a binder can use besides its own values. */
    public interface Context {
        /** The core configuration, without feature sections. */
        GossamerConfig core();

        /** Adds a warning to {@code config check}, the log and {@code status}. */
        void warn(String message);
    }

    private final List<ConfigKey<?>> keys;
    private final Binder<T> binder;

    private ConfigSection(List<ConfigKey<?>> keys, Binder<T> binder) {
        this.keys = List.copyOf(keys);
        this.binder = binder;
    }

    /** Keys may use any prefix, including one that the core or another section uses. */
    public static <T> ConfigSection<T> of(List<ConfigKey<?>> keys, Binder<T> binder) {
        return new ConfigSection<>(keys, binder);
    }

    public List<ConfigKey<?>> keys() {
        return keys;
    }

    T bind(ConfigValues values, Context context) throws WrongValueException {
        return binder.bind(values, context);
    }
}
