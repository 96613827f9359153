package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.topology.Entity;
import java.util.Optional;

/** Where a site's access log names no upstream, any application behind its server may be its own, or that of another site. */
final class SharedServer implements Doubt {
    /** Sockets are sampled every 10 s, and logs and counts lag a little. */
    private static final long APART_MILLIS_MAX = 20_000;

    @Override
    public String statement() {
        return "Among the applications behind one server, a fault explains only the sites that began to fail with it.";
    }

    @Override
    public boolean refutes() {
        return true;
    }

    @Override
    public Optional<String> doubt(Fault fault, Scene scene) {
        Entity server = fault.path().get(0);
        boolean ambiguous = fault.path().size() > 1
                && !scene.site.otherSites(server).isEmpty()
                && scene.topology.calledBy(scene.complaint.entity()).isEmpty()
                && scene.site.calledBy(server).stream()
                                .map(Entity::name)
                                .distinct()
                                .count()
                        > 1;
        long laterMillis = fault.proof().onsetMillis() - scene.complaint.onsetMillis();
        // A site notices a wait only after its timeout, but a server that has ended at its next request.
        boolean apart = laterMillis > APART_MILLIS_MAX
                || (fault.is(Mechanism.STOPPED, Mechanism.CLOSED)
                        && -laterMillis
                                > APART_MILLIS_MAX + scene.inquiry.onsetMillis() - scene.inquiry.earliestMillis());
        return ambiguous && apart && !fault.mechanism().isWaiting()
                ? Optional.of("it did not begin with this site's failures")
                : Optional.empty();
    }
}
