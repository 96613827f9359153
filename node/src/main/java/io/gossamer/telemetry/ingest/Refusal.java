package io.gossamer.telemetry.ingest;

import io.gossamer.storage.database.StorageException;
import io.gossamer.telemetry.codec.TooLargeException;
import io.gossamer.telemetry.codec.TraceFileReader;
import io.gossamer.text.Escape;
import io.grpc.Status;
import java.io.IOException;
import java.util.Locale;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** A whole request was not accepted. */
public final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Why, with the status that makes an OTLP sender retry or give up. */
    public enum Reason {
        MALFORMED(400, Status.Code.INVALID_ARGUMENT),
        UNAUTHENTICATED(401, Status.Code.UNAUTHENTICATED),
        FORBIDDEN(403, Status.Code.PERMISSION_DENIED),
        /** A new pod may send before Kubernetes reports its address. */
        UNKNOWN_POD(503, Status.Code.UNAVAILABLE),
        TOO_LARGE(413, Status.Code.INVALID_ARGUMENT),
        UNSUPPORTED(415, Status.Code.UNIMPLEMENTED),
        OVERLOADED(429, Status.Code.UNAVAILABLE),
        STORAGE(503, Status.Code.UNAVAILABLE),
        INTERNAL(500, Status.Code.INTERNAL);

        final int httpStatus;
        final Status.Code code;

        Reason(int httpStatus, Status.Code code) {
            this.httpStatus = httpStatus;
            this.code = code;
        }

        boolean isRetryable() {
            return code == Status.Code.UNAVAILABLE;
        }

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    final Reason reason;

    Refusal(Reason reason, @Nullable String message) {
        super(message, null, false, false);
        this.reason = reason;
    }

    static Refusal tooLarge(int bytesMax) {
        return new Refusal(
                Reason.TOO_LARGE,
                "The request exceeds " + bytesMax + " bytes; send smaller batches or raise tracing.body_max");
    }

    static Refusal of(Throwable thrown) {
        Throwable cause =
                thrown instanceof CompletionException && thrown.getCause() != null ? thrown.getCause() : thrown;
        if (cause instanceof Refusal refusal) {
            return refusal;
        }
        if (cause instanceof TooLargeException) {
            return new Refusal(Reason.TOO_LARGE, cause.getMessage());
        }
        if (cause instanceof IOException malformed) {
            return new Refusal(
                    Reason.MALFORMED,
                    "Cannot decode the request: " + Escape.truncate(TraceFileReader.describe(malformed), 500));
        }
        if (cause instanceof StorageException) {
            return new Refusal(Reason.STORAGE, cause.getMessage());
        }
        LoggerFactory.getLogger(Refusal.class).error("Telemetry request failed", cause);
        return new Refusal(Reason.INTERNAL, "Internal error; the node's log has the details");
    }

    com.google.rpc.Status.Builder toStatus() {
        return com.google.rpc.Status.newBuilder().setCode(reason.code.value()).setMessage(String.valueOf(getMessage()));
    }
}
