package io.gossamer.cli.host;

import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.command.Verb;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.cli.security.SecretFile;
import io.gossamer.config.ConfigException;
import io.gossamer.config.ConfigLoader;
import io.gossamer.config.GossamerConfig;
import io.gossamer.control.security.Secrets;
import io.gossamer.core.environment.OwnAddress;
import io.gossamer.core.http.message.HttpReply;
import io.gossamer.model.Endpoint;
import io.gossamer.text.Escape;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code init}: writes a configuration with every protection turned on. */
@TopLevel(TopLevel.Group.SETUP)
@Command(
        name = "init",
        description = {
            "Write a secure configuration, and print the command to run on other hosts.",
            "The file is --config, $GOSSAMER_CONFIG or ~/.config/gossamer/gossamer.yaml.",
            "For the systemd service, follow 'Run as a service' in docs/install.md.",
            "",
            "Example:",
            "  gossamer init --zone eu/fra && gossamer agent",
            ""
        })
public final class InitCommand extends Verb {
    private static final Path SYSTEM_FILE = Path.of("/etc/gossamer/gossamer.yaml");

    @Mixin
    SettingOptions settings;

    @Option(
            names = "--secret-file",
            paramLabel = "FILE",
            description = "Read the mesh's secret from this file, or from standard input for -. Needed with --join.")
    Path secretFile;

    @Option(names = "--force", description = "Replace an existing configuration, including its secret.")
    boolean force;

    @Override
    protected ExitCode run() throws IOException {
        Path file = destination();
        if (hasSettings(file) && !force) {
            throw new CommandException(
                    ExitCode.REFUSED,
                    file + " already exists; choose another file with --config, or replace it with --force");
        }
        Map<String, String> values = values();
        GossamerConfig config;
        try {
            config = ConfigLoader.load(Optional.empty(), Map.of(), values);
        } catch (ConfigException invalid) {
            throw new CommandException(ExitCode.USAGE, String.join("\ngossamer: ", invalid.problems()), invalid);
        }
        String joinCommand = settings.join.isEmpty() ? joinCommand(config, values) : "";
        SecretFile.write(
                file,
                "# Written by `gossamer init`. Contains the mesh secret: keep it private.\n# `gossamer config dump` lists all settings.\n"
                        + yaml(values));
        PrintStream out = terminal().out();
        out.println("Wrote " + file + "\n\nStart this node:\n  gossamer agent"
                + (settings.file == null ? "" : " --config " + Escape.shell(file.toString())));
        if (!joinCommand.isEmpty()) {
            out.println("\nRun this on every other host. It contains the secret:\n  " + joinCommand);
            out.println("\nTo sign in at https://localhost:"
                    + config.network().ports().http()
                    + ", create a token:\n  gossamer token create NAME --role operator");
        }
        return ExitCode.OK;
    }

    private Path destination() {
        if (settings.file != null) {
            return settings.file;
        }
        String home = terminal().environment().getOrDefault("HOME", "");
        return ConfigLoader.find(terminal().environment())
                .filter(found -> !found.equals(SYSTEM_FILE) || hasSettings(found))
                .orElse(home.isBlank() ? SYSTEM_FILE : Path.of(home, ".config/gossamer/gossamer.yaml"));
    }

    /** False for the sample that packages install, which has only comments and empty sections. */
    private static boolean hasSettings(Path file) {
        try {
            return Files.readAllLines(file).stream().anyMatch(line -> !line.matches("\\s*([a-z_]+:)?\\s*(#.*)?"));
        } catch (IOException unreadable) {
            return Files.exists(file);
        }
    }

    private Map<String, String> values() {
        Map<String, String> values = new TreeMap<>(Map.of(
                "api.authentication", "true", "probe.authentication.stage", "require", "tls.peer.mode", "required"));
        values.putAll(settings.flags());
        // A flag's path is relative to the working directory; in the file it would be relative to the file.
        values.replaceAll(
                (key, value) -> key.matches(".*(_file|_dir|directory)") && !value.isEmpty() && !value.startsWith("~")
                        ? Path.of(value).toAbsolutePath().toString()
                        : value);
        if (secretFile != null) {
            values.put("network.secret", SecretFile.read(secretFile));
        }
        if (!values.containsKey("network.secret") && !values.containsKey("network.secret_file")) {
            if (!settings.join.isEmpty()) {
                throw new CommandException(
                        ExitCode.USAGE,
                        "--join needs the mesh's secret: pass --secret-file, or run the command that `gossamer init` printed on the first host");
            }
            values.put("network.secret", Secrets.generate());
        }
        return values;
    }

    /** The secret goes through a shell built-in and a pipe, so it does not appear in the process list. */
    private static String joinCommand(GossamerConfig config, Map<String, String> values) throws IOException {
        GossamerConfig.Network network = config.network();
        Endpoint seed = new Endpoint(
                OwnAddress.find(network.advertise(), network.bind(), List.of()),
                network.ports().gossip());
        String cluster = values.containsKey("network.cluster") ? " --cluster " + Escape.shell(network.cluster()) : "";
        return "printf %s " + Escape.shell(network.secret()) + " | gossamer init --secret-file - --join "
                + Escape.shell(seed.toString()) + cluster + " && gossamer agent";
    }

    /** Nests the sorted, dotted keys. */
    private static String yaml(Map<String, String> values) {
        StringBuilder text = new StringBuilder();
        String[] previous = {};
        for (Map.Entry<String, String> entry : values.entrySet()) {
            String[] path = entry.getKey().split("\\.", entry.getKey().startsWith("log.levels.") ? 3 : -1);
            for (int level = Arrays.mismatch(previous, path); level < path.length; level++) {
                text.append("  ".repeat(level))
                        .append(scalar(path[level]))
                        .append(level < path.length - 1 ? ":\n" : ": ");
            }
            text.append(value(entry.getKey(), entry.getValue())).append('\n');
            previous = path;
        }
        return text.toString();
    }

    private static String value(String key, String text) {
        if (key.equals("network.join")) {
            return Arrays.stream(text.split(",")).map(InitCommand::scalar).collect(Collectors.joining(", ", "[", "]"));
        }
        boolean inlineYaml =
                text.matches("\\[.*]|\\{.*}") && !key.matches("network\\.(secret|bind|advertise)|node\\.tags\\..*");
        return inlineYaml ? text : scalar(text);
    }

    private static String scalar(String text) {
        return text.matches("(?!null$)[a-z][a-z_]*|\\d{1,5}") ? text : HttpReply.quoted(text);
    }
}
