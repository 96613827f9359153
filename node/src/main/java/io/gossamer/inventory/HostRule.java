package io.gossamer.inventory;

import io.gossamer.alerting.config.NotificationConfig;
import io.gossamer.config.GossamerConfig;
import io.gossamer.detect.RuleDefinition;
import io.gossamer.model.NodeId;
import io.gossamer.proto.HostCondition;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The rules about hosts, programs, workloads and jobs, with their defaults. {@code alerting.rules} overrides them. */
public enum HostRule {
    HOST_DISK_FULL(
            "critical",
            60,
            "a file system has run out of space or inodes, or is 90% full and will within forecast_seconds",
            Map.of("forecast_seconds", 1800.0)),
    HOST_DISK_FILLING(
            "warning",
            300,
            "a file system's space or inodes exceed used_ratio, or exceed 75% and will run out within forecast_seconds",
            Map.of("used_ratio", 0.9, "forecast_seconds", 28_800.0)),
    HOST_READ_ONLY("critical", 30, "a file system has turned read-only", Map.of()),
    HOST_ARRAY_DEGRADED("warning", 30, "an md array or a ZFS pool has lost a disk", Map.of("sustain_seconds", 60.0)),
    HOST_MEMORY(
            "critical",
            60,
            "memory use exceeds used_ratio and tasks wait for memory",
            Map.of("used_ratio", 0.95, "sustain_seconds", 120.0)),
    HOST_OOM_KILL("warning", 300, "the kernel killed a process for lack of memory", Map.of()),
    HOST_CPU(
            "warning",
            300,
            "CPU use exceeds used_ratio and tasks wait for a CPU",
            Map.of("used_ratio", 0.95, "sustain_seconds", 3600.0)),
    HOST_IO(
            "warning",
            300,
            "tasks wait for I/O for more than wait_ratio of the time",
            Map.of("wait_ratio", 0.5, "sustain_seconds", 1800.0)),
    HOST_TABLE_FULL("critical", 120, "the kernel's table of tracked connections or of open files is full", Map.of()),
    HOST_CLOCK(
            "warning",
            120,
            "a clock is not synchronised, or differs from most peers by more than offset_seconds",
            Map.of("offset_seconds", 2.0, "sustain_seconds", 1800.0)),
    HOST_BLIND(
            "warning",
            60,
            "a source that a host's alerts depend on, such as the Docker helper or the journal, has failed for sustain_seconds",
            Map.of("sustain_seconds", 300.0)),
    PROGRAM_DOWN(
            "critical",
            10,
            "an established server or a systemd service crashed, or an expected program is not running",
            Map.of()),
    PROGRAM_CRASH_LOOP(
            "critical", 10, "an established server or a systemd service crashed three times in five minutes", Map.of()),
    PROGRAM_EXITED(
            "warning",
            10,
            "an established server ended for an unknown reason and stays away, or keeps ending",
            Map.of()),
    PROGRAM_STUCK("critical", 10, "an established server does not accept connections", Map.of()),
    PROGRAM_DESCRIPTORS("critical", 10, "an established server has run out of file descriptors", Map.of()),
    ERROR_FLOOD("warning", 60, "a followed program keeps logging a new error", Map.of()),
    UNIT_FAILED(
            "warning", 10, "a timer's service, a one-shot service, a mount or another systemd unit failed", Map.of()),
    DATABASE_REPLICA(
            "warning",
            30,
            "a connected database is a replica that is broken, paused or lag_seconds behind",
            Map.of("lag_seconds", 300.0, "sustain_seconds", 120.0)),
    DATABASE_SLOT(
            "warning",
            30,
            "a replication slot of a connected PostgreSQL retains retained_bytes of WAL",
            Map.of("retained_bytes", 2_147_483_648.0, "sustain_seconds", 600.0)),
    DATABASE_CONNECTIONS(
            "warning",
            60,
            "a connected database has used_ratio of its connections in use",
            Map.of("used_ratio", 0.9, "sustain_seconds", 60.0)),
    DATABASE_TRANSACTION_IDS(
            "warning",
            30,
            "a connected PostgreSQL has used used_ratio of its transaction or multixact ids",
            Map.of("used_ratio", 0.5, "sustain_seconds", 60.0)),
    WORKLOAD_CRASH_LOOP(
            "critical", 30, "a container crashed twice within ten minutes", Map.of("sustain_seconds", 20.0)),
    WORKLOAD_UNAVAILABLE(
            "critical",
            30,
            "a workload's service has no ready endpoint, or its containers have crashed, are paused or are unhealthy",
            Map.of("sustain_seconds", 30.0, "starting_seconds", 300.0)),
    WORKLOAD_VOLUME_FULL("critical", 90, "a workload's persistent volume has run out of space or inodes", Map.of()),
    WORKLOAD_OOM_KILL("warning", 30, "a container was killed for lack of memory", Map.of("sustain_seconds", 60.0)),
    WORKLOAD_IMAGE_PULL("warning", 30, "a container's image cannot be pulled", Map.of("sustain_seconds", 120.0)),
    WORKLOAD_UNSCHEDULABLE(
            "warning", 30, "no node can take a pod", Map.of("sustain_seconds", 300.0, "draining_seconds", 3600.0)),
    WORKLOAD_ROLLOUT_STUCK(
            "warning", 30, "a rollout makes no progress, or a pod cannot start", Map.of("sustain_seconds", 600.0)),
    WORKLOAD_JOB_FAILED("warning", 0, "a Job, or a CronJob's latest run, failed", Map.of()),
    WORKLOAD_JOB_STUCK(
            "warning",
            0,
            "a CronJob's run has lasted for sustain_seconds and three times as long as its earlier runs, or else for first_seconds",
            Map.of("sustain_seconds", 3600.0, "first_seconds", 86_400.0)),
    WORKLOAD_DEGRADED(
            "warning",
            30,
            "at least half of a workload's pods are not ready",
            Map.of("sustain_seconds", 300.0, "starting_seconds", 900.0)),
    WORKLOAD_NODE_NOT_READY("critical", 30, "a Kubernetes node is not ready", Map.of("sustain_seconds", 120.0)),
    JOB_MISSED("warning", 0, "a job did not run on schedule, or did not finish", Map.of()),
    JOB_FAILED("warning", 0, "a job's latest run failed", Map.of()),
    JOB_UNUSUAL(
            "warning",
            0,
            "a job's run is far longer or shorter than its earlier ones, or a timer's run logs a new error and succeeds",
            Map.of("factor", 3.0, "longer_seconds", 300.0, "shorter_seconds", 30.0, "runs_min", 7.0));

    /** The programs that an alert's first summary named, where it has no label {@code program}. */
    public static final String PROGRAMS_LABEL = "programs";

    @SuppressWarnings("ImmutableEnumChecker") // a definition copies its parameters
    private final RuleDefinition defaults;

    HostRule(String severity, int keepFiringSeconds, String help, Map<String, Double> parameters) {
        defaults = new RuleDefinition(severity, Duration.ZERO, Duration.ofSeconds(keepFiringSeconds), parameters, help);
    }

    /** The programs that a condition's first summary named. */
    public static List<String> programsOf(HostCondition condition) {
        return Stream.concat(
                        Stream.of(condition.getLabelsOrDefault("program", "")),
                        Stream.of(
                                condition.getLabelsOrDefault(PROGRAMS_LABEL, "").split(", ", -1)))
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /** The name that users see. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    public boolean isOfWorkloads() {
        return name().startsWith("WORKLOAD_");
    }

    public boolean isOfDatabases() {
        return name().startsWith("DATABASE_");
    }

    public static Optional<HostRule> labelled(String label) {
        return Stream.of(values()).filter(rule -> rule.label().equals(label)).findFirst();
    }

    /** A user's threshold rule of the same name, which earlier releases allowed, takes this rule's place. */
    public boolean isEnabled(GossamerConfig config) {
        GossamerConfig.Rule override = config.alerting().rules().get(label());
        return (override == null || override.enabled().orElse(true))
                && config.section(NotificationConfig.SECTION).thresholds().stream()
                        .noneMatch(own -> own.name().equals(label()));
    }

    public RuleDefinition definition(GossamerConfig config) {
        GossamerConfig.Rule override = config.alerting().rules().get(label());
        if (override == null) {
            return defaults;
        }
        Map<String, Double> parameters = new TreeMap<>(defaults.parameters());
        parameters.putAll(override.parameters());
        return new RuleDefinition(
                override.severity().orElse(defaults.severity()),
                override.holdFor().orElse(defaults.holdFor()),
                override.keepFiringFor().orElse(defaults.keepFiringFor()),
                parameters,
                defaults.help());
    }

    public double parameter(GossamerConfig config, String name) {
        return Objects.requireNonNull(definition(config).parameters().get(name), name);
    }

    /** Whether the user chose this parameter. */
    public boolean isSet(GossamerConfig config, String name) {
        GossamerConfig.Rule own = config.alerting().rules().get(label());
        return own != null && own.parameters().containsKey(name);
    }

    /** Starts a condition of this rule. */
    public HostCondition.Builder condition(String id, String subject, String summary) {
        return HostCondition.newBuilder()
                .setRule(label())
                .setId(id)
                .setSubject(subject)
                .setSummary(summary);
    }

    /** The node in the key of an alert about a host or program. */
    public static NodeId nodeOf(String key) {
        return NodeId.parse(key.substring(0, 2 * NodeId.BYTES));
    }
}
