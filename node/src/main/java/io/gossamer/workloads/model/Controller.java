package io.gossamer.workloads.model;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * A Deployment, StatefulSet, DaemonSet, Argo Rollout or Compose service.
 *
 * @param labels of the pods that it makes
 * @param updating whether some of its pods have an older revision that it means to replace
 * @param overdue whether a Deployment has passed its progress deadline
 * @param failure why it cannot create pods, or empty
 */
public record Controller(
        WorkloadId id,
        long createdMillis,
        int desired,
        String revision,
        List<String> images,
        Map<String, String> labels,
        boolean updating,
        boolean overdue,
        String failure) {
    /** @param object for a Rollout, one of its ReplicaSets */
    public static Controller of(String kind, Fields object) {
        boolean daemons = kind.equals("DaemonSet");
        long desired = daemons ? object.number("status", "desiredNumberScheduled") : object.number("spec", "replicas");
        String revision = switch (kind) {
            case "Deployment" -> object.text("metadata", "annotations", "deployment.kubernetes.io/revision");
            case "Rollout" -> object.text("metadata", "annotations", "rollout.argoproj.io/revision");
            case "DaemonSet" -> object.text("metadata", "annotations", "deprecated.daemonset.template.generation");
            default -> object.text("status", "updateRevision").replaceFirst(".*-", "");
        };
        return new Controller(
                new WorkloadId(
                        object.shared("metadata", "namespace"),
                        kind,
                        kind.equals("Rollout")
                                ? object.controller().shared("name")
                                : object.shared("metadata", "name")),
                object.millis("metadata", "creationTimestamp"),
                (int) desired,
                revision,
                object.items("spec", "template", "spec", "containers")
                        .map(each -> each.shared("image"))
                        .toList(),
                object.at("spec", "template", "metadata", "labels").entries(""),
                object.text("spec", "updateStrategy", "type").equals("RollingUpdate")
                        && object.number("status", daemons ? "updatedNumberScheduled" : "updatedReplicas") < desired,
                object.condition("Progressing").text("reason").equals("ProgressDeadlineExceeded")
                        && !object.isTrue("spec", "paused"),
                object.condition("ReplicaFailure").message());
    }

    /** Joins two ReplicaSets of one Rollout. */
    public Controller plus(Controller other) {
        Controller newer = Collections.max(
                List.of(this, other),
                Comparator.comparingInt((Controller each) -> each.revision.length())
                        .thenComparing(Controller::revision));
        return new Controller(
                id,
                Math.min(createdMillis, other.createdMillis),
                desired + other.desired,
                newer.revision,
                newer.images,
                newer.labels,
                false,
                false,
                newer.failure);
    }
}
