package io.gossamer.inventory;

import io.gossamer.core.events.Topic;
import io.gossamer.proto.CallParty;
import io.gossamer.proto.CallReport;
import io.gossamer.proto.HostPrograms;
import io.gossamer.proto.Program;
import io.gossamer.proto.SocketSample;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The programs of this host, for the packages that do not scan them. Thread-safe; never blocks. */
public interface LocalPrograms {
    CompletableFuture<List<Program>> identities();

    /** Names the programs behind these sockets, and those of this host's containers. */
    CompletableFuture<LocalCallers> callers(Collection<CallReport.Owner> owners);

    /** Counts this host's servers among these callees as used. A short connection may leave no socket to find. */
    void markCalled(Collection<CallParty> callees);

    void annotateWith(UnaryOperator<HostPrograms> additions);

    void usePods(Pods known);

    Pods pods();

    List<FailedUnit> failedUnits();

    Topic<SocketSample> sockets();

    void watchClosely();

    /**
     * Raises {@code host_blind} while a source of alerts keeps failing. Call it while registering.
     *
     * @param problem says what is not watched and what to check, or is empty; it must not block
     */
    void warnIfBlind(String source, Supplier<Optional<String>> problem);
}
