package io.gossamer.bench.traces;

import io.gossamer.cluster.Children;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/** An unmodified Zipkin server with in-memory storage, on loopback. */
public final class ZipkinProcess implements AutoCloseable {
    private final Process process;
    private final int port;

    public ZipkinProcess(int port, String... jvmOptions) throws IOException {
        if (!Files.exists(TracingTools.ZIPKIN)) {
            throw new IOException(TracingTools.ZIPKIN + " is missing; run cluster-tests/tracing-tools");
        }
        this.port = port;
        List<String> command = new ArrayList<>(List.of(TracingTools.JAVA));
        command.addAll(List.of(jvmOptions));
        command.addAll(List.of(
                "-jar",
                TracingTools.ZIPKIN.toString(),
                "--server.port=" + port,
                "--armeria.ports[0].port=" + port,
                "--armeria.ports[0].ip=127.0.0.1",
                "--armeria.ports[0].protocols[0]=http"));
        process = Children.ofOurs(new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start());
    }

    /** Waits until it answers. */
    public TraceServer server() {
        return new TraceServer(process.pid(), port).await("/health");
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
