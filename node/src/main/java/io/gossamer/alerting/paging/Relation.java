package io.gossamer.alerting.paging;

/** What a detector or an incident knows of an alert besides its condition. Only {@link Paging} decides what follows from it. */
public sealed interface Relation {
    /**
     * The alert only restates another, as each link of a dead host does, and so shares its outcome.
     *
     * @param whole the id of that alert, or words if it has none
     */
    record PartOf(String whole) implements Relation {}

    /** The condition is no fault, as when a workload was stopped on purpose. */
    record Expected(String reason) implements Relation {}

    /** Evidence ties the alert to another one, which makes them one incident. */
    record ExplainedBy(String alertId) implements Relation {}

    /**
     * Something is under way that may explain the alert, or end it.
     *
     * @param what completes "It waits for"
     * @param afterPage whether it holds back only the further receivers of an alert that has gone out, instead of its first message
     */
    record Awaits(String what, boolean afterPage) implements Relation {
        public Awaits(String what) {
            this(what, false);
        }
    }

    /** What {@code inhibited_by} says of an alert with this relation; empty if it is not inhibited. */
    default String inhibitor() {
        return this instanceof PartOf part ? part.whole() : this instanceof Expected expected ? expected.reason() : "";
    }
}
