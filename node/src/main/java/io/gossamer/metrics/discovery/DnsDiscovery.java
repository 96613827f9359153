package io.gossamer.metrics.discovery;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Quantity;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType;
import io.gossamer.inventory.targets.Discovery;
import io.gossamer.inventory.targets.DiscoveryType;
import io.gossamer.inventory.targets.Polling;
import io.gossamer.inventory.targets.TargetGroup;
import io.gossamer.time.Clock;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.Lookup;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Resolver;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;

/** {@code dns_sd_configs}: one target for each record of some names. */
public final class DnsDiscovery implements DiscoveryType {
    private static final ConfigKey<List<String>> NAMES = ConfigKey.field(
            "names", Plurals.list(Scalars.text("a DNS name", "(?=.{1,254}$)[\\w*-]{1,63}(\\.[\\w-]{1,63})*\\.?")));
    private static final ConfigKey<String> TYPE =
            ConfigKey.field("type", Scalars.word(List.of("srv", "a", "aaaa", "mx", "ns")), "srv");
    private static final ConfigKey<Integer> PORT = ConfigKey.field("port", Scalars.whole(0, 65_535), "0");
    private static final ConfigKey<Duration> REFRESH =
            ConfigKey.field("refresh_interval", Quantity.duration("1s", "1d"), "30s");

    public static final ConfigKey<List<ConfigValues>> KEY =
            ConfigKey.field("dns_sd_configs", Plurals.list(ConfigValues.mapping(NAMES, TYPE, PORT, REFRESH)), "[]");

    @Override
    public ConfigKey<List<ConfigValues>> key() {
        return KEY;
    }

    @Override
    public void check(ConfigValues entry) throws ValueType.WrongValueException {
        if (entry.get(NAMES).isEmpty()) {
            throw entry.error(NAMES, "needs at least one name");
        }
        if (!entry.get(TYPE).equals("srv") && entry.get(PORT) == 0) {
            throw entry.error(PORT, "is required, unless the type is SRV");
        }
    }

    /** Asks this host's name servers, with its search domains. */
    public static Discovery open(ConfigValues entry, Executor lookups, Clock clock)
            throws ValueType.WrongValueException {
        return open(entry, ClosingDnsClient::systemResolver, lookups, clock);
    }

    static Discovery open(ConfigValues entry, Supplier<Resolver> resolver, Executor lookups, Clock clock)
            throws ValueType.WrongValueException {
        int type = Type.value(entry.get(TYPE));
        int port = entry.get(PORT);
        Duration refresh = entry.get(REFRESH);
        List<Polling> names = entry.get(NAMES).stream()
                .map(name -> new Polling(
                        name,
                        name + " " + type + " " + port,
                        refresh,
                        clock,
                        () -> CompletableFuture.supplyAsync(() -> lookUp(name, type, port, resolver.get()), lookups)))
                .toList();
        return new Names(names);
    }

    private record Names(List<Polling> pollings) implements Discovery {
        @Override
        public List<TargetGroup> groups(Consumer<String> problems) {
            return pollings.stream()
                    .flatMap(name -> name.groups(problems).stream())
                    .toList();
        }
    }

    /** A name that does not exist has no targets. A server that does not answer is a failure. */
    private static List<TargetGroup> lookUp(String name, int type, int port, Resolver resolver) {
        Lookup lookup;
        try {
            lookup = new Lookup(name, type);
        } catch (TextParseException invalid) {
            throw new CompletionException(invalid);
        }
        lookup.setResolver(resolver);
        lookup.setCache(null);
        Record[] records = lookup.run();
        if (lookup.getResult() == Lookup.TRY_AGAIN || lookup.getResult() == Lookup.UNRECOVERABLE) {
            throw new CompletionException(new IOException(lookup.getErrorString()));
        }
        return records == null
                ? List.of()
                : Stream.of(records)
                        .sorted()
                        .map(record -> target(name, record, port))
                        .toList();
    }

    private static TargetGroup target(String name, Record record, int port) {
        Map<String, String> labels = new HashMap<>(Map.of("__meta_dns_name", name));
        if (record instanceof ARecord || record instanceof AAAARecord) {
            InetAddress address = record instanceof ARecord a ? a.getAddress() : ((AAAARecord) record).getAddress();
            return new TargetGroup(
                    List.of(NetUtil.toSocketAddressString(NetUtil.toAddressString(address), port)), labels);
        }
        Name host = record.getAdditionalName();
        labels.put(
                "__meta_dns_" + Type.string(record.getType()).toLowerCase(Locale.ROOT) + "_record_target",
                host.toString());
        if (record instanceof SRVRecord service) {
            labels.put("__meta_dns_srv_record_port", Integer.toString(service.getPort()));
        }
        return new TargetGroup(
                List.of(host.toString(true) + ":" + (record instanceof SRVRecord service ? service.getPort() : port)),
                labels);
    }
}
