package io.gossamer.network.targets.probe;

import io.gossamer.core.outbound.Connector;
import io.gossamer.core.outbound.HttpCall;
import io.gossamer.core.outbound.Progress;
import io.gossamer.core.outbound.Response;
import io.gossamer.network.targets.spec.Expectations;
import io.gossamer.network.targets.spec.Outcome;
import io.gossamer.network.targets.spec.TargetSpec;
import io.gossamer.network.targets.spec.TargetUrl;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Supplier;

/** TCP, TLS and HTTP probes. Each uses a new connection, as a user's first request would. */
final class StreamProbes {
    private StreamProbes() {}

    /** Measures SYN to SYN-ACK or, through a proxy, the time until the tunnel is open. */
    static CompletableFuture<Outcome> tcp(ProbeRun run) {
        TargetUrl url = run.target().url();
        Connector connector = run.newConnector();
        return connector.connect(url.host(), url.port()).thenApply(channel -> {
            run.progress().enter(Progress.Phase.FIRST_BYTE);
            return Outcome.answered(
                    run.target().proxy().isEmpty()
                            ? connector.connectNanos()
                            : run.progress().elapsedNanos());
        });
    }

    static CompletableFuture<Outcome> tls(ProbeRun run) {
        TargetUrl url = run.target().url();
        Connector connector = run.newConnector();
        return connector
                .connect(url.host(), url.port())
                .thenCompose(channel -> connector.secure(channel, run.target().serverName(), url.port(), List.of()))
                .thenApply(channel -> {
                    run.progress().enter(Progress.Phase.FIRST_BYTE);
                    return Outcome.answered(run.progress().elapsedNanos());
                });
    }

    static CompletableFuture<Outcome> http(ProbeRun run) {
        TargetSpec target = run.target();
        Set<HttpCall.Option> options = EnumSet.noneOf(HttpCall.Option.class);
        if (target.options().getFollowRedirects()) {
            options.add(HttpCall.Option.FOLLOW_REDIRECTS);
        }
        if (target.expectations().needsBody()) {
            options.add(HttpCall.Option.KEEP_BODY);
        }
        return new HttpCall(run.newConnector(), options)
                .send(target.request(), target.serverName())
                .thenCompose(response -> check(run, response));
    }

    private static CompletableFuture<Outcome> check(ProbeRun run, Response response) {
        long nanos = run.progress().elapsedNanos();
        Expectations expectations = run.target().expectations();
        Supplier<Outcome> verdict = () -> Outcome.checked(expectations.checkHttp(response), nanos);
        if (!expectations.needsBody()) {
            return CompletableFuture.completedFuture(verdict.get());
        }
        // Searching a large body on the event loop would delay other probes. Cancelling keeps a backlog from growing.
        CompletableFuture<Outcome> searched = CompletableFuture.supplyAsync(
                verdict, task -> ForkJoinPool.commonPool().execute(task));
        run.result().thenRun(() -> searched.cancel(false));
        return searched.whenCompleteAsync((outcome, failure) -> {}, run.loop());
    }
}
