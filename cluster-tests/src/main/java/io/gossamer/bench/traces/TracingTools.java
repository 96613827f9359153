package io.gossamer.bench.traces;

import java.nio.file.Path;

/** Where {@code cluster-tests/tracing-tools} puts the third-party programs. */
public final class TracingTools {
    private static final String CACHE =
            System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache");
    private static final Path DIRECTORY =
            Path.of(System.getenv().getOrDefault("CI_TOOLS", CACHE + "/gossamer-ci"), "tracing");

    public static final Path ZIPKIN = DIRECTORY.resolve("zipkin-server-3.6.1-exec.jar");
    public static final Path JAVA_AGENT = DIRECTORY.resolve("opentelemetry-javaagent-2.33.1.jar");
    public static final Path NODE_MODULES = DIRECTORY.resolve("node_modules");
    public static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    private TracingTools() {}
}
