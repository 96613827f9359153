package io.gossamer.cli.host;

import com.google.gson.JsonObject;
import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ConnectionOptions;
import io.gossamer.cli.command.Terminal;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.config.ConfigException;
import io.gossamer.config.ConfigLoader;
import io.gossamer.proto.ApplyConfigRequest;
import io.gossamer.proto.MeshConfigurationGrpc;
import io.gossamer.proto.NotificationsGrpc;
import io.gossamer.proto.TestReceiverReply;
import io.gossamer.proto.TestReceiverRequest;
import io.gossamer.text.Escape;
import java.io.Console;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The receiver that {@code init} asks a person for. It is named after its type. */
@NullMarked
record FirstReceiver(String name, JsonObject settings) {
    static final String KEY = "alerting.receivers";
    static final String ADD_LATER =
            "Alerts go only to the log until you add a receiver, in the web UI's settings or with `gossamer config apply`.";

    /** A script may have a terminal too, and must not hang. */
    private static final Duration ANSWER_WAIT = Duration.ofSeconds(60);

    private static final Duration LEADER_WAIT = Duration.ofSeconds(30);

    /** @param hidden whether the answer is kept off the screen */
    private record Field(String name, String question, boolean hidden) {}

    private record Choice(String type, List<Field> fields) {
        Choice(String type, Field... fields) {
            this(type, List.of(fields));
        }
    }

    private static final Field WEBHOOK = new Field("url", "The webhook's URL", true);
    private static final List<Choice> CHOICES = List.of(
            new Choice("ntfy", new Field("url", "The topic's URL, as in https://ntfy.sh/TOPIC", true)),
            new Choice(
                    "pushover",
                    new Field("token", "The application's token", true),
                    new Field("user_key", "Your user key", true)),
            new Choice(
                    "gotify",
                    new Field("url", "The server's URL", false),
                    new Field("token", "The application's token", true)),
            new Choice(
                    "telegram",
                    new Field("bot_token", "The bot's token", true),
                    new Field("chat_id", "The chat's id", false)),
            new Choice("slack", WEBHOOK),
            new Choice("discord", WEBHOOK),
            new Choice("teams", WEBHOOK),
            new Choice(
                    "email",
                    new Field("smtp", "The mail server, as in smtp://mail.example.org:587", false),
                    new Field("from", "The sender's address", false),
                    new Field("to", "Your address", false),
                    new Field("username", "The user name, if it needs one", false),
                    new Field("password", "The password, if it needs one", true)));

    /** Asks until the answers are valid. Empty if the person declines, or there is no terminal. */
    @SuppressWarnings("SystemConsoleNull")
    static Optional<FirstReceiver> ask(Terminal terminal) {
        Console console = terminal.interactive() ? System.console() : null;
        if (console == null || !console.isTerminal()) {
            return Optional.empty();
        }
        terminal.out().flush();
        String types = CHOICES.stream().map(Choice::type).collect(Collectors.joining(", "));
        while (true) {
            console.printf("%nWhere should alerts go? One of %s.%nType its name, or press Enter to skip: ", types)
                    .flush();
            String type = CompletableFuture.supplyAsync(() -> read(console, false), Thread::startVirtualThread)
                    .completeOnTimeout("", ANSWER_WAIT.toSeconds(), TimeUnit.SECONDS)
                    .join()
                    .toLowerCase(Locale.ROOT);
            if (type.isEmpty()) {
                // A read that has timed out still holds the console.
                terminal.out().println("\n" + ADD_LATER);
                return Optional.empty();
            }
            Optional<Choice> choice =
                    CHOICES.stream().filter(each -> each.type().equals(type)).findFirst();
            if (choice.isEmpty()) {
                console.printf("That is none of these types.%n");
                continue;
            }
            FirstReceiver receiver = fill(choice.get(), console);
            try {
                ConfigLoader.load(Optional.empty(), Map.of(), Map.of(KEY, receiver.list()));
                return Optional.of(receiver);
            } catch (ConfigException invalid) {
                invalid.problems()
                        .forEach(problem -> console.printf(
                                "%s%n", Escape.line(problem.substring(Math.max(0, problem.indexOf(KEY))))));
            }
        }
    }

    private static FirstReceiver fill(Choice choice, Console console) {
        JsonObject settings = new JsonObject();
        settings.addProperty("name", choice.type());
        settings.addProperty("type", choice.type());
        for (Field field : choice.fields()) {
            console.printf("%s%s: ", field.question(), field.hidden() ? " (not shown)" : "")
                    .flush();
            String answer = read(console, field.hidden());
            if (!answer.isEmpty()) {
                settings.addProperty(field.name(), answer);
            }
        }
        return new FirstReceiver(choice.type(), settings);
    }

    private static String read(Console console, boolean hidden) {
        return (hidden
                        ? Optional.ofNullable(console.readPassword()).map(String::new)
                        : Optional.ofNullable(console.readLine()))
                .orElse("")
                .strip();
    }

    /** The value of {@link #KEY}, on one line. */
    String list() {
        return "[" + settings + "]";
    }

    /** Applies it to the mesh of a daemon that has just started, and tests it. A mesh that has a configuration keeps it. */
    void applyAndTest(Terminal terminal) throws InterruptedException {
        ApplyConfigRequest request = ApplyConfigRequest.newBuilder()
                .setDocument("{\"alerting\": {\"receivers\": " + list() + "}}")
                .setSource("gossamer init")
                .setBy("gossamer init")
                .setExpectedVersion(0)
                .build();
        long deadline = System.nanoTime() + LEADER_WAIT.toNanos();
        while (true) {
            try (MeshClient mesh = ConnectionOptions.toLocalDaemon(terminal, SystemService.CONFIG)) {
                mesh.call(MeshConfigurationGrpc.getApplyConfigMethod(), request);
                break;
            } catch (CommandException failed) {
                if (System.nanoTime() - deadline > 0 || failed.code() != ExitCode.NO_DAEMON) {
                    terminal.err().println("gossamer: the receiver was not added: " + failed.getMessage());
                    terminal.out().println("Add it in the web UI's settings, or with `gossamer config apply`.");
                    return;
                }
                Thread.sleep(500);
            }
        }
        terminal.out().println("Added the receiver " + name + " for the whole mesh.");
        terminal.out().flush();
        String error;
        try (MeshClient mesh = ConnectionOptions.toLocalDaemon(terminal, SystemService.CONFIG)) {
            TestReceiverReply reply = mesh.call(
                    NotificationsGrpc.getTestReceiverMethod(),
                    TestReceiverRequest.newBuilder().setName(name).build(),
                    Duration.ofSeconds(70));
            error = reply.getDelivered() ? "" : reply.getError();
        } catch (CommandException failed) {
            error = String.valueOf(failed.getMessage());
        }
        terminal.out()
                .println(
                        error.isEmpty()
                                ? "A test message was delivered."
                                : "The test message failed: " + Escape.line(error)
                                        + "\nCorrect the receiver in the web UI's settings, and run `gossamer receivers test "
                                        + name + "`.");
    }

    @Override
    public String toString() {
        return name;
    }
}
