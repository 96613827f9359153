package io.gossamer.diagnosis;

import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.os.Niceness;
import io.gossamer.core.rpc.LocalReads;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.diagnosis.render.Briefing;
import io.gossamer.diagnosis.snapshot.Snapshots;
import io.gossamer.proto.BriefingReply;
import io.gossamer.proto.BriefingRequest;
import io.gossamer.proto.BriefingsGrpc;
import io.gossamer.proto.MeshSnapshot;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** Serves briefings, one at a time. Its thread starts with the first. */
@NullMarked
public final class BriefingModule implements NodeModule {
    private final NodeContext context;
    private final DiagnosisModule diagnosis;
    private final WorkerPool thread;

    public BriefingModule(NodeContext context, DiagnosisModule diagnosis) {
        this.context = context;
        this.diagnosis = diagnosis;
        thread = new WorkerPool(Niceness.threads("gossamer-briefing"), 1, context.apiTally());
    }

    @Override
    public void register(Registry registry) {
        LocalReads reads = registry.rpcs().reads();
        registry.rpcs()
                .async(
                        BriefingsGrpc.getBriefingMethod(),
                        Permission.READ,
                        (request, caller) -> thread.submit(() -> brief(request, reads)));
    }

    private BriefingReply brief(BriefingRequest request, LocalReads reads) {
        MeshSnapshot snapshot = Snapshots.take(
                request, diagnosis.incidents(true), reads, context.clock().wallMillis());
        BriefingReply.Builder reply = Briefing.of(snapshot);
        return (request.getSnapshot() ? reply.setSnapshot(snapshot) : reply).build();
    }

    @Override
    public void close() {
        thread.close(Duration.ZERO);
    }
}
