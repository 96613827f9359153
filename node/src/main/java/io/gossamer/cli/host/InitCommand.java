package io.gossamer.cli.host;

import io.gossamer.calls.CallsConfig;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.command.Verb;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.cli.security.SecretFile;
import io.gossamer.config.ConfigException;
import io.gossamer.config.ConfigLoader;
import io.gossamer.config.GossamerConfig;
import io.gossamer.control.security.JoinLines;
import io.gossamer.control.security.Secrets;
import io.gossamer.core.environment.OwnAddress;
import io.gossamer.core.http.message.HttpReply;
import io.gossamer.core.identity.AddressFile;
import io.gossamer.model.Endpoint;
import io.gossamer.proto.InviteReply;
import io.gossamer.text.Escape;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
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
            "As root with the package installed, it is the service's /etc/gossamer/gossamer.yaml.",
            "On a terminal, the first host of a mesh ends by asking where alerts should go.",
            "",
            "Example:",
            "  gossamer init --zone eu/fra && gossamer agent",
            ""
        })
public final class InitCommand extends Verb {
    private static final String OBSERVE = "calls.observe";

    @Mixin
    SettingOptions settings;

    @Option(
            names = "--secret-file",
            paramLabel = "FILE",
            description = "Read the mesh's secret from this file, or from standard input for -. Needed with --join.")
    Path secretFile;

    @Option(names = "--force", description = "Replace an existing configuration, including its secret.")
    boolean force;

    @Option(names = "--service", description = "Set up the systemd service and its user, and start it. Needs root.")
    boolean service;

    @Option(
            names = "--no-docker",
            description = "With --service, leave out the helper that watches Docker's containers.")
    boolean noDocker;

    @Option(
            names = "--add-docker",
            description = "Only add the Docker helper to an existing service, and restart the service.")
    boolean addDocker;

    @Option(
            names = "--calls",
            description =
                    "Let an agent that you start by hand measure calls from this host's packets. It then needs CAP_NET_RAW.")
    boolean calls;

    @Option(
            names = "--no-calls",
            description = "With --service, leave out the helper that measures calls from this host's packets.")
    boolean noCalls;

    @Option(
            names = "--add-calls",
            description = "Only add the helper that measures calls to an existing service, and restart the service.")
    boolean addCalls;

    @Option(
            names = "--no-log-helper",
            description = "With --service, leave out the helper that opens the logs of programs in /var/log.")
    boolean noLogHelper;

    @Option(
            names = "--add-log-helper",
            description = "Only add the helper that opens logs to an existing service, and restart the service.")
    boolean addLogHelper;

    @Override
    protected ExitCode run() throws IOException, InterruptedException {
        if (noCalls && (calls || addCalls)) {
            throw new CommandException(ExitCode.USAGE, "--no-calls contradicts " + (calls ? "--calls" : "--add-calls"));
        }
        if (addDocker || addCalls || addLogHelper) {
            return addHelpers();
        }
        Path file = destination();
        boolean exists = hasSettings(file) && !force;
        Map<String, String> values = values(exists ? secretIn(file) : Optional.empty());
        GossamerConfig config;
        try {
            config = ConfigLoader.load(Optional.empty(), Map.of(), values);
        } catch (ConfigException invalid) {
            throw new CommandException(ExitCode.USAGE, String.join("\ngossamer: ", invalid.problems()), invalid);
        }
        boolean forService = service || (file.equals(SystemService.CONFIG) && managesService());
        boolean measuresCalls = !noCalls
                && (values.containsKey(OBSERVE)
                        ? config.section(CallsConfig.SECTION).observe()
                        : service);
        if (forService || noCalls) {
            // The service's helper is a unit of its own.
            values.remove(OBSERVE);
        }
        if (exists && (!holds(file, yaml(values)) || (service && runsUnwantedHelper(measuresCalls)))) {
            throw new CommandException(
                    ExitCode.REFUSED,
                    file + " already exists with other settings; "
                            + (service
                                    ? "use it with `systemctl enable --now gossamer`"
                                    : "choose another file with --config")
                            + ", or replace it and its secret with --force");
        }
        Optional<OwnAddress.Choice> address = address(config);
        Optional<InviteReply> invite =
                settings.join.isEmpty() ? address.map(own -> invite(config, own.address())) : Optional.empty();
        // A run that failed before the service started is completed by the next.
        if (exists && (!service || SystemService.isUp())) {
            terminal().out().println(file + " already has these settings. Nothing changed.");
            invite.ifPresent(lines -> printNextSteps(lines, forService, config));
            return ExitCode.OK;
        }
        if (service && !SystemService.isInstalled()) {
            SystemService.install();
        }
        Optional<UserPrincipal> owner = forService ? Optional.of(SystemService.user()) : Optional.empty();
        write(file, values);
        if (values.containsKey("node.data_dir") || values.containsKey("node.name")) {
            new SecuredMarker(file).write();
        }
        if (owner.isPresent()) {
            SystemService.grantConfig(owner.get());
        }
        PrintStream out = terminal().out();
        out.println("Wrote " + file);
        address.ifPresent(own -> out.println("This node's address is " + own.address() + ", " + own.reason()
                + ". If other hosts cannot reach it, set network.advertise."));
        for (Endpoint seed : config.network().join()) {
            if (OwnAddress.lacksRouteTo(seed.host())) {
                terminal()
                        .err()
                        .println("gossamer: this host has no route to the seed " + seed
                                + "; add a route, or set network.join to an address that it can reach");
            }
        }
        out.println();
        if (service && DockerHelperService.hasEngine()) {
            offerDockerHelper(out);
        }
        if (service) {
            offerLogHelper(out);
        }
        if (service && !measuresCalls) {
            CallsHelperService.turnOff();
            out.println(CallsHelperService.ADD_LATER);
        } else if (forService && measuresCalls) {
            CallsHelperService.prepareDaemon();
        }
        boolean started = service && SystemService.start();
        if (measuresCalls) {
            offerCallsHelper(out, forService);
        }
        if (started) {
            SystemService.checkThatItStaysUp();
            out.println("Started the service. `gossamer status --wait` shows when it is ready.");
        } else if (forService) {
            out.println("Start this node:\n  systemctl enable --now gossamer");
        } else {
            out.println("Start this node:\n  gossamer agent"
                    + (settings.file == null ? "" : " --config " + Escape.shell(file.toString())));
        }
        invite.ifPresent(lines -> printNextSteps(lines, forService, config));
        boolean asks = settings.join.isEmpty()
                && !exists
                && values.keySet().stream().noneMatch(key -> key.startsWith("alerting."));
        Optional<FirstReceiver> receiver = asks ? FirstReceiver.ask(terminal()) : Optional.empty();
        if (receiver.isPresent() && started) {
            receiver.get().applyAndTest(terminal());
        } else if (receiver.isPresent()) {
            values.put(FirstReceiver.KEY, receiver.get().list());
            write(file, values);
            if (owner.isPresent()) {
                SystemService.grantConfig(owner.get());
            }
            out.println("Added the receiver to " + file + ". Once the node runs, test it and share it with other hosts:"
                    + "\n  gossamer receivers test " + receiver.get().name()
                    + "\n  gossamer config show --with-local | gossamer config apply -");
        }
        return ExitCode.OK;
    }

    private static void write(Path file, Map<String, String> values) {
        SecretFile.write(
                file,
                "# Written by `gossamer init`. Contains the mesh secret: keep it private.\n# `gossamer config dump` lists all settings.\n"
                        + yaml(values));
    }

    private void offerDockerHelper(PrintStream out) throws IOException, InterruptedException {
        Optional<String> obstacle = noDocker ? Optional.of("the helper was left out") : DockerHelperService.obstacle();
        if (obstacle.isEmpty()) {
            DockerHelperService.setUp(out);
        } else {
            out.println("The names, health and logs of Docker's containers are not watched: " + obstacle.get()
                    + ".\n`gossamer init --add-docker` adds them later.\n");
        }
    }

    private void offerLogHelper(PrintStream out) throws IOException, InterruptedException {
        if (noLogHelper) {
            LogHelperService.turnOff();
            out.println(LogHelperService.ADD_LATER);
            return;
        }
        try {
            LogHelperService.setUp(out);
        } catch (CommandException failed) {
            terminal().err().println("gossamer: " + failed.getMessage());
            out.println(LogHelperService.ADD_LATER);
        }
    }

    /** A host that cannot run the helper still gets its daemon. */
    private void offerCallsHelper(PrintStream out, boolean forService) throws IOException, InterruptedException {
        if (!forService) {
            out.println(
                    "The agent will start a helper to measure the calls between programs, so it needs root or CAP_NET_RAW.");
            out.println(CallsHelperService.NOTICE + "\nTo turn it off, set calls.observe to false.\n");
            return;
        }
        try {
            CallsHelperService.setUp(out);
        } catch (CommandException failed) {
            terminal().err().println("gossamer: " + failed.getMessage());
            out.println(CallsHelperService.ADD_LATER);
        }
    }

    private ExitCode addHelpers() throws IOException, InterruptedException {
        String option = addDocker ? "--add-docker" : addCalls ? "--add-calls" : "--add-log-helper";
        if (noDocker
                || calls
                || noCalls
                || noLogHelper
                || force
                || secretFile != null
                || settings.file != null
                || !settings.flags().isEmpty()) {
            throw new CommandException(ExitCode.USAGE, option + " changes no setting; leave out the other options");
        }
        if (!managesService() || !hasSettings(SystemService.CONFIG)) {
            throw new CommandException(
                    ExitCode.REFUSED, option + " needs root, and a service that `gossamer init --service` has set up");
        }
        Optional<String> obstacle = addDocker ? DockerHelperService.obstacle() : Optional.empty();
        if (obstacle.isPresent()) {
            throw new CommandException(ExitCode.REFUSED, obstacle.get());
        }
        SystemService.user();
        if (addDocker) {
            DockerHelperService.setUp(terminal().out());
        }
        if (addLogHelper) {
            LogHelperService.setUp(terminal().out());
        }
        if (addCalls) {
            CallsHelperService.prepareDaemon();
        }
        boolean restarted = SystemService.start();
        if (addCalls) {
            CallsHelperService.setUp(terminal().out());
        }
        if (restarted) {
            SystemService.checkThatItStaysUp();
            terminal().out().println("Restarted the service.");
        }
        return ExitCode.OK;
    }

    private void printNextSteps(InviteReply invite, boolean forService, GossamerConfig config) {
        PrintStream out = terminal().out();
        out.println("\nRun this on every other host. It contains the secret; `gossamer invite` prints it again:\n  "
                + (forService ? invite.getServiceCommand() : invite.getCommand()));
        invite.getNotesList().forEach(out::println);
        out.println("\nTo send an application's traces:\n  eval \"$(gossamer connect NAME)\"");
        out.println("\nTo sign in at https://localhost:"
                + config.network().ports().http() + ", create a token:\n  gossamer token create NAME --role admin");
    }

    private static boolean managesService() {
        return SystemService.isRoot() && SystemService.isInstalled();
    }

    private Path destination() {
        if (service) {
            if (!SystemService.isRoot()) {
                throw new CommandException(ExitCode.REFUSED, "--service needs root; run it with sudo");
            }
            if (settings.file != null && !settings.file.equals(SystemService.CONFIG)) {
                throw new CommandException(
                        ExitCode.USAGE, "the service reads " + SystemService.CONFIG + "; leave out --config");
            }
            return SystemService.CONFIG;
        }
        if (settings.file != null) {
            return settings.file;
        }
        String home = terminal().environment().getOrDefault("HOME", "");
        return ConfigLoader.find(terminal().environment())
                .filter(found -> !found.equals(SystemService.CONFIG) || hasSettings(found) || managesService())
                .orElse(home.isBlank() ? SystemService.CONFIG : Path.of(home, ".config/gossamer/gossamer.yaml"));
    }

    /** False for the sample that packages install, which has only comments and empty sections. */
    private static boolean hasSettings(Path file) {
        try {
            return Files.readAllLines(file).stream().anyMatch(line -> !line.matches("\\s*([a-z_]+:)?\\s*(#.*)?"));
        } catch (IOException unreadable) {
            return Files.exists(file);
        }
    }

    /** A receiver that an earlier run asked for does not count as another setting. */
    private static boolean holds(Path file, String yaml) {
        try {
            String text = Files.readString(file);
            return (yaml.contains("alerting:\n")
                            ? text
                            : text.replaceFirst("(?m)^alerting:\n  receivers: \\[\\{.*\n", ""))
                    .lines()
                    .filter(line -> !line.matches("\\s*(#.*)?"))
                    .toList()
                    .equals(yaml.lines().toList());
        } catch (IOException unreadable) {
            return false;
        }
    }

    private static Optional<String> secretIn(Path file) {
        try {
            return Optional.of(ConfigLoader.load(Optional.of(file), Map.of(), Map.of())
                            .network()
                            .secret())
                    .filter(secret -> !secret.isEmpty());
        } catch (ConfigException invalid) {
            return Optional.empty();
        }
    }

    private boolean runsUnwantedHelper(boolean measuresCalls) throws IOException {
        return (!measuresCalls && SystemService.isEnabled(CallsHelperService.UNIT))
                || (noLogHelper && SystemService.isEnabled(LogHelperService.SOCKET))
                || (noDocker && SystemService.isEnabled(DockerHelperService.UNIT));
    }

    /** @param earlierSecret takes the place of a generated one */
    private Map<String, String> values(Optional<String> earlierSecret) {
        Map<String, String> values = new TreeMap<>(JoinLines.SECURE_DEFAULTS);
        values.put("host.logs.discover", "true");
        if (calls) {
            values.put(OBSERVE, "true");
        }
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
                        "--join needs the mesh's secret: pass --secret-file, or run the line that `gossamer invite` prints on a member");
            }
            values.put("network.secret", earlierSecret.orElseGet(Secrets::generate));
        }
        return values;
    }

    /** A node that joins may be set up before its network or name exists, as in a machine image. The first needs an address to invite to. */
    private Optional<OwnAddress.Choice> address(GossamerConfig config) throws IOException {
        try {
            return Optional.of(OwnAddress.find(
                    config.network(), new AddressFile(config.node().dataDir()).read(), List.of()));
        } catch (IOException unknown) {
            if (settings.join.isEmpty()) {
                throw unknown;
            }
            return Optional.empty();
        }
    }

    private static InviteReply invite(GossamerConfig config, String address) {
        GossamerConfig.Network network = config.network();
        Endpoint seed = new Endpoint(address, network.ports().gossip());
        return JoinLines.of(config, network.secret(), List.of(seed));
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
