package io.gossamer.services.calls;

import io.gossamer.proto.CallFailures;
import io.gossamer.text.Escape;
import io.gossamer.text.Routes;
import io.gossamer.topology.CallTotals;

/** Puts the failures of calls into words. Only a server's own text is quoted. */
public final class FailureText {
    private static final int QUOTATION_LENGTH_MAX = 140;

    private FailureText() {}

    /** Whether it is a reply with a status that gives no reason, as those of HTTP are. */
    public static boolean isBareStatus(CallFailures failures) {
        return isReply(failures) && failures.getText().isEmpty();
    }

    /** Whether connections end after fewer turns than they used to, as when a login fails. */
    public static boolean isShutOut(CallFailures failures) {
        return failures.getCode().equals(UsualFailures.CLOSED_EARLY);
    }

    public static boolean isReply(CallFailures failures) {
        return failures.getKind() == CallFailures.Kind.ERROR
                || failures.getKind() == CallFailures.Kind.REJECTED
                || failures.getKind() == CallFailures.Kind.KIND_UNKNOWN;
    }

    /** Completes "CALLEE …", as in "refuses the connections of worker". */
    public static String of(CallFailures failures, String caller, String protocol) {
        boolean lookup = protocol.equals("dns");
        return switch (failures.getKind()) {
            case REFUSED -> "refuses the " + (lookup ? "lookups" : "connections") + " of " + caller;
            case UNREACHABLE -> lookup ? "does not answer the lookups of " + caller : "cannot be reached by " + caller;
            case HANDSHAKE ->
                "completes no TLS handshake with " + caller
                        + (failures.getText().isEmpty() ? "" : " (" + failures.getText() + ")");
            case DROPPED ->
                isShutOut(failures)
                        ? "gets no further than the first few messages with " + caller
                        : "closes the connections of " + caller
                                + (failures.getCode().equals(CallTotals.CUT_OFF)
                                        ? " before its replies are complete"
                                        : " without a reply");
            case ABANDONED -> "does not answer " + caller + " in time";
            default -> "answers " + caller + " with " + reply(failures);
        };
    }

    private static String reply(CallFailures failures) {
        String code = failures.getCode();
        if (!failures.getText().isEmpty()) {
            return '"' + Escape.truncate(failures.getText().replace('"', '\''), QUOTATION_LENGTH_MAX) + '"';
        }
        return (code.isEmpty() ? "errors" : code.matches("\\d{3}") ? "status " + code : code)
                + (failures.getOperation().isEmpty() || failures.getOperation().endsWith(Routes.OTHER_PATHS)
                        ? ""
                        : " for " + failures.getOperation());
    }
}
