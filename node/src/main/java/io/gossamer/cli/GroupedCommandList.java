package io.gossamer.cli;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Renders the commands of {@code gossamer --help}: the everyday ones, those for setting up, the nouns, then whatever neither covers. */
final class GroupedCommandList implements CommandLine.IHelpSectionRenderer {
    private static final int NAME_WIDTH = 15;
    private static final List<String> EVERYDAY = List.of(
            "status",
            "alerts",
            "diagnose",
            "upcoming",
            "changes",
            "programs",
            "host",
            "logs",
            "services",
            "targets",
            "jobs",
            "nodes");
    private static final List<String> SETUP = List.of("init", "invite", "receivers", "connect");

    private GroupedCommandList() {}

    static void install(CommandLine root) {
        root.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
        // Not a lambda: that would exclude picocli's help classes from the class archive.
        root.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, new GroupedCommandList());
    }

    @Override
    public String render(Help help) {
        Set<String> shown = new HashSet<>();
        TextTable everyday = listed(help, EVERYDAY, shown);
        TextTable setup = listed(help, SETUP, shown);
        TextTable nouns = table(help);
        for (CommandNoun noun : CommandNoun.values()) {
            nouns.addRowValues(noun.word(), String.join(", ", noun.commands().keySet()));
            shown.add(noun.word());
            shown.addAll(noun.commands().values());
        }
        TextTable others = table(help);
        for (Help command : help.subcommands().values()) {
            if (shown.add(command.commandSpec().name())) {
                others.addRowValues(
                        command.commandSpec().name(),
                        firstSentence(command.commandSpec().commandLine()));
            }
        }
        return heading(help, "Everyday commands")
                + everyday
                + heading(help, "Setting up")
                + setup
                + heading(help, "Groups, as in `gossamer nodes drain`")
                + nouns
                + heading(help, "Other commands")
                + others;
    }

    private static TextTable listed(Help help, List<String> names, Set<String> shown) {
        TextTable table = table(help);
        for (String name : names) {
            CommandLine command =
                    Objects.requireNonNull(help.commandSpec().subcommands().get(name), name);
            table.addRowValues(name, firstSentence(command));
            shown.add(command.getCommandName());
        }
        return table;
    }

    private static String firstSentence(CommandLine command) {
        return command.getCommandSpec().usageMessage().description()[0].split("(?<=\\.) ", 2)[0];
    }

    private static String heading(Help help, String title) {
        return help.createHeading("%n@|bold " + title + ":|@%n");
    }

    private static TextTable table(Help help) {
        int width = help.commandSpec().usageMessage().width();
        return TextTable.forColumns(
                help.colorScheme(),
                new Column(NAME_WIDTH, 2, Column.Overflow.SPAN),
                new Column(width - NAME_WIDTH, 0, Column.Overflow.WRAP));
    }
}
