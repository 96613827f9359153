package io.gossamer.metrics.query;

import io.gossamer.core.membership.MembershipModule;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.proto.NodeRef;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Stops waiting for members that are declared down, whose calls would otherwise last until their timeout. */
public final class LostCalls {
    private static final long CHECK_MILLIS = 250;

    private LostCalls() {}

    /** Runs {@code giveUp}, which must complete the call, once none of the awaited members is running. */
    public static void watch(
            MembershipModule membership,
            CompletableFuture<?> call,
            Supplier<Stream<NodeRef>> awaited,
            Runnable giveUp) {
        Runnable check = () -> {
            MembershipView view = membership.view();
            if (awaited.get()
                    .flatMap(node -> view.member(NodeId.parse(node.getId())).stream())
                    .noneMatch(member -> member.state().isCounted())) {
                membership.channels().executor().execute(giveUp);
            }
        };
        Future<?> timer = membership
                .channels()
                .timer()
                .scheduleWithFixedDelay(check, CHECK_MILLIS, CHECK_MILLIS, TimeUnit.MILLISECONDS);
        var unused = call.whenComplete((reply, failure) -> timer.cancel(false));
    }
}
