package io.gossamer.checks;

import java.util.List;
import java.util.Map;

/**
 * The dependency rules that {@link ArchitectureTest} enforces, stated per top-level package under {@code io.gossamer}.
 *
 * <p>A package may use its own layer and the layers below it, as long as no cycle results. A package that is not listed is a
 * feature, and a library that is not listed may be used anywhere except in pure code, so adding either needs no change here.
 */
final class Layers {
    static final String ROOT = "io.gossamer";

    /** From the bottom up. */
    enum Layer {
        LIBRARY("model time proto wire coordinate linkstate swim flight storage"),
        CORE(
                "text net logging config environment host identity tls module events metrics api http scheduler server replication"
                        + " gossip membership consensus control relay measure probe passive"),
        FEATURE(""),
        DAEMON("daemon"),
        CLI("cli"),
        TOOLING("cluster replay swarm sim lab bench");

        private final String packages;

        Layer(String packages) {
            this.packages = packages;
        }
    }

    /** Subpackages that count as part of another top-level package. */
    private static final Map<String, String> ADOPTED = Map.of("probe.targets", "targets", "probe.peers", "targets");

    /** Packages that use no clock, ambient randomness, thread, socket or file. Includes their subpackages. */
    static final List<String> PURE =
            names("model wire coordinate linkstate swim flight measure control aggregate detect alert"
                    + " probe.path probe.trial probe.mtu probe.classes probe.pace probe.live probe.packet"
                    + " lab.fabric lab.script lab.verdict");

    /** Libraries that do I/O, which pure code may not use. */
    static final List<String> IMPURE_LIBRARIES = names("io.netty io.grpc io.micrometer org.slf4j com.sun.jna");

    /** Libraries that are hidden behind an adapter, with the only packages that may use them. */
    static final Map<String, List<String>> CONFINED_LIBRARIES = Map.of(
            "org.apache.ratis", names("consensus"),
            "org.rocksdb", names("storage"),
            "picocli", names("cli"),
            "ch.qos.logback", names("logging daemon cli"));

    private Layers() {}

    /** The top-level package that a package under {@link #ROOT} belongs to. */
    static String topLevel(String packageName) {
        for (Map.Entry<String, String> adopted : ADOPTED.entrySet()) {
            if (isWithin(packageName, ROOT + "." + adopted.getKey())) {
                return adopted.getValue();
            }
        }
        return packageName.substring(ROOT.length() + 1).split("\\.")[0];
    }

    static Layer layerOf(String topLevel) {
        for (Layer layer : Layer.values()) {
            if (names(layer.packages).contains(topLevel)) {
                return layer;
            }
        }
        return Layer.FEATURE;
    }

    static boolean isPure(String packageName) {
        return PURE.stream().anyMatch(pure -> isWithin(packageName, ROOT + "." + pure));
    }

    static boolean isWithin(String packageName, String parent) {
        return packageName.equals(parent) || packageName.startsWith(parent + ".");
    }

    private static List<String> names(String spaceSeparated) {
        return List.of(spaceSeparated.split(" "));
    }
}
