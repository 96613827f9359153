package io.gossamer.control.security.oidc;

import io.gossamer.text.Escape;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads names and groups from the claims of an ID token or of UserInfo. */
record Claims(Map<String, ?> values) {
    /** Enough for an e-mail address. A name is repeated in every cookie, acknowledgement and audit entry. */
    private static final int NAME_LENGTH_MAX = 128;

    /** The claim's text as one bounded line, unless it is blank. */
    Optional<String> name(String claim) {
        return find(values, claim)
                .filter(Claims::isScalar)
                .map(text -> Escape.truncate(Escape.line(text.toString().strip()), NAME_LENGTH_MAX))
                .filter(text -> !text.isEmpty());
    }

    /** Empty if the claim is absent. Some providers send a single group as text, and Zitadel sends roles as the keys of an object. */
    Optional<List<String>> groups(String claim) {
        return find(values, claim).map(value -> {
            Collection<?> items = value instanceof List<?> list
                    ? list
                    : value instanceof Map<?, ?> object ? object.keySet() : List.of(value);
            return items.stream().filter(Claims::isScalar).map(Object::toString).toList();
        });
    }

    /** Whether the claim needs no verification, or the provider states that it has verified it. */
    boolean isVerified(String claim) {
        return !List.of("email", "phone_number").contains(claim)
                || verification(claim).equals("true");
    }

    /** Whether the provider states that it has not verified the claim. */
    boolean isUnverified(String claim) {
        return verification(claim).equals("false");
    }

    /** Some providers send the boolean as text. */
    private String verification(String claim) {
        return String.valueOf(values.get(claim + "_verified"));
    }

    /** The parser rounds a number beyond 64 bits to a double, which could stand for several people. */
    private static boolean isScalar(Object value) {
        return value instanceof String || value instanceof Long || value instanceof Integer;
    }

    /** Whether the provider only points to this claim, as Microsoft Entra does for a person with over 200 groups. */
    boolean isHeldElsewhere(String claim) {
        return find(values, "_claim_names." + claim).isPresent()
                || (claim.equals("groups") && values.containsKey("hasgroups"));
    }

    /** Dots separate the levels of a nested claim, but may also be part of a name, as in {@code https://example.com/groups}. */
    private static Optional<Object> find(Map<?, ?> level, String path) {
        Optional<Object> found = Optional.ofNullable(level.get(path));
        for (int dot = path.indexOf('.'); dot >= 0 && found.isEmpty(); dot = path.indexOf('.', dot + 1)) {
            if (level.get(path.substring(0, dot)) instanceof Map<?, ?> nested) {
                found = find(nested, path.substring(dot + 1));
            }
        }
        return found;
    }
}
