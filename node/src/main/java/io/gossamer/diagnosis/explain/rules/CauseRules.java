package io.gossamer.diagnosis.explain.rules;

import java.util.List;

/** All rules. Reviews apply in this order. */
public final class CauseRules {
    public static final List<Rule> ALL = List.of(
            new Outage(),
            new OwnTrouble(),
            new WaitsFor(),
            new CannotConnect(),
            new FailedCalls(),
            new NameLookup(),
            new QuotesCallee(),
            new SendQueue(),
            new Crowding(),
            new FailsTogether(),
            new DependsOn(),
            new Changed(),
            new BadLink(),
            new MoreRequests(),
            new NoisyNeighbour(),
            new NameServer(),
            new StaleAddress(),
            new WarningPerFailure(),
            new ChangedCaller(),
            new ChangedCallee(),
            new UnnamedCallee(),
            new EndedAlongside(),
            new BackgroundWait(),
            new NotSampled(),
            new PlatformState(),
            new FitsSymptom(),
            new SharedServer(),
            new TracedRequests());

    private CauseRules() {}
}
