package io.gossamer.cli.analysis;

import io.gossamer.alerting.analysis.file.FileAnalyzer;
import io.gossamer.alerting.analysis.file.RttFile;
import io.gossamer.alerting.analysis.series.ChangeDetector;
import io.gossamer.cli.command.OutputOptions;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.command.Verb;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Csv;
import io.gossamer.cli.output.Json;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Style;
import io.gossamer.cli.output.Table;
import io.gossamer.cli.output.Units;
import io.gossamer.cli.output.Yaml;
import io.gossamer.proto.FileAnalysis;
import io.gossamer.proto.ForecastPoint;
import io.gossamer.proto.LevelChange;
import io.gossamer.proto.RttForecast;
import io.gossamer.text.Escape;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code analyze}: the daemon's detectors on a file. */
@TopLevel(TopLevel.Group.NETWORK)
@Command(
        name = "analyze",
        description = {
            "Find changes in a CSV file of time and RTT; needs no daemon.",
            "",
            "Examples:",
            "  gossamer analyze ping.csv",
            "  gossamer analyze export.csv --rtt-column avg --unit us -o json",
            ""
        })
public final class AnalyzeCommand extends Verb {
    private enum Unit {
        s,
        ms,
        us,
        ns
    }

    private enum DateOrder {
        dmy,
        mdy
    }

    @Parameters(paramLabel = "FILE", description = "The file, or - for standard input.")
    String file = "";

    @Option(
            names = "--time-column",
            paramLabel = "COLUMN",
            description = "Its name, or its number from 1 (default: detected).")
    String timeColumn = "";

    @Option(
            names = "--rtt-column",
            paramLabel = "COLUMN",
            description = "Its name, or its number from 1 (default: detected).")
    String rttColumn = "";

    @Option(
            names = "--unit",
            paramLabel = "UNIT",
            description = "RTT unit: s, ms, us or ns (default: from the header, else ms).")
    @Nullable
    Unit unit;

    @Option(
            names = "--date-order",
            paramLabel = "ORDER",
            description = "dmy or mdy, for dates such as 01/02/2026 (default: detected).")
    @Nullable
    DateOrder dateOrder;

    @Option(names = "--all", description = "Also list jitter changes, ramps, new baselines and anomalies.")
    boolean all;

    @Mixin
    OutputOptions output = new OutputOptions();

    @Override
    protected ExitCode run() {
        RttFile series = read();
        series.notes().forEach(note -> terminal().err().println("gossamer: " + Escape.line(note)));
        FileAnalysis result = FileAnalyzer.analyze(series.points(), ChangeDetector.Tuning.RTT, true);
        List<LevelChange> listed = Stream.concat(
                        result.getChangesList().stream(),
                        result.getNoticesList().stream().filter(notice -> all))
                .sorted(Comparator.comparingInt(LevelChange::getIndex))
                .toList();
        terminal()
                .out()
                .print(
                        switch (output.format()) {
                            case json -> Json.print(result) + "\n";
                            case yaml -> Yaml.print(result);
                            case csv ->
                                Csv.of(LevelChange.getDescriptor(), listed).print();
                            case table -> table(result, listed);
                        });
        return ExitCode.OK;
    }

    private RttFile read() {
        try (InputStream in = file.equals("-") ? System.in : Files.newInputStream(Path.of(file))) {
            return RttFile.read(
                    in,
                    new RttFile.Options(
                            timeColumn, rttColumn, Objects.toString(unit, ""), Objects.toString(dateOrder, "")));
        } catch (IOException failure) {
            String reason = failure instanceof NoSuchFileException
                    ? "no such file"
                    : failure instanceof AccessDeniedException ? "permission denied" : failure.getMessage();
            throw new CommandException(ExitCode.USAGE, Escape.line(file + ": " + reason), failure);
        }
    }

    private String table(FileAnalysis result, List<LevelChange> listed) {
        Page page = new Page(
                output.style(terminal()),
                terminal().now().get(),
                terminal()::columns,
                terminal().interactive());
        if (!listed.isEmpty()) {
            Table table = new Table().right("ROW").left("ONSET", "CHANGE");
            listed.forEach(change -> table.row(
                    Cell.of(String.valueOf(change.getIndex())),
                    Cell.of(Units.instant(change.getOnset()).toString()),
                    Cell.of(change.getText())));
            page.table(table).blank();
        }
        page.line("Rows: %d (%d without a reply). Change points: %d. Other findings: %d%s."
                .formatted(
                        result.getRows(),
                        result.getRowsWithoutReply(),
                        result.getChangesCount(),
                        result.getNoticesCount(),
                        all || result.getNoticesCount() == 0 ? "" : " (--all lists them)"));
        if (!result.hasForecast()) {
            return page.line("Too few replies for a baseline.").text();
        }
        RttForecast forecast = result.getForecast();
        ForecastPoint last = forecast.getPoints(forecast.getPointsCount() - 1);
        page.line("Baseline: %s. Forecast for one hour after the last row: %s (%s to %s)."
                .formatted(
                        Units.delay(result.getBaselineSeconds()),
                        Units.delay(last.getRttSeconds()),
                        Units.delay(last.getLowSeconds()),
                        Units.delay(last.getHighSeconds())));
        if (forecast.getSecondsToThreshold() > 0) {
            page.line(
                    Style.Tone.WARN,
                    "RTT is rising and will reach %s in about %s."
                            .formatted(
                                    Units.delay(forecast.getThresholdSeconds()),
                                    Units.age(forecast.getSecondsToThreshold())));
        }
        return page.text();
    }
}
