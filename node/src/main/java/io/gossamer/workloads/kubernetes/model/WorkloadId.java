package io.gossamer.workloads.kubernetes.model;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What pods belong to: their topmost controller, or else the pod itself. */
public record WorkloadId(String namespace, String kind, String name) {
    /** A CronJob names its jobs after their scheduled minute since 1970. */
    private static final Pattern SCHEDULED = Pattern.compile("(.+)-(29|[3-9]\\d)\\d{6}");

    /** Goes by names, so that no node has to watch ReplicaSets or Jobs. */
    static WorkloadId ofPod(Fields pod) {
        String namespace = pod.shared("metadata", "namespace");
        String kind = pod.controller().shared("kind");
        String owner = pod.controller().text("name");
        Fields labels = pod.at("metadata", "labels");
        Matcher scheduled = SCHEDULED.matcher(owner);
        if (kind.equals("ReplicaSet") && labels.has("pod-template-hash")) {
            return new WorkloadId(namespace, "Deployment", without(owner, labels.text("pod-template-hash")));
        } else if (kind.equals("ReplicaSet") && labels.has("rollouts-pod-template-hash")) {
            return new WorkloadId(namespace, "Rollout", without(owner, labels.text("rollouts-pod-template-hash")));
        } else if (kind.equals("Job") && scheduled.matches()) {
            return new WorkloadId(namespace, "CronJob", scheduled.group(1).intern());
        } else if (kind.isEmpty() || kind.equals("Node")) {
            return new WorkloadId(namespace, "Pod", without(pod.text("metadata", "name"), owner));
        }
        return new WorkloadId(namespace, kind, owner.intern());
    }

    private static String without(String name, String suffix) {
        return (name.endsWith("-" + suffix) ? name.substring(0, name.length() - suffix.length() - 1) : name).intern();
    }

    public boolean isJob() {
        return kind.equals("Job") || kind.equals("CronJob");
    }

    /** The key of its alerts. */
    public String key() {
        return "workload:" + namespace + "/" + kind + "/" + name;
    }

    public String path() {
        return namespace + "/" + name;
    }

    /** Its name for people. */
    public String label() {
        return namespace.equals("default") ? name : path();
    }
}
