package io.gossamer.control.security;

import java.security.SecureRandom;
import java.util.HexFormat;

/** Generates and validates mesh secrets. */
public final class Secrets {
    private static final SecureRandom RANDOM = new SecureRandom();

    private Secrets() {}

    /** 256 random bits, in characters that need no quoting anywhere. */
    public static String generate() {
        return randomHex(32);
    }

    static String randomHex(int bytes) {
        return HexFormat.of().formatHex(randomBytes(bytes));
    }

    static byte[] randomBytes(int count) {
        byte[] random = new byte[count];
        RANDOM.nextBytes(random);
        return random;
    }

    /** Returns the secret, or throws IllegalArgumentException if {@code network.secret} could not hold it. */
    public static String validated(String secret) {
        if (!secret.matches("\\P{Cntrl}{16,256}") || !secret.equals(secret.strip())) {
            throw new IllegalArgumentException("a secret is one line of 16 to 256 characters");
        }
        return secret;
    }
}
