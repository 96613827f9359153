package io.gossamer.config.value;

import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.model.Endpoint;
import io.gossamer.model.Zone;
import io.gossamer.text.Url;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The kinds of single values: text, numbers, switches, addresses. */
public final class Scalars {
    public static final int TEXT_MAX = 4096;
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_/.][A-Za-z0-9_./:%+-]*");
    private static final Pattern LOOKS_TYPED = Pattern.compile("(?i)true|false|null|yes|no|on|off|~|[-+.0-9].*");

    private Scalars() {}

    /** Reads text; throws IllegalArgumentException with a sentence for a person. */
    public interface Reader<T> extends Function<String, T> {}

    public static <T> ValueType<T> of(String description, Reader<T> reader, Function<T, String> shown) {
        return new ValueType<>() {
            @Override
            public T read(RawValue raw) throws WrongValueException {
                if (raw instanceof RawValue.Nothing) {
                    throw new WrongValueException(
                            raw, "has no value; expected " + description + " (empty text is written \"\")");
                }
                if (!(raw instanceof RawValue.Scalar scalar)) {
                    throw new WrongValueException(raw, "expected " + description + ", not a list or a mapping");
                }
                if (scalar.text().length() > TEXT_MAX) {
                    throw new WrongValueException(raw, "longer than " + TEXT_MAX + " characters");
                }
                try {
                    return reader.apply(scalar.text().trim());
                } catch (IllegalArgumentException wrong) {
                    throw new WrongValueException(raw, wrong.getMessage() + "; expected " + description);
                }
            }

            @Override
            public String show(T value) {
                return shown.apply(value);
            }

            @Override
            public String describe() {
                return description;
            }
        };
    }

    public static ValueType<String> text(String description, String pattern) {
        Pattern compiled = Pattern.compile(pattern);
        return of(
                description,
                text -> {
                    if (!compiled.matcher(text).matches()) {
                        // It may be a secret, and is not repeated.
                        throw new IllegalArgumentException("invalid value");
                    }
                    return text;
                },
                Scalars::quote);
    }

    public static ValueType<String> word(List<String> words) {
        String description = "one of " + String.join(", ", words);
        return of(
                description,
                text -> {
                    String lower = text.toLowerCase(Locale.ROOT);
                    if (!words.contains(lower)) {
                        throw new IllegalArgumentException("'" + text + "' is not valid" + Nearest.hint(lower, words));
                    }
                    return lower;
                },
                Scalars::quote);
    }

    public static ValueType<Boolean> toggle() {
        return of(
                "true or false",
                text -> switch (text.toLowerCase(Locale.ROOT)) {
                    case "true", "yes", "on" -> true;
                    case "false", "no", "off" -> false;
                    default -> throw new IllegalArgumentException("'" + text + "' is not valid");
                },
                String::valueOf);
    }

    public static ValueType<Integer> whole(int min, int max) {
        return of(
                "a whole number from " + min + " to " + max,
                text -> {
                    try {
                        return (int) Quantity.inRange(text, Integer.parseInt(text), min, max);
                    } catch (NumberFormatException notANumber) {
                        throw new IllegalArgumentException("'" + text + "' is not a whole number", notANumber);
                    }
                },
                String::valueOf);
    }

    public static ValueType<Zone> zone() {
        return of("region/site/rack, one to three levels, or empty", Zone::new, zone -> quote(zone.path()));
    }

    public static ValueType<ZoneId> timeZone() {
        return of("a time zone such as Europe/Berlin", Scalars::zoneId, zone -> quote(zone.getId()));
    }

    private static ZoneId zoneId(String text) {
        try {
            return ZoneId.of(text);
        } catch (DateTimeException unknown) {
            throw new IllegalArgumentException(
                    "unknown time zone '" + text + "'" + Nearest.hint(text, ZoneId.getAvailableZoneIds()), unknown);
        }
    }

    public static ValueType<Optional<String>> host() {
        return of(
                "an IP address or a host name, without a port",
                text -> text.isEmpty() ? Optional.empty() : Optional.of(hostOf(text)),
                host -> quote(host.orElse("")));
    }

    private static String hostOf(String text) {
        Endpoint endpoint = Endpoint.parse(text, 0);
        if (endpoint.port() != 0) {
            throw new IllegalArgumentException("'" + text + "' has a port: ports are set under network.ports");
        }
        if (!endpoint.host().matches("[A-Za-z0-9._:%-]+")) {
            throw new IllegalArgumentException("'" + text + "' is not a host name or IP address");
        }
        return endpoint.host();
    }

    public static ValueType<Endpoint> endpoint(int defaultPort) {
        return of(
                "HOST or HOST:PORT (IPv6: [ADDRESS]:PORT)",
                text -> {
                    Endpoint endpoint = Endpoint.parse(text, defaultPort);
                    if (!endpoint.host().matches("[A-Za-z0-9._:%-]+")) {
                        throw new IllegalArgumentException("'" + text + "' is not a host name or IP address");
                    }
                    return endpoint;
                },
                endpoint -> quote(endpoint.toString()));
    }

    public static ValueType<Path> directory() {
        return of(
                "a directory",
                text -> {
                    try {
                        return Path.of(text);
                    } catch (InvalidPathException wrong) {
                        throw new IllegalArgumentException("'" + text + "' is not a valid path", wrong);
                    }
                },
                path -> quote(path.toString()));
    }

    /** An absolute path. A relative path in a file is resolved against that file's directory. */
    public static ValueType<Path> path() {
        ValueType<Path> written = of("a path", Path::of, path -> quote(path.toString()));
        return new ValueType<>() {
            @Override
            public Path read(RawValue raw) throws WrongValueException {
                Path path = written.read(raw);
                return raw.place()
                        .file()
                        .map(file -> file.resolveSibling(path))
                        .orElse(path)
                        .toAbsolutePath();
            }

            @Override
            public String show(Path path) {
                return written.show(path);
            }

            @Override
            public String describe() {
                return written.describe();
            }
        };
    }

    /** An HTTP or HTTPS URL, masked in dumps. */
    public static ValueType<Url> url() {
        return new HttpUrl();
    }

    /** Any text on one line, trimmed. */
    public static ValueType<String> line() {
        return text("text on one line", "\\P{Cntrl}*");
    }

    /** Any text, with line breaks and surrounding white space preserved. */
    public static ValueType<String> verbatim(int lengthMax) {
        return new ValueType<>() {
            @Override
            public String read(RawValue raw) throws WrongValueException {
                if (raw instanceof RawValue.Scalar scalar && scalar.text().length() <= lengthMax) {
                    return scalar.text();
                }
                throw new WrongValueException(raw, "expected " + describe());
            }

            @Override
            public String show(String text) {
                return quote(text);
            }

            @Override
            public String describe() {
                return "text of at most " + lengthMax + " characters";
            }
        };
    }

    /** Plain where YAML and {@link RawValue} leave it alone, else in double quotes. */
    public static String quote(String text) {
        if (PLAIN.matcher(text).matches() && !LOOKS_TYPED.matcher(text).matches() && !text.endsWith(":")) {
            return text;
        }
        StringBuilder quoted = new StringBuilder("\"");
        for (char c : text.toCharArray()) {
            if (c == '"' || c == '\\') {
                quoted.append('\\').append(c);
            } else if (Character.isISOControl(c)) {
                quoted.append(String.format("\\x%02x", (int) c));
            } else {
                quoted.append(c);
            }
        }
        return quoted.append('"').toString();
    }
}
