import io.gossamer.cli.Main;
import io.gossamer.cli.command.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import picocli.AutoComplete;
import picocli.CommandLine;

/** Generates the man page and shell completions from the commands' help. Arguments: the share directory, then the version. */
public final class CommandDocs {
    private static final String MAN_PAGE = """
            .TH GOSSAMER 1 "" "Gossamer %s" "Gossamer Manual"
            .SH NAME
            gossamer \\- peer-to-peer monitoring mesh
            .SH SYNOPSIS
            %s.SH COMMANDS
            %s.SH FILES
            .TP
            .I /etc/gossamer/gossamer.yaml
            The configuration, with every key and its default.
            .TP
            .I /var/lib/gossamer
            The service's identity, history and Raft log.
            """;

    public static void main(String[] args) throws IOException {
        Path share = Path.of(args[0]);
        CommandLine root = Main.whole(Terminal.ofProcess());
        write(share.resolve("man/man1/gossamer.1"), MAN_PAGE.formatted(args[1], help(root), subcommands(root)));
        write(share.resolve("bash-completion/completions/gossamer"), AutoComplete.bash("gossamer", root));
    }

    private static String subcommands(CommandLine parent) {
        StringBuilder roff = new StringBuilder();
        // An alias maps to the same command a second time.
        for (CommandLine command : new LinkedHashSet<>(parent.getSubcommands().values())) {
            if (!command.getCommandSpec().usageMessage().hidden()) {
                roff.append(".SS ")
                        .append(command.getCommandSpec().qualifiedName())
                        .append('\n');
                roff.append(help(command)).append(subcommands(command));
            }
        }
        return roff.toString();
    }

    /** A command's help as a preformatted roff block. */
    private static String help(CommandLine command) {
        StringBuilder roff = new StringBuilder(".nf\n");
        for (String line : command.getUsageMessage(CommandLine.Help.Ansi.OFF).split("\\R")) {
            roff.append("\\&");
            line.codePoints().mapToObj(CommandDocs::escape).forEach(roff::append);
            roff.append('\n');
        }
        return roff.append(".fi\n").toString();
    }

    private static String escape(int character) {
        return switch (character) {
            case '\\' -> "\\e";
            case '-' -> "\\-";
            case '\'' -> "\\(aq";
            default -> character < 128 ? Character.toString(character) : "\\[u%04X]".formatted(character);
        };
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
