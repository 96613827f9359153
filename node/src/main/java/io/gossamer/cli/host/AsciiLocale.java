package io.gossamer.cli.host;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.config.GossamerConfig;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps a node's keys when the launcher replaces an ASCII locale by UTF-8. Releases up to 0.4 read each non-ASCII byte of a variable or
 * flag as U+FFFD there, and derived the mesh's keys from that text.
 */
@NullMarked
final class AsciiLocale {
    private AsciiLocale() {}

    static boolean wasReplaced() {
        return Boolean.getBoolean("gossamer.ascii.locale");
    }

    /** The variables or flags, with those from which keys are derived decoded as ASCII. */
    static Map<String, String> withKeysAsAscii(Map<String, String> values, GossamerConfig config) {
        List<String> keys = List.of(
                config.network().secret(),
                config.network().cluster(),
                config.probe().authentication().key());
        Map<String, String> decoded = new LinkedHashMap<>(values);
        decoded.replaceAll(
                (name, value) -> keys.stream().anyMatch(key -> key.contains(value.strip())) ? asAscii(value) : value);
        return decoded;
    }

    /** A byte that is not valid UTF-8 is U+FFFD already. */
    private static String asAscii(String text) {
        StringBuilder ascii = new StringBuilder();
        text.codePoints()
                .mapToObj(Character::toString)
                .forEach(each ->
                        ascii.append(each.equals("\uFFFD") ? each : new String(each.getBytes(UTF_8), US_ASCII)));
        return ascii.toString();
    }
}
