package io.gossamer.core.rpc;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Why a call failed, in a form that both faces can say: a kind, the cause in words and the next step. */
public final class CallFailure extends RuntimeException {
    /** The reason that is given for a node that lacks an RPC. */
    private static final String OLDER_VERSION = "it runs an older version that does not support this request";

    /** Starts the hint of a failure after which a change may still take effect. */
    public static final String OUTCOME_UNKNOWN = "the outcome is unknown";

    private static final long serialVersionUID = 1L;
    private static final int TEXT_MAX = 1000;

    /** What kind of failure; each has one gRPC code and one HTTP status. */
    public enum Kind {
        INVALID(Status.Code.INVALID_ARGUMENT, 400),
        NOT_FOUND(Status.Code.NOT_FOUND, 404),
        UNAUTHENTICATED(Status.Code.UNAUTHENTICATED, 401),
        FORBIDDEN(Status.Code.PERMISSION_DENIED, 403),
        CONFLICT(Status.Code.FAILED_PRECONDITION, 409),
        BUSY(Status.Code.RESOURCE_EXHAUSTED, 503),
        UNAVAILABLE(Status.Code.UNAVAILABLE, 503),
        TIMEOUT(Status.Code.DEADLINE_EXCEEDED, 504),
        INTERNAL(Status.Code.INTERNAL, 500);

        private final Status.Code code;
        private final int httpStatus;

        Kind(Status.Code code, int httpStatus) {
            this.code = code;
            this.httpStatus = httpStatus;
        }

        public int httpStatus() {
            return httpStatus;
        }
    }

    private final Kind kind;
    private final String hint;

    public CallFailure(Kind kind, String text, String hint) {
        this(kind, text, hint, null);
    }

    public CallFailure(Kind kind, String text, String hint, @Nullable Throwable cause) {
        super(text, cause);
        this.kind = kind;
        this.hint = hint;
    }

    public static CallFailure invalid(String text, String hint) {
        return new CallFailure(Kind.INVALID, text, hint);
    }

    public static CallFailure noMember(String name) {
        return new CallFailure(
                Kind.NOT_FOUND,
                "no member is named '" + clipped(name) + "'",
                "`gossamer members` lists names and ids; a unique id prefix is accepted");
    }

    public Kind kind() {
        return kind;
    }

    @Override
    public String getMessage() {
        return Objects.requireNonNullElse(super.getMessage(), "");
    }

    /** What to do next; may be empty. */
    public String hint() {
        return hint;
    }

    /** Cause and next step in one line: what a gRPC client is shown. */
    public String sentence() {
        return hint.isEmpty() ? getMessage() : getMessage() + "; " + hint;
    }

    public Status toStatus() {
        return kind.code.toStatus().withDescription(sentence());
    }

    /** Whatever was thrown, as a failure that can be shown. */
    public static CallFailure of(Throwable thrown) {
        Throwable cause = unwrapped(thrown);
        if (cause instanceof CallFailure failure) {
            return failure;
        }
        if (cause instanceof ClassifiedFailure failure) {
            return new CallFailure(failure.kind(), worded(cause), failure.hint(), cause);
        }
        if (cause instanceof IllegalArgumentException) {
            return new CallFailure(Kind.INVALID, worded(cause), "", cause);
        }
        if (cause instanceof IllegalStateException) {
            return new CallFailure(Kind.CONFLICT, worded(cause), "", cause);
        }
        if (cause instanceof TimeoutException) {
            return new CallFailure(
                    Kind.TIMEOUT, "the request timed out", "try again; `gossamer status` lists problems", cause);
        }
        Status status = statusOf(cause);
        if (status != null) {
            return new CallFailure(kindOf(status.getCode()), clipped(wordsOf(status, cause)), "", cause);
        }
        return new CallFailure(Kind.INTERNAL, worded(cause), "the node's log has the details", cause);
    }

    static Throwable unwrapped(Throwable thrown) {
        Throwable cause = thrown;
        while ((cause instanceof CompletionException || cause instanceof ExecutionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }

    private static @Nullable Status statusOf(Throwable thrown) {
        if (thrown instanceof StatusRuntimeException runtime) {
            return runtime.getStatus();
        }
        return thrown instanceof StatusException checked ? checked.getStatus() : null;
    }

    /**
     * A peer's own words carry no cause; where there is one, gRPC speaks of its own workings ("io exception", "CallOptions
     * deadline exceeded"), which help nobody.
     */
    private static String wordsOf(Status status, Throwable thrown) {
        if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
            return "the request timed out";
        }
        Throwable why = thrown.getCause();
        if (status.getCode() == Status.Code.UNAVAILABLE && why != null) {
            if (why instanceof SSLException) {
                return "the TLS handshake failed: " + worded(why);
            }
            boolean refused = why instanceof java.net.ConnectException;
            return refused ? "its gRPC port is closed or unreachable" : "the connection was lost";
        }
        if (status.getCode() == Status.Code.UNIMPLEMENTED) {
            return OLDER_VERSION;
        }
        String description = status.getDescription();
        return description == null || description.isBlank() ? status.getCode().toString() : description;
    }

    private static Kind kindOf(Status.Code code) {
        for (Kind kind : Kind.values()) {
            if (kind.code == code) {
                return kind;
            }
        }
        return code == Status.Code.CANCELLED ? Kind.UNAVAILABLE : Kind.INTERNAL;
    }

    private static String worded(Throwable thrown) {
        String message = thrown.getMessage();
        return clipped(message == null || message.isBlank() ? thrown.getClass().getSimpleName() : message);
    }

    private static String clipped(String text) {
        return text.length() <= TEXT_MAX ? text : text.substring(0, TEXT_MAX) + "…";
    }
}
