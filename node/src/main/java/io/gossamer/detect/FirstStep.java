package io.gossamer.detect;

import io.gossamer.proto.CauseSuspect;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Suggests what to do first about a firing alert. The text holds no command, because names in it come from telemetry. */
@NullMarked
public final class FirstStep {
    /** Begins the key of a suspect's attribute that is a feature flag. */
    private static final String FLAG = "flag ";

    private FirstStep() {}

    /** One sentence, or empty if the alert's own text says all that is known. */
    public static String of(String rule, String subject, CauseSuspect cause) {
        return !cause.getHeadline().isEmpty() ? ofMechanism(cause) : ofRule(rule, subject);
    }

    private static String ofMechanism(CauseSuspect cause) {
        String subject = cause.getSubject();
        return switch (cause.getMechanism()) {
            case "stopped", "restarted" ->
                "Read the log of " + subject + " to see why it ended, and start it if it is down.";
            case "halted", "unready" -> "Read the events of " + subject + ".";
            case "unreachable" -> "Check that " + subject + " is up, and the firewalls on the way to it.";
            case "frozen" -> "Resume or restart " + subject + ".";
            case "closed", "misdirected" -> "Check the addresses in the configuration of " + subject + ".";
            case "blocked" -> "Check the firewall rules on " + subject + ".";
            case "unresolved" -> "Check the DNS record and the resolver for " + subject + ".";
            case "certificate" -> "Renew or replace the certificate of " + subject + ".";
            case "hog" -> "Stop " + subject + ", or lower its priority.";
            case "full_link" -> "Send less data over " + subject + ", or give it more capacity.";
            case "limit", "crowded" -> "Free what " + subject + " has run out of, or raise its limit.";
            case "no_answer", "saturated", "busy" -> "Look for locks, slow work or too few workers in " + subject + ".";
            case "error", "changed", "crashed" -> "Read the log of " + subject + ".";
            default -> ofCause(cause);
        };
    }

    private static String ofCause(CauseSuspect cause) {
        String subject = cause.getSubject();
        return switch (cause.getKind()) {
            case "version" -> "Roll back " + subject + ".";
            case "instance" -> "Take " + subject + " out of rotation, or restart it.";
            case "dependency" -> "Check that " + subject + " is running, and look for locks, overload or errors there.";
            case "load" ->
                cause.getAttributesCount() > 0
                        ? "Limit that client, or add capacity."
                        : "Add capacity, or limit the " + subject + ".";
            case "host" -> "Check the host " + subject + ", or move its services to another.";
            case "network" -> "Check the network on " + subject + ", or route around it.";
            case "service" -> flag(cause).orElseGet(() -> ofService(cause));
            default ->
                cause.getExampleTracesCount() > 0
                        ? "Open the incident, and compare its example traces with healthy ones."
                        : "Read the latest logs and changes of " + subject + ".";
        };
    }

    private static Optional<String> flag(CauseSuspect cause) {
        return cause.getAttributesMap().keySet().stream()
                .filter(key -> key.startsWith(FLAG))
                .findFirst()
                .map(flag -> "Switch the " + flag + " back in " + cause.getService() + ".");
    }

    private static String ofService(CauseSuspect cause) {
        return switch (cause.getSymptom()) {
            case "absence" -> "Check that " + cause.getSubject() + " is running and that work reaches it.";
            case "errors" -> "Check that " + cause.getSubject() + " is running, and read its logs.";
            default -> "Open an example trace to see where " + cause.getSubject() + " spends its time.";
        };
    }

    private static String ofRule(String rule, String subject) {
        return switch (rule) {
            case "node_unreachable" ->
                "Check the power and the network of " + subject + ", and then its Gossamer daemon.";
            case "link_down", "shared_down", "partition" -> "Check the firewalls and routes between these hosts.";
            case "link_loss", "shared_loss", "link_rtt", "shared_rtt" ->
                "Check the interfaces and queues on this path for errors and congestion.";
            case "program_down", "program_crash_loop", "program_exited", "unit_failed" ->
                "Read the log of " + subject + " to see why it ended.";
            case "program_stuck" -> "Resume or restart " + subject + ".";
            case "program_descriptors" -> "Restart " + subject + ", or raise its limit of open files.";
            case "error_flood" -> "Read the log of " + subject + ".";
            case "host_disk_full", "host_disk_filling" -> "Free space on " + subject + ".";
            case "host_array_degraded" -> "Replace the failed disk of " + subject + ", and check your backups.";
            case "database_replica" ->
                "Read the log of " + subject + " to see why it does not keep up with its primary.";
            case "database_slot" -> "Check the replica or subscriber that should read this slot of " + subject + ".";
            case "database_connections" -> "Check the pools of the clients of " + subject + ".";
            case "database_transaction_ids" ->
                "Look for an old transaction or replication slot that holds back VACUUM in " + subject + ".";
            case "target_down" -> "Check that " + subject + " is running, and read its logs.";
            case "target_unreachable_from" ->
                "Check the firewalls, routes and DNS of the hosts that cannot reach " + subject + ".";
            case "certificate_expiring" -> "Renew the certificate of " + subject + ".";
            case "workload_crash_loop", "workload_unavailable", "workload_rollout_stuck", "workload_degraded" ->
                "Read the events and logs of " + subject + ".";
            case "workload_job_stuck" -> "Read the output of " + subject + ", and delete its Job if it hangs.";
            case "workload_node_not_ready" -> "Check the kubelet and the container runtime of " + subject + ".";
            case "workload_oom_kill" -> "Raise the memory limit of " + subject + ", or find what uses the memory.";
            case "workload_image_pull" -> "Check the image's name and the registry credentials of " + subject + ".";
            case "workload_unschedulable" -> "Add a node, or lower what " + subject + " requests.";
            case "workload_volume_full" -> "Free space on the volume of " + subject + ", or enlarge its claim.";
            case "job_failed", "workload_job_failed" -> "Read the output of " + subject + ", and run it again.";
            case "job_unusual" -> "Read the output of " + subject + ", and check its result.";
            case "job_missed" -> "Check the scheduler and the host that run " + subject + ".";
            default -> "";
        };
    }
}
