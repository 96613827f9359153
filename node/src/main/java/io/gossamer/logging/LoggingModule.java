package io.gossamer.logging;

import io.gossamer.api.Permission;
import io.gossamer.api.Replies;
import io.gossamer.config.GossamerConfig;
import io.gossamer.module.NodeModule;
import io.gossamer.module.Registry;
import io.gossamer.proto.ChangeReply;
import io.gossamer.proto.MeshGrpc;
import io.gossamer.proto.SetLogLevelRequest;

/** Changes log levels at run time. */
public final class LoggingModule implements NodeModule {
    @Override
    public void register(Registry registry) {
        registry.rpcs()
                .unary(MeshGrpc.getSetLogLevelMethod(), Permission.ADMIN, (request, caller) -> setLevel(request));
    }

    private static ChangeReply setLevel(SetLogLevelRequest request) {
        LogLevels.set(request.getLogger(), request.getLevel());
        String logger = request.getLogger().isEmpty() ? "all loggers" : request.getLogger();
        return Replies.changed(logger + ": " + request.getLevel());
    }

    @Override
    public Runnable prepareReload(GossamerConfig config) {
        return () -> LogLevels.apply(config.log());
    }
}
