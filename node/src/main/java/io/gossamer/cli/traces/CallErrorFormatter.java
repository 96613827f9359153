package io.gossamer.cli.traces;

import io.gossamer.proto.CallPairStats;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Describes the calls of a pair that did not succeed. */
@NullMarked
final class CallErrorFormatter {
    private CallErrorFormatter() {}

    /** Such as "480 calls, 12 failed, 3 rejected". */
    static String counts(CallPairStats pair) {
        List<String> parts = new ArrayList<>();
        if (pair.getFailed() > 0) {
            parts.add(pair.getFailed() + " failed");
        }
        if (pair.getRejected() > 0) {
            parts.add(pair.getRejected() + " rejected");
        }
        if (pair.getAbandoned() > 0) {
            parts.add(pair.getAbandoned() + " abandoned");
        }
        if (pair.getUnknown() > 0) {
            parts.add(pair.getUnknown() + " unknown");
        }
        return CallsCommand.mark(pair.getAccuracy())
                + pair.getCalls()
                + (pair.getCalls() == 1 ? " call" : " calls")
                + parts.stream().map(part -> ", " + part).collect(Collectors.joining());
    }

    /** Such as {@code 12 × error 25006 for UPDATE: "cannot execute UPDATE in a read-only transaction"}. */
    static String sentence(CallPairStats.Error error) {
        String what = switch (error.getOutcome()) {
            case "refused" -> "connection refused";
            case "unreachable" -> "no answer";
            case "handshake" -> "failed TLS handshake";
            case "dropped" -> error.getCode().isEmpty() ? "closed by the server without a reply" : "reply";
            case "abandoned" -> "abandoned by the client";
            case "rejected" -> error.getCode().isEmpty() ? "rejected" : "rejected with";
            case "unknown" -> error.getCode().isEmpty() ? "outcome not seen" : "status not seen in";
            default -> "error";
        };
        return error.getCount() + " × " + what
                + (error.getCode().isEmpty() ? "" : " " + error.getCode())
                + (error.getOperation().isEmpty() ? "" : " for " + error.getOperation())
                + (error.getText().isEmpty() ? "" : ": \"" + error.getText() + "\"");
    }
}
