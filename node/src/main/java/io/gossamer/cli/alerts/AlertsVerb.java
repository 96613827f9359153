package io.gossamer.cli.alerts;

import io.gossamer.cli.alerts.recording.ExportIncidentCommand;
import io.gossamer.cli.command.TopLevel;
import picocli.CommandLine.Command;

/** {@code alerts}: what fires, and what to do about it. */
@TopLevel(TopLevel.Group.ALERTING)
@Command(
        name = "alerts",
        description = {
            "Show alerts (the same as `alerts ls`), acknowledge or silence them.",
            "Example: gossamer alerts --all"
        },
        subcommands = {
            AlertsVerb.Ls.class,
            AlertVerb.class,
            AcknowledgeVerb.class,
            CloseCommand.class,
            NoteCommand.class,
            SilenceVerb.class,
            SilencesVerb.class,
            UnsilenceVerb.class,
            ReviewCommand.class,
            RetireCommand.class,
            WhyCommand.class,
            OpinionCommand.class,
            ExportIncidentCommand.class
        })
public final class AlertsVerb extends AlertsList {
    /** {@code alerts ls}: the list under its own name. */
    @Command(
            name = "ls",
            description = {"List alerts, firing first.", "Example: gossamer alerts ls -o json"})
    public static final class Ls extends AlertsList {}
}
