package io.gossamer.control.security;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Encrypts what a browser keeps for the mesh with AES-GCM, so that any node can read it and nobody else can read or change it. */
final class Seal {
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;

    private final Function<String, List<byte[]>> keys;

    /** {@code keys} gives the keys for a purpose. The first one seals, and all of them open. */
    Seal(Function<String, List<byte[]>> keys) {
        this.keys = keys;
    }

    /** The result needs no quoting in a cookie. */
    String seal(String purpose, Message message) {
        byte[] nonce = Secrets.randomBytes(NONCE_BYTES);
        try {
            byte[] encrypted = cipher(Cipher.ENCRYPT_MODE, keys.apply(purpose).get(0), nonce)
                    .doFinal(message.toByteArray());
            return Base64.getUrlEncoder()
                    .withoutPadding()
                    .encodeToString(ByteBuffer.allocate(NONCE_BYTES + encrypted.length)
                            .put(nonce)
                            .put(encrypted)
                            .array());
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this Java runtime has no AES-GCM", missing);
        }
    }

    /** Empty unless the text was sealed for this purpose with a key that is still accepted. */
    <T> Optional<T> open(String purpose, String text, Parser<T> parser) {
        byte[] sealed;
        try {
            sealed = Base64.getUrlDecoder().decode(text);
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
        return sealed.length < NONCE_BYTES + TAG_BYTES
                ? Optional.empty()
                : keys.apply(purpose).stream()
                        .flatMap(key -> decrypt(key, sealed, parser).stream())
                        .findFirst();
    }

    private static <T> Optional<T> decrypt(byte[] key, byte[] sealed, Parser<T> parser) {
        try {
            return Optional.of(parser.parseFrom(cipher(Cipher.DECRYPT_MODE, key, sealed)
                    .doFinal(sealed, NONCE_BYTES, sealed.length - NONCE_BYTES)));
        } catch (AEADBadTagException | InvalidProtocolBufferException foreign) {
            return Optional.empty();
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this Java runtime has no AES-GCM", missing);
        }
    }

    private static Cipher cipher(int mode, byte[] key, byte[] startsWithNonce) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                mode,
                new SecretKeySpec(key, "AES"),
                new GCMParameterSpec(TAG_BYTES * Byte.SIZE, startsWithNonce, 0, NONCE_BYTES));
        return cipher;
    }
}
