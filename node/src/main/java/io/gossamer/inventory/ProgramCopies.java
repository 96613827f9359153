package io.gossamer.inventory;

import io.gossamer.mirror.Copy;
import io.gossamer.mirror.CopyReads;
import io.gossamer.mirror.HostQuery;
import io.gossamer.mirror.MirrorModule;
import io.gossamer.mirror.SnapshotFeed;
import io.gossamer.proto.HostPrograms;
import io.gossamer.proto.ProgramsRequest;
import io.gossamer.storage.database.StorageException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Copies the list of this host's programs, and answers with that of a missing host. */
public final class ProgramCopies {
    private static final String NAME = "programs";
    private static final Duration PERIOD = Duration.ofSeconds(9);

    /** The other feeds wait meanwhile. */
    private static final long WAIT_MILLIS = 300;

    private ProgramCopies() {}

    public static void connect(
            MirrorModule mirror,
            HostQuery<ProgramsRequest, HostPrograms> query,
            Function<ProgramsRequest, CompletableFuture<HostPrograms>> local) {
        mirror.add(new SnapshotFeed(
                NAME,
                PERIOD,
                () -> local.apply(ProgramsRequest.newBuilder().setAll(true).build())
                        .handle((programs, failure) -> Optional.ofNullable(programs))
                        .completeOnTimeout(Optional.empty(), WAIT_MILLIS, TimeUnit.MILLISECONDS)
                        .join()));
        CopyReads.Query<ProgramsRequest, HostPrograms> copies =
                mirror.reads().declare(NAME, ProgramsRequest.parser(), HostPrograms.parser(), ProgramCopies::answer);
        // A list of the whole mesh says what runs now.
        query.fallBackOn((node, request) -> request.getNode().isEmpty()
                ? CompletableFuture.completedFuture(Optional.empty())
                : copies.ask(node, request));
    }

    public static Optional<HostPrograms> last(Copy copy) throws StorageException {
        return copy.newest(NAME, HostPrograms.parser());
    }

    private static HostPrograms answer(Copy copy, ProgramsRequest request) throws StorageException {
        HostPrograms all = last(copy).orElseThrow(() -> new StorageException("no list of programs was copied"));
        return HostPrograms.newBuilder()
                .setNode(all.getNode())
                .addAllPrograms(all.getProgramsList().stream()
                        .filter(program ->
                                request.getAll() || !program.getState().equals("running"))
                        .toList())
                .addNotes(all.getNode() + " does not answer. This is a copy from "
                        + Instant.ofEpochSecond(copy.receivedMillis() / 1000) + ".")
                .addAllNotes(all.getNotesList())
                .build();
    }
}
