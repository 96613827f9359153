package io.gossamer.network.targets.probe;

import io.gossamer.network.targets.spec.Outcome;
import java.net.InetAddress;
import java.util.function.Consumer;

/** A probe of one address. On the loop's thread only; never blocks. */
public interface TargetProbe {
    /**
     * @param answer called at most once, on the loop; not after {@link Attempt#abandon}
     */
    Attempt start(InetAddress to, Consumer<Outcome> answer);

    /** A probe under way. */
    interface Attempt {
        /** Ends it, its time being over. Returns how far it came: Outcome.failed, with phases. */
        Outcome abandon();
    }
}
