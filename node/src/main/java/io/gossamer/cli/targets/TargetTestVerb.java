package io.gossamer.cli.targets;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ConnectionOptions;
import io.gossamer.cli.command.OutputOptions;
import io.gossamer.cli.command.Verb;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.cli.output.Csv;
import io.gossamer.cli.output.Json;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Style.Tone;
import io.gossamer.cli.output.Units;
import io.gossamer.cli.output.Yaml;
import io.gossamer.core.environment.SystemClock;
import io.gossamer.core.os.DatagramChannels;
import io.gossamer.network.targets.probe.TargetProber;
import io.gossamer.network.targets.spec.InvalidTargetException;
import io.gossamer.network.targets.spec.TargetDefinitions;
import io.gossamer.network.targets.spec.TargetSpec;
import io.gossamer.proto.AddTargetRequest;
import io.gossamer.proto.TargetAdminGrpc;
import io.gossamer.proto.TestTargetReply;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.ThreadPerTaskExecutor;
import java.security.SecureRandom;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code target test}: one verbose probe, from this process or from a daemon. */
@Command(
        name = "test",
        abbreviateSynopsis = true,
        sortOptions = false,
        description = {
            "Probe a URL once and show each step. Exit code 1: it is down.",
            "Needs no daemon and stores nothing.",
            "Example: gossamer target test https://example.org -L --expect-body Example"
        })
public final class TargetTestVerb extends Verb {
    private static final int WAIT_SECONDS = 10;
    private static final int WAIT_SECONDS_MAX = 30;

    @Parameters(paramLabel = "URL", arity = "0..1", description = "What to probe; see `gossamer target add --help`.")
    String url;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Probe this stored target from the daemon instead of a URL.")
    String name;

    @Option(
            names = "--daemon",
            description = "Probe from the daemon (see --at). Its timings do not include JVM startup.")
    boolean onDaemon;

    @Mixin
    ProbeFlags probe;

    @Mixin
    ConnectionOptions connection;

    @Mixin
    OutputOptions output;

    @Override
    protected ExitCode run() {
        AddTargetRequest request = request();
        TestTargetReply reply = onDaemon || name != null ? remotely(request) : locally(request);
        terminal()
                .out()
                .print(
                        switch (output.format()) {
                            case table -> page(reply);
                            case json -> Json.print(reply) + "\n";
                            case yaml -> Yaml.print(reply);
                            case csv -> Csv.of(reply).print();
                        });
        return switch (reply.getVerdict()) {
            case TARGET_ANSWERS -> ExitCode.OK;
            case TARGET_DOWN -> ExitCode.NO;
            default -> ExitCode.FAILED;
        };
    }

    private AddTargetRequest request() {
        AddTargetRequest.Builder request = probe.request();
        if (name == null ? url == null : url != null || request.build().getSerializedSize() > 0) {
            throw new CommandException(ExitCode.USAGE, "give either a URL with its probe options, or --name alone");
        }
        if (name != null) {
            return request.setName(name).build();
        }
        double wait = request.getTimeoutSeconds() == 0 ? WAIT_SECONDS : request.getTimeoutSeconds();
        return request.setUrl(url)
                .setEverySeconds(WAIT_SECONDS_MAX)
                .setTimeoutSeconds(wait)
                .build();
    }

    private TestTargetReply remotely(AddTargetRequest request) {
        try (MeshClient mesh = connection.connect(terminal())) {
            return mesh.call(
                    TargetAdminGrpc.getTestTargetMethod(),
                    request,
                    connection.timeout().plusSeconds(WAIT_SECONDS_MAX));
        }
    }

    private static TestTargetReply locally(AddTargetRequest request) {
        EventLoopGroup group = DatagramChannels.newGroup(1);
        Executor names = new ThreadPerTaskExecutor(new DefaultThreadFactory("lookup", true));
        try (TargetProber prober =
                new TargetProber(group.next(), names, new SystemClock(), new SecureRandom().nextLong())) {
            return prober.test(TargetSpec.of(TargetDefinitions.toRecord(request)))
                    .join();
        } catch (InvalidTargetException wrong) {
            throw new CommandException(ExitCode.USAGE, wrong.getMessage(), wrong);
        } finally {
            group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
    }

    private String page(TestTargetReply reply) {
        Page page = new Page(output.style(terminal()), terminal().now().get(), terminal()::columns, false);
        reply.getTranscriptList().forEach(page::line);
        if (!reply.getNote().isEmpty()) {
            page.line(Tone.WARN, "Failed addresses: " + reply.getNote());
        }
        if (reply.getPhaseSecondsCount() > 0) {
            page.line("Timing: " + TargetPage.phases(reply.getPhaseSecondsMap()));
        }
        switch (reply.getVerdict()) {
            case TARGET_ANSWERS ->
                page.line(Tone.GOOD, "● " + reply.getUrl() + " is up (" + Units.delay(reply.getRttSeconds()) + ")");
            case TARGET_DOWN -> page.line(Tone.BAD, "✗ " + reply.getUrl() + " is down: " + reply.getError());
            default -> page.line(Tone.WARN, "? " + reply.getUrl() + " could not be probed: " + reply.getError());
        }
        return page.text();
    }
}
