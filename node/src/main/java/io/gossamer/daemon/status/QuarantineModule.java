package io.gossamer.daemon.status;

import io.gossamer.core.events.EventLog;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.scheduler.Scheduler;
import io.gossamer.storage.database.Quarantine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Reports a history database that was damaged: once as an event, and as a problem for a week or until it is deleted. */
@NullMarked
public final class QuarantineModule implements NodeModule {
    private static final Duration PERIOD = Duration.ofSeconds(30);
    private static final Duration SHOWN = Duration.ofDays(7);

    private final NodeContext context;
    private volatile List<String> problems = List.of();

    public QuarantineModule(NodeContext context) {
        this.context = context;
    }

    @Override
    public void register(Registry registry) {
        registry.addProblems(() -> problems);
    }

    @Override
    public void start() {
        Scheduler scheduler = context.scheduler();
        scheduler.after(scheduler.files(), Duration.ZERO, "quarantine check", this::check);
        scheduler.every(scheduler.files(), PERIOD, "quarantine check", this::check);
    }

    private synchronized void check() {
        List<String> found = new ArrayList<>();
        for (String store : List.of("history", "archive")) {
            long sinceMillis = context.clock().wallMillis() - SHOWN.toMillis();
            for (Path aside : new Quarantine(context.dataDirectory().resolve(store)).keptSince(sinceMillis)) {
                String text = "The " + store + " database was damaged and has been "
                        + Quarantine.outcome(aside)
                                .map(lost -> "rebuilt; " + lost)
                                .orElse("set aside")
                        + ". Check the disk, run `gossamer restore` if you have a backup, then delete "
                        + aside + " to clear this problem";
                found.add(text);
                if (!problems.contains(text)
                        && context.events().recent(EventLog.KEPT_MAX, "storage.damaged").stream()
                                .noneMatch(event -> event.getText().equals(text))) {
                    context.events().add("storage.damaged", store, text);
                }
            }
        }
        problems = found;
    }
}
