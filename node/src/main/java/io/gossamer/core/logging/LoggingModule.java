package io.gossamer.core.logging;

import io.gossamer.config.GossamerConfig;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.Replies;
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
