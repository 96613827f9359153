package io.gossamer.metrics.rules;

/** The limits of rules. Reaching one is the rule's error. */
final class RuleLimits {
    /** Pending and firing alerts of one rule. Each has its templates expanded at every evaluation. */
    static final int ALERTS_PER_RULE_MAX = 1_000;

    /** The same of all rules, which the leader holds in memory. */
    static final int ALERTS_MAX = 20_000;

    /** Alerts in the replicated state, which must keep room for the built-in rules. */
    static final int OPEN_MAX = 500;

    static final int OPEN_PER_RULE_MAX = 100;

    /** Pending alerts enter the replicated state only while fewer are open. The others start again after a failover. */
    static final int OPEN_WITH_PENDING_MAX = 200;

    /** Characters of an alert's labels in the replicated state, whose records have 32 KiB. */
    static final int LABELS_LENGTH_MAX = 3_000;

    /** Of its annotations, which receivers get as they were written. */
    static final int ANNOTATION_BYTES_MAX = 3_000;

    /** Nodes that an alert's record lists as its sources. Without the list, every silent node delays its end after a failover. */
    static final int SOURCES_MAX = 500;

    /** The samples in one node's reply to a batch, and the alerts in a list of rules. */
    static final int REPLY_BYTES_MAX = 3 << 20;

    /** Different queries in the templates of one rule's evaluation. */
    static final int TEMPLATE_QUERIES_MAX = 200;

    /** More than fit the mesh-wide configuration. */
    static final int RULES_PER_GROUP_MAX = 2_000;

    private RuleLimits() {}
}
