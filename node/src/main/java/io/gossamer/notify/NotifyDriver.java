package io.gossamer.notify;

import io.gossamer.model.NodeId;
import java.util.function.Function;

/** Holds {@link Sender}, which plug-ins know by this name through {@link Message}. */
public final class NotifyDriver {
    private NotifyDriver() {}

    /** The sending node. {@code names} gives its name for another node, or "". */
    public record Sender(String cluster, String nodeName, Function<NodeId, String> names) {
        public Sender(String cluster, String nodeName) {
            this(cluster, nodeName, node -> "");
        }
    }
}
