package io.gossamer.control.raft;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.gossamer.model.Capability;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.RaftView;
import io.gossamer.proto.Command;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps voters of different releases from diverging. An older voter would skip a command that it does not know, and drop unknown state
 * from its snapshots. Each capability owns a range of field numbers in {@code Command} and {@code ControlSnapshot}.
 */
public final class CapabilityGuard {
    private record Fields(int first, int last, Capability capability) {}

    private static final List<Fields> FIELDS = List.of(
            new Fields(210, 214, Capability.CONFIG_REDACTION),
            new Fields(215, 219, Capability.SILENCE_ALTERNATIVES),
            new Fields(220, 224, Capability.PRECONDITIONS));

    private CapabilityGuard() {}

    /** Why this serialized {@link Command} must not be proposed yet; empty if every voter can apply it. */
    public static Optional<String> refusal(byte[] command, RaftView raft, MembershipView members) {
        return requiredBy(command).stream()
                .flatMap(needed -> refusal(needed, raft, members).stream())
                .findFirst();
    }

    /** Why a feature cannot be used yet, with the next step; empty if every voter supports it. */
    public static Optional<String> refusal(Capability needed, RaftView raft, MembershipView members) {
        if (raft.voters().isEmpty()) {
            return Optional.of("no leader is known");
        }
        List<String> lacking = needed.votersLacking(raft, members);
        if (lacking.isEmpty()) {
            return Optional.empty();
        }
        // A node that restarts alone knows the voters' ids, but not their versions.
        List<String> unknown = raft.voterNodes().stream()
                .filter(id -> members.member(id).isEmpty())
                .map(NodeId::shortText)
                .toList();
        List<String> outdated =
                lacking.stream().filter(name -> !unknown.contains(name)).toList();
        return Optional.of(
                outdated.isEmpty()
                        ? "this node has no contact with these voters: " + String.join(", ", unknown)
                        : "every voter must support '" + needed.label() + "': upgrade " + String.join(", ", outdated));
    }

    /** The capabilities that own the top-level fields of a serialized command or snapshot. */
    public static Set<Capability> requiredBy(byte[] message) {
        Set<Capability> required = EnumSet.noneOf(Capability.class);
        CodedInputStream in = CodedInputStream.newInstance(message);
        try {
            for (int tag = in.readTag(); tag != 0 && in.skipField(tag); tag = in.readTag()) {
                owner(WireFormat.getTagFieldNumber(tag)).ifPresent(required::add);
            }
        } catch (IOException malformed) {
            return Set.of(); // Every release skips a malformed command.
        }
        return required;
    }

    static Optional<Capability> owner(int field) {
        return FIELDS.stream()
                .filter(range -> field >= range.first() && field <= range.last())
                .map(Fields::capability)
                .findFirst();
    }
}
