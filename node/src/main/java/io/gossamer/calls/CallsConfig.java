package io.gossamer.calls;

import io.gossamer.calls.observer.Observer;
import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigSection;
import io.gossamer.config.GossamerConfig;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Scalars;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Settings of the measurement of calls. None of them can be set mesh-wide, because only a host's owner decides what is read there.
 *
 * @param observe this agent starts the helper itself
 * @param budget in packets a second
 */
public record CallsConfig(boolean observe, Path directory, List<Integer> excludedPorts, int budget) {
    public static final String DEFAULT_DIRECTORY = "/run/gossamer-calls";

    private static final int MESH_PORTS = 4;

    private static final ConfigKey<Boolean> OBSERVE = ConfigKey.of(
            "calls.observe",
            Scalars.toggle(),
            "false",
            "Start the helper that measures calls from this host's packets. It needs CAP_NET_RAW. The service, the chart and the Compose file start it separately.");
    private static final ConfigKey<Path> DIRECTORY = ConfigKey.of(
            "calls.directory",
            Scalars.path(),
            DEFAULT_DIRECTORY,
            "Where that helper writes its reports. With calls.observe, the default is calls in node.data_dir.");
    private static final ConfigKey<List<Integer>> EXCLUDE_PORTS = ConfigKey.of(
            "calls.exclude_ports",
            Plurals.list(Scalars.whole(1, 65_535), Observer.EXCLUDED_PORTS_MAX - MESH_PORTS),
            "[]",
            "Ports whose packets are never read: [22, 8200]. The mesh's own ports are always excluded.");
    private static final ConfigKey<Integer> BUDGET = ConfigKey.of(
            "calls.budget",
            Scalars.whole(100, 10_000_000),
            Integer.toString(Observer.DEFAULT_BUDGET),
            "Packets a second that the helper reads. Above that it samples, and its figures are estimates.");

    public static final ConfigSection<CallsConfig> SECTION = ConfigSection.of(
            List.of(OBSERVE, DIRECTORY, EXCLUDE_PORTS, BUDGET),
            (values, context) -> new CallsConfig(
                    values.get(OBSERVE), values.get(DIRECTORY), values.get(EXCLUDE_PORTS), values.get(BUDGET)));

    /** A helper that this agent starts does not share the service's directory. */
    Path reportDirectory(Path dataDirectory) {
        return observe && hasDefaultDirectory() ? dataDirectory.resolve("calls") : directory;
    }

    boolean hasDefaultDirectory() {
        return directory.equals(Path.of(DEFAULT_DIRECTORY));
    }

    /** The helper's options for these settings. */
    public List<String> helperOptions(GossamerConfig.Ports mesh) {
        Set<Integer> ports = new TreeSet<>(excludedPorts);
        ports.addAll(meshPorts(mesh));
        ports.remove(0);
        return List.of(
                "--exclude-ports",
                ports.stream().map(String::valueOf).collect(Collectors.joining(",")),
                "--budget",
                Integer.toString(budget));
    }

    static Set<Integer> meshPorts(GossamerConfig.Ports mesh) {
        return Set.copyOf(List.of(mesh.gossip(), mesh.raft(), mesh.grpc(), mesh.http()));
    }

    /** Registers the section. */
    public static final class Provider implements ConfigSection.Provider {
        @Override
        public ConfigSection<?> section() {
            return SECTION;
        }
    }
}
