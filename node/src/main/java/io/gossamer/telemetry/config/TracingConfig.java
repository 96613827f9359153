package io.gossamer.telemetry.config;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigSection;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.value.HttpHeaders;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Quantity;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType;
import io.gossamer.storage.trace.StoreLimits;
import io.gossamer.storage.trace.Tier;
import io.gossamer.telemetry.clean.RedactionRules;
import io.gossamer.text.Subnet;
import io.gossamer.text.TextFiles;
import io.gossamer.text.Url;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** How a node receives, retains and forwards application telemetry. */
public record TracingConfig(
        boolean enabled,
        boolean standardPorts,
        List<Subnet> allowFrom,
        int bodyBytesMax,
        boolean syncEachRequest,
        StoreLimits limits,
        RedactionRules redaction,
        int keptPerMinute,
        int directoryFromNodes,
        Optional<Forward> forward) {
    /** Another tracing backend that receives this node's spans. */
    public record Forward(Url url, boolean zipkin, Tier tier, Map<String, String> headers, String caPem) {}

    private static final ConfigKey<Boolean> ENABLED = ConfigKey.of(
                    "tracing.enabled",
                    Scalars.toggle(),
                    "true",
                    "Accept spans, logs and metrics from applications, and copies of kept traces from other nodes.")
            .reloadable();
    private static final ConfigKey<Boolean> STANDARD_PORTS = ConfigKey.of(
            "tracing.standard_ports",
            Scalars.toggle(),
            "false",
            "Also listen on 4317 (OTLP/gRPC), 4318 (OTLP/HTTP) and 9411 (Zipkin), where SDKs send by default.");
    private static final ConfigKey<List<Subnet>> ALLOW_FROM = ConfigKey.of(
                    "tracing.allow_from",
                    Plurals.list(
                            Scalars.of("an address or network such as 172.17.0.0/16", Subnet::parse, Subnet::toString)),
                    "[]",
                    "Networks that may send telemetry, such as a container bridge. This host always may.")
            .reloadable();
    private static final ConfigKey<Long> BODY_MAX = ConfigKey.of(
                    "tracing.body_max",
                    Quantity.size("64KiB", "32MiB"),
                    "16MiB",
                    "Largest request after decompression. gRPC accepts at most 16MiB.")
            .reloadable();
    private static final ConfigKey<String> SYNC = ConfigKey.of(
                    "tracing.sync",
                    Scalars.word(List.of("interval", "always")),
                    "interval",
                    "When the write-ahead log is forced to the device: every second, or before each acknowledgement.")
            .reloadable();
    private static final ConfigKey<Duration> RETENTION = ConfigKey.of(
                    "tracing.retention",
                    Quantity.duration("10s", "3650d"),
                    "3d",
                    "How long spans and logs are stored after they arrive.")
            .reloadable();
    private static final ConfigKey<Long> DISK_MAX = ConfigKey.of(
            "tracing.disk_max",
            Quantity.size("128MiB", "32GiB"),
            "2GiB",
            "Disk budget of the trace store. The oldest data is deleted first.");
    private static final ConfigKey<Integer> SERIES_MAX = ConfigKey.of(
                    "tracing.metric_series_max",
                    Scalars.whole(0, 100_000),
                    "100000",
                    "Most OTLP metric series on this node that received a point in the last hour.")
            .reloadable();
    private static final ConfigKey<Integer> DIRECTORY_FROM = ConfigKey.of(
                    "tracing.directory_from_nodes",
                    Scalars.whole(2, 100_000),
                    "32",
                    "Mesh size from which a lookup asks only the nodes that hold a trace. Use one value on all nodes.")
            .reloadable();
    private static final ConfigKey<Boolean> CREDENTIALS = ConfigKey.of(
                    "tracing.redact.credentials",
                    Scalars.toggle(),
                    "true",
                    "Mask passwords, tokens, cookies and keys before they are stored.")
            .reloadable();
    private static final ConfigKey<List<String>> MASK = ConfigKey.of(
                    "tracing.redact.mask",
                    Plurals.list(Scalars.line()),
                    "[]",
                    "Attribute keys whose values are masked; * matches anything.")
            .reloadable();
    private static final ConfigKey<List<String>> DROP = ConfigKey.of(
                    "tracing.redact.drop",
                    Plurals.list(Scalars.line()),
                    "[]",
                    "Attribute keys that are removed; * matches anything.")
            .reloadable();
    private static final ConfigKey<List<String>> PATTERNS = ConfigKey.of(
                    "tracing.redact.patterns",
                    Plurals.list(Scalars.of("a regular expression", TracingConfig::regex, regex -> regex)),
                    "[]",
                    "Regular expressions whose matches are masked in names, values and log text.")
            .reloadable();
    private static final ConfigKey<Duration> KEPT_RETENTION = ConfigKey.of(
                    "tracing.keep.retention",
                    Quantity.duration("10s", "3650d"),
                    "30d",
                    "How long traces that failed, were slow or crossed a faulty link are stored.")
            .reloadable();
    private static final ConfigKey<Integer> KEPT_PER_MINUTE = ConfigKey.of(
                    "tracing.keep.per_minute",
                    Scalars.whole(0, 10_000),
                    "600",
                    "Most traces this node selects per minute for each of those reasons; 0 keeps only pinned traces.")
            .reloadable();
    private static final ConfigKey<Url> FORWARD_URL = ConfigKey.optional(
                    "tracing.forward.url",
                    Scalars.url(),
                    "Also send spans here, such as http://tempo:4318/v1/traces or http://zipkin:9411/api/v2/spans.")
            .reloadable();
    private static final ConfigKey<String> FORWARD_FORMAT = ConfigKey.of(
                    "tracing.forward.format",
                    Scalars.word(List.of("auto", "otlp", "zipkin")),
                    "auto",
                    "With auto, a URL that ends in /spans gets Zipkin JSON and any other gets OTLP/HTTP.")
            .reloadable();
    private static final ConfigKey<String> FORWARD_SPANS = ConfigKey.of(
                    "tracing.forward.spans",
                    Scalars.word(List.of("all", "kept")),
                    "all",
                    "Forward every span, or only those of kept traces.")
            .reloadable();
    private static final ConfigKey<Map<String, String>> FORWARD_HEADERS = ConfigKey.of(
                    "tracing.forward.headers",
                    new HttpHeaders(),
                    "{}",
                    "Headers of forwarded requests, such as Authorization.")
            .reloadable();
    private static final ConfigKey<Path> FORWARD_CA = ConfigKey.optional(
                    "tracing.forward.ca_file", Scalars.path(), "PEM certificates to trust for the forwarding URL.")
            .reloadable();

    public static final ConfigSection<TracingConfig> SECTION = ConfigSection.of(
            List.of(
                    ENABLED,
                    STANDARD_PORTS,
                    ALLOW_FROM,
                    BODY_MAX,
                    SYNC,
                    RETENTION,
                    DISK_MAX,
                    SERIES_MAX,
                    DIRECTORY_FROM,
                    CREDENTIALS,
                    MASK,
                    DROP,
                    PATTERNS,
                    KEPT_RETENTION,
                    KEPT_PER_MINUTE,
                    FORWARD_URL,
                    FORWARD_FORMAT,
                    FORWARD_SPANS,
                    FORWARD_HEADERS,
                    FORWARD_CA),
            (values, context) -> new TracingConfig(
                    values.get(ENABLED),
                    values.get(STANDARD_PORTS),
                    values.get(ALLOW_FROM),
                    values.get(BODY_MAX).intValue(),
                    values.get(SYNC).equals("always"),
                    // Tracing stops well before link history and Raft run out of space.
                    new StoreLimits(
                            values.get(RETENTION),
                            values.get(KEPT_RETENTION),
                            values.get(DISK_MAX),
                            context.core().history().diskFreeMinBytes() + (128L << 20),
                            values.get(SERIES_MAX)),
                    new RedactionRules(
                            values.get(CREDENTIALS), values.get(MASK), values.get(DROP), values.get(PATTERNS)),
                    values.get(KEPT_PER_MINUTE),
                    values.get(DIRECTORY_FROM),
                    forward(values)));

    private static Optional<Forward> forward(ConfigValues values) throws ValueType.WrongValueException {
        Url url = values.find(FORWARD_URL).orElse(null);
        if (url == null) {
            return Optional.empty();
        }
        String format = values.get(FORWARD_FORMAT);
        if (format.equals("auto") && url.path().length() <= 1) {
            throw values.error(FORWARD_URL, "needs a path: /v1/traces for OTLP/HTTP or /api/v2/spans for Zipkin");
        }
        try {
            Optional<Path> ca = values.find(FORWARD_CA);
            return Optional.of(new Forward(
                    url,
                    format.equals("zipkin")
                            || format.equals("auto") && url.path().matches(".*/spans/?"),
                    values.get(FORWARD_SPANS).equals("kept") ? Tier.KEPT : Tier.RECENT,
                    values.get(FORWARD_HEADERS),
                    ca.isPresent() ? TextFiles.read(ca.get()) : ""));
        } catch (IOException e) {
            throw values.error(FORWARD_CA, "cannot be read: " + e.getMessage());
        }
    }

    private static String regex(String text) {
        try {
            return Pattern.compile(text).pattern();
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException("invalid regular expression: " + e.getDescription(), e);
        }
    }

    /** Registers the section. */
    public static final class Provider implements ConfigSection.Provider {
        @Override
        public ConfigSection<?> section() {
            return SECTION;
        }
    }
}
