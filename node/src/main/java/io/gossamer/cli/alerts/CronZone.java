package io.gossamer.cli.alerts;

import io.gossamer.core.os.ProcFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the time zone in which the calling scheduler reads its schedule. {@code TZ} in a crontab reaches only the job. */
@NullMarked
final class CronZone {
    private static final int ANCESTORS_MAX = 16;

    private CronZone() {}

    static String ofCaller(Map<String, String> environment) {
        ProcFiles proc = new ProcFiles(Path.of("/proc"));
        List<String> ancestors = Stream.iterate(
                        ProcessHandle.current().parent(),
                        Optional::isPresent,
                        each -> each.flatMap(ProcessHandle::parent))
                .limit(ANCESTORS_MAX)
                .map(each -> proc.text(each.orElseThrow().pid() + "/comm").strip())
                .toList();
        return of(ancestors, environment, Path.of("/etc"))
                .orElseGet(() -> ZoneId.systemDefault().getId());
    }

    /** Red Hat's {@code crond} obeys {@code CRON_TZ}, and Debian's {@code cron} does not. Other schedulers share the job's zone. */
    static Optional<String> of(List<String> ancestors, Map<String, String> environment, Path etc) {
        if (ancestors.contains("crond")) {
            return Optional.ofNullable(environment.get("CRON_TZ"))
                    .filter(zone -> !zone.isEmpty())
                    .or(() -> ofHost(etc));
        }
        return ancestors.contains("cron") ? ofHost(etc) : Optional.empty();
    }

    private static Optional<String> ofHost(Path etc) {
        Path link = etc.resolve("localtime");
        try {
            String zone = Files.isSymbolicLink(link)
                    ? Files.readSymbolicLink(link).toString().replaceFirst(".*zoneinfo/(posix/)?", "")
                    : Files.readString(etc.resolve("timezone")).strip();
            return Optional.of(zone).filter(ZoneId.getAvailableZoneIds()::contains);
        } catch (IOException unnamed) {
            return Optional.empty();
        }
    }
}
