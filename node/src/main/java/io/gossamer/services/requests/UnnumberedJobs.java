package io.gossamer.services.requests;

import io.gossamer.services.requests.JobEvent.Stage;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Gives each of a Laravel service's jobs one end, although its lines have no id. Not thread-safe. */
@NullMarked
final class UnnumberedJobs {
    private static final int TASKS_MAX = 200;

    /** By task, how many have started and not ended. Several workers may share a log. */
    private final Map<String, Integer> running = new HashMap<>();

    private @Nullable JobEvent previous;

    JobEvent interpret(JobEvent event) {
        JobEvent before = previous;
        previous = event;
        if (event.stage() == Stage.RECEIVED) {
            if (running.size() < TASKS_MAX || running.containsKey(event.task())) {
                running.merge(event.task(), 1, Integer::sum);
            }
            return event;
        }
        if (event.task().equals(JobEvent.LARAVELS_WORKER)) {
            // Only a job's last attempt has a line of its own for the time limit.
            String task = before == null ? event.task() : before.task();
            boolean ends = before != null && before.stage() == Stage.RECEIVED && end(task);
            return new JobEvent(event.framework(), ends ? Stage.FAILED : Stage.DEFERRED, "", task);
        }
        // A job that marks itself as failed is then also logged as done.
        boolean repeats = !end(event.task())
                && event.stage() == Stage.SUCCEEDED
                && before != null
                && before.stage() == Stage.FAILED
                && before.task().equals(event.task());
        return repeats ? new JobEvent(event.framework(), Stage.DEFERRED, "", event.task()) : event;
    }

    /** Returns false if no such job is known to run. */
    private boolean end(String task) {
        boolean runs = running.containsKey(task);
        running.computeIfPresent(task, (same, count) -> count > 1 ? count - 1 : null);
        return runs;
    }
}
