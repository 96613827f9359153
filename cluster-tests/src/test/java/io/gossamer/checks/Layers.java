package io.gossamer.checks;

import java.util.List;
import java.util.Map;

/** The dependency rules that {@link ArchitectureTest} enforces. Package names are relative to {@code io.gossamer}. */
final class Layers {
    static final String ROOT = "io.gossamer";

    /** The top-level packages of the Maven modules {@code protocol} and {@code storage}. */
    static final List<String> LIBRARIES = names("model time proto wire coordinate linkstate swim flight storage");

    /** The top-level packages of {@code node}, from the bottom up. Each may use the libraries and those before it. */
    static final List<String> NODE = names(
            "text config core control aggregate detect network notify alerting mirror history topology host metrics tracing logs kubernetes diagnosis daemon cli");

    /** The top-level packages of {@code cluster-tests}, which may use everything. */
    static final List<String> TOOLING = names("cluster replay swarm sim lab bench");

    /** Packages that use no clock, ambient randomness, thread, socket or file. Includes their subpackages. */
    static final List<String> PURE = names(
            "model wire coordinate linkstate swim flight aggregate detect network.measure"
                    + " alerting.state alerting.match alerting.mute alerting.route alerting.rule alerting.threshold"
                    + " network.probe.path network.probe.trial network.probe.mtu network.probe.classes"
                    + " network.probe.pace network.probe.live network.probe.packet"
                    + " logs.format topology diagnosis.spans diagnosis.explain diagnosis.group lab.fabric lab.script lab.verdict");

    /** The model, and the grouping and ranking of causes. */
    static final List<String> CAUSE_LOGIC = names("topology diagnosis.explain diagnosis.group");

    /** The packages of spans, logs and sockets, which {@link #CAUSE_LOGIC} may not use. */
    static final List<String> SOURCE_DATA =
            names("storage logs host.programs tracing.query tracing.tree tracing.requests"
                    + " diagnosis.spans diagnosis.sample diagnosis.source");

    /** Pure packages whose subpackages are not pure. */
    static final List<String> PURE_ALONE = names("control");

    /** Libraries that do I/O, which pure code may not use. */
    static final List<String> IMPURE_LIBRARIES = names("io.netty io.grpc io.micrometer org.slf4j com.sun.jna");

    /** Libraries that are hidden behind an adapter, with the only packages that may use them. */
    static final Map<String, List<String>> CONFINED_LIBRARIES = Map.of(
            "org.apache.ratis",
            names("control.raft"),
            "org.rocksdb",
            names("storage"),
            "com.nimbusds",
            names("control.security.oidc"),
            "io.fabric8",
            names("kubernetes.api"),
            "picocli",
            names("cli"),
            "io.modelcontextprotocol",
            names("cli.mcp"),
            "reactor",
            names("cli.mcp"),
            "com.fasterxml.jackson.databind",
            names("cli.mcp"),
            "com.ibm.icu",
            names("text"),
            "ch.qos.logback",
            names("core.logging daemon cli"));

    private Layers() {}

    /** The first {@code depth} parts of a package's name below {@link #ROOT}. */
    static String prefix(String packageName, int depth) {
        List<String> parts = List.of(packageName.substring(ROOT.length() + 1).split("\\."));
        return String.join(".", parts.subList(0, Math.min(depth, parts.size())));
    }

    /** A package may use those of the same or a lower rank. */
    static int rank(String packageName) {
        String topLevel = prefix(packageName, 1);
        return TOOLING.contains(topLevel) ? NODE.size() : NODE.indexOf(topLevel);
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

    private static List<String> names(String spaceSeparated) {
        return List.of(spaceSeparated.split(" "));
    }
}
