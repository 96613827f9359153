package io.gossamer.cli.traces;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ConnectionOptions;
import io.gossamer.cli.command.RangeOptions;
import io.gossamer.cli.command.Verb;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.proto.GetTraceReply;
import io.gossamer.proto.GetTraceRequest;
import io.gossamer.proto.QueryCoverage;
import io.gossamer.proto.SearchTracesReply;
import io.gossamer.proto.SearchTracesRequest;
import io.gossamer.proto.TraceQueryGrpc;
import io.gossamer.proto.TraceSummary;
import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.telemetry.codec.OtlpJson;
import io.gossamer.telemetry.codec.ZipkinMapper;
import io.gossamer.text.Escape;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.zip.GZIPOutputStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import zipkin2.codec.SpanBytesEncoder;

/** {@code traces export}: writes whole traces, gathered from all nodes, as one JSON document. It holds one trace in memory at a time. */
@Command(
        name = "export",
        description = {
            "Export whole traces as OTLP JSON or Zipkin v2 JSON.",
            "Without ids, exports every matching trace in the time range. Exits with 1 if the result is empty or incomplete.",
            "Covers the last hour by default.",
            "Example: gossamer traces export --service checkout --since all --file incident.json"
        })
public final class ExportCommand extends Verb {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    enum Format {
        OTLP,
        ZIPKIN
    }

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    RangeOptions range = new RangeOptions();

    @Parameters(paramLabel = "ID", description = "Trace ids.")
    List<String> ids = new ArrayList<>();

    @Option(names = "--service", paramLabel = "NAME", description = "Traces that involve this service.")
    String service = "";

    @Option(names = "--errors", description = "Traces with a failed span.")
    boolean errors;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "otlp (default), which keeps every field, or zipkin.")
    Format format = Format.OTLP;

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "Write here instead of to standard output; gzipped if the name ends in .gz.")
    String file = "-";

    private final Set<String> warnings = new LinkedHashSet<>();
    private long traces;
    private long spans;
    private String separator = "\n";

    @Override
    protected ExitCode run() {
        if (!ids.isEmpty() && (errors || !service.isEmpty() || range.hasSince() || range.hasUntil())) {
            throw new CommandException(ExitCode.USAGE, "Give either trace ids or search options, not both");
        }
        try (MeshClient mesh = connection.connect(terminal())) {
            if (file.equals("-")) {
                write(mesh, terminal().out());
            } else {
                writeFile(mesh, Path.of(file));
            }
        } catch (IOException e) {
            throw new CommandException(ExitCode.FAILED, "Cannot write the export: " + e.getMessage(), e);
        }
        if (traces == 0 && ids.isEmpty()) {
            warnings.add("no matching traces in this time range" + (range.hasSince() ? "" : "; try --since all"));
        }
        warnings.forEach(warning -> terminal().err().println("gossamer: " + Escape.line(warning)));
        terminal()
                .err()
                .println("Exported " + Uploader.plural(spans, "span") + " in " + Uploader.plural(traces, "trace"));
        return warnings.isEmpty() ? ExitCode.OK : ExitCode.NO;
    }

    /** A failed or empty export leaves an existing file as it was. Devices, pipes and links are written directly. */
    private void writeFile(MeshClient mesh, Path target) throws IOException {
        boolean direct = Files.isSymbolicLink(target) || Files.exists(target) && !Files.isRegularFile(target);
        Path written =
                direct ? target : Path.of(file + "." + ProcessHandle.current().pid() + ".tmp");
        try {
            try (OutputStream plain = new BufferedOutputStream(new FileOutputStream(written.toFile()));
                    OutputStream out = file.endsWith(".gz") ? new GZIPOutputStream(plain) : plain) {
                write(mesh, out);
            }
            if (!direct && traces > 0) {
                Files.move(written, target, StandardCopyOption.ATOMIC_MOVE);
            }
        } finally {
            if (!direct) {
                Files.deleteIfExists(written);
            }
        }
    }

    private void write(MeshClient mesh, OutputStream target) throws IOException {
        // Buffered, so that an early failure prints no fragment.
        OutputStream out = new BufferedOutputStream(target);
        out.write((format == Format.OTLP ? "{\"resourceSpans\":[" : "[").getBytes(UTF_8));
        for (String id : new LinkedHashSet<>(ids)) {
            writeTrace(mesh, id, out);
        }
        if (ids.isEmpty()) {
            writeMatching(mesh, out);
        }
        out.write((format == Format.OTLP ? "\n]}\n" : "\n]\n").getBytes(UTF_8));
        out.flush();
    }

    private void writeMatching(MeshClient mesh, OutputStream out) throws IOException {
        SearchTracesRequest.Builder search = SearchTracesRequest.newBuilder()
                .setService(service)
                .setErrors(errors)
                .setLimit(1_000);
        range.applyToTelemetry(terminal(), search::setStart, search::setEnd);
        do {
            SearchTracesReply page = mesh.call(TraceQueryGrpc.getSearchTracesMethod(), search.build(), TIMEOUT);
            noteMissing(page.getCoverage());
            for (TraceSummary trace : page.getTracesList()) {
                writeTrace(mesh, trace.getTraceId(), out);
            }
            search.setPageToken(page.getNextPageToken());
        } while (!search.getPageToken().isEmpty() && !terminal().out().checkError());
    }

    private void writeTrace(MeshClient mesh, String id, OutputStream out) throws IOException {
        GetTraceReply reply;
        try {
            reply = mesh.call(
                    TraceQueryGrpc.getGetTraceMethod(),
                    GetTraceRequest.newBuilder()
                            .setTraceId(id)
                            .setOtlp(true)
                            .setRawTimes(true)
                            .build(),
                    TIMEOUT);
        } catch (CommandException e) {
            if (e.code() != ExitCode.NO) {
                throw e;
            }
            warnings.add(String.valueOf(e.getMessage()));
            return;
        }
        noteMissing(reply.getCoverage());
        warnings.addAll(reply.getCoverage().getWarningsList());
        traces++;
        for (ByteString bytes : reply.getResourceSpansList()) {
            ResourceSpans resource = ResourceSpans.parseFrom(bytes);
            List<SpanRecord> records = Otlp.spans(List.of(resource));
            spans += records.size();
            for (byte[] element : format == Format.OTLP
                    ? List.of(OtlpJson.write(resource))
                    : records.stream()
                            .map(ZipkinMapper::toZipkin)
                            .map(SpanBytesEncoder.JSON_V2::encode)
                            .toList()) {
                out.write(separator.getBytes(UTF_8));
                out.write(element);
                separator = ",\n";
            }
        }
    }

    private void noteMissing(QueryCoverage coverage) {
        coverage.getMissingList()
                .forEach(missing -> warnings.add(
                        "partial result: " + missing.getNode() + " did not answer (" + missing.getReason() + ")"));
    }
}
