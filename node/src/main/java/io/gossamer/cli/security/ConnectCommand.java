package io.gossamer.cli.security;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ChangeVerb;
import io.gossamer.cli.command.DurationConverter;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.proto.ConnectApplicationReply;
import io.gossamer.proto.ConnectApplicationRequest;
import io.gossamer.proto.OnboardingGrpc;
import io.gossamer.proto.RevokeTokenRequest;
import io.gossamer.proto.SecurityGrpc;
import io.gossamer.text.Escape;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code connect}: prints only the settings, so that a shell can evaluate them. */
@TopLevel(TopLevel.Group.SETUP)
@Command(
        name = "connect",
        description = {
            "Print an application's OTEL_* settings, with a new ingest token.",
            "The mesh CA is saved where other users can read it.",
            "",
            "Example:",
            "  eval \"$(gossamer connect shop)\"",
            "  gossamer connect shop --env-file > shop.env",
            ""
        })
public final class ConnectCommand extends ChangeVerb<ConnectApplicationReply> {
    private static final String CA_VARIABLE = "OTEL_EXPORTER_OTLP_CERTIFICATE";

    @Parameters(paramLabel = "SERVICE", description = "The application's name in traces.")
    String service = "";

    @Option(names = "--env-file", description = "Print plain NAME=VALUE lines, for systemd or Docker.")
    boolean envFile;

    @Option(names = "--remote", description = "Use the node's advertised address, for a container or another host.")
    boolean remote;

    @Option(
            names = "--ca-out",
            paramLabel = "FILE",
            description = "Save the CA here (default: in /etc/gossamer, ~/.config/gossamer or /var/tmp).")
    @Nullable
    Path caOut;

    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "Expire the token after this time, such as 90d (default: never).")
    Duration ttl = Duration.ZERO;

    @Override
    protected ConnectApplicationReply change(MeshClient mesh) {
        ConnectApplicationReply.Builder reply = mesh
                .call(
                        OnboardingGrpc.getConnectApplicationMethod(),
                        ConnectApplicationRequest.newBuilder()
                                .setService(service)
                                .setRemote(remote)
                                .setTtlSeconds(ttl.toMillis() / 1e3)
                                .build())
                .toBuilder();
        if (reply.getCaPem().isEmpty()) {
            return reply.build();
        }
        try {
            Path saved = PublicCaFile.save(reply.getCaPem(), caOut, terminal().environment(), reply::addNotes);
            reply.getVariablesBuilderList().stream()
                    .filter(variable -> variable.getName().equals(CA_VARIABLE))
                    .forEach(variable -> variable.setValue(saved.toString()));
            return reply.build();
        } catch (IOException unwritable) {
            mesh.call(
                    SecurityGrpc.getRevokeTokenMethod(),
                    RevokeTokenRequest.newBuilder()
                            .setName(reply.getTokenName())
                            .build());
            throw new CommandException(
                    ExitCode.FAILED, unwritable.getMessage() + "; choose another file with --ca-out", unwritable);
        }
    }

    @Override
    protected String sentence(ConnectApplicationReply reply) {
        if (!reply.getTokenName().isEmpty()) {
            terminal().err().println("Created the ingest token " + Escape.line(reply.getTokenName()) + ".");
        }
        reply.getNotesList().forEach(note -> terminal().err().println(Escape.line(note)));
        return reply.getVariablesList().stream()
                .map(variable -> envFile
                        ? variable.getName() + "=" + variable.getValue()
                        : "export " + Escape.shell(variable.getName()) + "=" + Escape.shell(variable.getValue()))
                .collect(Collectors.joining("\n"));
    }
}
