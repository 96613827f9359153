package io.gossamer.model;

import java.util.List;
import java.util.Locale;

/**
 * A feature that not every release has. Nodes advertise their capabilities in their signed member record, one bit each, because the
 * record must fit a datagram. A bit is never reused, and {@link NodeTrait} has bits 19 and 20.
 */
public enum Capability {
    /** Alert routing and grouping. */
    ALERT_ROUTING(0),
    /** Mutual TLS, API tokens, secret rotation and the audit log. */
    SECURITY(1),
    /** Extended target definitions. */
    TARGET_OPTIONS(2),
    /** Mesh analysis and user-defined rules. */
    ANALYSIS(3),
    /** History queries and reports. */
    REPORTS(4),
    /** Trace ingestion and storage. */
    TRACE_INGEST(5),
    /** The mesh-wide configuration. */
    MESH_CONFIG(7),
    /** Delivery state per recipient, and silences that keep their stated times across an outage. */
    RECIPIENT_STATE(12),
    /** Replicated OAuth2 refresh tokens. */
    REFRESH_TOKENS(13),
    /** Replicated sign-outs from the web UI. */
    SIGN_OUTS(10),
    /** Trace queries. */
    TRACE_QUERY(6),
    /** Samples for root-cause analysis. */
    ROOT_CAUSE(8),
    /** Samples of host resources. */
    HOST_EVIDENCE(14),
    /** Changes, programs, host alerts and jobs. */
    HOST_MONITORING(18),
    /** Scraping of metrics. */
    SCRAPING(15),
    /** Rule groups and service objectives. */
    QUERY_RULES(16),
    /** Copies of a node's data on a partner. */
    MIRROR(17),
    /** Notes on incidents. */
    INCIDENT_NOTES(9),
    /** Relays, compact summaries and 10,000 targets. */
    RELAY(11),
    /** Deletion of log lines. */
    LOG_DELETION(21),
    /** Removal of replaced credentials from the history of the mesh-wide configuration. */
    CONFIG_REDACTION(23);

    private final int bit;

    Capability(int bit) {
        this.bit = bit;
    }

    /** The name that users see, such as {@code alert-routing}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** This capability's bit in {@link NodeProfile#capabilities}. */
    public long mask() {
        return 1L << bit;
    }

    /** The bits of everything this build supports. */
    public static long all() {
        long bits = 0;
        for (Capability capability : values()) {
            bits |= capability.mask();
        }
        return bits;
    }

    /** Names of the members without this capability. Stopped and dead members count, since they may return; those that left do not. */
    public List<String> membersLacking(MembershipView view) {
        return view.members().stream()
                .filter(member ->
                        member.state() != MemberState.LEFT && !member.profile().supports(this))
                .map(Member::name)
                .toList();
    }

    /** Names of the voters without this capability. A voter whose record is unknown counts as lacking it. */
    public List<String> votersLacking(RaftView raft, MembershipView view) {
        return raft.voterNodes().stream()
                .filter(id -> view.member(id)
                        .filter(member -> member.profile().supports(this))
                        .isEmpty())
                .map(id -> view.member(id).map(Member::name).orElseGet(id::shortText))
                .toList();
    }

    public boolean onAllMembers(MembershipView view) {
        return membersLacking(view).isEmpty();
    }

    /** False while the voters are unknown. */
    public boolean onAllVoters(RaftView raft, MembershipView view) {
        return !raft.voters().isEmpty() && votersLacking(raft, view).isEmpty();
    }
}
