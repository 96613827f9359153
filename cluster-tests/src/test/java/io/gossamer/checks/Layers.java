package io.gossamer.checks;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The dependency rules that {@link ArchitectureTest} enforces. Package names are relative to {@code io.gossamer}. */
final class Layers {
    static final String ROOT = "io.gossamer";

    /** The top-level packages of the Maven modules {@code protocol} and {@code storage}. */
    static final List<String> LIBRARIES = names("model time proto wire coordinate linkstate swim flight storage");

    /** What each top-level package of {@code node} may use, besides the libraries. */
    static final Map<String, List<String>> MAY_USE = table("""
            text:
            config: text
            core: text config
            control: text config core
            aggregate: control
            detect: text control aggregate
            network: text config core control aggregate detect
            notify: text config core control detect
            alerting: text config core control aggregate detect network notify
            mirror: text config core control
            history: text config core control network notify alerting mirror
            topology: text
            promql: text config core
            telemetry: text config core notify mirror
            traceql: text core telemetry
            inventory: text config core detect alerting mirror topology
            services: text config core control aggregate detect network alerting topology telemetry
            host: text config core control aggregate detect network alerting mirror history topology promql inventory
            metrics: text config core control aggregate detect network notify alerting mirror history promql telemetry inventory
            tracing: text config core network notify mirror history topology telemetry traceql inventory services
            logs: text config core control mirror history topology promql telemetry traceql inventory services
            workloads: text config core control aggregate detect alerting mirror history topology telemetry inventory
            calls: text config core control mirror topology promql inventory
            diagnosis: text config core control aggregate detect notify alerting mirror history topology promql telemetry inventory services
            daemon: text config core control aggregate network notify alerting mirror history promql telemetry traceql inventory services \
                host metrics tracing logs workloads calls diagnosis
            cli: text config core control network notify alerting history promql telemetry topology inventory logs workloads calls daemon
            """);

    static final List<String> NODE = List.copyOf(MAY_USE.keySet());

    /** Only {@link #WIRING} may use these. What two of them share lies below them. */
    static final List<String> COLLECTORS = names("tracing logs metrics host workloads calls");

    static final List<String> WIRING = names("daemon cli");

    /** It holds only the plug-in interface {@code SpanProcessor}, which cannot move to the package that it belongs to. */
    private static final String SPAN_PLUGINS = ROOT + ".tracing.clean";

    /** The top-level packages of {@code cluster-tests}, which may use everything. */
    static final List<String> TOOLING = names("cluster replay swarm sim lab bench");

    /** Packages that use no clock, ambient randomness, thread, socket or file. Includes their subpackages. */
    static final List<String> PURE = names(
            "model wire coordinate linkstate swim flight aggregate detect network.measure"
                    + " alerting.state alerting.match alerting.mute alerting.paging alerting.route alerting.rule alerting.threshold"
                    + " network.probe.path network.probe.trial network.probe.mtu network.probe.classes"
                    + " network.probe.pace network.probe.live network.probe.packet"
                    + " logs.format topology diagnosis.spans diagnosis.cause diagnosis.track diagnosis.incident diagnosis.checks diagnosis.locate diagnosis.render lab.fabric lab.script lab.verdict");

    /** The model, and the grouping and ranking of causes. */
    static final List<String> CAUSE_LOGIC = names("topology diagnosis.cause diagnosis.track diagnosis.incident");

    /** The packages of spans, logs and sockets, which {@link #CAUSE_LOGIC} may not use. */
    static final List<String> SOURCE_DATA =
            names("storage logs host.programs tracing telemetry services.requests core.os"
                    + " diagnosis.spans diagnosis.sample diagnosis.source");

    /** Pure packages whose subpackages are not pure. */
    static final List<String> PURE_ALONE = names("control");

    /** Libraries that do I/O, which pure code may not use. */
    static final List<String> IMPURE_LIBRARIES = names("io.netty io.grpc io.micrometer org.slf4j com.sun.jna");

    /** Libraries that are hidden behind an adapter, with the only packages that may use them. */
    static final Map<String, List<String>> CONFINED_LIBRARIES = table("""
            org.apache.ratis: control.raft
            org.rocksdb: storage
            com.nimbusds: control.security.oidc
            io.fabric8: workloads.kubernetes.api
            io.vertx: host.databases
            picocli: cli
            io.modelcontextprotocol: cli.mcp
            reactor: cli.mcp
            tools.jackson.databind: cli.mcp
            com.ibm.icu: text
            ch.qos.logback: core.logging daemon cli
            """);

    private Layers() {}

    /** The first {@code depth} parts of a package's name below {@link #ROOT}. */
    static String prefix(String packageName, int depth) {
        String home = packageName.equals(SPAN_PLUGINS) ? ROOT + ".telemetry.clean" : packageName;
        List<String> parts = List.of(home.substring(ROOT.length() + 1).split("\\."));
        return String.join(".", parts.subList(0, Math.min(depth, parts.size())));
    }

    /** Both are top-level packages. */
    static boolean mayUse(String user, String used) {
        return user.equals(used)
                || TOOLING.contains(user)
                || LIBRARIES.contains(used)
                || MAY_USE.getOrDefault(user, List.of()).contains(used);
    }

    static boolean isPure(String packageName) {
        return PURE_ALONE.contains(packageName.substring(ROOT.length() + 1)) || isWithinAny(packageName, PURE);
    }

    static boolean isWithinAny(String packageName, List<String> parents) {
        return parents.stream().anyMatch(parent -> isWithin(packageName, ROOT + "." + parent));
    }

    static boolean isWithin(String packageName, String parent) {
        return packageName.equals(parent) || packageName.startsWith(parent + ".");
    }

    private static Map<String, List<String>> table(String rows) {
        return rows.lines()
                .map(row -> List.of(row.split("[: ]+")))
                .collect(Collectors.toMap(row -> row.get(0), row -> row.subList(1, row.size())));
    }

    private static List<String> names(String spaceSeparated) {
        return List.of(spaceSeparated.split(" "));
    }
}
