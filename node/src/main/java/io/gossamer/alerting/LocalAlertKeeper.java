package io.gossamer.alerting;

import io.gossamer.alerting.state.FallbackBook;
import io.gossamer.core.identity.DataDirectoryException;
import io.gossamer.core.identity.LocalAlertsFile;
import io.gossamer.proto.LocalAlerts;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries over a restart what this node told people by itself and has not told them the end of. On the desk's thread, which no disk may
 * hold up.
 */
public final class LocalAlertKeeper {
    private static final Logger LOG = LoggerFactory.getLogger(LocalAlertKeeper.class);

    private final LocalAlertsFile file;
    private final Executor disk;
    private LocalAlerts kept = LocalAlerts.getDefaultInstance();

    /** {@code disk}: one thread, on which alone the file is written. */
    public LocalAlertKeeper(LocalAlertsFile file, Executor disk) {
        this.file = file;
        this.disk = disk;
    }

    /** Before the first look. */
    void resume(FallbackBook book, long nowNanos) {
        try {
            kept = file.read();
            book.resume(kept.getAlertsList(), nowNanos);
        } catch (DataDirectoryException unreadable) {
            LOG.warn(
                    "Failed to read the alerts raised without a quorum; their resolutions will not be sent: {}",
                    unreadable.getMessage());
        }
    }

    /** At each look; writes only what changed. */
    void keep(FallbackBook book) {
        LocalAlerts now =
                LocalAlerts.newBuilder().addAllAlerts(book.unfinished()).build();
        if (!now.equals(kept)) {
            kept = now;
            try {
                disk.execute(() -> write(now));
            } catch (RejectedExecutionException stopping) {
                LOG.debug("this node is stopping");
            }
        }
    }

    private void write(LocalAlerts alerts) {
        try {
            file.write(alerts);
        } catch (DataDirectoryException full) {
            LOG.warn(
                    "Failed to save the alerts raised without a quorum; a restart would lose them: {}",
                    full.getMessage());
        }
    }
}
