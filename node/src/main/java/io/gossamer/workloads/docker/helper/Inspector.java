package io.gossamer.workloads.docker.helper;

import io.gossamer.workloads.model.Fields;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Copies what the engine says of a container to the table. A reply that is wrong or missing affects only that container. Requests run on other
 * threads, because the engine does not answer for as long as a container hangs. For one thread.
 */
final class Inspector {
    private static final long WAIT_MILLIS = 2_000;

    private final Engine engine;
    private final ContainerTable table;
    private final ExecutorService threads = Executors.newCachedThreadPool(work -> DockerHelper.thread("inspect", work));
    /** At most one request for each container. */
    private final Map<String, Future<Fields>> unanswered = new HashMap<>();
    /** Those that may have changed since their unanswered request. */
    private final Set<String> outdated = new HashSet<>();

    Inspector(Engine engine, ContainerTable table) {
        this.engine = engine;
        this.table = table;
    }

    void inspect(String id) throws Engine.Unreachable, InterruptedException {
        if (unanswered.containsKey(id)) {
            outdated.add(id);
        } else {
            apply(id, threads.submit(() -> engine.inspect(id)));
        }
    }

    void applyLateReplies() throws Engine.Unreachable, InterruptedException {
        for (var request : Map.copyOf(unanswered).entrySet()) {
            String id = request.getKey();
            if (request.getValue().isDone()) {
                unanswered.remove(id);
                apply(id, request.getValue());
                if (outdated.remove(id)) {
                    inspect(id);
                }
            }
        }
    }

    private void apply(String id, Future<Fields> reply) throws Engine.Unreachable, InterruptedException {
        try {
            table.update(id, reply.get(WAIT_MILLIS, TimeUnit.MILLISECONDS));
        } catch (TimeoutException e) {
            unanswered.put(id, reply);
            fail(id, "the engine has not answered");
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            if (cause instanceof Engine.Unreachable unreachable) {
                throw unreachable;
            } else if (cause instanceof Engine.Refusal refusal && refusal.status == 404) {
                table.markRemoved(id, System.currentTimeMillis());
            } else {
                fail(id, DockerHelper.reason(cause));
            }
        } catch (RuntimeException malformed) {
            fail(id, "its description is malformed (" + malformed.getClass().getSimpleName() + ")");
        }
    }

    private void fail(String id, String problem) {
        if (!table.get(id).text("inspectProblem").equals(problem)) {
            DockerHelper.warn("Failed to inspect the container " + id + ": " + problem);
            table.setInspectProblem(id, problem);
        }
    }
}
