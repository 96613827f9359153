package io.gossamer.telemetry.clean;

import io.gossamer.text.CredentialMasker;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;

/** Applies {@link RedactionRules} to the labels of scraped and remote-written series. Thread-safe. */
public final class LabelMasker {
    /** A shorter value under a name such as {@code token} is a kind, not a secret. */
    private static final int TOKEN_LENGTH_MIN = 8;

    private final RedactionRules rules;
    private final Redactor redactor;
    private final SecretDigest digest;

    public LabelMasker(RedactionRules rules, SecretDigest digest) {
        this.rules = rules;
        this.redactor = new Redactor(rules);
        this.digest = digest;
    }

    public RedactionRules rules() {
        return rules;
    }

    /** Takes alternating names and values. Returns the array itself if it holds no secret, and otherwise a copy that ends with a digest. */
    public synchronized String[] mask(String[] pairs) {
        SortedMap<String, String> originals = null;
        String[] result = pairs;
        for (int i = 0; i < pairs.length; i += 2) {
            String masked = mask(pairs[i], pairs[i + 1]);
            if (!masked.equals(pairs[i + 1])) {
                if (originals == null) {
                    originals = new TreeMap<>();
                    result = Arrays.copyOf(pairs, pairs.length + 2);
                }
                originals.put(pairs[i], pairs[i + 1]);
                result[i + 1] = masked;
            }
        }
        if (originals != null) {
            int earlier = Arrays.asList(pairs).indexOf(SecretDigest.LABEL);
            if (earlier % 2 == 0) {
                originals.put(SecretDigest.LABEL, pairs[earlier + 1]); // another mesh has masked other labels
            }
            result[pairs.length] = SecretDigest.LABEL;
            result[pairs.length + 1] = digest.of(originals);
        }
        return result;
    }

    private String mask(String name, String value) {
        if (value.isEmpty() || name.equals("__name__") || name.equals(SecretDigest.LABEL)) {
            return value;
        }
        String masked = isHarmless(name, value) ? redactor.redact(value) : redactor.redact(name, value);
        return rules.credentials() && masked.indexOf('@') >= 0
                ? CredentialMasker.maskValue(name, masked, Redactor.MASK)
                : masked;
    }

    /** Exporters for Kubernetes put the name of a Secret in the label {@code secret}. */
    private boolean isHarmless(String name, String value) {
        return switch (redactor.action(name)) {
            case MASK_TEXT -> name.equals("secret") || value.length() < TOKEN_LENGTH_MIN;
            case MASK -> (value.equals("true") || value.equals("false")) && !redactor.isListed(name);
            default -> false;
        };
    }
}
