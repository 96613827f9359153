package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Product;
import io.gossamer.topology.Topology;
import io.gossamer.topology.WorkloadName;
import java.util.Optional;

/** No connection leads to a name server, because it is called over UDP. */
final class NameServer implements Review {
    @Override
    public String statement() {
        return "Names do not resolve while their name server is down, or after a wrong change to it.";
    }

    @Override
    public Optional<Fault> review(Fault fault, Scene scene) {

        boolean unresolved = fault.is(Mechanism.UNRESOLVED);
        // Many programs do not log a failed lookup.
        boolean reasonless = fault.is(Mechanism.FAILING, Mechanism.WARNING)
                && fault.path().stream()
                        .allMatch(entity -> scene.trigger(entity).isEmpty());
        return scene.topology.serversAt(Product.DNS_PORT).stream()
                .filter(server -> (unresolved || reasonless) && mayServe(server, scene))
                .flatMap(server -> scene
                        .outage(server)
                        .filter(outage -> unresolved && scene.isNew(outage.proof()))
                        .or(() -> scene.trigger(server)
                                .filter(change -> Topology.isNamed(server, change.entity()))
                                .map(change -> unresolved
                                        ? fault.blaming(server)
                                        : Fault.of(server, Mechanism.CHANGED, change)))
                        .stream())
                .findFirst()
                .map(fault::causedBy);
    }

    /** A workload of another application that listens on the port of DNS is not the cluster's resolver. */
    private static boolean mayServe(Entity server, Scene scene) {
        return !Outage.runsElsewhere(server, scene)
                && (WorkloadName.namespaceOf(server.name()).matches("kube-system|.*dns")
                        || !WorkloadName.areOfTwoNamespaces(
                                server.name(), scene.complaint.entity().name()));
    }
}
