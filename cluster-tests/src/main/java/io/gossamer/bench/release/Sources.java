package io.gossamer.bench.release;

import java.util.List;
import java.util.stream.Stream;

/**
 * The files on which a part's result depends: all of the checkout but those listed. A Java package of the product is listed without its
 * subpackages, so a new one counts until somebody lists it.
 *
 * @param unrelated git's glob patterns, in which {@code *} stays within a directory and {@code **} does not
 */
record Sources(List<String> unrelated) {
    /** All but the manual, the results, the tests, CI, the options of Maven's own JVM, and this list. */
    static final Sources PRODUCT = new Sources(List.of(
            "*.md",
            "docs/**",
            WorkTree.RESULTS + "**",
            "*/src/test/**",
            ".ci/run",
            ".ci/lint/**",
            ".mvn/jvm.config",
            "cluster-tests/src/main/java/io/gossamer/bench/release/Sources.java"));

    /** For a part that measures neither consensus, nor the web UI, nor the daemon's size. */
    static final Sources FEATURES = PRODUCT.without("node/src/main/page/**")
            .withoutPackages(
                    "control.raft",
                    "control.raft.founding",
                    "control.raft.node",
                    "control.raft.observer",
                    "control.raft.ratis",
                    "control.raft.voter",
                    "cli.raft",
                    "cli.mcp",
                    "cli.convert");

    /** The labs use none of the benchmarks' code. */
    static final Sources OUTAGE_LAB = FEATURES.without("cluster-tests/src/main/java/io/gossamer/bench/**");

    static final Sources NETWORK_LAB = OUTAGE_LAB.without("cluster-tests/stock/**");

    private Sources without(String... patterns) {
        return new Sources(
                Stream.concat(unrelated.stream(), Stream.of(patterns)).toList());
    }

    private Sources withoutPackages(String... packages) {
        return without(Stream.of(packages)
                .map(name -> "node/src/main/java/io/gossamer/" + name.replace('.', '/') + "/*.java")
                .toArray(String[]::new));
    }
}
