package io.gossamer.cli.host;

import com.google.protobuf.ListValue;
import com.google.protobuf.NullValue;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.gossamer.alerting.config.InhibitRuleCheck;
import io.gossamer.cli.command.OutputOptions;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.command.Verb;
import io.gossamer.cli.convert.ImportConfigCommand;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.cli.output.Csv;
import io.gossamer.cli.output.Document;
import io.gossamer.cli.output.Json;
import io.gossamer.cli.output.OutputFormat;
import io.gossamer.config.ConfigException;
import io.gossamer.config.LoadedConfig;
import io.gossamer.text.Escape;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code config}: is the configuration right, and what is in force. */
@TopLevel(TopLevel.Group.SETUP)
@Command(
        name = "config",
        description = {"Apply the mesh-wide configuration, or check this host's own.", "Example: gossamer config check"
        },
        subcommands = {
            MeshConfigCommands.Apply.class,
            MeshConfigCommands.Show.class,
            MeshConfigCommands.History.class,
            MeshConfigCommands.Rollback.class,
            MeshConfigCommands.Unset.class,
            ImportConfigCommand.class,
            ConfigVerb.Check.class,
            ConfigVerb.Dump.class
        })
public final class ConfigVerb extends Verb {
    @Override
    protected ExitCode run() {
        throw new CommandException(
                ExitCode.USAGE,
                "config requires a subcommand such as `apply`, `show`, `check` or `dump`; see `gossamer config --help`");
    }

    /** {@code config check}: every problem, each with its place. */
    @Command(
            name = "check",
            description = {
                "Validate the configuration and list every problem with its line. Exit code 6: invalid.",
                "Example: gossamer config check /etc/gossamer/gossamer.yaml"
            })
    public static final class Check extends Verb {
        @Mixin
        SettingOptions settings;

        @Parameters(arity = "0..1", paramLabel = "FILE", description = "The same as --config FILE.")
        Path file;

        @Mixin
        OutputOptions output;

        @Override
        protected ExitCode run() {
            settings.from(file);
            Optional<Path> source = settings.source(terminal());
            try {
                LoadedConfig loaded = settings.load(terminal());
                List<String> warnings = new ArrayList<>(loaded.warnings());
                warnings.addAll(InhibitRuleCheck.warnings(loaded.config(), Set.of()));
                if (!print(source, List.of(), warnings)) {
                    warnings.forEach(warning -> terminal().out().println("WARNING: " + Escape.line(warning)));
                    String from = source.map(Path::toString).orElse("no file: defaults, environment and flags");
                    terminal().out().println("the configuration is valid (" + from + ")");
                }
                return ExitCode.OK;
            } catch (CommandException wrong) {
                if (wrong.getCause() instanceof ConfigException found && print(source, found.problems(), List.of())) {
                    return wrong.code();
                }
                throw wrong;
            }
        }

        private boolean print(Optional<Path> source, List<String> problems, List<String> warnings) {
            return new Document()
                    .put("right", problems.isEmpty())
                    .put("file", source.map(Path::toString).orElse(""))
                    .put("problems", problems)
                    .put("warnings", warnings)
                    .print(output.format(), terminal().out());
        }
    }

    /** {@code config dump}: the configuration in force, as YAML that can be loaded again, or as a list for programs. */
    @Command(
            name = "dump",
            description = {
                "Print the effective configuration and the source of each value.",
                "Example: gossamer config dump --set probe.period=2s"
            })
    public static final class Dump extends Verb {
        @Mixin
        SettingOptions settings;

        @Option(
                names = {"-o", "--output"},
                paramLabel = "FORMAT",
                defaultValue = "yaml",
                description = "yaml (loadable, except for masked secrets), json or csv (default: yaml).")
        OutputFormat format;

        @Override
        protected ExitCode run() {
            LoadedConfig loaded = settings.load(terminal());
            switch (format) {
                case json -> terminal().out().println(Json.printTree(tree(loaded)));
                case csv -> terminal().out().print(lines(loaded).print());
                default -> terminal().out().print(loaded.dump());
            }
            return ExitCode.OK;
        }

        private static Struct tree(LoadedConfig loaded) {
            ListValue.Builder settings = ListValue.newBuilder();
            for (LoadedConfig.Setting setting : loaded.settings()) {
                settings.addValues(Value.newBuilder()
                        .setStructValue(Struct.newBuilder()
                                .putFields("key", value(setting.key()))
                                .putFields("value", value(setting.value()))
                                .putFields("origin", value(setting.origin()))));
            }
            return Struct.newBuilder()
                    .putFields(
                            "settings",
                            Value.newBuilder().setListValue(settings).build())
                    .build();
        }

        private static Csv lines(LoadedConfig loaded) {
            return Csv.of(
                    List.of("key", "value", "origin"),
                    loaded.settings().stream()
                            .map(setting -> List.of(setting.key(), text(setting), setting.origin()))
                            .toList());
        }

        /** Lists and maps as in YAML. */
        private static String text(LoadedConfig.Setting setting) {
            return setting.value() instanceof String text ? text : setting.shown();
        }

        private static Value value(Object of) {
            Value.Builder value = Value.newBuilder();
            if (of instanceof Map<?, ?> map) {
                Struct.Builder fields = Struct.newBuilder();
                map.forEach((key, each) -> fields.putFields(String.valueOf(key), value(each)));
                value.setStructValue(fields);
            } else if (of instanceof List<?> list) {
                ListValue.Builder values = ListValue.newBuilder();
                list.forEach(each -> values.addValues(value(each)));
                value.setListValue(values);
            } else if (of instanceof Number number) {
                value.setNumberValue(number.doubleValue());
            } else if (of instanceof Boolean is) {
                value.setBoolValue(is);
            } else if (of == null) {
                value.setNullValue(NullValue.NULL_VALUE);
            } else {
                value.setStringValue(String.valueOf(of));
            }
            return value.build();
        }
    }
}
