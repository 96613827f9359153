package io.gossamer.network.targets.probe;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.outbound.NetworkException;
import io.gossamer.core.outbound.Progress;
import io.gossamer.network.targets.spec.Outcome;
import io.gossamer.network.targets.spec.TargetDefinitions;
import io.gossamer.network.targets.spec.TargetRedaction;
import io.gossamer.network.targets.spec.TargetSpec;
import io.gossamer.network.targets.spec.TargetUrl;
import io.gossamer.proto.TargetVerdict;
import io.gossamer.proto.TestTargetReply;
import io.gossamer.text.Escape;
import io.gossamer.time.Clock;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Runs single probes of any kind within their time limits. Confined to the event loop, except for {@link #test} and {@link #close}. */
public final class TargetProber implements AutoCloseable {
    private static final int SUBJECT_LENGTH_MAX = 128;

    private final EventLoop loop;
    private final Clock clock;
    private final Lookup lookup;
    private final EchoProbe echo;

    /** {@code names} runs blocking lookups; {@code cookie} is a random number that identifies this prober's ICMP echoes. */
    public TargetProber(EventLoop loop, Executor names, Clock clock, long cookie) {
        this.loop = loop;
        this.clock = clock;
        this.lookup = new Lookup(names, loop);
        this.echo = EchoProbe.ofAddresses(loop, clock, cookie);
    }

    /** Probes once and reports every step. */
    public CompletableFuture<TestTargetReply> test(TargetSpec target) {
        return CompletableFuture.supplyAsync(() -> new Progress(clock::monotonicNanos, true), loop)
                .thenComposeAsync(
                        progress -> probe(target, progress).thenApply(outcome -> reply(target, outcome, progress)),
                        loop);
    }

    /** Always completes normally, on the loop. */
    CompletableFuture<Outcome> probe(TargetSpec target, Progress progress) {
        ProbeRun run = new ProbeRun(loop, lookup, target, progress);
        start(run)
                .whenComplete((outcome, failure) -> run.result().complete(failure == null ? outcome : failed(failure)));
        Future<?> timer = loop.schedule(
                () -> {
                    if (target.url().scheme() == TargetUrl.Scheme.ICMP) {
                        echo.read(); // a reply may have arrived in time and still be in the socket
                    }
                    run.timeOut();
                },
                target.record().getTimeoutNanos(),
                TimeUnit.NANOSECONDS);
        return run.result().thenApply(outcome -> {
            timer.cancel(false);
            return completed(outcome, run);
        });
    }

    private CompletableFuture<Outcome> start(ProbeRun run) {
        return switch (run.target().url().scheme()) {
            case HTTP, HTTPS -> StreamProbes.http(run);
            case TCP -> StreamProbes.tcp(run);
            case TLS -> StreamProbes.tls(run);
            case GRPC, GRPCS -> GrpcHealthProbe.probe(run);
            case DNS -> DnsProbe.probe(run);
            case ICMP -> run.eachAddress(this::ping);
        };
    }

    private CompletableFuture<Outcome> ping(InetAddress address) {
        CompletableFuture<Outcome> result = new CompletableFuture<>();
        TargetProbe.Attempt attempt = echo.start(address, outcome -> {
            if (outcome.kind() == Outcome.Kind.FAILED) {
                result.completeExceptionally(new NetworkException(outcome.words()));
            } else {
                result.complete(outcome);
            }
        });
        // Deferred, because the winning address cancels this one while the echo socket is being read.
        result.exceptionallyAsync(cancelled -> attempt.abandon(), loop);
        return result;
    }

    /** A shortage on this node says nothing about the target. */
    private static Outcome failed(Throwable failure) {
        String why = NetworkException.describe(failure);
        boolean local = failure.getCause() instanceof Error
                || why.contains("Too many open files")
                || why.contains("No buffer space available");
        return local ? Outcome.unknown("this node could not run the probe: " + why) : Outcome.failed(why);
    }

    /** Applies the response time limit and adds what was observed on the way. */
    private static Outcome completed(Outcome outcome, ProbeRun run) {
        Map<String, Long> phases = new TreeMap<>(run.progress().phaseNanos());
        phases.putAll(outcome.phaseNanos());
        Optional<Outcome.Certificate> certificate = run.progress()
                .firstToExpire()
                .map(first -> new Outcome.Certificate(
                        Escape.truncate(first.getSubjectX500Principal().getName(), SUBJECT_LENGTH_MAX),
                        first.getNotBefore().toInstant().toEpochMilli(),
                        first.getNotAfter().toInstant().toEpochMilli()));
        long allowed = run.target().record().getRttNanosMax();
        long rtt = outcome.rttNanos().orElse(0);
        if (allowed > 0 && rtt > allowed) {
            return Outcome.failed(
                            "response took " + rtt / 1_000_000 + " ms; the limit is " + allowed / 1_000_000 + " ms")
                    .with(phases, certificate);
        }
        String words = outcome.kind() == Outcome.Kind.ANSWERED ? run.progress().failedAddresses() : outcome.words();
        return new Outcome(
                outcome.kind(),
                outcome.rttNanos(),
                words,
                new TreeMap<>(phases),
                certificate,
                outcome.silentResolver());
    }

    private static TestTargetReply reply(TargetSpec target, Outcome outcome, Progress progress) {
        TestTargetReply.Builder reply = TestTargetReply.newBuilder()
                .setUrl(TargetRedaction.url(TargetDefinitions.fullUrl(target.record())))
                .addAllTranscript(progress.transcript().stream()
                        .map(TargetRedaction::urlsIn)
                        .toList());
        switch (outcome.kind()) {
            case ANSWERED -> reply.setVerdict(TargetVerdict.TARGET_ANSWERS).setNote(outcome.words());
            case FAILED -> reply.setVerdict(TargetVerdict.TARGET_DOWN).setError(outcome.words());
            case UNKNOWN -> reply.setVerdict(TargetVerdict.TARGET_UNKNOWN).setError(outcome.words());
        }
        outcome.rttNanos().ifPresent(nanos -> reply.setRttSeconds(nanos / 1e9));
        outcome.phaseNanos().forEach((phase, nanos) -> reply.putPhaseSeconds(phase, nanos / 1e9));
        outcome.certificate()
                .ifPresent(first -> reply.setCertificateSubject(first.subject())
                        .setCertificateEnds(Timestamps.fromMillis(first.endsUnixMillis())));
        return reply.build();
    }

    @Override
    public void close() {
        if (loop.inEventLoop()) {
            echo.close();
        } else {
            loop.execute(echo::close);
        }
    }
}
