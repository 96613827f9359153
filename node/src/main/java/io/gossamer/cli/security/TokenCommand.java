package io.gossamer.cli.security;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ChangeVerb;
import io.gossamer.cli.command.DurationConverter;
import io.gossamer.cli.command.ReadVerb;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.command.Verb;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Table;
import io.gossamer.cli.output.Units;
import io.gossamer.proto.CreateTokenReply;
import io.gossamer.proto.CreateTokenRequest;
import io.gossamer.proto.ListTokensReply;
import io.gossamer.proto.ListTokensRequest;
import io.gossamer.proto.RevokeTokenRequest;
import io.gossamer.proto.SecurityGrpc;
import io.gossamer.proto.TokenInfo;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code token}: API tokens. */
@TopLevel(TopLevel.Group.ADMIN)
@Command(
        name = "token",
        description = {
            "Create, list and revoke API tokens.",
            "",
            "Example:",
            "  gossamer token create prometheus --role reader",
            ""
        },
        subcommands = {TokenCommand.Create.class, TokenCommand.Ls.class, TokenCommand.Revoke.class})
public final class TokenCommand extends Verb {
    @Override
    protected ExitCode run() {
        throw new CommandException(ExitCode.USAGE, "expected create, ls or revoke; see `gossamer token --help`");
    }

    /** Prints only the token, so that it can be redirected to a file. */
    @Command(
            name = "create",
            description = {
                "Create a token and print it. It cannot be shown again.",
                "",
                "Example:",
                "  gossamer token create prometheus --role reader > prometheus.token",
                ""
            })
    public static final class Create extends ChangeVerb<CreateTokenReply> {
        @Parameters(paramLabel = "NAME", description = "Identifies the holder in the audit log.")
        String name = "";

        @Option(names = "--role", paramLabel = "ROLE", description = "reader (the default), ingest, operator or admin.")
        String role = "reader";

        @Option(
                names = "--ttl",
                paramLabel = "TIME",
                converter = DurationConverter.class,
                description = "Expire after this time, such as 90d (default: never).")
        Duration ttl = Duration.ZERO;

        @Override
        protected CreateTokenReply change(MeshClient mesh) {
            return mesh.call(
                    SecurityGrpc.getCreateTokenMethod(),
                    CreateTokenRequest.newBuilder()
                            .setName(name)
                            .setRole(role)
                            .setTtlSeconds(ttl.toMillis() / 1e3)
                            .build());
        }

        @Override
        protected String sentence(CreateTokenReply reply) {
            return reply.getToken();
        }
    }

    /** {@code token ls}. */
    @Command(
            name = "ls",
            description = {"List tokens.", "", "Example:", "  gossamer token ls", ""})
    public static final class Ls extends ReadVerb<ListTokensReply> {
        @Override
        protected ListTokensReply fetch(MeshClient mesh) {
            return mesh.call(SecurityGrpc.getListTokensMethod(), ListTokensRequest.getDefaultInstance());
        }

        @Override
        protected void page(ListTokensReply reply, Page page) {
            Table table = new Table().left("ID", "NAME", "ROLE", "STATE", "CREATED", "BY", "EXPIRES");
            for (TokenInfo token : reply.getTokensList()) {
                table.row(
                        Cell.faint(token.getId()),
                        Cell.of(token.getName()),
                        Cell.of(token.getRole()),
                        Cell.of(token.getState()),
                        Cell.of(Units.time(Units.instant(token.getCreatedAt()), page.now())),
                        Cell.of(token.getCreatedBy()),
                        Cell.of(
                                token.hasExpiresAt()
                                        ? Units.time(Units.instant(token.getExpiresAt()), page.now())
                                        : "never"));
            }
            if (table.isEmpty()) {
                page.line("No tokens. Create one with `gossamer token create NAME`.");
            } else {
                page.table(table);
            }
        }
    }

    /** {@code token revoke}. */
    @Command(
            name = "revoke",
            description = {
                "Revoke a token and close its connections.",
                "",
                "Example:",
                "  gossamer token revoke prometheus",
                ""
            })
    public static final class Revoke extends ChangeVerb<TokenInfo> {
        @Parameters(paramLabel = "NAME", description = "The token's name or ID, or the token itself.")
        String name = "";

        @Override
        protected TokenInfo change(MeshClient mesh) {
            mesh.requireTls();
            return mesh.call(
                    SecurityGrpc.getRevokeTokenMethod(),
                    RevokeTokenRequest.newBuilder().setName(name).build());
        }

        @Override
        protected String sentence(TokenInfo token) {
            return "Revoked token " + token.getName() + " (" + token.getId() + ")";
        }
    }
}
