package io.gossamer.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.inventory.LocalCallers;
import io.gossamer.inventory.ProgramMap;
import io.gossamer.proto.CallCounts;
import io.gossamer.proto.CallFailures;
import io.gossamer.proto.CallReport;
import io.gossamer.proto.CallWindow;
import io.gossamer.proto.HostPrograms;
import io.gossamer.proto.Program;
import io.gossamer.proto.ProgramListener;
import io.gossamer.proto.SocketSample;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The host h1 has the address 10.0.0.1. Of the other nodes, h2 measures calls and h3 does not. */
class WindowBuilderTest {
    private static final CallReport.Owner WORKER = owner(1000, 7);
    private static final CallReport.Owner DAEMON = owner(999, 8);

    private final LocalParties local = new LocalParties("h1");
    private final RemoteParties remote = new RemoteParties();
    private final WindowBuilder builder = new WindowBuilder(local, remote, Set.of(7404));
    private List<HostPrograms> mesh = List.of(
            host("h2", "10.0.0.2")
                    .setObservesCalls(true)
                    .addPrograms(server("h2", "PostgreSQL", 5432))
                    .addPrograms(server("h2", "catalog", 8080).addAddresses("10.42.1.5"))
                    .build(),
            host("h3", "10.0.0.3").build());
    private Map<CallReport.Owner, String> byOwner = Map.of(WORKER, "worker", DAEMON, LocalCallers.DAEMON);
    private Map<CallReport.Owner, String> applications = Map.of();
    private Map<CallReport.Owner, String> users = Map.of();
    private long nowMillis = 1_000_000;

    private static CallReport.Owner owner(int uid, long inode) {
        return CallReport.Owner.newBuilder().setUid(uid).setInode(inode).build();
    }

    private static HostPrograms.Builder host(String node, String address) {
        return HostPrograms.newBuilder().setNode(node).addAddresses(address);
    }

    private static Program.Builder server(String node, String name, int port) {
        return Program.newBuilder()
                .setNode(node)
                .setName(name)
                .addListeners(ProgramListener.newBuilder().setAddress("0.0.0.0").setPort(port));
    }

    private void listen(String program, String address, int port) {
        local.addListeners(SocketSample.newBuilder()
                .setAtMillis(nowMillis)
                .addInstances(SocketSample.Instance.newBuilder()
                        .setName(program)
                        .addListeners(SocketSample.Listener.newBuilder()
                                .setAddress(address)
                                .setPort(port)))
                .build());
    }

    private static CallReport.Row.Builder row(String client, String server, int port) {
        return CallReport.Row.newBuilder()
                .setClient(client)
                .setServer(server)
                .setPort(port)
                .setCounts(CallCounts.newBuilder().setSucceeded(10));
    }

    private static CallReport.Row.Builder refused(CallReport.Row.Builder row) {
        return row.setCounts(CallCounts.newBuilder()
                .addFailures(CallFailures.newBuilder()
                        .setKind(CallFailures.Kind.REFUSED)
                        .setCount(1)));
    }

    /** As the module does it. */
    private CallWindow window(float watchedShare, CallReport.Row.Builder... rows) {
        CallReport.Builder filled = CallReport.newBuilder()
                .setAtMillis(nowMillis)
                .setWatchedShare(watchedShare)
                .addHostAddresses("10.0.0.1");
        List.of(rows).forEach(filled::addRows);
        CallReport report = filled.build();
        local.questionsAbout(report)
                .ifPresent(asked -> local.addCallers(
                        asked,
                        new LocalCallers(byOwner, applications, users, Map.of(), Map.of("172.17.0.9", "mailer")),
                        nowMillis));
        builder.build(report);
        MeshParties leader = new MeshParties(new ProgramMap(mesh));
        remote.takeQuestions(nowMillis)
                .forEach(question -> remote.addAnswer(question, leader.resolve("h1", question), nowMillis));
        return builder.build(report);
    }

    private List<String> pairs(CallReport.Row.Builder... rows) {
        return window(1, rows).getPairsList().stream()
                .map(pair -> pair.getCaller().getName() + " > "
                        + pair.getCallee().getName() + (pair.getCountedElsewhere() ? ", elsewhere" : ""))
                .toList();
    }

    @BeforeEach
    void startRedis() {
        listen("Redis", "0.0.0.0", 6379);
    }

    @Test
    void callersAreNamedByTheirSocketOrContainer() {
        assertThat(pairs(
                        row("127.0.0.1", "127.0.0.1", 6379).setOwner(WORKER),
                        row("0:0:0:0:0:0:0:1", "0:0:0:0:0:0:0:1", 6379),
                        row("172.17.0.9", "10.0.0.1", 6379),
                        row("", "10.0.0.1", 6379)))
                .containsExactly("worker > Redis", "h1 > Redis", "mailer > Redis", " > Redis");
    }

    @Test
    void aSocketThatWasNotFoundBelongsToTheServersOnlyKnownCaller() {
        CallReport.Row.Builder unowned = refused(row("127.0.0.1", "127.0.0.1", 81));
        assertThat(pairs(unowned)).containsExactly("h1 > h1:81");
        assertThat(pairs(unowned, unowned.clone().setOwner(WORKER))).containsExactly("worker > h1:81");
        nowMillis += 600_000;
        assertThat(pairs(unowned)).containsExactly("worker > h1:81");

        pairs(unowned.clone().setOwner(DAEMON));
        assertThat(pairs(unowned, unowned.clone().setOwner(WORKER))).containsExactly("h1 > h1:81", "worker > h1:81");
    }

    @Test
    void aShortConnectionBelongsToTheOnlyProgramThatIsKnownOfItsUser() {
        pairs(row("127.0.0.1", "127.0.0.1", 6379).setOwner(WORKER));
        assertThat(pairs(row("127.0.0.1", "127.0.0.1", 6379).setOwner(owner(1000, 0))))
                .containsExactly("worker > Redis");
    }

    @Test
    void aLastingSocketGoesToItsProgramOnceThatHasBeenFound() {
        CallReport.Row.Builder row = row("127.0.0.1", "127.0.0.1", 6379).setOwner(WORKER);
        assertThat(pairs(row)).containsExactly("worker > Redis");

        byOwner = Map.of(WORKER, "report");
        nowMillis += 20_000;
        assertThat(pairs(row)).containsExactly("report > Redis");
    }

    @Test
    void aUserThatGetsASecondProgramKeepsOnlyItsApplicationsCallsToStores() {
        CallReport.Owner shared = owner(33, 0);
        CallReport.Row.Builder[] rows = {
            row("127.0.0.1", "127.0.0.1", 6379).setOwner(shared),
            row("10.0.0.1", "10.42.1.5", 8080).setOwner(shared)
        };
        byOwner = Map.of(shared, "gunicorn");
        assertThat(pairs(rows)).containsExactly("gunicorn > Redis", "gunicorn > catalog");

        byOwner = Map.of(shared, "");
        applications = Map.of(shared, "gunicorn");
        nowMillis += 10_000;
        assertThat(pairs(rows)).containsExactly("gunicorn > Redis", "h1 > catalog");
    }

    @Test
    void aCallIsCountedAtItsCallersNodeIfThatMeasuresCalls() {
        assertThat(pairs(
                        row("10.0.0.2", "10.0.0.1", 6379),
                        row("10.0.0.3", "10.0.0.1", 6379),
                        row("10.0.0.1", "10.0.0.2", 5432).setOwner(WORKER)))
                .containsExactly("h2 > Redis, elsewhere", "h3 > Redis", "worker > PostgreSQL");
    }

    @Test
    void translatedAddressesLeadToTheirBackEnd() {
        listen("shop", "172.17.0.2", 80);
        assertThat(pairs(
                        row("", "10.0.0.1", 8443).setBackend("172.17.0.2").setBackendPort(80),
                        row("172.17.0.9", "10.43.0.7", 80)
                                .setBackend("10.42.1.5")
                                .setBackendPort(8080),
                        row("", "10.0.0.1", 30_080).setBackend("10.42.1.5").setBackendPort(8080)))
                .containsExactly(" > shop", "mailer > catalog", " > catalog");
    }

    @Test
    void outsideServersHaveTheNameThatLedToThem() {
        assertThat(pairs(
                        row("172.17.0.9", "203.0.113.5", 443).setServerName("api.example.org"),
                        row("172.17.0.9", "2001:db8:0:0:0:0:0:5", 25)))
                .containsExactly("mailer > api.example.org", "mailer > [2001:db8::5]:25");
    }

    @Test
    void scansSocketPairsForwardedPacketsAndTheMeshItselfAreLeftOut() {
        listen("port 36867", "127.0.0.1", 36_867);
        assertThat(pairs(
                        row("127.0.0.1", "127.0.0.1", 36_867),
                        refused(row("", "10.0.0.1", 23)),
                        row("192.168.1.4", "203.0.113.5", 443),
                        row("10.0.0.1", "10.0.0.2", 5432).setOwner(DAEMON),
                        row("10.0.0.1", "10.0.0.3", 7404),
                        row("127.0.0.1", "127.0.0.1", 41_891).setOwner(WORKER),
                        row("not an address", "neither", 1)))
                .isEmpty();
    }

    @Test
    void aServerKeepsItsNameWhileItOrItsHostIsDown() {
        CallReport.Row.Builder toDatabase = row("172.17.0.9", "10.0.0.2", 5432);
        pairs(toDatabase);
        mesh = List.of();
        nowMillis += 600_000;
        local.addListeners(SocketSample.newBuilder().setAtMillis(nowMillis).build());
        assertThat(pairs(refused(toDatabase), refused(row("172.17.0.9", "10.0.0.1", 6379))))
                .containsExactly("mailer > PostgreSQL", "mailer > Redis");
    }

    @Test
    void countsAreScaledToTheWholeWindow() {
        assertThat(window(0.25f, row("", "10.0.0.1", 6379))
                        .getPairs(0)
                        .getCounts()
                        .getSucceeded())
                .isEqualTo(40);
    }

    @Test
    void programsThatShareAUserAreKeptApartFromTheHostsOtherCallers() {
        byOwner = Map.of(WORKER, "");
        users = Map.of(WORKER, "shop");
        assertThat(window(1, row("127.0.0.1", "127.0.0.1", 6379).setOwner(WORKER), row("127.0.0.1", "127.0.0.1", 6379))
                        .getPairsList())
                .extracting(pair ->
                        pair.getCaller().getName() + "/" + pair.getCaller().getUser())
                .containsExactly("h1/shop", "h1/");
    }
}
