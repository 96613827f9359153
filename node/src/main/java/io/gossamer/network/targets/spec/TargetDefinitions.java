package io.gossamer.network.targets.spec;

import static io.gossamer.network.targets.spec.InvalidTargetException.at;
import static io.gossamer.network.targets.spec.InvalidTargetException.require;

import io.gossamer.control.TargetLimits;
import io.gossamer.core.tls.Sha256;
import io.gossamer.proto.AddTargetRequest;
import io.gossamer.proto.TargetRecord;
import io.gossamer.text.PercentEncoding;
import io.gossamer.text.Url;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Turns a user's request into a complete, validated target record. */
public final class TargetDefinitions {
    /**
     * Starts the {@code url} of a record that uses options, labels or credentials. A node that predates these does not know such a
     * scheme and skips the target, instead of probing it without them and reporting a false failure.
     */
    private static final String EXTENDED = "extended:";

    private static final int NAME_LENGTH_MAX = 128;
    private static final int LABELS_MAX = 8;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._~:/?=&%+\\[\\]-]{0,127}");
    private static final Set<String> RESERVED_LABELS = Set.of(
            "alertname", "rule", "severity", "subject", "target", "node", "zone", "from", "to", "cluster", "receiver");

    private TargetDefinitions() {}

    /** Fills in defaults. Throws {@link InvalidTargetException}. */
    public static TargetRecord toRecord(AddTargetRequest request) {
        String written = request.getUrl().strip();
        Url location = at("url", () -> TargetUrl.locate(written));
        String url = Url.hasScheme(written) ? written : location.withCredentials();
        String name = request.getName().isEmpty() ? defaultName(url) : request.getName();
        require(
                NAME.matcher(name).matches(),
                "name",
                "may have up to 128 ASCII letters, digits and ._~:/?=&%+- and must start with a letter or digit");
        require(!name.matches("[0-9a-f]{32}"), "name", "must not look like a node id");
        double every = request.getEverySeconds() == 0 ? 10 : request.getEverySeconds();
        require(every >= 1 && every <= 3_600, "every", "must be from 1s to 1h");
        double timeout = request.getTimeoutSeconds() == 0 ? defaultTimeoutSeconds(every) : request.getTimeoutSeconds();
        require(
                timeout >= 0.1 && timeout <= Math.min(every, 30),
                "wait",
                "must be from 100ms to 30s and not exceed the interval of " + seconds(every));
        require(
                request.getRttSecondsMax() >= 0 && request.getRttSecondsMax() <= timeout,
                "max_rtt",
                "must not exceed the timeout of " + seconds(timeout));
        checkLabels(request.getLabelsMap());
        TargetRecord.Builder builder = TargetRecord.newBuilder()
                .setName(name)
                .setUrl(url)
                .setFrom(at("from", () -> VantageRule.parse(request.getFrom()).text()))
                .setEveryNanos((long) (every * 1e9))
                .setTimeoutNanos((long) (timeout * 1e9))
                .setExpectStatus(request.getExpectStatus())
                .setRttNanosMax((long) (request.getRttSecondsMax() * 1e9))
                .setAnyCertificate(request.getAnyCertificate())
                .setBy(request.getBy());
        if (request.getOptions().getSerializedSize() > 0
                || request.getLabelsCount() > 0
                || !location.userInfo().isEmpty()) {
            builder.setUrl(EXTENDED + TargetRedaction.url(url))
                    .setFullUrl(url)
                    .setOptions(request.getOptions())
                    .putAllLabels(request.getLabelsMap());
        }
        TargetRecord record = builder.build();
        int bytesMax = isExtended(record) ? TargetLimits.EXTENDED_BYTES_MAX : TargetLimits.BASIC_BYTES_MAX;
        require(
                record.getSerializedSize() <= bytesMax,
                "size",
                "the target takes " + record.getSerializedSize() + " bytes; the limit is " + bytesMax);
        return TargetSpec.of(record).record();
    }

    private static double defaultTimeoutSeconds(double everySeconds) {
        return Math.clamp(everySeconds / 3, 1, 5);
    }

    /** Whether the timeout is the one that a request without a timeout gets. */
    public static boolean hasDefaultTimeout(TargetRecord target) {
        return Math.abs(target.getTimeoutNanos() / 1e9 - defaultTimeoutSeconds(target.getEveryNanos() / 1e9)) < 1e-6;
    }

    /** Whether only nodes with the target options capability understand the record. */
    public static boolean isExtended(TargetRecord target) {
        return !target.getFullUrl().isEmpty();
    }

    /** The URL to probe, including credentials. */
    public static String fullUrl(TargetRecord target) {
        return isExtended(target) ? target.getFullUrl() : target.getUrl();
    }

    /** The URL as written if that is a valid name; otherwise its ASCII form without credentials, shortened if necessary. */
    private static String defaultName(String url) {
        if (NAME.matcher(url).matches() && TargetRedaction.url(url).equals(url)) {
            return url;
        }
        String ascii = TargetUrl.locate(url).toString();
        String masked = TargetRedaction.url(ascii);
        String withKeys = TargetRedaction.withoutNamedSecrets(ascii);
        // URLs that differ only in a generated key or a UUID need different names.
        String visible = masked.replace("=***", "").replace("***", "-")
                + (masked.equals(withKeys) ? "" : "~" + HexFormat.of().formatHex(Sha256.of(withKeys), 0, 4));
        String name = PercentEncoding.encode(visible, "!$'()*,;@\\^`{|}");
        return name.length() <= NAME_LENGTH_MAX
                ? name
                : name.substring(0, NAME_LENGTH_MAX - 9) + "~" + HexFormat.of().toHexDigits(name.hashCode());
    }

    /**
     * Adapts a default name to the stored targets, so that each URL keeps one name. Earlier releases named a target by its unmasked URL,
     * and URLs that differ only in a masked value would share a name; those are numbered.
     */
    public static TargetRecord withUniqueName(TargetRecord target, Map<String, TargetRecord> stored) {
        String url = fullUrl(target);
        if (stored.containsKey(url)) {
            return target.toBuilder().setName(url).build();
        }
        String name = target.getName();
        String stem = name.substring(0, Math.min(name.length(), NAME_LENGTH_MAX - 6));
        for (int number = 2; isTakenByAnother(stored.get(name), url); number++) {
            name = stem + "~" + number;
        }
        return target.toBuilder().setName(name).build();
    }

    private static boolean isTakenByAnother(@Nullable TargetRecord holder, String url) {
        return holder != null && !fullUrl(holder).equals(url);
    }

    private static void checkLabels(Map<String, String> labels) {
        require(labels.size() <= LABELS_MAX, "labels", "at most " + LABELS_MAX + " are allowed");
        labels.forEach((name, value) -> {
            require(
                    name.matches("[A-Za-z_]\\w{0,63}"),
                    "labels",
                    "'" + name + "' must be up to 64 letters, digits and underscores, not starting with a digit");
            require(
                    !RESERVED_LABELS.contains(name),
                    "labels",
                    "'" + name + "' is set by the alert itself; choose another name");
            require(
                    value.matches("\\P{Cc}{1,128}"),
                    "labels",
                    "the value of '" + name + "' must be 1 to 128 characters on one line");
        });
    }

    private static String seconds(double seconds) {
        return String.format(Locale.ROOT, "%.1fs", seconds).replace(".0s", "s");
    }
}
