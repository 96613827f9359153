package io.gossamer.bench.life;

import java.util.List;
import java.util.stream.Collectors;

/**
 * One resource of a host's daemon or Docker helper.
 *
 * @param probe prints the amount, as a part of {@link #SCRIPT}
 * @param share it may grow by this share from the third quarter of a run to the last
 * @param slack or by this amount, if that is more
 * @param minutesMin a shorter run does not judge it, since its shortest retention has not turned over by half time
 */
record Usage(String name, String probe, double share, double slack, int minutesMin) {
    private static final int DAY_MINUTES = 24 * 60;

    static final List<Usage> ALL = List.of(
            new Usage("private_mb", "memory $daemon", 0.05, 0, 0),
            new Usage("threads", "ls $daemon/task | wc -l", 0, 2, 0),
            new Usage("descriptors", "ls $daemon/fd | wc -l", 0, 5, 0),
            new Usage("spans_and_logs_mb", "disk traces", 0.1, 1, 0),
            new Usage("series_and_copies_mb", "disk series copies", 0.1, 1, 2 * DAY_MINUTES),
            new Usage("history_mb", "disk history archive raft", 0.1, 1, 4 * DAY_MINUTES),
            new Usage("other_files_mb", "disk --exclude=./{traces,series,copies,history,archive,raft} .", 0.1, 1, 0),
            new Usage("helper_private_mb", "memory $helper", 0.05, 1, 0),
            new Usage("helper_threads", "ls $helper/task | wc -l", 0, 2, 0),
            new Usage("helper_descriptors", "ls $helper/fd | wc -l", 0, 5, 0),
            new Usage("helper_files_mb", "disk /var/lib/gossamer-docker", 0.1, 1, 0));

    /** Prints a line for each of {@link #ALL}. Fails if a service has ended, because a restart would hide a leak. */
    static final String SCRIPT = """
            for unit in gossamer gossamer-docker load; do
              systemctl -q is-active $unit && [ $(systemctl show -P NRestarts $unit) = 0 ] || { journalctl -n 40 -u $unit; exit 1; }
            done
            daemon=/proc/$(systemctl show -P MainPID gossamer) helper=/proc/$(systemctl show -P MainPID gossamer-docker)
            memory() { awk '/^(RssAnon|VmSwap)/ {sum += $2} END {print sum * 1024 / 1e6}' $1/status; }
            disk() { du -sbc "$@" 2>/dev/null | awk 'END {print $1 / 1e6}'; }
            cd /var/lib/gossamer/
            """ + ALL.stream().map(Usage::probe).collect(Collectors.joining("\n"));

    double growthMax(Plateau plateau) {
        return Math.max(slack, share * plateau.third());
    }
}
