package io.gossamer.cli.traces;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ConnectionOptions;
import io.gossamer.cli.command.Verb;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.telemetry.codec.TraceFileReader;
import io.gossamer.text.Escape;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code traces import}: sends files of spans, logs or metrics to a daemon. */
@Command(
        name = "import",
        description = {
            "Import OTLP, Zipkin v2 or Jaeger JSON files, plain or compressed with gzip or zstd.",
            "Timestamps are preserved, and retention counts from the import.",
            "Example: gossamer traces import incident.json"
        })
public final class ImportCommand extends Verb {
    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Parameters(arity = "1..*", paramLabel = "FILE", description = "Files to import; - reads standard input.")
    List<String> files = new ArrayList<>();

    @Override
    protected ExitCode run() {
        ExitCode code = ExitCode.OK;
        try (MeshClient mesh = connection.connect(terminal())) {
            for (String file : files) {
                if (!importFile(file, new Uploader(mesh))) {
                    code = ExitCode.NO;
                }
            }
        }
        return code;
    }

    private boolean importFile(String file, Uploader uploader) {
        List<String> problems = new ArrayList<>();
        try (InputStream in = file.equals("-") ? System.in : new FileInputStream(file)) {
            TraceFileReader.read(in, uploader);
        } catch (IOException e) {
            problems.add(TraceFileReader.describe(e).replace(file + " (", "cannot be read ("));
        }
        uploader.flush();
        problems.addAll(uploader.rejections());
        if (!uploader.summary().isEmpty()) {
            terminal().out().println(Escape.line(file) + ": imported " + uploader.summary());
        } else if (problems.isEmpty()) {
            problems.add("contains no spans, logs or metrics");
        }
        problems.forEach(problem -> terminal().err().println("gossamer: " + Escape.line(file + ": " + problem)));
        return problems.isEmpty();
    }
}
