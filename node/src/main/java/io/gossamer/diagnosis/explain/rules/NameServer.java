package io.gossamer.diagnosis.explain.rules;

import io.gossamer.topology.Product;
import java.util.Optional;

/** No connection leads to a name server, because it is called over UDP. */
final class NameServer implements Review {
    @Override
    public String statement() {
        return "Names do not resolve while their name server is down.";
    }

    @Override
    public Optional<Fault> review(Fault fault, Scene scene) {

        return scene.topology.serversAt(Product.DNS_PORT).stream()
                .filter(server -> fault.is(Mechanism.UNRESOLVED))
                .flatMap(server -> scene.outage(server).stream())
                .filter(outage -> scene.isNew(outage.proof()))
                .findFirst()
                .map(fault::causedBy);
    }
}
