package io.gossamer.config.value;

import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Headers of a request, as HTTP and Java's client take them. What is wrong is said without the text, because a header is often a
 * password.
 */
public final class HttpHeaders implements ValueType<Map<String, String>> {
    public static final String NO_TEMPLATES = "only a receiver of the type webhook fills in {{…}} in a header";

    private static final int HEADERS_MAX = 16;
    /** Of the connection and the length of what is sent, so the client sets them itself and refuses to be told. */
    private static final Set<String> OF_THE_CLIENT =
            Set.of("connection", "content-length", "expect", "host", "transfer-encoding", "upgrade");

    private static final String NAME = "[A-Za-z0-9_.-]{1,64}";
    private static final ValueType<Map<String, String>> MAP = Plurals.map(
            NAME, HEADERS_MAX, Scalars.text("up to 4096 characters of printable ASCII", "[\\t\\x20-\\x7e]{0,4096}"));

    /** Whether a header's value has a Mustache tag. */
    public static boolean isTemplate(String value) {
        return value.matches(".*\\{\\{.+}}.*");
    }

    @Override
    public Map<String, String> read(RawValue raw) throws WrongValueException {
        for (Map.Entry<String, RawValue> field : fields(raw).entrySet()) {
            String name = field.getKey();
            RawValue.Place place = field.getValue().place();
            if (!name.matches(NAME)) {
                throw new WrongValueException(
                        place, "", "a header name may have up to 64 dots, underscores, letters, digits and hyphens");
            }
            if (field.getValue() instanceof RawValue.Scalar value
                    && value.text().equals("***")) {
                throw new WrongValueException(
                        place, name, "is the mask printed by `config dump`; replace it with the real value");
            }
            if (OF_THE_CLIENT.contains(name.toLowerCase(Locale.ROOT))) {
                throw new WrongValueException(place, name, "cannot be set: it is derived from the URL and body");
            }
        }
        return MAP.read(raw);
    }

    private static Map<String, RawValue> fields(RawValue raw) throws WrongValueException {
        try {
            return Plurals.fields(raw);
        } catch (WrongValueException withTheText) {
            throw new WrongValueException(raw, "expected names and values, such as {Authorization: \"Bearer …\"}");
        }
    }

    @Override
    public String show(Map<String, String> headers) {
        return MAP.show(headers);
    }

    @Override
    public String showMasked(Map<String, String> headers) {
        Map<String, String> masked = new TreeMap<>(headers);
        masked.replaceAll((name, value) -> "***");
        return MAP.show(masked);
    }

    @Override
    public String describe() {
        return MAP.describe();
    }

    @Override
    public boolean hasParts() {
        return true;
    }
}
