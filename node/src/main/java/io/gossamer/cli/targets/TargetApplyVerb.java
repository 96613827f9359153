package io.gossamer.cli.targets;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ChangeVerb;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.config.ConfigException;
import io.gossamer.network.targets.spec.TargetFile;
import io.gossamer.proto.ApplyTargetsReply;
import io.gossamer.proto.ApplyTargetsRequest;
import io.gossamer.proto.TargetAdminGrpc;
import io.gossamer.text.Escape;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code target apply}: makes the target list match a file. */
@Command(
        name = "apply",
        description = {
            "Create or update the targets listed in a YAML file.",
            "Nothing changes if the file has an error. Updated targets keep their history. The format is described in docs/targets.md.",
            "Example: gossamer target apply targets.yaml --prune --dry-run"
        })
public final class TargetApplyVerb extends ChangeVerb<ApplyTargetsReply> {
    @Parameters(paramLabel = "FILE", description = "The target file, or - for standard input.")
    Path file;

    @Option(names = "--prune", description = "Also remove every target that the file does not list.")
    boolean prune;

    @Option(names = "--dry-run", description = "Show what would change without changing it.")
    boolean dryRun;

    @Option(names = "--expand-env", description = "Replace $${NAME} in values with environment variables.")
    boolean expand;

    @Option(names = "--by", paramLabel = "NAME", description = "Author of the change (default: $USER).")
    String by;

    @Override
    protected ApplyTargetsReply change(MeshClient mesh) {
        List<String> warnings = new ArrayList<>();
        ApplyTargetsRequest.Builder request = ApplyTargetsRequest.newBuilder()
                .setPrune(prune)
                .setDryRun(dryRun)
                .setBy(author(by));
        try {
            Path source = file.toString().equals("-") ? Path.of("/dev/stdin") : file;
            request.addAllTargets(TargetFile.read(source, terminal().environment(), expand, warnings));
        } catch (ConfigException wrong) {
            throw new CommandException(ExitCode.USAGE, String.join("\ngossamer: ", wrong.problems()), wrong);
        }
        warnings.forEach(warning -> terminal().err().println("gossamer: warning: " + Escape.line(warning)));
        return mesh.call(TargetAdminGrpc.getApplyTargetsMethod(), request.build());
    }

    @Override
    protected String sentence(ApplyTargetsReply reply) {
        List<String> lines = new ArrayList<>();
        reply.getCreatedList().forEach(name -> lines.add("+ " + name));
        reply.getUpdatedList().forEach(name -> lines.add("~ " + name));
        reply.getRemovedList().forEach(name -> lines.add("- " + name));
        lines.add(reply.getCreatedCount() + " created, " + reply.getUpdatedCount() + " updated, "
                + reply.getRemovedCount() + " removed, " + reply.getUnchangedCount() + " unchanged"
                + (reply.getDryRun() ? " (dry run: nothing was applied)" : ""));
        return String.join("\n", lines);
    }
}
