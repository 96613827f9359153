package io.gossamer.network.links;

import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.proto.LinkMeasures;
import io.gossamer.proto.Tier;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Supplier;

/**
 * The best that this node knows of one directed link. Its measures are worded when somebody asks for them: counting links needs none.
 *
 * @param tier of the measures, or of the state where there are none; unspecified: nobody measures it, and its state follows from its ends
 * @param wording puts the measures into words
 * @param ageSeconds of the measures, or of the state where there are none
 * @param reason why the state is not UP, in words; empty where nothing more is known
 */
public record KnownLink(
        LinkId link,
        LinkState state,
        OptionalDouble stateAgeSeconds,
        Tier tier,
        OptionalDouble ageSeconds,
        Supplier<Optional<LinkMeasures>> wording,
        String reason) {

    /** Down because there is nobody at its other end: no measurement says so, and none is needed. */
    static KnownLink toNobody(LinkId link, double seconds, String why) {
        return new KnownLink(
                link,
                LinkState.DOWN,
                OptionalDouble.of(Math.max(0, seconds)),
                Tier.TIER_UNSPECIFIED,
                OptionalDouble.empty(),
                Optional::empty,
                why);
    }

    /** Unknown because of what became of one of its ends, for as long as that is so. */
    KnownLink unknownFor(double seconds, String why) {
        return new KnownLink(
                link, LinkState.UNKNOWN, OptionalDouble.of(Math.max(0, seconds)), tier, ageSeconds, wording, why);
    }

    Optional<LinkMeasures> measures() {
        return wording.get();
    }
}
