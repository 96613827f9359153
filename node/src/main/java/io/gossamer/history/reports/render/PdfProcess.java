package io.gossamer.history.reports.render;

import io.gossamer.proto.NetworkReport;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Renders a PDF in a short-lived JVM, so that fonts and layout never use the daemon's heap and a failure cannot end the daemon. */
public final class PdfProcess {
    private static final int TIMEOUT_SECONDS = 120;
    private static final int BYTES_MAX = 8 << 20;

    private PdfProcess() {}

    /** Blocks; one process runs at a time. */
    public static synchronized byte[] render(NetworkReport report, List<Path> fonts) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-XX:+DisplayVMOutputToStderr",
                "-Xlog:disable",
                "-Djava.awt.headless=true",
                "-cp",
                System.getProperty("java.class.path"),
                PdfProcess.class.getPackageName() + ".PdfReport"));
        fonts.forEach(font -> command.add(font.toString()));
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        // The renderer needs neither the daemon's secrets nor its JVM agents, only the encoding of file names.
        builder.environment().keySet().retainAll(Set.of("LANG", "LC_ALL", "LC_CTYPE", "LD_LIBRARY_PATH"));
        Process process = builder.start();
        CompletableFuture.delayedExecutor(TIMEOUT_SECONDS, TimeUnit.SECONDS).execute(process::destroyForcibly);
        try {
            try (OutputStream in = process.getOutputStream()) {
                report.writeTo(in);
            }
            byte[] pdf = process.getInputStream().readNBytes(BYTES_MAX);
            if (pdf.length == BYTES_MAX) {
                throw new IOException("the PDF exceeds 8 MiB; use smaller fonts in reports.fonts");
            }
            if (process.waitFor() != 0) {
                throw new IOException("the PDF renderer exited with status " + process.exitValue()
                        + "; see the daemon's log, or use HTML");
            }
            return pdf;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("PDF rendering was interrupted", e);
        } finally {
            process.destroyForcibly();
        }
    }
}
