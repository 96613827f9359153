package io.gossamer.cli.host;

import io.gossamer.calls.CallsConfig;
import io.gossamer.calls.helper.HelperOptions;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.command.Verb;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.config.GossamerConfig;
import io.gossamer.config.LoadedConfig;
import io.gossamer.core.os.Signals;
import io.gossamer.core.outbound.Resolver;
import io.gossamer.daemon.Daemon;
import io.gossamer.daemon.ground.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code agent}: the daemon itself, in the foreground. */
@TopLevel(TopLevel.Group.SETUP)
@Command(
        name = "agent",
        description = {
            "Run the daemon in the foreground.",
            "",
            "Run `gossamer init` first: it generates the mesh's secret, and prints the line for the other hosts.",
            "Without a secret, the daemon listens only on loopback.",
            "",
            "SIGTERM stops the node; the mesh marks it stopped and expects it to return.",
            "`gossamer leave` removes it permanently. SIGHUP reloads the configuration.",
            "Flags override environment variables (GOSSAMER_NETWORK__PORTS__HTTP), which override the file.",
            "",
            "Example: gossamer init --zone eu/fra && gossamer agent"
        })
public final class AgentVerb extends Verb {
    @Mixin
    SettingOptions settings;

    @Override
    protected ExitCode run() throws InterruptedException {
        // Before the start, which takes seconds: an unheard hang-up ends the process.
        CompletableFuture<Daemon> started = new CompletableFuture<>();
        if (Signals.onEach("HUP", () -> started.thenAccept(Daemon::reload))) {
            markReloadable();
        }
        Resolver.disableJvmCache(); // loading the configuration may look up this host
        GossamerConfig given = load();
        Path ofUser = Path.of(terminal().environment().getOrDefault("HOME", "/"), ".config/gossamer/gossamer.yaml");
        new SecuredMarker(settings.source(terminal()).orElse(ofUser)).check(given);
        GossamerConfig config = OpenMeshGuard.confinesToLoopback(given) ? onLoopback() : given;

        Daemon daemon = start(config);
        Thread stop = new Thread(daemon::stop, "stop");
        Runtime.getRuntime().addShutdownHook(stop);
        HelperOptions.ofService(terminal().environment()).ifPresent(options -> writeCallsOptions(options, config));
        started.complete(daemon);
        daemon.awaitStopped();
        return ExitCode.OK;
    }

    /** The systemd unit sends SIGHUP only once this file exists. */
    private void markReloadable() {
        String directory = terminal().environment().getOrDefault("RUNTIME_DIRECTORY", "");
        try {
            if (!directory.isEmpty()) {
                Files.writeString(Path.of(directory, "reloadable"), "");
            }
        } catch (IOException e) {
            LoggerFactory.getLogger(AgentVerb.class)
                    .warn(
                            "Failed to write to {}, so `systemctl reload` has no effect; use `gossamer reload`",
                            directory,
                            e);
        }
    }

    private static void writeCallsOptions(HelperOptions options, GossamerConfig config) {
        try {
            options.write(config.section(CallsConfig.SECTION)
                    .helperOptions(config.network().ports()));
        } catch (IOException e) {
            LoggerFactory.getLogger(AgentVerb.class)
                    .warn(
                            "Failed to write {}, so the helper that measures calls lacks its settings",
                            options.file(),
                            e);
        }
    }

    /** Reloads keep this address too. */
    private GossamerConfig onLoopback() {
        settings.settings.put("network.bind", "127.0.0.1");
        return settings.load(terminal()).config();
    }

    /** At startup and on every reload. */
    private GossamerConfig load() {
        LoadedConfig loaded = settings.load(terminal());
        loaded.warnings()
                .forEach(
                        warning -> LoggerFactory.getLogger(GossamerConfig.class).warn("{}", warning));
        return loaded.config();
    }

    private Daemon start(GossamerConfig config) {
        try {
            return Daemon.start(config, this::load);
        } catch (StartException failed) {
            throw new CommandException(ExitCode.NOT_STARTED, failed.getMessage(), failed);
        }
    }
}
