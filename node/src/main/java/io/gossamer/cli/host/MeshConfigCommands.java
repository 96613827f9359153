package io.gossamer.cli.host;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ChangeVerb;
import io.gossamer.cli.command.ReadVerb;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Table;
import io.gossamer.cli.output.Units;
import io.gossamer.config.ConfigException;
import io.gossamer.config.SharedConfig;
import io.gossamer.proto.ApplyConfigReply;
import io.gossamer.proto.ApplyConfigRequest;
import io.gossamer.proto.ConfigHistoryReply;
import io.gossamer.proto.ConfigHistoryRequest;
import io.gossamer.proto.ConfigVersionInfo;
import io.gossamer.proto.MeshConfigReply;
import io.gossamer.proto.MeshConfigRequest;
import io.gossamer.proto.MeshConfigurationGrpc;
import io.gossamer.proto.RollbackConfigRequest;
import io.gossamer.proto.ServiceStatsRequest;
import io.gossamer.proto.TraceQueryGrpc;
import io.gossamer.text.Escape;
import io.gossamer.text.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands of {@code config} that work on the mesh-wide configuration. */
@NullMarked
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class MeshConfigCommands {

    private MeshConfigCommands() {}

    /** A change, which is shown as a diff. */
    abstract static class Change extends ChangeVerb<ApplyConfigReply> {

        @Option(names = "--dry-run", description = "Validate and show the diff without applying it.")
        boolean dryRun;

        @Option(names = "--by", paramLabel = "NAME", description = "Author of the change (default: $USER).")
        String by;

        @Override
        protected String howToCheck() {
            return dryRun ? "a dry run changes nothing" : "`gossamer config history` shows whether it was applied";
        }

        @Override
        protected String sentence(ApplyConfigReply reply) {
            reply.getWarningsList()
                    .forEach(warning -> terminal().err().println("gossamer: warning: " + Escape.line(warning)));
            List<String> lines = new ArrayList<>(reply.getDiffList());
            if (!reply.getChanged()) {
                lines.add("No change.");
            } else if (reply.getDryRun()) {
                lines.add("Dry run: the change is valid, and nothing was applied.");
            } else {
                lines.add("Applied version " + reply.getVersion() + ". "
                        + (reply.getSectionsCount() == 0
                                ? "Each host uses its own file."
                                : "Every member holds these sections and uses them instead of its own file: "
                                        + String.join(", ", reply.getSectionsList()) + "."));
            }
            return String.join("\n", lines);
        }
    }

    /** {@code config apply}. */
    @Command(
            name = "apply",
            description = {
                "Apply receivers, routes and rules to the whole mesh.",
                "The file is laid out like a host's own. Its sections replace the applied ones; other sections stay. Every member holds the credentials in it.",
                "Example: gossamer config apply alerting.yaml --dry-run"
            })
    public static final class Apply extends Change {

        @Parameters(paramLabel = "FILE", description = "A YAML or JSON file, or - for standard input.")
        Path file;

        @Option(
                names = {"-m", "--comment"},
                paramLabel = "TEXT",
                defaultValue = "",
                description = "The reason, for the history.")
        String comment;

        @Option(
                names = "--force",
                description = "Apply an edited `config show` even if it overwrites changes made since.")
        boolean force;

        @Override
        protected ApplyConfigReply change(MeshClient mesh) {
            boolean piped = file.toString().equals("-");
            String source = piped ? "standard input" : file.toString();
            String document;
            try {
                document = TextFiles.read(piped ? Path.of("/dev/stdin") : file);
            } catch (IOException unreadable) {
                throw new CommandException(ExitCode.USAGE, source + ": " + unreadable.getMessage(), unreadable);
            }
            ApplyConfigRequest.Builder request = ApplyConfigRequest.newBuilder()
                    .setDocument(document)
                    .setSource(source)
                    .setDryRun(dryRun)
                    .setComment(comment)
                    .setForce(force)
                    .setBy(author(by));
            if (document.contains("expand_env")) {
                terminal().environment().forEach((name, value) -> {
                    if (Pattern.compile("\\$\\{(env:)?" + Pattern.quote(name) + "[:}]")
                            .matcher(document)
                            .find()) {
                        request.putVariables(name, value);
                    }
                });
            }
            return mesh.call(MeshConfigurationGrpc.getApplyConfigMethod(), request.build()).toBuilder()
                    .addAllWarnings(limitWarnings(mesh, request.build()))
                    .build();
        }

        private static List<String> limitWarnings(MeshClient mesh, ApplyConfigRequest applied) {
            try {
                ServiceLimitCheck check = new ServiceLimitCheck(SharedConfig.parse(
                        applied.getDocument(), applied.getSource(), applied.getVariablesMap(), new ArrayList<>()));
                ServiceStatsRequest lastHour = ServiceStatsRequest.newBuilder()
                        .setLookbackSeconds(3600)
                        .build();
                return check.isEmpty()
                        ? List.of()
                        : check.warnings(
                                mesh.call(TraceQueryGrpc.getServiceStatsMethod(), lastHour, Duration.ofSeconds(3))
                                        .getServicesList());
            } catch (ConfigException | CommandException unchecked) {
                return List.of(); // The daemon has accepted the document, so the command must succeed.
            }
        }
    }

    /** {@code config unset}. */
    @Command(
            name = "unset",
            description = {
                "Hand mesh-wide sections back to each host's own file.",
                "Example: gossamer config unset thresholds"
            })
    public static final class Unset extends Change {

        @Parameters(
                paramLabel = "SECTION",
                arity = "1..*",
                description = "A section, as listed by `gossamer config show`.")
        List<String> sections;

        @Override
        protected ApplyConfigReply change(MeshClient mesh) {
            return mesh.call(
                    MeshConfigurationGrpc.getApplyConfigMethod(),
                    ApplyConfigRequest.newBuilder()
                            .addAllUnset(sections)
                            .setDryRun(dryRun)
                            .setBy(author(by))
                            .build());
        }
    }

    /** {@code config rollback}. */
    @Command(
            name = "rollback",
            description = {
                "Return to an earlier version of the mesh-wide configuration.",
                "Example: gossamer config rollback 3"
            })
    public static final class Rollback extends Change {

        @Parameters(
                paramLabel = "VERSION",
                arity = "0..1",
                description = "The version (default: the one before the current one).")
        long version;

        @Override
        protected ApplyConfigReply change(MeshClient mesh) {
            return mesh.call(
                    MeshConfigurationGrpc.getRollbackConfigMethod(),
                    RollbackConfigRequest.newBuilder()
                            .setVersion(version)
                            .setDryRun(dryRun)
                            .setBy(author(by))
                            .build());
        }
    }

    /** {@code config show}. */
    @Command(
            name = "show",
            description = {
                "Print the mesh-wide configuration, with credentials masked.",
                "The output can be edited and applied again: a mask keeps the stored credential.",
                "Example: gossamer config show --with-local"
            })
    public static final class Show extends ReadVerb<MeshConfigReply> {

        @Parameters(paramLabel = "VERSION", arity = "0..1", description = "The version (default: the current one).")
        long version;

        @Option(names = "--with-local", description = "Add the sections that only the daemon's own file sets.")
        boolean withLocal;

        @Override
        protected MeshConfigReply fetch(MeshClient mesh) {
            return mesh
                    .call(
                            MeshConfigurationGrpc.getMeshConfigMethod(),
                            MeshConfigRequest.newBuilder()
                                    .setVersion(version)
                                    .setWithLocal(withLocal)
                                    .build())
                    .toBuilder()
                    .clearReceiverTypes()
                    .build();
        }

        @Override
        protected void page(MeshConfigReply reply, Page page) {
            // The daemon reads this line when the output is applied again.
            page.line("# Version " + reply.getVersion() + "; mesh-wide sections: "
                    + (reply.getSectionsCount() == 0 ? "none" : String.join(", ", reply.getSectionsList())));
            if (reply.getSectionsCount() == 0) {
                page.line("# Nothing is applied mesh-wide; see `gossamer config apply --help`.");
            }
            reply.getWarningsList().forEach(warning -> page.line("# Warning: " + warning));
            reply.getYaml().lines().forEach(page::line);
        }
    }

    /** {@code config history}. */
    @Command(
            name = "history",
            description = {
                "List the recent versions of the mesh-wide configuration.",
                "Example: gossamer config history"
            })
    public static final class History extends ReadVerb<ConfigHistoryReply> {

        @Override
        protected ConfigHistoryReply fetch(MeshClient mesh) {
            return mesh.call(MeshConfigurationGrpc.getConfigHistoryMethod(), ConfigHistoryRequest.getDefaultInstance());
        }

        @Override
        protected void page(ConfigHistoryReply reply, Page page) {
            Table table = new Table().right("VERSION").left("APPLIED", "BY", "CHANGED", "COMMENT");
            for (ConfigVersionInfo version : reply.getVersionsList()) {
                table.row(
                        Cell.of(Long.toString(version.getVersion())),
                        Cell.of(Units.time(Units.instant(version.getAppliedAt()), page.now())),
                        Cell.of(version.getBy()),
                        Cell.of(String.join(", ", version.getChangedList())),
                        Cell.of(version.getComment()));
            }
            if (table.isEmpty()) {
                page.line("Nothing was ever applied mesh-wide; see `gossamer config apply --help`.");
            } else {
                page.table(table);
            }
        }
    }
}
