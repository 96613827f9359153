package io.gossamer.host.changes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.os.ProcFiles;
import io.gossamer.proto.Change;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Records this host's latest boot and its package upgrades. It keeps no state on disk: each change has an id that follows from its source,
 * so reading the same lines after a restart adds nothing. For one thread.
 */
public final class HostChanges {
    /** Older changes are not looked for. It is well within the time for which a restarted node remembers ids. */
    private static final long LOOK_BACK_MILLIS = Duration.ofDays(3).toMillis();

    private static final int TAIL_BYTES = 1 << 20;
    private static final int NAMED_MAX = 8;
    private static final Pattern DPKG =
            Pattern.compile("(\\S{10}) (\\S{8}) (?:upgrade|install) ([^ :]+)\\S* (\\S+) (\\S+)");
    private static final Pattern DNF = Pattern.compile(
            "(\\S{19})(Z|[-+]\\d{4}) \\S+ (?:Upgrade|Downgrade|Installed): (\\S+)-([^- ]+-[^- ]+)\\.\\w+");

    private record Upgrade(long millis, String name, String from, String to) {}

    private final String node;
    private final Path logDirectory;
    private final ZoneId zone;
    private final Function<String, Optional<String>> programOfPackage;
    private final Consumer<Change> changes;
    private final Map<Path, Long> sizes = new HashMap<>();

    /** @param zone in which dpkg writes its log */
    public HostChanges(
            String node,
            Path logDirectory,
            ZoneId zone,
            Function<String, Optional<String>> programOfPackage,
            Consumer<Change> changes) {
        this.node = node;
        this.logDirectory = logDirectory;
        this.zone = zone;
        this.programOfPackage = programOfPackage;
        this.changes = changes;
    }

    public void recordBoot(ProcFiles proc, long nowMillis) {
        long bootMillis =
                1000 * ProcFiles.numberAfter(proc.text("stat"), "btime").orElse(0);
        String bootId = proc.text("sys/kernel/random/boot_id").strip();
        String release = proc.text("sys/kernel/osrelease").strip();
        if (!bootId.isEmpty() && nowMillis - bootMillis < LOOK_BACK_MILLIS) {
            changes.accept(change("reboot", bootId, bootMillis)
                    .setTo(release)
                    .setSummary(node + " booted Linux " + release)
                    .build());
        }
    }

    /** Reads the package managers' logs if they have grown. */
    public void checkPackages(long nowMillis) {
        for (String name : List.of("dpkg.log", "dnf.rpm.log")) {
            Path file = logDirectory.resolve(name);
            long size = file.toFile().length();
            if (size != sizes.getOrDefault(file, 0L) && record(read(file, size, nowMillis), nowMillis)) {
                sizes.put(file, size);
            }
        }
    }

    private List<Upgrade> read(Path file, long size, long nowMillis) {
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(Math.max(0, size - TAIL_BYTES));
            String text = new String(in.readNBytes(TAIL_BYTES), UTF_8);
            return text.substring(0, text.lastIndexOf('\n') + 1)
                    .lines()
                    .flatMap(line -> parse(line).stream())
                    .filter(upgrade -> Math.abs(nowMillis - upgrade.millis()) < LOOK_BACK_MILLIS)
                    .toList();
        } catch (IOException unreadable) {
            return List.of();
        }
    }

    private Optional<Upgrade> parse(String line) {
        try {
            Matcher dpkg = DPKG.matcher(line);
            if (dpkg.matches()) {
                long millis = LocalDateTime.parse(dpkg.group(1) + "T" + dpkg.group(2))
                        .atZone(zone)
                        .toInstant()
                        .toEpochMilli();
                return Optional.of(
                        new Upgrade(millis, dpkg.group(3), dpkg.group(4).replace("<none>", ""), dpkg.group(5)));
            }
            Matcher dnf = DNF.matcher(line);
            return dnf.matches()
                    ? Optional.of(new Upgrade(
                            LocalDateTime.parse(dnf.group(1))
                                    .toInstant(ZoneOffset.of(dnf.group(2)))
                                    .toEpochMilli(),
                            dnf.group(3),
                            "",
                            dnf.group(4)))
                    : Optional.empty();
        } catch (DateTimeException malformed) {
            return Optional.empty();
        }
    }

    /** A server's package is a change of its own, and the others are one per minute. Returns false if a minute is not over yet. */
    private boolean record(List<Upgrade> upgrades, long nowMillis) {
        Map<Long, List<Upgrade>> byMinute = new TreeMap<>();
        for (Upgrade upgrade : upgrades) {
            programOfPackage
                    .apply(upgrade.name())
                    .ifPresentOrElse(
                            program -> changes.accept(
                                    single(upgrade).setProgram(program).build()),
                            () -> byMinute.computeIfAbsent(upgrade.millis() / 60_000, minute -> new ArrayList<>())
                                    .add(upgrade));
        }
        boolean open = byMinute.remove(nowMillis / 60_000) != null;
        byMinute.forEach((minute, group) -> {
            String names = group.stream().map(Upgrade::name).limit(NAMED_MAX).collect(Collectors.joining(", "));
            changes.accept(
                    group.size() == 1
                            ? single(group.get(0)).build()
                            : change("package", minute.toString(), group.get(0).millis())
                                    .setSummary(group.size() + " packages were installed or upgraded on " + node + ": "
                                            + names + (group.size() > NAMED_MAX ? " and others" : ""))
                                    .build());
        });
        return !open;
    }

    private Change.Builder single(Upgrade upgrade) {
        return change("package", upgrade.millis() + "/" + upgrade.name(), upgrade.millis())
                .setFrom(upgrade.from())
                .setTo(upgrade.to())
                .setSummary("Package " + upgrade.name() + " " + upgrade.to() + " was installed on " + node
                        + (upgrade.from().isEmpty() ? "" : " over " + upgrade.from()));
    }

    private Change.Builder change(String kind, String id, long millis) {
        return Change.newBuilder()
                .setId(kind + "/" + node + "/" + id)
                .setAt(Timestamps.fromMillis(millis))
                .setKind(kind)
                .setHost(node)
                .setSource("host");
    }
}
