package io.gossamer.cli;

import io.gossamer.cli.command.TopLevel;
import java.util.EnumMap;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Renders the commands of {@code gossamer --help} under a heading for each group. */
final class GroupedCommandList implements CommandLine.IHelpSectionRenderer {
    private static final int NAME_WIDTH = 15;

    private GroupedCommandList() {}

    static void install(CommandLine root) {
        root.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
        // Not a lambda: that would exclude picocli's help classes from the class archive.
        root.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, new GroupedCommandList());
    }

    @Override
    public String render(Help help) {
        Map<TopLevel.Group, TextTable> groups = new EnumMap<>(TopLevel.Group.class);
        for (Help command : help.subcommands().values()) {
            String firstSentence =
                    command.commandSpec().usageMessage().description()[0].split("(?<=\\.) ", 2)[0];
            groups.computeIfAbsent(
                            CommandIndex.groupOf(
                                    command.commandSpec().userObject().getClass()),
                            group -> table(help))
                    .addRowValues(command.commandSpec().name(), firstSentence);
        }
        StringBuilder text = new StringBuilder();
        groups.forEach((group, table) -> text.append(help.createHeading("%n@|bold " + group.title() + ":|@%n"))
                .append(table));
        return text.toString();
    }

    private static TextTable table(Help help) {
        int width = help.commandSpec().usageMessage().width();
        return TextTable.forColumns(
                help.colorScheme(),
                new Column(NAME_WIDTH, 2, Column.Overflow.SPAN),
                new Column(width - NAME_WIDTH, 0, Column.Overflow.WRAP));
    }
}
