package io.gossamer.core.membership;

import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.swim.MembershipEvent;
import java.util.List;
import java.util.stream.Collectors;

/** Membership events in words for a person: kind, subject and one sentence. */
public final class MembershipWords {
    private MembershipWords() {}

    /** What goes into the event log. */
    public record Words(String kind, String subject, String text) {}

    /** Does it say anything to a person that no other event says? */
    public static boolean isNews(MembershipEvent event) {
        boolean bare = event instanceof MembershipEvent.ProfileChanged changed
                && ProfileWords.of(changed.before(), changed.now()).isEmpty();
        boolean repeated = event instanceof MembershipEvent.ReleaseRefused refused && !refused.first();
        return !bare && !repeated && !(event instanceof MembershipEvent.SelfChanged);
    }

    /** In words, with members named as the view names them. */
    public static Words of(MembershipEvent event, MembershipView view) {
        if (event instanceof MembershipEvent.Joined joined) {
            return member("joined", joined.member(), "joined the mesh", view);
        } else if (event instanceof MembershipEvent.Suspected suspected) {
            return member(
                    "suspect", suspected.member(), "is not responding to " + name(suspected.accuser(), view), view);
        } else if (event instanceof MembershipEvent.Refuted refuted) {
            return member("refuted", refuted.member(), "refuted a suspicion", view);
        } else if (event instanceof MembershipEvent.Unreachable unreachable) {
            return member(
                    "unreachable",
                    unreachable.member(),
                    "is not responding to " + names(unreachable.accusers(), view),
                    view);
        } else if (event instanceof MembershipEvent.Died died) {
            return member(
                    "dead",
                    died.member(),
                    "was declared dead after being unreachable too long: its links are not probed until it returns",
                    view);
        } else if (event instanceof MembershipEvent.Stopped stopped) {
            return member("stopped", stopped.member(), "stopped and is expected to return", view);
        } else if (event instanceof MembershipEvent.Left left) {
            return member("left", left.member(), "left permanently", view);
        } else if (event instanceof MembershipEvent.Returned returned) {
            return member(
                    "returned", returned.member(), returned.restarted() ? "is back after a restart" : "is back", view);
        } else if (event instanceof MembershipEvent.Restarted restarted) {
            return member("restarted", restarted.member(), "restarted", view);
        } else if (event instanceof MembershipEvent.Forgotten forgotten) {
            return member(
                    "forgotten",
                    forgotten.member(),
                    "was forgotten at the request of " + name(forgotten.by(), view),
                    view);
        }
        return changes(event, view);
    }

    private static Words changes(MembershipEvent event, MembershipView view) {
        if (event instanceof MembershipEvent.AddressChanged moved) {
            return member("moved", moved.member(), "moved from " + moved.from() + " to " + moved.to(), view);
        } else if (event instanceof MembershipEvent.ProfileChanged changed) {
            return member("changed", changed.member(), ProfileWords.of(changed.before(), changed.now()), view);
        } else if (event instanceof MembershipEvent.Replaced replaced) {
            return member(
                    "replaced",
                    replaced.member(),
                    "was replaced by a new identity with the same name ("
                            + replaced.successor().shortText() + ")",
                    view);
        } else if (event instanceof MembershipEvent.DoubleHeard doubled) {
            return member(
                    "identity_clash",
                    doubled.member(),
                    "two processes use this identity, at " + doubled.held() + " and at " + doubled.other()
                            + ": the data directory may have been copied. Stop the copy and run `gossamer identity reset` on it",
                    view);
        } else if (event instanceof MembershipEvent.DoubleEnded ended) {
            return member("identity_clash_ended", ended.member(), "is no longer used by more than one process", view);
        } else if (event instanceof MembershipEvent.NameConflict conflict) {
            return new Words(
                    "member.name_conflict",
                    conflict.name(),
                    "two live nodes have this name (" + conflict.member().shortText() + " and "
                            + conflict.other().shortText() + "): give one another node.name");
        }
        return own(event, view);
    }

    /** What is about this node and its mesh. */
    private static Words own(MembershipEvent event, MembershipView view) {
        String self = name(view.self(), view);
        if (event instanceof MembershipEvent.IdentityClash clash) {
            return new Words(
                    "node.identity_clash",
                    self,
                    "another process uses this node's identity"
                            + clash.other().map(other -> " at " + other).orElse("")
                            + ": the data directory may have been copied. Stop the copy and run `gossamer identity reset` on it");
        } else if (event instanceof MembershipEvent.IdentityClashEnded) {
            return new Words("node.identity_clash_ended", self, "no other process uses this node's identity any more");
        } else if (event instanceof MembershipEvent.MeshAdopted adopted) {
            return new Words(
                    "node.mesh_adopted",
                    self,
                    "now belongs to mesh " + adopted.mesh().shortText()
                            + adopted.old()
                                    .map(old -> "; its single-node mesh, " + old.shortText() + ", is discarded")
                                    .orElse(""));
        } else if (event instanceof MembershipEvent.SoloEnded ended) {
            return new Words(
                    "node.solo_ended", self, "is no longer alone: " + name(ended.firstOther(), view) + " joined");
        } else if (event instanceof MembershipEvent.MeshRefused refused) {
            return new Words(
                    "node.mesh_refused",
                    refused.source().toString(),
                    "belongs to another mesh, " + refused.otherMesh().shortText()
                            + "; two meshes do not merge: stop its nodes, remove their data directories and let them join");
        } else if (event instanceof MembershipEvent.WrongCluster wrong) {
            return new Words(
                    "node.wrong_cluster",
                    wrong.source().toString(),
                    wrong.toldByOther()
                            ? "rejects this node: it has a different cluster or version (compare network.cluster, and `gossamer version` on both hosts)"
                            : "has a different cluster or version and is rejected (compare network.cluster, and `gossamer version` on both hosts)");
        } else if (event instanceof MembershipEvent.ReleaseRefused refused) {
            return new Words(
                    "node.release_refused",
                    refused.profile().name(),
                    "is not admitted: " + RefusedNodes.describe(List.of(refused.profile())));
        } else if (event instanceof MembershipEvent.Isolated) {
            return new Words("node.isolated", self, "is isolated: either all peers are down or this node is cut off");
        } else if (event instanceof MembershipEvent.IsolationEnded) {
            return new Words("node.isolation_ended", self, "is no longer isolated");
        } else if (event instanceof MembershipEvent.Frozen frozen) {
            return new Words(
                    "node.frozen", self, frozen.suspects() + " members became suspect at once: removals are paused");
        } else if (event instanceof MembershipEvent.Thawed) {
            return new Words("node.thawed", self, "removals are allowed again");
        } else if (event instanceof MembershipEvent.SelfChanged changed) {
            return new Words(
                    "node.record",
                    self,
                    "announced incarnation "
                            + Long.toUnsignedString(changed.record().incarnation()));
        }
        return new Words("member.event", self, event.toString());
    }

    private static Words member(String kind, NodeId id, String text, MembershipView view) {
        return new Words("member." + kind, name(id, view), text);
    }

    private static String names(List<NodeId> ids, MembershipView view) {
        return ids.stream().map(id -> name(id, view)).collect(Collectors.joining(", "));
    }

    private static String name(NodeId id, MembershipView view) {
        return view.member(id).map(member -> member.name()).orElseGet(id::shortText);
    }
}
