package io.gossamer.cli.security;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ChangeVerb;
import io.gossamer.cli.command.ConnectionOptions;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.command.Verb;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.core.tls.MeshAuthority;
import io.gossamer.core.tls.Pem;
import io.gossamer.proto.MeshGrpc;
import io.gossamer.proto.RotateSecretReply;
import io.gossamer.proto.RotateSecretRequest;
import io.gossamer.proto.SecurityGrpc;
import io.gossamer.proto.StatusRequest;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code secret}: rotation of the mesh secret. */
@TopLevel(TopLevel.Group.ADMIN)
@Command(
        name = "secret",
        description = {"Rotate the mesh secret.", "", "Example:", "  gossamer secret rotate new.secret", ""},
        subcommands = {SecretCommand.Rotate.class, SecretCommand.Ca.class})
public final class SecretCommand extends Verb {
    @Override
    protected ExitCode run() {
        throw new CommandException(ExitCode.USAGE, "expected rotate or ca; see `gossamer secret --help`");
    }

    /** {@code secret rotate}. */
    @Command(
            name = "rotate",
            description = {
                "Replace the secret on every member, without a restart.",
                "If it is interrupted, run it again with the same file.",
                "",
                "Example:",
                "  gossamer secret rotate new.secret",
                ""
            })
    public static final class Rotate extends ChangeVerb<RotateSecretReply> {
        private static final Duration TIMEOUT = Duration.ofMinutes(5);

        @Parameters(
                paramLabel = "FILE",
                description = "Holds the new secret. If it does not exist, a secret is generated and saved there.")
        Path file = Path.of("");

        @Option(
                names = "--skip-unreachable",
                description = "Go ahead without members that are down. They can rejoin only with the new secret.")
        boolean skipUnreachable;

        @Override
        protected RotateSecretReply change(MeshClient mesh) {
            mesh.requireTls();
            return mesh.call(
                    SecurityGrpc.getRotateSecretMethod(),
                    RotateSecretRequest.newBuilder()
                            .setSecret(SecretFile.readOrGenerate(file, terminal()))
                            .setSkipUnreachable(skipUnreachable)
                            .build(),
                    TIMEOUT);
        }

        @Override
        protected String sentence(RotateSecretReply reply) {
            String skipped =
                    reply.getSkippedCount() == 0 ? "" : " Skipped " + String.join(", ", reply.getSkippedList()) + ".";
            return "Rotated the secret on " + String.join(", ", reply.getRotatedList()) + "." + skipped
                    + " Next, update network.secret in each configuration and give API clients the new security/ca.pem.";
        }
    }

    /** {@code secret ca}. */
    @Command(
            name = "ca",
            description = {
                "Print the CA certificate of a secret, so that API clients can trust it before a rotation.",
                "",
                "Example:",
                "  gossamer secret ca new.secret >> /etc/prometheus/gossamer-ca.pem",
                ""
            })
    public static final class Ca extends Verb {
        @Mixin
        ConnectionOptions connection = new ConnectionOptions();

        @Parameters(
                paramLabel = "FILE",
                description = "Holds the new secret. If it does not exist, a secret is generated and saved there.")
        Path file = Path.of("");

        @Override
        protected ExitCode run() {
            try (MeshClient mesh = connection.connect(terminal())) {
                String cluster = mesh.call(MeshGrpc.getStatusMethod(), StatusRequest.getDefaultInstance())
                        .getCluster();
                terminal()
                        .out()
                        .print(Pem.encode(
                                new MeshAuthority(cluster, SecretFile.readOrGenerate(file, terminal())).certificate()));
                return ExitCode.OK;
            }
        }
    }
}
