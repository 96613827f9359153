package io.gossamer.config;

import io.gossamer.config.value.Scalars;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Settings for large meshes. */
@NullMarked
public record ScaleConfig(int directMax, int connectionsMax) {
    private static final ConfigKey<Integer> DIRECT_MAX = ConfigKey.of(
            "scale.direct_max",
            Scalars.whole(4, 1_000),
            "128",
            "Largest mesh without relays and compact summaries. Use the same value on every node.");
    private static final ConfigKey<Integer> CONNECTIONS_MAX = ConfigKey.of(
            "scale.connections_max",
            Scalars.whole(64, 65_536),
            "2048",
            "Open gRPC connections that this node accepts, and calls that it serves at once.");

    public static final ConfigSection<ScaleConfig> SECTION = ConfigSection.of(
            List.of(DIRECT_MAX, CONNECTIONS_MAX),
            (values, context) -> new ScaleConfig(values.get(DIRECT_MAX), values.get(CONNECTIONS_MAX)));

    /** Registers the section. */
    public static final class Provider implements ConfigSection.Provider {
        @Override
        public ConfigSection<?> section() {
            return SECTION;
        }
    }
}
