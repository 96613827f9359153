package io.gossamer.inventory.targets;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.value.ValueType;
import java.util.List;
import java.util.ServiceLoader;

/**
 * Declares a kind of discovery to the configuration, through {@link ServiceLoader}. Commands load it too, so it must not initialise Netty.
 * The module that owns it passes a {@link Discovery.Factory} to {@code ScrapeRegistry.addDiscovery}.
 */
public interface DiscoveryType {
    /** The field of a scrape job, such as {@code file_sd_configs}, with the default {@code []}. */
    ConfigKey<List<ConfigValues>> key();

    /** Checks what the types of the entry's fields cannot. */
    default void check(ConfigValues entry) throws ValueType.WrongValueException {}

    static List<DiscoveryType> all() {
        return ServiceLoader.load(DiscoveryType.class, DiscoveryType.class.getClassLoader()).stream()
                .map(ServiceLoader.Provider::get)
                .toList();
    }
}
