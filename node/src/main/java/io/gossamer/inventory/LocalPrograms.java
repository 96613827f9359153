package io.gossamer.inventory;

import io.gossamer.core.events.Topic;
import io.gossamer.proto.HostPrograms;
import io.gossamer.proto.Program;
import io.gossamer.proto.SocketSample;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/** The programs of this host, for the packages that do not scan them. Thread-safe; never blocks. */
public interface LocalPrograms {
    CompletableFuture<List<Program>> identities();

    void annotateWith(UnaryOperator<HostPrograms> additions);

    void usePods(Pods known);

    Pods pods();

    List<FailedUnit> failedUnits();

    Topic<SocketSample> sockets();

    void watchClosely();
}
