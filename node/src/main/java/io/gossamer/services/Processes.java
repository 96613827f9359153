package io.gossamer.services;

import io.gossamer.proto.ServiceHealthReport.Silence;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Origin;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks up the processes that send spans, to tell a service that died from one whose traffic ended. */
public interface Processes {
    /** For a node that cannot see its senders. */
    Processes UNKNOWN = (sender, port) -> () -> Silence.Process.PROCESS_UNKNOWN;

    /**
     * Finds a sender while it is active, and returns a check of its state at later times. Both may read files.
     *
     * @param port at which it serves requests, or -1
     */
    Supplier<Silence.Process> watch(Origin sender, int port);

    /** Tells the processes of one service apart, as far as their resource does. */
    static String identity(Origin sender) {
        return Stream.of("service.instance.id", "k8s.pod.name", "container.id", "host.name", "process.pid")
                .map(key -> Attributes.text(sender.resource().getAttributesList(), key))
                .collect(Collectors.joining("\n"));
    }
}
