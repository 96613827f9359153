package io.gossamer.daemon;

import io.gossamer.config.GossamerConfig;
import io.gossamer.control.raft.RefusedException;
import io.gossamer.control.raft.node.ConsensusNode;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.environment.StartupException;
import io.gossamer.core.logging.LogLevels;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.outbound.Resolver;
import io.gossamer.core.rpc.Replies;
import io.gossamer.daemon.config.MeshConfigModule;
import io.gossamer.daemon.ground.StartException;
import io.gossamer.proto.ChangeReply;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node at work. {@link #start} gives a running daemon or throws and leaves nothing behind. {@link #stop} is SIGTERM's way:
 * the node says that it stops and is expected back; `gossamer leave` is the way of one that goes for good.
 */
public final class Daemon {
    private static final Logger LOG = LoggerFactory.getLogger(Daemon.class);
    private static final long ARCHIVE_SECONDS = 10;
    /** Time for the last word, stopped or left, to reach the others by gossip. */
    private static final long LAST_WORD_MILLIS = 700;

    private final Modules modules;
    private final MembershipModule membership;
    private final ConsensusNode consensus;
    private final Callable<GossamerConfig> reread;
    private final AtomicBoolean ending = new AtomicBoolean();
    private final AtomicBoolean leaving = new AtomicBoolean();
    private final CountDownLatch stopped = new CountDownLatch(1);

    private Daemon(Modules modules, Callable<GossamerConfig> reread) {
        this.modules = modules;
        this.membership = modules.get(MembershipModule.class);
        this.consensus = modules.get(ReplicationModule.class).consensus();
        this.reread = reread;
    }

    public static Daemon start(GossamerConfig config) throws StartException {
        return start(config, () -> config);
    }

    /** @param reread makes the configuration anew for {@link #reload}, or throws with a sentence */
    public static Daemon start(GossamerConfig config, Callable<GossamerConfig> reread) throws StartException {
        Resolver.disableJvmCache();
        LogLevels.apply(config.log());
        CompletableFuture<Daemon> self = new CompletableFuture<>();
        Modules.Lifecycle lifecycle = new Modules.Lifecycle() {
            @Override
            public CompletableFuture<ChangeReply> leave() {
                return self.thenCompose(Daemon::leave);
            }

            @Override
            public CompletableFuture<ChangeReply> reload() {
                return self.thenApply(daemon -> Replies.changed(daemon.reloadNow()));
            }
        };
        try {
            Daemon daemon = new Daemon(Modules.start(config, lifecycle), reread);
            self.complete(daemon);
            return daemon;
        } catch (StartupException e) {
            throw new StartException(e.getMessage(), e);
        }
    }

    Modules modules() {
        return modules;
    }

    /** Returns once {@link #stop} or a leave has ended everything. */
    public void awaitStopped() throws InterruptedException {
        stopped.await();
    }

    /** Says that this node stops, hands over leadership and its vote, closes cleanly. Idempotent; blocks until it is done. */
    public void stop() {
        if (!ending.compareAndSet(false, true)) {
            awaitQuietly();
            return;
        }
        LOG.info("stopping: notifying peers of a temporary shutdown");
        membership.node().change((machine, now) -> machine.stop(now));
        long announcedNanos = System.nanoTime();
        try {
            consensus.prepareToStop();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            pause(announcedNanos);
            close();
        }
    }

    /** Leaves for good. Answers once the others can do without this node, and fails if they cannot. */
    private CompletableFuture<ChangeReply> leave() {
        if (ending.get() || !leaving.compareAndSet(false, true)) {
            return CompletableFuture.failedFuture(new IllegalStateException("this node is already stopping"));
        }
        CompletableFuture<ChangeReply> reply = new CompletableFuture<>();
        new Thread(() -> leave(reply), "gossamer-leave").start();
        return reply;
    }

    private void leave(CompletableFuture<ChangeReply> reply) {

        boolean meshEnds;
        try {
            meshEnds = consensus.prepareToLeave();
        } catch (RefusedException | InterruptedException | RuntimeException refused) {
            leaving.set(false);

            reply.completeExceptionally(
                    new IllegalStateException("this node has not left: " + refused.getMessage(), refused));

            return;
        }
        if (!ending.compareAndSet(false, true)) {
            reply.completeExceptionally(new IllegalStateException("this node was stopped before it had left"));
            return;
        }
        LOG.info("leaving the mesh permanently");
        membership.node().change((machine, now) -> machine.leave(now));
        reply.complete(Replies.changed("this node is leaving permanently; its history stays in its data directory"
                + (meshEnds ? "" : ", and it rejoins if it is started again")));
        long announcedNanos = System.nanoTime();
        await("the deletion of the Raft log", consensus.leaveGroup(), ARCHIVE_SECONDS);
        modules.get(MeshConfigModule.class).deleteCopy();
        pause(announcedNanos);
        membership.forgetMesh(meshEnds);
        close();
    }

    /** Reads the configuration again and uses what can be changed at run time. */
    public void reload() {
        LOG.info("reload: {}", reloadNow());
    }

    private String reloadNow() {
        try {
            return modules.reload(reread.call());
        } catch (Exception refused) {
            LOG.warn("the configuration was not reloaded; the previous one stays in effect: {}", refused.getMessage());
            throw new IllegalArgumentException(
                    "the configuration was not reloaded; the previous one stays in effect: " + refused.getMessage(),
                    refused);
        }
    }

    private static void await(String what, CompletableFuture<?> future, long seconds) {
        try {
            future.get(seconds, TimeUnit.SECONDS);
        } catch (TimeoutException | ExecutionException notDone) {
            LOG.warn("Stopping without confirming {}: {}", what, notDone.toString());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static void pause(long announcedNanos) {
        try {
            TimeUnit.NANOSECONDS.sleep(announcedNanos + LAST_WORD_MILLIS * 1_000_000 - System.nanoTime());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void awaitQuietly() {
        try {
            stopped.await(30, TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void close() {
        try {
            modules.close();
        } finally {
            LOG.info("stopped");
            stopped.countDown();
        }
    }
}
