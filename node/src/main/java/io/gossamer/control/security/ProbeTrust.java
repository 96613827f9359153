package io.gossamer.control.security;

import io.gossamer.config.GossamerConfig;
import io.gossamer.wire.stamp.StampKey;
import io.gossamer.wire.stamp.StampTrust;
import java.util.List;
import java.util.Locale;

/** Derives the probe keys from {@code probe.authentication} and the mesh secrets. */
public final class ProbeTrust {
    private ProbeTrust() {}

    /** Probes are sent under the first secret and accepted under all. An explicit key replaces them. */
    public static StampTrust of(GossamerConfig.Authentication wanted, String cluster, List<String> secrets) {
        List<StampKey> keys = StampKey.ofText(wanted.key())
                .map(List::of)
                .orElseGet(() -> secrets.stream()
                        .map(secret -> StampKey.ofMesh(cluster, secret))
                        .toList());
        return StampTrust.of(StampTrust.Stage.valueOf(wanted.stage().toUpperCase(Locale.ROOT)), keys.get(0))
                .accepting(keys.subList(1, keys.size()));
    }
}
