package io.gossamer.config;

import io.gossamer.config.value.Quantity;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.model.NodeTrait;
import java.time.Duration;
import java.util.List;

/** Settings for nodes that are small, remote or short-lived. */
public record EdgeConfig(boolean neverVote, boolean ephemeral, Duration forgetEphemeralAfter) {
    private static final ConfigKey<Boolean> NEVER_VOTE = ConfigKey.of(
            "raft.never_vote", Scalars.toggle(), "false", "Keep this node out of the voters. Requires network.join.");
    private static final ConfigKey<Boolean> EPHEMERAL = ConfigKey.of(
            "node.ephemeral",
            Scalars.toggle(),
            "false",
            "The mesh forgets this node automatically when it goes away. Implies raft.never_vote.");
    private static final ConfigKey<Duration> FORGET_AFTER = ConfigKey.of(
                    "membership.forget_ephemeral_after",
                    Quantity.duration("1s", "1h"),
                    "1m",
                    "How long an ephemeral node may be stopped or unreachable. The leader's value applies.")
            .reloadable();

    public static final ConfigSection<EdgeConfig> SECTION =
            ConfigSection.of(List.of(EPHEMERAL, FORGET_AFTER, NEVER_VOTE), EdgeConfig::bind);

    private static EdgeConfig bind(ConfigValues values, ConfigSection.Context context) throws WrongValueException {
        boolean ephemeral = values.get(EPHEMERAL);
        boolean neverVote = ephemeral || values.get(NEVER_VOTE);
        ConfigKey<Boolean> cause = ephemeral ? EPHEMERAL : NEVER_VOTE;
        GossamerConfig core = context.core();
        if (neverVote && core.network().join().isEmpty()) {
            throw values.error(cause, "requires network.join: a node that never votes cannot start a mesh");
        }
        if (neverVote && core.raft().founders().contains(core.node().name())) {
            throw values.error(cause, "conflicts with raft.founders: remove this node from the founders");
        }
        return new EdgeConfig(neverVote, ephemeral, values.get(FORGET_AFTER));
    }

    /** The {@link NodeTrait} bits to advertise. */
    public long traits() {
        return (neverVote ? NodeTrait.NON_VOTER.mask() : 0) | (ephemeral ? NodeTrait.EPHEMERAL.mask() : 0);
    }

    /** Registers the section. */
    public static final class Provider implements ConfigSection.Provider {
        @Override
        public ConfigSection<?> section() {
            return SECTION;
        }
    }
}
