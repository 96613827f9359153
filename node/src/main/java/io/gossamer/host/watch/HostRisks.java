package io.gossamer.host.watch;

import io.gossamer.detect.FirstStep;
import io.gossamer.inventory.HostRule;
import io.gossamer.inventory.HostWatchConfig;
import io.gossamer.inventory.Phrases;
import io.gossamer.inventory.RiskKind;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.HostCondition;
import io.gossamer.proto.Program;
import io.gossamer.proto.Risk;
import io.gossamer.text.Escape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The risks of one host that need no forecast. */
@NullMarked
final class HostRisks {
    private HostRisks() {}

    /** Degraded arrays, the alerts of databases, and failed units, also those that raise no alert because they had failed before the daemon first ran. */
    static List<Risk> present(
            String node, List<HostCondition> conditions, List<Program> programs, HostWatchConfig config) {
        List<Risk> risks = new ArrayList<>();
        for (HostCondition condition : conditions) {
            if (condition.getRule().equals(HostRule.HOST_ARRAY_DEGRADED.label())) {
                String id = condition.getId();
                risks.add(RiskKind.ARRAY
                        .of(
                                node,
                                id,
                                "Replace the failed disk. `"
                                        + (id.startsWith("/") ? "mdadm --detail " : "zpool status ") + id
                                        + "` names it.")
                        .setSummary(condition.getSummary())
                        .setPresent(true)
                        .build());
            } else if (HostRule.labelled(condition.getRule())
                    .filter(HostRule::isOfDatabases)
                    .isPresent()) {
                risks.add(RiskKind.DATABASE
                        .of(
                                node,
                                condition.getId(),
                                FirstStep.of(
                                        condition.getRule(), condition.getSubject(), CauseSuspect.getDefaultInstance()))
                        .setSummary(condition.getSummary())
                        .setPresent(true)
                        .build());
            }
        }
        for (Program program : programs) {
            String unit = program.getUnit();
            boolean ignored = Stream.of(unit, unit.replaceFirst("\\.service$", ""), program.getName())
                    .anyMatch(name ->
                            config.ignored().stream().anyMatch(pattern -> HostWatchConfig.matches(pattern, name)));
            if (!unit.isEmpty() && !ignored && program.getState().matches("failed|down|crash_loop")) {
                risks.add(RiskKind.UNIT
                        .of(
                                node,
                                unit,
                                "Read `journalctl -u " + unit
                                        + "`. If it does not matter, run `systemctl reset-failed`.")
                        .setSummary(
                                program.getProblem().isEmpty()
                                        ? unit + " on " + node + " has failed"
                                        : program.getProblem())
                        .setPresent(true)
                        .build());
            }
        }
        return risks;
    }

    /** Debian and Ubuntu leave a marker if they have the hook for it. Any distribution puts a new kernel into /boot. */
    static Optional<Risk> reboot(String node, Path root, long bootMillis, long nowMillis) {
        String[] files = root.resolve("boot").toFile().list();
        Optional<String> kernel = Stream.ofNullable(files)
                .flatMap(Stream::of)
                .filter(name -> name.matches("vmlinu[xz]-.+") && !name.contains("rescue"))
                .filter(name -> changedMillis(root.resolve("boot").resolve(name)) > bootMillis)
                .max(String::compareTo)
                .map(name -> "the kernel " + Escape.line(name.substring(name.indexOf('-') + 1)) + " was installed "
                        + Phrases.at(changedMillis(root.resolve("boot").resolve(name)), nowMillis));
        return kernel.or(() -> Optional.of(changedMillis(root.resolve("run/reboot-required")))
                        .filter(millis -> millis > 0)
                        .map(millis -> "a package asked for it " + Phrases.at(millis, nowMillis)))
                .map(reason -> RiskKind.REBOOT
                        .of(node, node, "Reboot it while you can watch it come back.")
                        .setSummary(node + " needs a reboot: " + reason)
                        .build());
    }

    /** A package keeps the time at which its files were built, so this is that of the inode. Zero if there is no such file. */
    private static long changedMillis(Path file) {
        try {
            return ((FileTime) Files.getAttribute(file, "unix:ctime", LinkOption.NOFOLLOW_LINKS)).toMillis();
        } catch (IOException absent) {
            return 0;
        }
    }
}
