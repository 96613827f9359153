package io.gossamer.cli.convert;

import io.gossamer.cli.command.Verb;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.config.ConfigException;
import io.gossamer.config.value.RawValue;
import io.gossamer.text.CredentialMasker;
import io.gossamer.text.Escape;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code config import}. */
@Command(
        name = "import",
        description = {
            "Convert prometheus.yml, alertmanager.yml, rule files of Prometheus or Loki, and PrometheusRule objects.",
            "Prints a file for `config apply`, with its credentials, and lists what it left out on standard error. It changes nothing.",
            "Example: gossamer config import prometheus.yml alertmanager.yml > mesh.yaml"
        })
public final class ImportConfigCommand extends Verb {
    @Parameters(paramLabel = "FILE", arity = "1..*", description = "A YAML or JSON file, or - for standard input.")
    List<Path> files = new ArrayList<>();

    @Option(names = "--strict", description = "Exit with 1 if anything was left out.")
    boolean strict;

    private final Set<Path> read = new HashSet<>();

    @Override
    protected ExitCode run() throws ConfigException {
        Conversion out = new Conversion();
        try {
            for (Path file : files) {
                addFile(file.toString().equals("-") ? Path.of("/dev/stdin") : file, out);
            }
        } catch (IOException unusable) {
            throw new CommandException(ExitCode.USAGE, String.valueOf(unusable.getMessage()), unusable);
        }
        String yaml = out.yaml();
        if (Pattern.compile("(?m)^[ -]*(\\w+_file|files):").matcher(yaml).find()) {
            out.notes.add("The files that the settings name must lie under config.files_dir on each host.");
        }
        if (out.removesReceivers()) {
            out.notes.add(
                    "No receiver has a destination. Applying this removes the mesh's receivers, so alerts will reach nobody.");
        }
        out.problem(out.result().without(List.of("receivers")))
                .ifPresent(why -> out.notes.add("The parts do not load together: " + why));
        out.omissions.stream()
                .distinct()
                // Otherwise the word after `password:` is masked.
                .map(line -> line.replace(": expected ", " must be "))
                .forEach(line -> terminal().err().println("Left out: " + Escape.line(CredentialMasker.mask(line))));
        out.notes.forEach(line -> terminal().err().println("Note: " + Escape.line(line)));
        if (yaml.isEmpty()) {
            throw new CommandException(ExitCode.USAGE, "nothing could be converted");
        }
        terminal().out().print(yaml);
        return out.losesAlerts || (strict && !out.omissions.isEmpty()) ? ExitCode.NO : ExitCode.OK;
    }

    private void addFile(Path file, Conversion out) throws IOException {
        if (read.add(file.toAbsolutePath().normalize())) {
            for (RawValue document : ForeignYaml.read(file)) {
                addDocument(new Fields(document), file, out);
            }
        }
    }

    private void addDocument(Fields document, Path file, Conversion out) throws IOException {
        if (document.get("kind").endsWith("List")) {
            for (RawValue item : document.takeItems("items")) {
                addDocument(new Fields(item), file, out);
            }
        } else if (document.get("kind").equals("PrometheusRule")) {
            new RuleConverter(out, RuleConverter.Language.PROMQL).add(document.takeFields("spec"));
        } else if (document.get("apiVersion").startsWith("loki.grafana.com/")
                && document.get("kind").endsWith("Rule")) {
            new RuleConverter(out, RuleConverter.Language.LOGQL).add(document.takeFields("spec"));
        } else if (document.has("groups")) {
            new RuleConverter(out, RuleConverter.Language.UNKNOWN).add(document);
        } else if (document.has("route") || document.has("receivers")) {
            new AlertmanagerConverter(out).add(document);
        } else if (Stream.of("global", "scrape_configs", "scrape_config_files", "rule_files", "remote_write")
                .anyMatch(document::has)) {
            List<RawValue> patterns = new ArrayList<>(document.takeItems("rule_files"));
            patterns.addAll(document.takeItems("scrape_config_files"));
            new PrometheusConverter(out).add(document);
            patterns.forEach(pattern -> include(pattern, file, out));
        } else {
            out.omit(
                    document.place,
                    document.has("kind") ? document.get("kind") : "a document",
                    "it is no configuration of Prometheus or Alertmanager, and has no rules");
        }
    }

    private void include(RawValue pattern, Path from, Conversion out) {
        List<Path> matches = new ArrayList<>();
        try {
            Path path = from.resolveSibling(Fields.text(pattern));
            try (DirectoryStream<Path> found =
                    Files.newDirectoryStream(path.resolveSibling(""), String.valueOf(path.getFileName()))) {
                found.forEach(matches::add);
            }
        } catch (IOException | IllegalArgumentException unlistable) {
            matches.clear();
        }
        if (matches.isEmpty()) {
            out.omit(pattern.place(), Fields.text(pattern), "no such file is here; name it on the command line");
        }
        for (Path match : new TreeSet<>(matches)) {
            try {
                addFile(match, out);
            } catch (IOException unusable) {
                out.omit(pattern.place(), "an included file", String.valueOf(unusable.getMessage()));
            }
        }
    }
}
