package io.gossamer.alerting;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.control.raft.CommandLog;
import io.gossamer.core.os.Niceness;
import io.gossamer.model.RaftView;
import io.gossamer.model.Tally;
import io.gossamer.proto.Command;
import io.gossamer.time.Clock;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks at the mesh once a second and proposes what follows, if this node leads.
 * Everything runs on one thread of its own, which waits for nothing: not for Raft, the disk or the network.
 */
public final class AlertLoop implements AutoCloseable {
    private static final long LOOK_MILLIS = 1_000;
    private static final long SEND_MILLIS = 250;
    private static final Logger LOG = LoggerFactory.getLogger(AlertLoop.class);

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(work -> {
        // It is made when the first word comes in, by a thread that may have stepped ahead.
        Thread desk = new Thread(
                () -> {
                    Niceness.stepBeside();
                    work.run();
                },
                "gossamer-desk");
        desk.setDaemon(true);
        return desk;
    });
    private final Tally tally = new Tally("desk");
    private final Clock clock;
    private final CommandLog log;

    private final Supplier<MeshPicture> picture;

    private final LocalAlertKeeper keeper;
    private final Consumer<MeshPicture> evaluated;
    private final AtomicBoolean lookIsDue = new AtomicBoolean();
    private final AtomicBoolean sendIsDue = new AtomicBoolean();
    private final Deliveries deliveries;
    private volatile AlertParts parts;
    private boolean sendScheduled;

    /** A large mesh changes all the time, so it is evaluated only once a second. */
    private volatile boolean largeMesh;

    /** What the desk needs of the rest of the node. */
    record Setup(
            Clock clock,
            CommandLog log,

            Supplier<MeshPicture> picture,

            AlertParts parts,
            LocalAlertKeeper keeper,
            Deliveries deliveries,
            Consumer<MeshPicture> evaluated) {}

    AlertLoop(Setup setup) {
        this.clock = setup.clock();
        this.log = setup.log();

        this.picture = setup.picture();

        this.parts = setup.parts();
        this.deliveries = setup.deliveries();
        this.keeper = setup.keeper();
        this.evaluated = setup.evaluated();
    }

    /** Looks begin, on the desk's own thread. */
    public void start() {
        deliveries.onWork(this::sendSoon);
        deliveries.use(parts.receivers());
        keeper.resume(parts.fallback(), clock.monotonicNanos());
        thread.scheduleWithFixedDelay(
                () -> {
                    look();
                    send();
                },
                LOOK_MILLIS,
                LOOK_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    /** At each look, when something was decided, and, while something waits to be sent, a few times a second. */
    private void send() {
        try {
            sendIsDue.set(false);
            RaftView raft = log.view();
            if (deliveries.tick(parts, raft) && !sendScheduled) {
                sendScheduled = true;
                thread.schedule(
                        () -> {
                            sendScheduled = false;
                            send();
                        },
                        SEND_MILLIS,
                        TimeUnit.MILLISECONDS);
            }
        } catch (RejectedExecutionException closing) {
            LOG.debug("Queued notifications will be sent after the next start");
        } catch (RuntimeException | Error bug) {
            tally.count("sends_failed");
            LOG.error("Failed to process the notification outbox; retrying in 1 s", bug);
        }
    }

    /**
     * Something changed that may be worth a look before the next second; many changes at once are one look. Who does not lead decides
     * nothing, and looks each second as always: a crash is many changes, and voters have enough to do then.
     */
    public void lookSoon() {
        if (!largeMesh && log.view().isLeader() && lookIsDue.compareAndSet(false, true)) {
            submit(this::look);
        }
    }

    private void sendSoon() {
        if (sendIsDue.compareAndSet(false, true)) {
            submit(this::send);
        }
    }

    private void look() {
        lookIsDue.set(false);
        try {
            MeshPicture now = picture.get();
            if (now.membership()
                    .member(now.self())
                    .filter(self -> !self.state().isCounted())
                    .isPresent()) {
                return; // peers ignore a node that shuts down, so it would take itself for cut off
            }
            largeMesh = now.isLarge();
            // First those that need nobody: a fault in what the leader does must not silence them.
            parts.fallback().onTick(now);
            keeper.keep(parts.fallback());
            for (Command command : parts.evaluator().onTick(now, now.raft().isLeader())) {
                tally.count("proposed");
                log.propose(command.toByteArray()).whenComplete((index, failed) -> {
                    if (failed != null) {
                        // The evaluator proposes again what was not applied.
                        tally.count("proposals_failed");
                        LOG.debug("An alert decision has not been applied yet", failed);
                    } else {
                        sendSoon();
                    }
                });
            }
            deliveries.queueAsDeputy(parts, now);
            deliveries.beat(now);
            evaluated.accept(now);
        } catch (RuntimeException | Error bug) { // thrown out of here it would end all looking without a word
            tally.count("looks_failed");
            LOG.error("Alert evaluation failed; retrying in 1 s", bug);
        }
    }

    private boolean submit(Runnable work) {
        try {
            thread.execute(work);
            return true;
        } catch (RejectedExecutionException closing) {
            return false;
        }
    }

    /** Other rules and receivers from the next look on: after a reload. */
    public void use(AlertParts other, Runnable alongWithIt) {
        submit(() -> {
            AlertParts before = parts;
            other.fallback().inherit(before.fallback());
            parts = other;

            before.receivers().close();
            deliveries.use(other.receivers());
            alongWithIt.run();
        });
    }

    /** Rules, book and receivers in force. Any thread. */
    public AlertParts parts() {
        return parts;
    }

    /** Proposals, and what failed of looks, proposals and sends, counted. */
    public List<Tally> tallies() {
        return List.of(tally);
    }

    @Override
    public void close() {
        thread.shutdownNow();
        parts.receivers().close();
    }
}
