package io.gossamer.cli.mcp;

import io.gossamer.cli.client.ClientDefaults;
import io.gossamer.cli.command.ConnectionOptions;
import io.gossamer.cli.command.OptionRange;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.command.Verb;
import io.gossamer.cli.exit.ExitCode;
import java.io.IOException;
import java.time.ZoneOffset;
import java.util.TimeZone;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code gossamer mcp}. The help loads this class without the SDK on its class path, so it names none of the SDK's types. */
@TopLevel(TopLevel.Group.SETUP)
@Command(
        name = "mcp",
        description = {
            "Serve read-only tools to an assistant (Model Context Protocol).",
            "An MCP client starts this command and talks to it on standard input and output.",
            "",
            "Example: gossamer mcp --at web-1 --api-ca ca.pem --token-file assistant.token"
        })
public final class McpCommand extends Verb {
    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Option(
            names = "--reply-limit",
            paramLabel = "N",
            description = "The most characters in a tool's reply, from 4000 to 200000 (default: 20000).")
    int replyLimit = 20_000;

    @Override
    protected ExitCode run() throws IOException, InterruptedException {
        OptionRange.check("--reply-limit", replyLimit, 4_000, 200_000);
        // Wrong options fail now, where the person who wrote them is looking.
        connection.endpoint(terminal());
        connection.timeout();
        connection.credentials(terminal());
        ClientDefaults.apply();
        // A model does not know this host's time zone.
        TimeZone.setDefault(TimeZone.getTimeZone(ZoneOffset.UTC));
        // Nothing that a library prints may reach the client.
        System.setOut(terminal().err());
        ToolServer.serve(
                new ToolRunner(connection, terminal(), replyLimit),
                System.in,
                terminal().out());
        return ExitCode.OK;
    }
}
