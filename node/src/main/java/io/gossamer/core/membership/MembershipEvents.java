package io.gossamer.core.membership;

import io.gossamer.core.module.NodeContext;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.swim.MembershipEvent;
import java.util.List;

/** Records membership changes in the event log, and tracks the problems they reveal. Runs on the protocol thread. */
final class MembershipEvents {
    private final NodeContext context;
    private final StandingProblems standing = new StandingProblems();
    /** The previous view, which still has the names of members that were just forgotten. */
    private MembershipView before;

    private long epoch;

    MembershipEvents(NodeContext context, MembershipView initial) {
        this.context = context;
        this.before = initial;
        this.epoch = context.environment().epoch();
    }

    void record(MembershipEvent event, MembershipView view) {
        if (MembershipWords.isNews(event)) {
            MembershipWords.Words words =
                    MembershipWords.of(event, event instanceof MembershipEvent.Forgotten ? before : view);
            context.events().add(words.kind(), words.subject(), words.text());
            keepStanding(event, words, view.self());
        }
        before = view;
        if (event instanceof MembershipEvent.SelfChanged changed) {
            keepEpoch(changed.record().incarnation() >>> 32);
        }
    }

    /** Any thread. */
    List<String> problems(MembershipView view) {
        return standing.lasting(view);
    }

    private void keepEpoch(long now) {
        if (now > epoch) {
            epoch = now;
            context.scheduler().soon("epoch save", () -> context.environment().keepEpoch(now));
        }
    }

    private void keepStanding(MembershipEvent event, MembershipWords.Words words, NodeId self) {
        String text = words.subject() + ": " + words.text();
        if (event instanceof MembershipEvent.IdentityClash clash) {
            standing.add(
                    StandingProblems.Kind.DOUBLE,
                    self,
                    text,
                    clash.other().stream().toList());
        } else if (event instanceof MembershipEvent.IdentityClashEnded) {
            standing.end(StandingProblems.Kind.DOUBLE, self);
        } else if (event instanceof MembershipEvent.DoubleHeard doubled) {
            standing.add(
                    StandingProblems.Kind.DOUBLE, doubled.member(), text, List.of(doubled.held(), doubled.other()));
        } else if (event instanceof MembershipEvent.DoubleEnded ended) {
            standing.end(StandingProblems.Kind.DOUBLE, ended.member());
        } else if (event instanceof MembershipEvent.WrongCluster wrong && wrong.toldByOther()) {
            standing.add(StandingProblems.Kind.OTHER_MESH, self, text, List.of(wrong.source()));
        } else if (event instanceof MembershipEvent.MeshRefused refused) {
            standing.add(StandingProblems.Kind.OTHER_MESH, self, text, List.of(refused.source()));
        }
    }
}
