package io.gossamer.mirror;

import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import java.util.Comparator;
import java.util.List;

/** Ranks the nodes that could hold a node's copies. */
public final class Partners {
    private static final int SAME_ZONE = 4;
    private static final int SAME_ADDRESS = 5;

    private Partners() {}

    /** Lower is better: another rack of the site, another site of the region, another region, the same zone, and last the same machine. */
    static int rank(Member self, Member other) {
        if (self.profile().zone().equals(other.profile().zone())) {
            return self.profile().host().equals(other.profile().host()) ? SAME_ADDRESS : SAME_ZONE;
        }
        List<String> own = self.profile().zone().levels();
        List<String> theirs = other.profile().zone().levels();
        int shared = 0;
        while (shared < Math.min(own.size(), theirs.size()) && own.get(shared).equals(theirs.get(shared))) {
            shared++;
        }
        return SAME_ZONE - 1 - shared;
    }

    static boolean shareFailureDomain(Member self, Member other) {
        return rank(self, other) >= SAME_ZONE;
    }

    /** The other live members, best first. Equals follow this node on the ring of ids, so each is the first choice of few nodes. */
    public static List<Member> inOrder(MembershipView view) {
        return view.member(view.self()).stream()
                .flatMap(self -> view.members().stream()
                        .filter(member -> member.state() == MemberState.ALIVE
                                && !member.id().equals(self.id()))
                        .sorted(Comparator.comparingInt((Member member) -> rank(self, member))
                                .thenComparing(member -> member.id().compareTo(self.id()) < 0)))
                .toList();
    }
}
