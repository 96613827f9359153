package io.gossamer.control.service;

import io.gossamer.control.Commands;
import io.gossamer.control.ControlState;
import io.gossamer.control.ControlView;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Replies;
import io.gossamer.model.NodeId;
import io.gossamer.proto.ChangeReply;
import io.gossamer.proto.Command;
import io.gossamer.proto.Precondition;
import io.gossamer.proto.StateStamp;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * What operators decide through the log. The log also takes what the replicated state then refuses, so each answer is read from
 * the state after the command; what can never be taken is refused before.
 */
public final class Decisions {
    /** From the leader's word to this node's own copy of the state. */
    private static final long SEEN_WITHIN_MILLIS = 3_000;

    private static final double SECONDS_MAX = 366 * 86_400.0;

    private final Log log;
    private final ControlState control;
    private final BooleanSupplier preconditionsSupported;
    /** At most as many as the log lets be under way. */
    private final Set<Awaited> awaited = ConcurrentHashMap.newKeySet();

    private record Awaited(long index, CompletableFuture<ControlView> reached) {}

    /** Stamps a command and proposes it; completes with the index at which it was applied. */
    public interface Log {
        CompletableFuture<Long> propose(Function<StateStamp, Command> command);
    }

    public Decisions(Log log, ControlState control, BooleanSupplier preconditionsSupported) {
        this.preconditionsSupported = preconditionsSupported;
        this.log = log;
        this.control = control;
        control.onChange(this::onChange);
    }

    /** The state after the command, as this node has it. */
    public CompletableFuture<ControlView> decide(Function<StateStamp, Command> command) {
        return log.propose(command).thenCompose(this::stateAt);
    }

    /**
     * As {@link #decide}, but the command is skipped if what its caller has seen has changed by then. While a member runs 0.7, it is
     * applied regardless.
     */
    public CompletableFuture<ControlView> decideIf(Precondition seen, Function<StateStamp, Command> command) {
        if (seen.getSeenCase() == Precondition.SeenCase.SEEN_NOT_SET || !preconditionsSupported.getAsBoolean()) {
            return decide(command);
        }
        return decide(
                stamp -> command.apply(stamp).toBuilder().setPrecondition(seen).build());
    }

    private CompletableFuture<ControlView> stateAt(long index) {
        Awaited wanted = new Awaited(index, new CompletableFuture<>());
        awaited.add(wanted);
        onChange(control.view()); // it may have been there already
        return wanted.reached()
                .orTimeout(SEEN_WITHIN_MILLIS, TimeUnit.MILLISECONDS)
                .whenComplete((view, late) -> awaited.remove(wanted))
                .exceptionally(late -> {
                    throw new CallFailure(
                            CallFailure.Kind.UNAVAILABLE,
                            "the change was submitted, but this node has not yet seen it applied",
                            CallFailure.OUTCOME_UNKNOWN + ": check whether it took effect, and try again if not",
                            late);
                });
    }

    private void onChange(ControlView view) {
        awaited.forEach(wanted -> {
            if (view.index() >= wanted.index()) {
                wanted.reached().complete(view);
            }
        });
    }

    /** {@code nanos} 0 ends a drain. */
    public CompletableFuture<ChangeReply> drain(NodeId node, String name, long nanos, String by) {
        return decide(stamp -> Commands.drain(stamp, node, nanos, by)).thenApply(view -> {
            if (nanos > 0 && !view.drains().containsKey(node)) {
                throw full(
                        view.drains().size() + " nodes are in maintenance",
                        "`gossamer drain NODE --end` ends a node's maintenance");
            }
            return Replies.changed(
                    nanos == 0
                            ? name + " is out of maintenance; its alerts are enabled"
                            : name + " is in maintenance; its alerts are suppressed for " + spoken(nanos));
        });
    }

    public static CallFailure full(String what, String hint) {
        return new CallFailure(CallFailure.Kind.BUSY, what + ", which is the limit", hint);
    }

    /** 600 s as 10m, 5400 s as 1h30m. */
    public static String spoken(long nanos) {
        long seconds = Math.round(nanos / 1e9);
        long[] parts = {seconds / 86_400, seconds / 3_600 % 24, seconds / 60 % 60, seconds % 60};
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < parts.length; i++) {
            if (parts[i] > 0) {
                text.append(parts[i]).append("dhms".charAt(i));
            }
        }
        return text.isEmpty() ? "less than a second" : text.toString();
    }

    /** Rejects a drain or silence duration outside the allowed range. */
    public static void checkSeconds(double seconds, boolean zeroAllowed) {
        boolean enough = zeroAllowed ? seconds >= 0 : seconds > 0; // false for NaN
        if (!enough || seconds > SECONDS_MAX) {
            throw CallFailure.invalid("invalid for_seconds: " + seconds, "use up to 366 days, in seconds");
        }
    }
}
