package io.gossamer.text;

import com.ibm.icu.text.IDNA;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** Validates host names and converts them to the ASCII form that resolvers use. Never performs a lookup. */
public final class HostNames {
    private HostNames() {}

    /** Loaded only when a name is not ASCII. The JDK's IDNA 2003 would turn {@code faß.de} into a different domain. */
    private static final class International {
        private static final IDNA UTS46 =
                IDNA.getUTS46Instance(IDNA.NONTRANSITIONAL_TO_ASCII | IDNA.CHECK_BIDI | IDNA.CHECK_CONTEXTJ);
        private static final Set<IDNA.Error> TOLERATED =
                EnumSet.of(IDNA.Error.LEADING_HYPHEN, IDNA.Error.TRAILING_HYPHEN, IDNA.Error.HYPHEN_3_4);

        static String toAscii(String name) {
            IDNA.Info info = new IDNA.Info();
            String ascii = UTS46.nameToASCII(name, new StringBuilder(), info).toString();
            if (!TOLERATED.containsAll(info.getErrors())) {
                throw new IllegalArgumentException("the name is not a valid internationalized domain name");
            }
            return ascii;
        }
    }

    /** A DNS name in lower-case ASCII, with label lengths checked. A final dot is kept. */
    public static String dnsName(String name) {
        String ascii =
                name.chars().allMatch(c -> c < 0x80) ? name.toLowerCase(Locale.ROOT) : International.toAscii(name);
        String relative = withoutFinalDot(ascii);
        if (relative.length() > 253) {
            throw new IllegalArgumentException("the name is longer than 253 characters");
        }
        for (String label : relative.split("\\.", -1)) {
            if (label.isEmpty()) {
                throw new IllegalArgumentException("the name has an empty label (a leading or doubled dot)");
            }
            if (label.length() > 63) {
                throw new IllegalArgumentException("the name has a label longer than 63 characters");
            }
        }
        return ascii;
    }

    /** Whether a host returned by {@link Url#host} is an IP address. */
    public static boolean isAddress(String host) {
        return host.contains(":") || host.chars().allMatch(c -> c == '.' || Character.isDigit(c));
    }

    public static String withoutFinalDot(String name) {
        return name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
    }

    /** The host of a URL, normalized and without brackets. */
    static String ofUrl(String written) {
        if (written.startsWith("[")) {
            return ipv6(written.replaceFirst("%25(?=\\w)", "%"));
        }
        String name = dnsName(PercentEncoding.decode(written));
        if (!name.matches("[a-z0-9._~-]+")) {
            throw new IllegalArgumentException("the host name may contain only letters, digits, '.', '-' and '_'");
        }
        return name.matches("(.*\\.)?(\\d+|0x[0-9a-f]+)\\.?") ? ipv4(withoutFinalDot(name)) : name;
    }

    private static String ipv6(String bracketed) {
        try {
            new URI("//" + bracketed.replaceFirst("%[\\w.-]+]$", "]")).parseServerAuthority();
            return bracketed.substring(1, bracketed.length() - 1);
        } catch (URISyntaxException wrong) {
            throw new IllegalArgumentException("the host is not a valid IPv6 address", wrong);
        }
    }

    /** Accepts the forms of inet_aton, as browsers and curl do: {@code 127.1}, octal and hexadecimal. */
    private static String ipv4(String name) {
        String[] parts = name.split("\\.", -1);
        long address = 0;
        for (int i = 0; i < parts.length; i++) {
            int bits = i == parts.length - 1 ? 32 - 8 * i : 8;
            if (i > 3
                    || !parts[i].matches("0[0-7]{0,12}|[1-9]\\d{0,10}|0x[0-9a-f]{1,10}")
                    || Long.decode(parts[i]) >= 1L << bits) {
                throw new IllegalArgumentException("the host is not a valid IPv4 address");
            }
            address = (address << bits) | Long.decode(parts[i]);
        }
        return (address >> 24) + "." + ((address >> 16) & 255) + "." + ((address >> 8) & 255) + "." + (address & 255);
    }
}
