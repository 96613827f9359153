package io.gossamer.cli.host;

import io.gossamer.cli.command.OutputOptions;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.command.Verb;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.cli.output.Document;
import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code version}: what this is, and which Java runs it. */
@TopLevel(TopLevel.Group.SETUP)
@Command(
        name = "version",
        description = {"Print the Gossamer and Java versions.", "Example: gossamer version"})
public final class VersionVerb extends Verb {
    @Mixin
    OutputOptions output;

    @Override
    protected ExitCode run() throws IOException {
        String java = System.getProperty("java.version");
        Document document = new Document().put("version", version()).put("java", java);
        if (!document.print(output.format(), terminal().out())) {
            terminal().out().println("gossamer " + version() + " (Java " + java + ")");
        }
        return ExitCode.OK;
    }

    /** As the build wrote it into the resources, so that it is right in a jar and in a class directory. */
    static String version() throws IOException {
        Properties properties = new Properties();
        try (InputStream in = VersionVerb.class.getResourceAsStream("/io/gossamer/cli/version.properties")) {
            properties.load(in);
        }
        return properties.getProperty("version");
    }
}
