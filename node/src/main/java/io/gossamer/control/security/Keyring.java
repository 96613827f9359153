package io.gossamer.control.security;

import com.google.protobuf.ByteString;
import io.gossamer.core.tls.Sha256;
import io.gossamer.proto.LocalSecurityState;
import io.gossamer.proto.RotationStep;
import io.gossamer.time.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The secrets that this node uses. A rotation is stored in the data directory and overrides {@code network.secret} as long as that is one
 * of the secrets it has seen; an unrelated configured secret starts afresh.
 */
final class Keyring {
    private static final int ACCEPTED_MAX = 8;

    /** An unfinished rotation excludes others for this long after its last step. Two interleaved rotations could split the mesh. */
    private static final long EXCLUSIVE_NANOS = Duration.ofMinutes(2).toNanos();

    private final SecurityStore store;
    private final String configured;
    private final Clock clock;
    private long lastStepNanos;

    Keyring(SecurityStore store, String configured, Clock clock) {
        this.store = store;
        this.configured = configured;
        this.clock = clock;
        this.lastStepNanos = clock.monotonicNanos();
    }

    /** Without the stored rotation if that is unrelated. It stays on disk, so that a mistyped secret loses nothing. */
    private LocalSecurityState.Builder related(LocalSecurityState.Builder state) {
        return state.getKnownSecretHashesList().contains(hash(configured))
                ? state
                : state.clearActiveSecret()
                        .clearAcceptedSecrets()
                        .clearKnownSecretHashes()
                        .clearRotatingTo();
    }

    /** The active secret, then those that are also accepted. The active one is empty in a mesh without a secret. */
    List<String> secrets() {
        LocalSecurityState.Builder state = related(store.get().toBuilder());
        return Stream.concat(
                        Stream.of(state.getActiveSecret().isEmpty() ? configured : state.getActiveSecret()),
                        state.getAcceptedSecretsList().stream())
                .toList();
    }

    /** Durable on return. Each step may be repeated. */
    synchronized void apply(RotationStep step) throws IOException {
        String secret = Secrets.validated(step.getSecret());
        List<String> before = secrets();
        if (before.equals(List.of(secret))) {
            return;
        }
        store.commit(stored -> {
            LocalSecurityState.Builder state = related(stored);
            if (step.getPhase() == RotationStep.Phase.INSTALL) {
                return install(state, before, secret);
            }
            if (!state.getRotatingTo().equals(secret)) {
                throw new IllegalStateException("the new secret is not installed, or another rotation has replaced it");
            }
            if (step.getPhase() == RotationStep.Phase.USE) {
                return state.setActiveSecret(secret)
                        .clearAcceptedSecrets()
                        .addAllAcceptedSecrets(before.stream()
                                .filter(other -> !other.equals(secret))
                                .toList());
            }
            if (step.getPhase() == RotationStep.Phase.RETIRE && before.get(0).equals(secret)) {
                return state.clearAcceptedSecrets().clearRotatingTo();
            }
            throw new IllegalStateException("rotation step " + step.getPhase() + " is out of order");
        });
        lastStepNanos = clock.monotonicNanos();
    }

    private LocalSecurityState.Builder install(LocalSecurityState.Builder state, List<String> before, String secret) {
        boolean competing =
                !state.getRotatingTo().isEmpty() && !state.getRotatingTo().equals(secret);
        if (competing && clock.monotonicNanos() - lastStepNanos < EXCLUSIVE_NANOS) {
            throw new IllegalStateException(
                    "another rotation is in progress: finish it with its secret file, or wait two minutes");
        }
        if (!before.contains(secret)) {
            if (state.getKnownSecretHashesList().contains(hash(secret))) {
                throw new IllegalStateException("that secret was retired and cannot be used again");
            }
            if (before.size() >= ACCEPTED_MAX) {
                throw new IllegalStateException("too many unfinished rotations: finish one of them");
            }
            if (state.getKnownSecretHashesCount() == 0) {
                state.addKnownSecretHashes(hash(configured));
            }
            state.addAcceptedSecrets(secret).addKnownSecretHashes(hash(secret));
        }
        return state.setActiveSecret(before.get(0)).setRotatingTo(secret);
    }

    private static ByteString hash(String secret) {
        return ByteString.copyFrom(Sha256.of(secret));
    }
}
