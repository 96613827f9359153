package io.gossamer.workloads.kubernetes.api;

import io.gossamer.core.os.ProcFiles;
import io.gossamer.workloads.model.Fields;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Opens feeds. The client library is loaded by the first one, on that feed's thread. Thread-safe. */
public final class ApiServer implements AutoCloseable {
    /** Where Kubernetes puts a pod's token and namespace. */
    private static final Path ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");

    /** The most pods that Kubernetes supports. */
    private static final int OBJECTS_MAX = 150_000;

    private static final int EVENTS_MAX = 5_000;

    private @Nullable ApiClient client;

    /** Starts following the objects at a path such as {@code api/v1/pods?fieldSelector=...}. */
    public <T> Feed<T> watch(String path, Function<Fields, T> reader) {
        return watch(path, reader, removed -> {});
    }

    /** @param removed gets the last state of each deleted object, on the feed's thread */
    public <T> Feed<T> watch(String path, Function<Fields, T> reader, Consumer<T> removed) {
        return new Feed<>(
                        (query, silence) -> client().get(query, silence),
                        path,
                        path.startsWith("api/v1/events") ? EVENTS_MAX : OBJECTS_MAX,
                        reader,
                        removed)
                .start();
    }

    private synchronized ApiClient client() throws IOException {
        if (System.getenv("KUBERNETES_SERVICE_HOST") == null && System.getenv("KUBECONFIG") == null) {
            throw new IOException("this daemon is not in a pod; set KUBECONFIG, or unset kubernetes.node");
        }
        if (client == null) {
            client = new ApiClient();
        }
        return client;
    }

    /** Read each time, because it rotates. Empty outside a pod. */
    public static String token() {
        return new ProcFiles(ACCOUNT).text("token").strip();
    }

    /** The cluster's CA, as PEM. Empty outside a pod. */
    public static String authority() {
        return new ProcFiles(ACCOUNT).text("ca.crt").strip();
    }

    /** Empty outside a pod. */
    public static String ownNamespace() {
        return new ProcFiles(ACCOUNT).text("namespace").strip();
    }

    @Override
    public synchronized void close() {
        if (client != null) {
            client.close();
        }
    }
}
