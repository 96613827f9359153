package io.gossamer.diagnosis.explain.rules;

import java.util.Optional;
import io.gossamer.topology.Product;
import io.gossamer.topology.Observation.Kind;
/** No connection leads to a name server, because it is called over UDP. */
final class NameServer implements Review {
@Override
public String statement() { return "Names do not resolve while their name server is down."; }

@Override
public Optional<Fault> review(Fault fault, Scene scene) {

return scene.topology.serversAt(Product.DNS_PORT).stream().filter(server -> fault.is(Mechanism.UNRESOLVED)).flatMap(server -> scene.outage(server).stream()).filter(outage -> scene.isNew(outage.proof())).findFirst().map(fault::causedBy);
}

}
