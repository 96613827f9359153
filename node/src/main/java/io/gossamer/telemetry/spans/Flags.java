package io.gossamer.telemetry.spans;

import io.gossamer.storage.trace.Attributes;
import io.gossamer.text.Escape;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Reads feature flag evaluations, by current and earlier OpenTelemetry conventions. */
public final class Flags {
    private static final int LENGTH_MAX = 100;

    private Flags() {}

    /** Passes on the key and variant of the flag that the attributes of a span, an event or a log record describe, if any. */
    public static void read(List<KeyValue> attributes, BiConsumer<String, String> onFlag) {
        String key = Attributes.text(attributes, "feature_flag.key");
        if (!key.isEmpty()) {
            Stream.of(
                            "feature_flag.result.variant",
                            "feature_flag.variant",
                            "feature_flag.result.value",
                            "feature_flag.value")
                    .map(name -> Attributes.text(attributes, name))
                    .filter(variant -> !variant.isEmpty())
                    .findFirst()
                    .ifPresent(variant ->
                            onFlag.accept(Escape.truncate(key, LENGTH_MAX), Escape.truncate(variant, LENGTH_MAX)));
        }
    }
}
