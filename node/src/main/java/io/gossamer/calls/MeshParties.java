package io.gossamer.calls;

import io.gossamer.inventory.ProgramMap;
import io.gossamer.proto.CallParty;
import io.gossamer.proto.HostPrograms;
import io.gossamer.proto.Program;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The leader's answers about addresses, from the programs of all hosts. Thread-safe. */
final class MeshParties {
    private final ProgramMap programs;
    private final Set<String> observed = new HashSet<>();

    /** An address that several hosts have, such as one on Docker's bridge, is nobody's. */
    private final Map<String, CallParty> byAddress = new HashMap<>();

    MeshParties(ProgramMap programs) {
        this.programs = programs;
        programs.hosts().stream().filter(HostPrograms::getObservesCalls).forEach(host -> observed.add(host.getNode()));
        for (HostPrograms host : programs.hosts()) {
            host.getAddressesList().forEach(address -> add(address, party(host.getNode(), "")));
            for (Program program : host.getProgramsList()) {
                program.getAddressesList().forEach(address -> add(address, party(host.getNode(), program.getName())));
            }
        }
    }

    private void add(String address, CallParty party) {
        byAddress.merge(
                Addresses.canonical(address),
                party,
                (one, other) -> one.getNode().equals(other.getNode()) ? one : CallParty.getDefaultInstance());
    }

    CallParty resolve(String fromNode, CallParty question) {
        Optional<Program> server = question.getPort() == 0
                ? Optional.empty()
                : programs.resolve(fromNode, question.getAddress(), question.getPort());
        return server.map(program -> party(program.getNode(), program.getName()))
                .orElseGet(() -> byAddress.getOrDefault(question.getAddress(), CallParty.getDefaultInstance()));
    }

    private CallParty party(String node, String program) {
        return CallParty.newBuilder()
                .setKind(program.isEmpty() ? CallParty.Kind.HOST : CallParty.Kind.PROGRAM)
                .setName(program.isEmpty() ? node : program)
                .setNode(node)
                .setProgram(program)
                .setObserved(observed.contains(node))
                .build();
    }
}
