package io.gossamer.network.probe.reflector;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigSection;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Scalars;
import io.gossamer.text.Subnet;
import java.net.InetAddress;
import java.util.List;

/** The {@code probe.reflector} section: how outside STAMP and TWAMP Light senders are treated. */
public record ReflectorConfig(List<Subnet> trustedSenders) {
    public static final ReflectorConfig DEFAULT = new ReflectorConfig(List.of());

    private static final ConfigKey<List<Subnet>> TRUSTED = ConfigKey.of(
                    "probe.reflector.trusted_senders",
                    Plurals.list(Scalars.of(
                            "an IP address or subnet", Subnet::parse, subnet -> Scalars.quote(subnet.toString()))),
                    "[]",
                    "Sources that get a full 44-byte reply to a shorter TWAMP Light request. Others never get more bytes than they sent.")
            .reloadable();

    public static final ConfigSection<ReflectorConfig> SECTION =
            ConfigSection.of(List.of(TRUSTED), (values, context) -> new ReflectorConfig(values.get(TRUSTED)));

    boolean trusts(InetAddress source) {
        return trustedSenders.stream().anyMatch(subnet -> subnet.contains(source));
    }

    /** Registers the section. */
    public static final class Provider implements ConfigSection.Provider {
        @Override
        public ConfigSection<?> section() {
            return SECTION;
        }
    }
}
