package io.gossamer.cli;

import static io.gossamer.waiting.Eventually.await;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cli.command.Terminal;
import io.gossamer.proto.ChangeReply;
import io.gossamer.proto.Event;
import io.gossamer.proto.HistoryReply;
import io.gossamer.proto.PathEnd;
import io.gossamer.proto.PathHop;
import io.gossamer.proto.PathReply;
import io.gossamer.proto.TracedPath;
import io.gossamer.proto.Unreached;
import io.grpc.Status;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class MainTest {
    private final InMemoryMeshServer server = new InMemoryMeshServer();
    private final RecordingTerminal terminal = new RecordingTerminal();

    @AfterEach
    void end() {
        server.close();
    }

    @Test
    void noDaemonIsExitCodeThreeAndSaysHowToStartOne() throws IOException {
        int free;
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            free = socket.getLocalPort();
        }
        terminal.run("members", "--at", "127.0.0.1:" + free);
        assertThat(terminal.code()).isEqualTo(3);
        assertThat(terminal.out()).isEmpty();
        assertThat(terminal.err())
                .isEqualTo("gossamer: no daemon answers at 127.0.0.1:" + free
                        + ": start one with `gossamer agent`, or name another with --at HOST[:PORT]\n");
    }

    @Test
    void whoWatchesIsToldOnceThatTheDaemonIsGoneAndSeesItComeBack() throws InterruptedException {
        server.answer("Members", ExampleMesh.members());
        Thread watching = new Thread(() -> terminal.run("members", "--watch", "200ms", "--at", server.at()));
        watching.start();
        await().until(() -> !server.asked().isEmpty());
        server.refuse("Members", Status.UNAVAILABLE.withDescription("it starts"));
        int before = server.asked().size();
        await().until(() -> server.asked().size() > before + 3);
        int shown = terminal.out().length();
        server.answer("Members", ExampleMesh.members());
        await().until(() -> terminal.out().length() > shown);
        assertThat(terminal.err()).containsOnlyOnce("it starts").containsOnlyOnce("waiting for the daemon");
        watching.interrupt();
        watching.join();
    }

    @Test
    void theEnvironmentNamesTheDaemonAndTheFlagOverridesIt() {
        server.answer("Members", ExampleMesh.members());
        assertThat(terminal.with("GOSSAMER_AT", server.at()).run("members").code())
                .isZero();
        RecordingTerminal other = new RecordingTerminal().with("GOSSAMER_AT", "127.0.0.1:1");
        assertThat(other.run("members", "--at", server.at()).code()).isZero();
    }

    @Test
    void aRefusalIsExitCodeFourInTheDaemonsOwnWords() {
        server.refuse("Members", Status.PERMISSION_DENIED.withDescription("only from loopback: é ✗ 100 %"));
        terminal.run("members", "--at", server.at());
        assertThat(terminal.code()).isEqualTo(4);
        assertThat(terminal.err()).isEqualTo("gossamer: only from loopback: é ✗ 100 %\n");
    }

    @Test
    void aMisspeltVerbIsExitCodeTwoWithTheNearestName() {
        terminal.run("membrs");
        assertThat(terminal.code()).isEqualTo(2);
        assertThat(terminal.err()).isEqualTo("""
                        gossamer: unknown command 'membrs' (did you mean 'members'?)
                        Try `gossamer --help`.
                        """);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "links --form n1|unknown option '--form' (did you mean '--from'?)",
                "links --form=n1|unknown option '--form' (did you mean '--from'?)",
                "alerts silense rule=link_loss|unknown command 'silense' (did you mean 'silence'?)",
                "alerts silence --because x|unknown option '--because'",
                "raft recover --gon a|unknown option '--gon' (did you mean '--gone'?)",
                "members --no-colour|unknown option '--no-colour' (did you mean '--no-color'?)",
                "members -z|unknown option '-z'"
            })
    void aMisspeltWordOfAnyVerbComesWithTheNearestInTheSameLine(String words, String said) {
        terminal.run(words.split(" "));
        assertThat(terminal.code()).isEqualTo(2);
        assertThat(terminal.err().lines().findFirst()).hasValue("gossamer: " + said);
    }

    @Test
    void helpNamesEveryExitCode() {
        terminal.run("--help");
        assertThat(terminal.code()).isZero();
        assertThat(terminal.out()).contains("Exit codes:").contains("3  daemon unreachable");
    }

    @Test
    void colourIsOnlyForATerminalThatWantsIt() {
        server.answer("Members", ExampleMesh.members());
        String[] members = {"members", "--at", server.at()};
        assertThat(terminal.run(members).out()).doesNotContain("\033[");
        assertThat(new RecordingTerminal().interactive().run(members).out()).contains("\033[");
        assertThat(new RecordingTerminal()
                        .interactive()
                        .with("NO_COLOR", "1")
                        .run(members)
                        .out())
                .doesNotContain("\033[");
        assertThat(new RecordingTerminal()
                        .interactive()
                        .run("members", "--no-color", "--at", server.at())
                        .out())
                .doesNotContain("\033[");
    }

    @Test
    void aWordThatResemblesNothingGetsNoProposal() {
        terminal.run("xyzzy");
        assertThat(terminal.err()).isEqualTo("gossamer: unknown command 'xyzzy'\nTry `gossamer --help`.\n");
        assertThat(new RecordingTerminal().run("members", "extra").err())
                .startsWith("gossamer: unexpected argument 'extra'\n");
    }

    @Test
    void helpIsAVerbToo() {
        assertThat(terminal.run("help", "members").out()).startsWith("Usage: gossamer members");
        assertThat(new RecordingTerminal().run("help").out())
                .isEqualTo(new RecordingTerminal().run("--help").out());
    }

    @Test
    void wrongNumbersAreRefusedBeforeADaemonIsAsked() {
        for (String words : List.of(
                "members --timeout 0s",
                "history a b --limit -5",
                "history a b --limit 20001",
                "events --lines 0",
                "events --lines -1",
                "alerts silence foo --for 1h")) {
            RecordingTerminal asked = new RecordingTerminal().run((words + " --at 127.0.0.1:1").split(" "));
            assertThat(asked.code()).as(words).isEqualTo(2);
            assertThat(asked.err()).as(words).startsWith("gossamer: ").doesNotContain("429496");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "near --limit -3|--limit: must be from 1 to 12000, not -3",
                "near --limit 0|--limit: must be from 1 to 12000, not 0",
                "history a b --step 1s|--step: must be from 10s to 20d",
                "throughput a b --for 99s|--for: must be from 1s to 10s",
                "members --watch=0s|--watch: must be from 200ms to 1d",
                "drain n1 --for 0s|--for: must be from 1s to 366d"
            })
    void whatAnOptionMayBeIsSaidInItsOwnWords(String words, String said) {
        terminal.run((words + " --at 127.0.0.1:1").split(" "));
        assertThat(terminal.code()).isEqualTo(2);
        assertThat(terminal.err()).startsWith("gossamer: " + said);
    }

    @Test
    void aKindOfEventThatThereIsNotIsRefusedWithTheNearest() {
        terminal.run("events", "--kind=membr.dead", "--at", server.at());
        assertThat(terminal.code()).isEqualTo(2);
        assertThat(terminal.err()).contains("'membr.dead' (did you mean 'member'?); valid kinds: member, link, alert");
        server.answer("Events", new Event[0]);
        assertThat(new RecordingTerminal()
                        .run("events", "--kind=link.d", "--at", server.at())
                        .out())
                .isEqualTo("no event of kind link.d is kept here\n");
    }

    @Test
    void theHelpOfEveryVerbIsRenderedWithoutAWarning() {
        PrintStream stderr = System.err;
        ByteArrayOutputStream warnings = new ByteArrayOutputStream();
        System.setErr(new PrintStream(warnings, true, UTF_8)); // where picocli writes of texts that are no formats
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);
        try {
            renderHelp(Main.whole(new Terminal(nowhere, nowhere, Map.of(), false, () -> RecordingTerminal.NOW)));
        } finally {
            System.setErr(stderr);
        }
        assertThat(warnings.toString(UTF_8)).isEmpty();
    }

    private static void renderHelp(CommandLine verb) {
        assertThat(verb.getUsageMessage()).contains("Usage: ");
        verb.getSubcommands().values().forEach(MainTest::renderHelp);
    }

    @Test
    void aPathThatDoesNotReachItsTargetIsExitCodeFive() {
        PathHop.Builder last =
                PathHop.newBuilder().setTtl(1).addFrom("10.0.0.2").setSent(1).setAnswered(1);
        TracedPath.Builder path = TracedPath.newBuilder().setEnd(PathEnd.PATH_REFUSED);
        PathReply.Builder reply =
                PathReply.newBuilder().setFrom(ExampleMesh.ref("n1")).setTo(ExampleMesh.ref("n2"));
        server.answer(
                "Path", reply.setLatest(path.addHops(last.setTarget(true))).build());
        terminal.run("path", "n1", "n2", "--at", server.at());
        assertThat(terminal.code()).isEqualTo(5);
        assertThat(terminal.out()).endsWith("n2's host answers, but no daemon listens there\n");
        server.answer(
                "Path",
                reply.setLatest(path.clearHops().addHops(last.setTarget(false))).build());
        assertThat(new RecordingTerminal()
                        .run("path", "n1", "n2", "--at", server.at())
                        .out())
                .endsWith("10.0.0.2 rejects the packets: no route, or a firewall\n");
    }

    @Test
    void aHistoryThatNobodyCouldTellIsNotCalledEmpty() {
        server.answer(
                "History",
                HistoryReply.newBuilder()
                        .setFrom(ExampleMesh.ref("n1"))
                        .setTo(ExampleMesh.ref("n2"))
                        .addUnreached(Unreached.newBuilder()
                                .setNode(ExampleMesh.ref("n1"))
                                .setReason("the request timed out"))
                        .build());
        terminal.run("history", "n1", "n2", "--since", "2026-02-28", "--at", server.at());
        assertThat(terminal.code()).isEqualTo(5);
        assertThat(terminal.out()).isEqualTo("""
                        n1 → n2 is not known: n1 did not answer, and no voter has a copy
                        not reached: n1 (the request timed out)
                        """);
    }

    @Test
    void aChangeCanBeReadAsCsv() {
        server.answer(
                "Drain", ChangeReply.newBuilder().setText("done, all of it").build());
        assertThat(terminal.run("drain", "n1", "--for", "1h", "-o", "csv", "--at", server.at())
                        .out())
                .isEqualTo("text\r\n\"done, all of it\"\r\n");
    }

    @Test
    void aPortThatSpeaksSomethingElseIsNoDaemonAndSaysWhichPortIsMeant() throws Exception {
        try (ServerSocket http = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread answering = new Thread(() -> {
                try (Socket client = http.accept()) {
                    client.getOutputStream().write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(US_ASCII));
                    client.getInputStream().readAllBytes();
                } catch (IOException hungUp) {
                    // the client has seen enough
                }
            });
            answering.start();
            terminal.run("members", "--at", "127.0.0.1:" + http.getLocalPort());
            answering.join();
        }
        assertThat(terminal.code()).isEqualTo(3);
        assertThat(terminal.err()).contains("HTTP/1.1", "gRPC port");
    }

    @ParameterizedTest
    @CsvSource({"alerts,ls", "alerts,unsilence s1", "raft,show", "raft,bootstrap", "target,rm web"})
    void anAddressBeforeTheSubcommandSelectsTheDaemon(String group, String command) {
        try (InMemoryMeshServer other = new InMemoryMeshServer()) {
            terminal.with("GOSSAMER_AT", other.at()).run((group + " --at " + server.at() + " " + command).split(" "));
            assertThat(server.asked()).as(terminal.err()).isNotEmpty();
            assertThat(other.asked()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"alerts,unsilence s1", "raft,bootstrap", "target,rm web"})
    void theLaterAddressWinsAndAnInapplicableOptionOnlyWarns(String group, String command) {
        terminal.run((group + " --no-color --at 127.0.0.1:x " + command + " --at " + server.at()).split(" "));
        assertThat(server.asked()).as(terminal.err()).isNotEmpty();
        assertThat(terminal.err()).contains("--no-color does not apply");
    }
}
