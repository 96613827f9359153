package io.gossamer.inventory;

import io.gossamer.proto.ProgramListener;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What Kubernetes says of the pods on this host. Thread-safe; never blocks. */
public interface Pods {
    /** Outside Kubernetes. */
    Pods NONE = uid -> Optional.empty();

    /**
     * One pod.
     *
     * @param service the name in its spans, or else its workload's
     * @param addresses none if it uses the host's network
     * @param serviceAddresses by the pod's port, the cluster addresses that lead there
     * @param attributes for the resources of its telemetry
     */
    record Identity(
            String namespace,
            String workload,
            String name,
            String service,
            List<String> addresses,
            Map<Integer, List<ProgramListener>> serviceAddresses,
            List<KeyValue> attributes) {}

    /** A pod is still found for a while after it is deleted. */
    Optional<Identity> find(String uid);

    /** Whether the alerts about workloads cover the exits of containers now. */
    default boolean areWatched() {
        return false;
    }

    /** Whether the API server has listed the pods, but no longer answers. */
    default boolean isApiDown() {
        return false;
    }

    /** Whether the first list of pods is about to arrive. */
    default boolean isStarting() {
        return false;
    }

    /** Whether a container was killed for lack of memory within the last minute. */
    default boolean sawOomKill() {
        return false;
    }

    /** The workloads with a volume on the file system at a path of the host, whose root this daemon sees at {@code root}. Reads the mount table. */
    default List<String> workloadsOn(Path root, String path) {
        return List.of();
    }

    /** The directory of the containers' logs, if they are to be followed. */
    default Optional<Path> logs() {
        return Optional.empty();
    }
}
