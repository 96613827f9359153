package io.gossamer.wire.gossip;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Of a cluster with a secret: ChaCha20-Poly1305 (RFC 8439) with the header as additional data.
 *
 * <pre>
 *  | header | sealed body | tag, 16 |        nonce (12): zero (4) | counter (8); never repeats, since the key is of one sender, boot and channel
 * </pre>
 *
 * <p>Not AES: without instructions for AES that the compiler knows of, and a daemon is compiled by the quick one only, it takes a third
 * of the time.
 */
final class CipherSeal implements Seal {
    static final int TAG_BYTES = 16;
    static final String KEY_ALGORITHM = "ChaCha20";
    private static final String CIPHER = "ChaCha20-Poly1305";

    /** Equality is written out: it is asked once a packet, and the generated one goes through method handles. */
    private record SenderBoot(long senderHash, int bootEpoch, Envelope.Channel channel) {
        @Override
        public boolean equals(Object other) {
            return other instanceof SenderBoot boot
                    && boot.senderHash == senderHash
                    && boot.bootEpoch == bootEpoch
                    && boot.channel == channel;
        }

        @Override
        public int hashCode() {
            return (31 * Long.hashCode(senderHash) + bootEpoch) * 2 + channel.code();
        }
    }

    private final ClusterKey cluster;
    private final long selfHash;
    private final SecretKeySpec[] ownKeys = new SecretKeySpec[Envelope.Channel.values().length];
    private final Map<SenderBoot, SecretKeySpec> provenKeys;
    private final Cipher sealing;
    private final Cipher opening;
    private final SecretKeySpec noKey = new SecretKeySpec(new byte[32], KEY_ALGORITHM);

    /** @param sendersMax how many senders' keys are kept */
    CipherSeal(ClusterKey cluster, long selfHash, int sendersMax) {
        this.cluster = cluster;
        this.selfHash = selfHash;
        this.provenKeys = new LinkedHashMap<>(64, 0.75f, true) {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(Map.Entry<SenderBoot, SecretKeySpec> eldest) {
                return size() > 2 * sendersMax;
            }
        };
        try {
            this.sealing = Cipher.getInstance(CIPHER);
            this.opening = Cipher.getInstance(CIPHER);
        } catch (GeneralSecurityException everyJdkHasIt) {
            throw new IllegalStateException(everyJdkHasIt);
        }
    }

    @Override
    public int tagBytes() {
        return TAG_BYTES;
    }

    @Override
    public int flag() {
        return 0;
    }

    @Override
    public void begin(int bootEpoch) {
        for (Envelope.Channel channel : Envelope.Channel.values()) {
            ownKeys[channel.code()] = cluster.senderKey(selfHash, bootEpoch, channel);
        }
    }

    @Override
    public void close(byte[] packet, int headerAt, byte[] body, Envelope.Channel channel, long counter) {
        try {
            sealing.init(Cipher.ENCRYPT_MODE, ownKeys[channel.code()], nonce(counter));
            sealing.updateAAD(packet, headerAt, Envelope.HEADER_BYTES);
            sealing.doFinal(body, 0, body.length, packet, headerAt + Envelope.HEADER_BYTES);
        } catch (GeneralSecurityException broken) {
            throw new IllegalStateException("encryption failed", broken);
        }
    }

    @Override
    public Optional<byte[]> open(
            byte[] packet, Envelope.Channel channel, long senderHash, int bootEpoch, long counter) {
        SenderBoot sender = new SenderBoot(senderHash, bootEpoch, channel);
        SecretKeySpec proven = provenKeys.get(sender);
        SecretKeySpec key = proven != null ? proven : cluster.senderKey(senderHash, bootEpoch, channel);
        byte[] body;
        try {
            beginOpening(key, counter);
            opening.updateAAD(packet, 0, Envelope.HEADER_BYTES);
            body = opening.doFinal(packet, Envelope.HEADER_BYTES, packet.length - Envelope.HEADER_BYTES);
        } catch (AEADBadTagException forgedOrDamaged) {
            return Optional.empty();
        } catch (GeneralSecurityException broken) {
            throw new IllegalStateException("decryption failed", broken);
        }
        if (proven == null) {
            provenKeys.put(sender, key);
        }
        return Optional.of(body);
    }

    /** The JDK refuses to use a key and nonce twice in a row, also to open: a packet that comes twice must not look like a bug. */
    private void beginOpening(SecretKeySpec key, long counter) throws GeneralSecurityException {
        try {
            opening.init(Cipher.DECRYPT_MODE, key, nonce(counter));
        } catch (InvalidKeyException again) {
            opening.init(Cipher.DECRYPT_MODE, noKey, nonce(~counter));
            opening.init(Cipher.DECRYPT_MODE, key, nonce(counter));
        }
    }

    private static IvParameterSpec nonce(long counter) {
        return new IvParameterSpec(
                ByteBuffer.allocate(12).putInt(0).putLong(counter).array());
    }
}
