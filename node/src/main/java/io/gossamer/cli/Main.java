package io.gossamer.cli;

import io.gossamer.cli.client.ClientDefaults;
import io.gossamer.cli.client.ClientLoop;
import io.gossamer.cli.command.ConnectionOptions;
import io.gossamer.cli.command.DurationConverter;
import io.gossamer.cli.command.NeedsAllVerbs;
import io.gossamer.cli.command.Terminal;
import io.gossamer.cli.command.Verb;
import io.gossamer.cli.exit.ExitCode;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;

/** Entry point of the command line: finds the verb, runs it, turns failures into one line and an exit code. */
@Command(
        name = "gossamer",
        synopsisSubcommandLabel = "COMMAND",
        description = {"A peer-to-peer monitoring mesh that names the cause of an outage.", ""},
        footer = {
            "",
            "Run `gossamer COMMAND --help` for options and an example. Queries take",
            "--since, --until, -n (--limit) and -o (--output) wherever they apply.",
            "",
            "Exit codes:"
        })
public final class Main extends Verb {
    /** These run daemons in this process. */
    private static final Set<String> DAEMONS = Set.of("agent", "train-agent");

    private Main() {}

    public static void main(String[] args) {
        if (args.length > 0 && !DAEMONS.contains(args[0])) {
            ClientDefaults.apply();
        }
        // Picocli looks for Groovy, and a class that is nowhere makes the JVM open every jar; and it prepares to read
        // types that
        // no option of ours has.
        System.setProperty("picocli.disable.closures", "true");
        System.setProperty("picocli.converters.excludes", "java.time.*,java.sql.*");
        Terminal terminal = Terminal.ofProcess();
        int code = run(terminal, args);
        if (terminal.isOutputLost()) {
            terminal.err().println("gossamer: cannot write to standard output");
            code = ExitCode.FAILED.code();
        }
        terminal.err().flush();
        ClientLoop.stop();
        System.exit(code);
    }

    /** The whole of the program but for the end of the process. */
    public static int run(Terminal terminal, String... args) {
        String first = args.length == 0 ? "" : args[0];
        if (first.equals("--version") || first.equals("-V")) {
            return run(terminal, "version");
        }
        if (first.equals("help")) {
            return run(terminal, helpFor(args));
        }
        String[] words = CommandNoun.named(first)
                .map(noun -> withSubcommandSecond(noun, args))
                .orElse(args);
        return commandLine(terminal, first, words.length > 1 ? words[1] : "").execute(literalValues(words));
    }

    /** Picocli replaces {@code @FILE} with the arguments in that file. An option's value, as in {@code -m @oncall}, stays text, as does the command of {@code run}. */
    private static String[] literalValues(String[] args) {
        String[] literal = args.clone();
        int command = args.length > 0 && args[0].equals("run") ? List.of(args).indexOf("--") : -1;
        for (int i = 1; i < args.length; i++) {
            if (args[i].matches("(?s)@.+") && (args[i - 1].matches("-[^=]+") || (command > 0 && i > command))) {
                literal[i] = "@" + args[i];
            }
        }
        return literal;
    }

    /** {@code help VERB …} is {@code VERB … --help}. */
    private static String[] helpFor(String[] args) {
        String[] words = Arrays.copyOfRange(args, 1, args.length + 1);
        words[args.length - 1] = "--help";
        return words;
    }

    /** {@code nodes -o json} is {@code nodes ls -o json}, and {@code nodes --at HOST drain} is {@code nodes drain --at HOST}. */
    private static String[] withSubcommandSecond(CommandNoun noun, String[] args) {
        if (args.length > 1 && (!args[1].startsWith("-") || args[1].matches("-h|--help"))) {
            return args;
        }
        List<String> words = new ArrayList<>(List.of(args));
        for (int i = 2; i < args.length; i++) {
            boolean isValue = args[i - 1].matches("-[^=]+");
            if (!isValue && noun.commands().containsKey(args[i])) {
                words.add(1, words.remove(i));
                return words.toArray(String[]::new);
            }
        }
        if (noun.commands().containsKey(CommandNoun.DEFAULT)) {
            words.add(1, CommandNoun.DEFAULT);
        }
        return words.toArray(String[]::new);
    }

    /** All verbs, for completion. */
    public static CommandLine whole(Terminal terminal) {
        return commandLine(terminal, "", "");
    }

    /** Only the verb that is asked for is loaded; help, completion and a misspelt verb need them all. */
    private static CommandLine commandLine(Terminal terminal, String first, String second) {
        CommandLine root = command(new Main(), terminal);
        CommandIndex index = new CommandIndex();
        Optional<CommandNoun> noun = CommandNoun.named(first);
        Optional<Verb> asked = noun.isPresent() ? Optional.empty() : index.find(first);
        if (noun.isPresent()) {
            addNoun(root, noun.get(), second, index, terminal);
        } else if (asked.isPresent()) {
            root.addSubcommand(command(asked.get(), terminal));
        } else {
            index.all().forEach(verb -> root.addSubcommand(command(verb, terminal)));
            Arrays.stream(CommandNoun.values()).forEach(each -> addNoun(root, each, "", index, terminal));
        }
        GroupedCommandList.install(root);
        root.setExecutionStrategy(new GroupOptions());
        return root;
    }

    private static void addNoun(
            CommandLine root, CommandNoun noun, String asked, CommandIndex index, Terminal terminal) {
        CommandLine group = command(new NounGroup(), terminal);
        Map<String, String> commands = noun.commands();
        String example = "Example: gossamer " + noun.word() + " "
                + commands.keySet().iterator().next();
        group.getCommandSpec().name(noun.word()).usageMessage().description(noun.description(), "", example, "");
        commands.forEach((name, topLevelName) -> {
            if (name.equals(asked) || !commands.containsKey(asked)) {
                CommandLine command = command(index.require(topLevelName), terminal);
                group.addSubcommand(name, command.setCommandName(name));
            }
        });
        root.addSubcommand(group);
    }

    private static CommandLine command(Verb verb, Terminal terminal) {
        verb.on(terminal);
        if (verb instanceof NeedsAllVerbs needy) {
            needy.allVerbs(() -> whole(terminal));
        }
        CommandLine line = new CommandLine(verb);
        line.getSubcommands().values().forEach(sub -> {
            if (sub.getCommand() instanceof Verb subVerb) {
                subVerb.on(terminal);
            }
        });
        line.registerConverter(java.time.Duration.class, new DurationConverter());
        line.setOut(new PrintWriter(terminal.out(), true, StandardCharsets.UTF_8));
        line.setErr(new PrintWriter(terminal.err(), true, StandardCharsets.UTF_8));
        line.setColorScheme(CommandLine.Help.defaultColorScheme(terminal.wantsColour() ? Ansi.ON : Ansi.OFF));
        line.setUsageHelpAutoWidth(false);
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.getCommandSpec().exitCodeOnInvalidInput(ExitCode.USAGE.code());
        line.getCommandSpec()
                .usageMessage()
                .footer(footer(line.getCommandSpec().usageMessage().footer()));
        line.setParameterExceptionHandler(new WrongUsage(terminal));
        line.setExecutionExceptionHandler(new Failed(terminal));
        return line;
    }

    private static String[] footer(String[] own) {
        List<String> lines = new ArrayList<>(List.of(own));
        if (own.length > 0) {
            for (ExitCode each : ExitCode.values()) {
                lines.add("  " + each.code() + "  " + each.meaning());
            }
            lines.add("");
            lines.add("$" + ConnectionOptions.AT_VARIABLE + " sets the daemon address; $NO_COLOR disables colour.");
        }
        return lines.toArray(String[]::new);
    }

    /** Without a verb: the help, and exit code 2. */
    @Override
    protected ExitCode run() {
        whole(terminal()).usage(terminal().out());
        return ExitCode.USAGE;
    }
}
