package io.gossamer.model;

import java.util.List;
import java.util.Locale;

/**
 * A feature that the previous release lacks. Nodes advertise their capabilities in their signed member record, one bit each, because the
 * record must fit a datagram. A bit is never reused, and {@link NodeTrait} has bits 19 and 20.
 */
public enum Capability {

    /** Removal of replaced credentials from the history of the mesh-wide configuration. */
    CONFIG_REDACTION(23),

    /** One silence for alerts that have no matchers in common, such as those of an incident. */
    SILENCE_ALTERNATIVES(24),

    /** Commands that are skipped if their target or acknowledgement has changed since they were proposed. */
    PRECONDITIONS(25);

    /** Bits 0 to 18 and 21. Every release in a mesh has these features, but 0.7 still looks for their bits. */
    private static final long COMMON = (1L << 19) - 1 | 1L << 21;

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
        long bits = COMMON;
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
}
