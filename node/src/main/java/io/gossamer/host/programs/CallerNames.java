package io.gossamer.host.programs;

import io.gossamer.inventory.LocalCallers;
import io.gossamer.inventory.Pods;
import io.gossamer.proto.CallReport;
import io.gossamer.text.Escape;
import io.gossamer.topology.Product;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Names the programs behind the sockets and addresses that the observer of calls reports. For the scanning thread. */
record CallerNames(
        Discovery discovery, Pods pods, Function<Family, String> name, UserNames userNames, UnitGroups groups) {
    /** systemd-run makes up a new name for each command. */
    private static final Pattern UNNAMED_UNIT = Pattern.compile("run-[rup][0-9a-f]++(?:-i\\d++)?\\.service");

    LocalCallers of(Collection<CallReport.Owner> owners) {
        SocketOwners sockets = discovery.owners();
        Map<CallReport.Owner, String> byOwner = new HashMap<>();
        Map<CallReport.Owner, String> applications = new HashMap<>();
        Map<CallReport.Owner, String> users = new HashMap<>();
        Map<CallReport.Owner, String> units = new HashMap<>();
        Map<Integer, String> byUid = new HashMap<>();
        for (CallReport.Owner owner : owners) {
            List<Family> possible = sockets.callers(owner.getCgroup(), owner.getUid(), owner.getInode());
            commonName(possible.stream()).ifPresent(program -> byOwner.put(owner, program));
            if (possible.isEmpty()) {
                groups.unitOf(owner.getCgroup())
                        .filter(UNNAMED_UNIT.asMatchPredicate().negate())
                        .map(unit -> Escape.line(KnownPrograms.ofUnit(InstanceNames.withoutConnection(unit))))
                        .ifPresent(unit -> units.put(owner, unit));
            }
            if (owner.getUid() != 0 && "".equals(byOwner.get(owner))) {
                users.put(owner, byUid.computeIfAbsent(owner.getUid(), userNames::of));
            }
            // Whoever holds this socket, the closed ones may be those of any program of its user.
            commonName(sockets.callers(owner.getCgroup(), owner.getUid(), 0).stream()
                            .filter(family -> !isFrontEnd(family)))
                    .ifPresent(program -> applications.put(owner, program));
        }
        Map<String, String> byAddress = new HashMap<>();
        discovery.networks().stream()
                .skip(1)
                .forEach(network -> discovery
                        .mainProgram(network)
                        .ifPresent(family -> Stream.concat(
                                        network.addresses().stream().map(ProgramWatcher::text),
                                        pods.find(family.scope().platformId()).stream()
                                                .flatMap(pod -> pod.addresses().stream()))
                                .forEach(address -> byAddress.put(address, name.apply(family)))));
        return new LocalCallers(byOwner, applications, users, units, byAddress);
    }

    /** An empty name if they have several. */
    private Optional<String> commonName(Stream<Family> families) {
        return families.map(name).reduce((one, other) -> one.equals(other) ? one : "");
    }

    static boolean isFrontEnd(Family family) {
        return Product.ofProgram(family.command())
                .filter(known -> known.role() == Product.Role.PROXY || known.role() == Product.Role.WEB_SERVER)
                .isPresent();
    }
}
