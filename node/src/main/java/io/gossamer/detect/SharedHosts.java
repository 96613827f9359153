package io.gossamer.detect;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.NodeTrait;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Relates members that run on one Kubernetes node: its agent, which is ephemeral, and any voters. */
@NullMarked
public final class SharedHosts {
    /** The tag that names a member's Kubernetes node. */
    public static final String TAG = "kubernetes_node";

    private static final int TAG_LENGTH_MAX = 64;

    private SharedHosts() {}

    /** A node's name may be too long for a tag. */
    public static String tagOf(String node) {
        return node.length() <= TAG_LENGTH_MAX
                ? node
                : node.substring(0, TAG_LENGTH_MAX - 8) + Integer.toHexString(node.hashCode());
    }

    /** Empty for a member outside Kubernetes. */
    public static String tagOf(Member member) {
        return member.profile().tags().getOrDefault(TAG, "");
    }

    public static boolean isSilent(Member member) {
        return member.state() == MemberState.SUSPECT
                || member.state() == MemberState.UNREACHABLE
                || member.state() == MemberState.DEAD;
    }

    /** The agent of a voter's node, if that is silent. The two are then one lost host. */
    public static Optional<Member> silentAgent(MeshPicture picture, Member voter) {
        return tagOf(voter).isEmpty() || NodeTrait.EPHEMERAL.isOn(voter)
                ? Optional.empty()
                : picture.members().stream()
                        .filter(other -> isSilent(other)
                                && NodeTrait.EPHEMERAL.isOn(other)
                                && tagOf(other).equals(tagOf(voter)))
                        .findFirst();
    }
}
