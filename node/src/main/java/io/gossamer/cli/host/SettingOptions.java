package io.gossamer.cli.host;

import io.gossamer.cli.command.Terminal;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.config.ConfigException;
import io.gossamer.config.ConfigLoader;
import io.gossamer.config.LoadedConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The flags that set configuration keys, and the configuration that results from them, the environment and a file. */
public final class SettingOptions {
    private static final List<String> SERVICES = List.of("gossip", "stamp", "raft", "grpc", "http");

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description =
                    "Configuration file (default: $GOSSAMER_CONFIG, ~/.config/gossamer/gossamer.yaml or /etc/gossamer/gossamer.yaml, if present).")
    Path file;

    @Option(
            names = "--join",
            split = ",",
            paramLabel = "HOST[:PORT]",
            description = "Seed nodes; repeatable. Without any, this node starts a new mesh.")
    List<String> join = new ArrayList<>();

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "This node's name, unique in the mesh (default: the host's name).")
    String name;

    @Option(
            names = "--zone",
            paramLabel = "REGION/SITE/RACK",
            description = "This node's location, one to three levels.")
    String zone;

    @Option(names = "--tag", paramLabel = "KEY=VALUE", description = "Tag for this node; repeatable.")
    Map<String, String> tags = new LinkedHashMap<>();

    @Option(names = "--data-dir", paramLabel = "DIR", description = "Directory for identity and history.")
    String dataDir;

    @Option(
            names = "--bind",
            paramLabel = "ADDRESS",
            description = "Listen on this address only (default: all, or 127.0.0.1 without a secret).")
    String bind;

    @Option(
            names = "--advertise",
            paramLabel = "ADDRESS",
            description = "Address that other nodes connect to (default: detected).")
    String advertise;

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            description = "Mesh name; nodes with a different one are rejected.")
    String cluster;

    @Option(
            names = "--port-base",
            paramLabel = "PORT",
            description = "First of five consecutive ports: gossip, STAMP, Raft, gRPC, HTTP (default: 7401).")
    Integer portBase;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Set any configuration key, such as probe.period=2s; repeatable.")
    Map<String, String> settings = new LinkedHashMap<>();

    /** A file that was named without its flag; null leaves all as it is. */
    void from(Path named) {
        if (named != null && file != null) {
            throw new CommandException(
                    ExitCode.USAGE, "only one file is allowed, but got --config " + file + " and " + named);
        }
        file = named == null ? file : named;
    }

    /** Checked, or a failure that lists every problem. */
    LoadedConfig load(Terminal terminal) {
        Optional<Path> from = source(terminal);
        try {
            LoadedConfig loaded = ConfigLoader.loadAll(from, terminal.environment(), flags());
            if (!AsciiLocale.wasReplaced()) {
                return loaded;
            }
            Map<String, String> environment = AsciiLocale.withKeysAsAscii(terminal.environment(), loaded.config());
            Map<String, String> flags = AsciiLocale.withKeysAsAscii(flags(), loaded.config());
            return environment.equals(terminal.environment()) && flags.equals(flags())
                    ? loaded
                    : ConfigLoader.loadAll(from, environment, flags);
        } catch (ConfigException wrong) {
            throw new CommandException(
                    ExitCode.NOT_STARTED, String.join("\ngossamer: ", wrong.problems()) + hint(wrong, from), wrong);
        }
    }

    /** Another configuration than this one would be checked without its name. */
    private static String hint(ConfigException wrong, Optional<Path> from) {
        return wrong.problems().size() > 1
                ? "\ngossamer: " + wrong.problems().size() + " problems; `gossamer config check"
                        + from.map(path -> " " + path).orElse("") + "` validates your changes"
                : "";
    }

    Optional<Path> source(Terminal terminal) {
        if (file != null && !Files.isReadable(file)) {
            throw new CommandException(
                    ExitCode.NOT_STARTED,
                    "--config: " + file + (Files.exists(file) ? " cannot be read" : " does not exist"));
        }
        return file != null ? Optional.of(file) : ConfigLoader.find(terminal.environment());
    }

    /** By key; --set comes last and so wins over the flag of the same meaning. */
    Map<String, String> flags() {
        Map<String, String> flags = new LinkedHashMap<>();
        put(flags, "network.join", join.isEmpty() ? null : String.join(",", join));
        put(flags, "node.name", name);
        put(flags, "node.zone", zone);
        put(flags, "node.data_dir", dataDir);
        put(flags, "network.bind", bind);
        put(flags, "network.advertise", advertise);
        put(flags, "network.cluster", cluster);
        tags.forEach((key, value) -> flags.put("node.tags." + key, value));
        if (portBase != null) {
            if (portBase < 1 || portBase > 65_535 - SERVICES.size() + 1) {
                throw new CommandException(
                        ExitCode.USAGE,
                        "--port-base: five ports starting at " + portBase + " do not fit in 1 to 65535");
            }
            for (int i = 0; i < SERVICES.size(); i++) {
                flags.put("network.ports." + SERVICES.get(i), Integer.toString(portBase + i));
            }
        }
        flags.putAll(settings);
        return flags;
    }

    private static void put(Map<String, String> flags, String key, String value) {
        if (value != null) {
            flags.put(key, value);
        }
    }
}
