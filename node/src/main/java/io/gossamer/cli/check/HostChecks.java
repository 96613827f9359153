package io.gossamer.cli.check;

import io.gossamer.cli.output.Units;
import io.gossamer.config.GossamerConfig;
import io.gossamer.core.environment.FreePorts;
import io.gossamer.proto.SelfHealth;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What this host must have for a daemon to do well on it: a name, a clock, a disk, and ports. */
final class HostChecks {
    /** No clock that is set can be before the program was written. */
    private static final Instant EPOCH = Instant.parse("2026-01-01T00:00:00Z");

    private static final Duration CLOCK_AHEAD_MAX = Duration.ofDays(20 * 365);

    private final GossamerConfig config;
    private final Path dataDir;
    private final List<CheckResult> results = new ArrayList<>();

    /** @param dataDir of the daemon that runs here, or the one that is configured */
    HostChecks(GossamerConfig config, Path dataDir) {
        this.config = config;
        this.dataDir = dataDir;
    }

    /**
     * @param daemonRuns whether a daemon of ours answered: then it holds the ports, and rightly
     * @param owner what the daemon that keeps its data there says of itself
     */
    List<CheckResult> run(Instant now, boolean daemonRuns, Optional<SelfHealth> owner) {
        name();
        clock(now);
        owner.ifPresentOrElse(this::disk, this::disk);
        if (!daemonRuns) {
            ports();
        }
        return results;
    }

    /** A service's directory is closed to whoever asks. */
    private void disk(SelfHealth owner) {
        if (owner.getDiskWritable()) {
            space(dataDir, owner.getDiskFreeBytes());
        } else {
            results.add(CheckResult.fail(
                    "disk",
                    dataDir + " cannot be written by the daemon",
                    "see `gossamer status` and the daemon's log"));
        }
    }

    private void name() {
        try {
            InetAddress own = InetAddress.getLocalHost();
            results.add(CheckResult.ok("own name", own.getHostName() + " is " + own.getHostAddress()));
        } catch (UnknownHostException unknown) {
            results.add(CheckResult.warn(
                    "own name",
                    "this host's name does not resolve",
                    "add it to /etc/hosts or DNS; the failing lookup slows down startup"));
        }
    }

    private void clock(Instant nanosecond) {
        Instant now = nanosecond.truncatedTo(java.time.temporal.ChronoUnit.SECONDS);
        if (now.isBefore(EPOCH) || now.isAfter(EPOCH.plus(CLOCK_AHEAD_MAX))) {
            results.add(CheckResult.fail(
                    "clock",
                    "the clock reads " + now,
                    "enable time synchronization: apt-get install chrony, or timedatectl set-ntp true"));
            return;
        }
        boolean synchronised = Files.exists(Path.of("/run/systemd/timesync/synchronized"))
                || Files.exists(Path.of("/run/chrony"))
                || Files.exists(Path.of("/run/ntpd.pid"));
        if (synchronised) {
            results.add(CheckResult.ok("clock", now + ", synchronized"));
        } else {
            results.add(CheckResult.warn(
                    "clock",
                    now + "; no time service found (systemd-timesyncd, chrony, ntpd)",
                    "round-trip times are unaffected, but timestamps from different hosts will not line up"));
        }
    }

    private void disk() {
        Path directory = dataDir.toAbsolutePath();
        Path existing = directory;
        while (existing != null && !Files.exists(existing)) {
            existing = existing.getParent();
        }
        if (existing == null || !Files.isDirectory(existing)) {
            results.add(CheckResult.fail(
                    "disk",
                    directory + " cannot be created: " + existing + " is not a directory",
                    "set node.data_dir"));
            return;
        }
        try {
            Path probe = Files.createTempFile(existing, ".gossamer-check", null);
            try {
                Files.write(probe, new byte[4096]);
            } finally {
                Files.delete(probe);
            }
            space(directory, Files.getFileStore(existing).getUsableSpace());
        } catch (IOException refused) {
            results.add(CheckResult.fail(
                    "disk",
                    existing + " is not writable (" + refused.getClass().getSimpleName() + ")",
                    "make the daemon's user its owner, free some space, or set node.data_dir"));
        }
    }

    private void space(Path directory, long free) {
        long wanted = config.history().diskFreeMinBytes();
        String text = directory + ", " + Units.bytes(free) + " free";
        results.add(
                free >= wanted
                        ? CheckResult.ok("disk", text)
                        : CheckResult.fail(
                                "disk",
                                text + ", and history stops below " + Units.bytes(wanted),
                                "free some space, or set node.data_dir to a larger disk"));
    }

    private void ports() {
        List<String> taken = FreePorts.refused(config.network()).stream()
                .map(refused -> refused.port() + " (" + refused.key() + ")"
                        + (refused.isTaken() ? "" : ": " + refused.cause().getMessage()))
                .toList();
        if (taken.isEmpty()) {
            results.add(CheckResult.ok("own ports", "all five are available"));
        } else {
            results.add(CheckResult.fail(
                    "own ports",
                    "in use or not permitted: " + String.join(", ", taken),
                    "find the process with `ss -lntup`, or choose other ports with agent --port-base"));
        }
    }
}
