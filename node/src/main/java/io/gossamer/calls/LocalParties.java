package io.gossamer.calls;

import io.gossamer.inventory.LocalCallers;
import io.gossamer.proto.CallParty;
import io.gossamer.proto.CallReport;
import io.gossamer.proto.SocketSample;
import io.gossamer.topology.Product;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which of this host's programs is at an address. One that has stopped is remembered, because its callers go on trying. Thread-safe. */
final class LocalParties {
    private static final long REMEMBERED_MILLIS = Duration.ofHours(6).toMillis();
    private static final long REFRESH_MILLIS = 10_000;

    /** A new program is found within this time. Until then, its sockets may seem to be those of another program of its user. */
    private static final long SETTLED_MILLIS = 45_000;

    /** A server has one usual caller if it has had no other for this long. */
    private static final long UNSHARED_MILLIS = Duration.ofHours(1).toMillis();

    private static final int ENTRIES_MAX = 4_096;
    static final String UNOWNED = "port ";

    private record Listener(String address, int port) {}

    private record Named(String program, long lastMillis) {}

    /** @param sharedMillis when the server last had another caller on this host, or 0 */
    private record UsualCaller(String program, long lastMillis, long sharedMillis) {}

    private final String node;
    private final Map<Listener, UsualCaller> usualCallers = new HashMap<>();
    private final Map<Listener, Named> listeners = new LinkedHashMap<>();
    private final Map<String, Named> containers = new LinkedHashMap<>();
    private Set<String> hostAddresses = Set.of();

    /** The owners of the latest report, with an empty name if that is unknown. */
    private Map<CallReport.Owner, String> owners = Map.of();

    /** By user and control group, the only program that has been seen with them, or an empty name if there were several. */
    private final Map<CallReport.Owner, String> byCreator = new HashMap<>();

    /** By user and control group, the one application among their programs. */
    private final Map<CallReport.Owner, String> applications = new HashMap<>();

    /** By user and control group, the user's name, if several programs have had them. */
    private final Map<CallReport.Owner, String> users = new HashMap<>();

    /** By user and control group, the name of their systemd service. */
    private final Map<CallReport.Owner, String> units = new HashMap<>();

    /** When each owner in {@link #owners} was first reported. */
    private final Map<CallReport.Owner, Long> firstMillis = new HashMap<>();

    private long askedMillis;

    LocalParties(String node) {
        this.node = node;
    }

    synchronized void addListeners(SocketSample sample) {
        for (SocketSample.Instance instance : sample.getInstancesList()) {
            Named named = new Named(instance.getName(), sample.getAtMillis());
            instance.getListenersList().stream()
                    .filter(listener -> listener.getPort() > 0)
                    .forEach(listener -> listeners.merge(
                            new Listener(Addresses.canonical(listener.getAddress()), listener.getPort()),
                            named,
                            // A server that is ending or starting has no known process for a moment.
                            (before, now) -> now.program().startsWith(UNOWNED)
                                    ? new Named(before.program(), now.lastMillis())
                                    : now));
        }
        expire(listeners, sample.getAtMillis());
    }

    private static void expire(Map<?, Named> table, long nowMillis) {
        table.values().removeIf(named -> nowMillis - named.lastMillis() > REMEMBERED_MILLIS);
        table.values().removeIf(named -> table.size() > ENTRIES_MAX && named.lastMillis() < nowMillis);
    }

    /** The owners in a report that have to be looked up; empty if nothing has. */
    synchronized Optional<Set<CallReport.Owner>> questionsAbout(CallReport report) {
        hostAddresses =
                report.getHostAddressesList().stream().map(Addresses::canonical).collect(Collectors.toSet());
        Set<CallReport.Owner> present = report.getRowsList().stream()
                .filter(CallReport.Row::hasOwner)
                .map(CallReport.Row::getOwner)
                .collect(Collectors.toSet());
        boolean due = Math.abs(report.getAtMillis() - askedMillis) >= REFRESH_MILLIS && report.getRowsCount() > 0;
        Map<CallReport.Owner, String> kept = new HashMap<>(owners);
        if (due) {
            askedMillis = report.getAtMillis();
            kept.keySet().retainAll(present);
            firstMillis.keySet().retainAll(present);
        }
        present.forEach(owner -> firstMillis.putIfAbsent(owner, report.getAtMillis()));
        owners = kept;
        // A lasting socket keeps its program, but a user and a control group may get another.
        present.removeIf(owner -> kept.containsKey(owner)
                && !(due
                        && (owner.getInode() == 0
                                || "".equals(kept.get(owner))
                                || report.getAtMillis() - firstMillis.getOrDefault(owner, 0L) < SETTLED_MILLIS)));
        return due || !present.isEmpty() ? Optional.of(present) : Optional.empty();
    }

    synchronized void addCallers(Collection<CallReport.Owner> asked, LocalCallers found, long nowMillis) {
        asked.forEach(owner -> owners.put(owner, found.byOwner().getOrDefault(owner, owners.getOrDefault(owner, ""))));
        if (byCreator.size() + applications.size() + users.size() > ENTRIES_MAX) {
            byCreator.clear();
            applications.clear();
            users.clear();
        }
        // Each run of a job has a new control group.
        Set<CallReport.Owner> present =
                owners.keySet().stream().map(LocalParties::creator).collect(Collectors.toSet());
        units.keySet().retainAll(present);
        found.units().forEach((owner, unit) -> units.put(creator(owner), unit));
        found.users().forEach((owner, user) -> users.put(creator(owner), user));
        found.applications().forEach((owner, program) -> applications.put(creator(owner), program));
        // Root and the top control group are shared by many programs.
        found.byOwner().entrySet().stream()
                .filter(each -> each.getKey().getUid() != 0 || each.getKey().getCgroup() > 1)
                .forEach(each -> byCreator.merge(
                        creator(each.getKey()), each.getValue(), (one, other) -> one.equals(other) ? one : ""));
        found.byAddress()
                .forEach((address, program) ->
                        containers.put(Addresses.canonical(address), new Named(program, nowMillis)));
        expire(containers, nowMillis);
    }

    /**
     * A program that lives only for moments is not found, but its user and control group may have had just one program so far, or
     * be those of a unit. A web
     * server often shares its user with the application behind it, but only the application calls stores.
     */
    private String programOf(CallReport.Owner owner, int port) {
        Map<CallReport.Owner, String> likely = Product.atPort(port).isPresent() ? applications : Map.of();
        return Stream.of(
                        owners.getOrDefault(owner, ""),
                        byCreator.getOrDefault(creator(owner), ""),
                        owner.getUid() == 0 ? "" : likely.getOrDefault(creator(owner), ""),
                        units.getOrDefault(creator(owner), ""))
                .filter(program -> !program.isEmpty())
                .findFirst()
                .orElse("");
    }

    private static CallReport.Owner creator(CallReport.Owner owner) {
        return owner.toBuilder().clearInode().build();
    }

    private boolean isHosts(String address) {
        return Addresses.isLoopback(address) || hostAddresses.contains(address);
    }

    /** Notes which programs call each server. The observer cannot do that for a job, because each run has a new control group. */
    synchronized void addUsualCallers(CallReport report) {
        long now = report.getAtMillis();
        for (CallReport.Row row : report.getRowsList()) {
            // The sockets of lookups are never known.
            if (row.hasOwner() && row.getPort() != Product.DNS_PORT) {
                usualCallers.merge(
                        serverOf(row),
                        new UsualCaller(programOf(row.getOwner(), row.getPort()), now, 0),
                        (before, seen) -> new UsualCaller(
                                seen.program(),
                                now,
                                before.program().equals(seen.program()) ? before.sharedMillis() : now));
            }
        }
        usualCallers
                .values()
                .removeIf(usual -> now - usual.lastMillis() > REMEMBERED_MILLIS
                        || (usualCallers.size() > ENTRIES_MAX && usual.lastMillis() < now));
    }

    private static Listener serverOf(CallReport.Row row) {
        return new Listener(row.getServer(), row.getPort());
    }

    /** For a socket that was closed before it could be looked up. The platform's own calls are dropped, so it is never presumed. */
    private String usualCallerOf(CallReport.Row row) {
        UsualCaller usual = usualCallers.get(serverOf(row));
        boolean sole = usual != null
                && (usual.sharedMillis() == 0 || usual.lastMillis() - usual.sharedMillis() > UNSHARED_MILLIS);
        return usual != null && sole && !WindowBuilder.PLATFORM.contains(usual.program()) ? usual.program() : "";
    }

    /** Empty unless the client is on this host. */
    synchronized Optional<CallParty> caller(String address, CallReport.Row row) {
        if (isHosts(address)) {
            Optional<CallReport.Owner> owner = row.hasOwner() ? Optional.of(row.getOwner()) : Optional.empty();
            String program = owner.map(each -> programOf(each, row.getPort())).orElseGet(() -> usualCallerOf(row));
            String user = owner.filter(each -> program.isEmpty())
                    .map(each -> users.get(creator(each)))
                    .orElse("");
            return Optional.of(party(program).toBuilder().setUser(user).build());
        }
        return Optional.ofNullable(containers.get(address)).map(named -> party(named.program()));
    }

    /** Empty unless a program of this host listens there, or last did. */
    synchronized Optional<CallParty> listener(String address, int port) {
        return (isHosts(address) ? Stream.of(address, "0.0.0.0", "::") : Stream.of(address))
                .flatMap(bound -> Stream.ofNullable(listeners.get(new Listener(bound, port))))
                .reduce((one, other) -> other.lastMillis() > one.lastMillis() ? other : one)
                .or(() -> Optional.ofNullable(containers.get(address)))
                .map(named -> party(named.program()));
    }

    /** Empty unless the address is this host's. */
    synchronized Optional<CallParty> host(String address) {
        return isHosts(address) ? Optional.of(party("")) : Optional.empty();
    }

    boolean isOwnProgram(CallParty party) {
        return party.getKind() == CallParty.Kind.PROGRAM && party.getNode().equals(node);
    }

    private CallParty party(String program) {
        return CallParty.newBuilder()
                .setKind(program.isEmpty() ? CallParty.Kind.HOST : CallParty.Kind.PROGRAM)
                .setName(program.isEmpty() ? node : program)
                .setNode(node)
                .setProgram(program)
                .setObserved(true)
                .build();
    }
}
