package io.gossamer.diagnosis.snapshot;

import com.google.protobuf.Message;
import io.gossamer.core.rpc.LocalReads;
import io.gossamer.proto.MeshSnapshot.Gap;
import io.gossamer.proto.QueryCoverage;
import io.gossamer.proto.Unreached;
import io.grpc.MethodDescriptor;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The queries of one snapshot. They run side by side, and one that fails leaves a gap. For one thread. */
final class Readings {
    private static final Logger LOG = LoggerFactory.getLogger(Readings.class);
    private static final long TIMEOUT_SECONDS = 20;

    final Set<Gap> gaps = new LinkedHashSet<>();

    private final LocalReads reads;

    Readings(LocalReads reads) {
        this.reads = reads;
    }

    /** Starts a query, and returns what waits for its reply. */
    <Q extends Message, A extends Message> Supplier<Optional<A>> ask(
            String source, MethodDescriptor<Q, A> method, Q request) {
        CompletableFuture<Optional<A>> reply = reads.ask(method, request)
                .thenApply(Optional::of)
                .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .exceptionally(failure -> {
                    LOG.debug("Failed to read {} for a briefing", source, failure);
                    return Optional.empty();
                });
        return () -> {
            if (reply.join().isEmpty()) {
                lack(Gap.Kind.FAILED_SOURCE, source);
            }
            return reply.join();
        };
    }

    void lack(Gap.Kind kind, String subject) {
        gaps.add(Gap.newBuilder().setKind(kind).setSubject(subject).build());
    }

    void lack(QueryCoverage coverage) {
        coverage.getMissingList().forEach(missing -> lack(Gap.Kind.NO_ANSWER, missing.getNode()));
    }

    void lack(List<Unreached> unreached) {
        unreached.forEach(each -> lack(Gap.Kind.NO_ANSWER, each.getNode().getName()));
    }
}
