package io.gossamer.daemon;

import static io.gossamer.waiting.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cli.Main;
import io.gossamer.cli.command.Terminal;
import io.gossamer.core.rpc.Permission;
import io.gossamer.proto.RuleStatus;
import io.gossamer.proto.RulesRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Generates docs/reference from a running node. {@code -Drewrite=true} writes the pages; otherwise they must be current. */
@Tag("daemons")
@Tag("smoke")
class ReferencePagesTest {
    /** An option in a command's help, with the lines that continue its description. */
    private static final Pattern OPTION = Pattern.compile("(?m)^(?: {2}-\\w, | {6})--.*\\n(?: {7}.*\\n)*");

    /** An option that so many commands describe alike is listed once. */
    private static final int SHARED_FROM = 6;

    /** The usage line of a command's help, with the lines that continue it. */
    private static final Pattern USAGE = Pattern.compile("Usage: .*\\n(?: {7}.*\\n)*");

    /** An option in brackets, which nest up to three deep. */
    private static final Pattern OPTIONAL =
            Pattern.compile("\\s+\\[(?:-|OPTIONS)(?:[^\\[\\]]|\\[(?:[^\\[\\]]|\\[[^\\[\\]]*])*])*](?:\\.{3})?");

    /** A shared option, and what stands for its group in a usage line. */
    private static final List<Map.Entry<String, String>> GROUPS = List.of(
            Map.entry("--port-base=PORT", " [SETTINGS]"),
            Map.entry("--token-file=FILE", " [CONNECTION]"),
            Map.entry("--since=TIME", " [RANGE]"),
            Map.entry("--output=FORMAT", " [-o=FORMAT]"),
            Map.entry("--watch[=TIME]", " [--watch]"));

    @TempDir
    static Path directory;

    private static EmbeddedNode node;

    @BeforeAll
    static void start() throws Exception {
        node = EmbeddedNode.start(directory, "n1", Map.of());
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void commands() throws IOException {
        CommandLine root = Main.whole(new Terminal(System.out, System.err, Map.of(), false, Instant::now));
        List<String> nouns = List.of("nodes", "net", "archive", "access", "admin");
        String sections = root.getSubcommands().values().stream()
                .distinct()
                .filter(command -> !nouns.contains(command.getCommandName()))
                .sorted(Comparator.comparing(CommandLine::getCommandName))
                .flatMap(ReferencePagesTest::withSubcommands)
                .map(ReferencePagesTest::section)
                .collect(Collectors.joining());
        Map<String, List<String>> shared = OPTION.matcher(sections)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.groupingBy(ReferencePagesTest::words, LinkedHashMap::new, Collectors.toList()));
        shared.values().removeIf(uses -> uses.size() < SHARED_FROM);
        String once = shared.values().stream().map(List::getFirst).collect(Collectors.joining());
        String own = OPTION.matcher(sections).replaceAll(hit -> shared.containsKey(words(hit.group())) ? "" : "$0");
        // Subcommands have sections of their own.
        own = own.replaceAll("(?m)^Commands:\\n(?: .*\\n)+", "");
        own = own.replaceFirst(
                "(?s)(## gossamer target test\\n.*?) {6}--wait=.*?```",
                "$1It also takes the options of `gossamer target add` from --wait on.\n```");
        check("commands", "Commands", """
                A command that is listed under a group can also be run without it.

                %s
                ## Shared options

                A usage line names the shared options that a command takes, and its own options follow it. If it describes one of the same name, that description applies.
                `[SETTINGS]` stands for those from `--advertise` to `--zone`, `[CONNECTION]` for `--api-ca`, `--at`, `--timeout` and `--token-file`,
                and `[RANGE]` for `--since` and `--until`. Every command takes `--help`, and those that print tables take `--no-color`.

                %s%s""".formatted(help(root), code(once), own));
    }

    @Test
    void routes() throws IOException {
        String http = node.registry().http().all().stream()
                .filter(route -> route.permission() != Permission.PEER)
                .map(route -> row("`" + route.pattern() + "`", route.method().name(), label(route.permission())))
                .sorted()
                .collect(Collectors.joining());
        String grpc = node.registry().rpcs().all().stream()
                .filter(rpc -> rpc.permission() != Permission.PEER)
                .map(rpc -> row(
                        "`" + rpc.method().getFullMethodName() + "`",
                        rpc.method().getType().serverSendsOneMessage() ? "single" : "stream",
                        label(rpc.permission())))
                .sorted()
                .collect(Collectors.joining());
        check("routes", "Routes and RPCs", """
                [The API page](../api.md) gives the conventions, and [security](../security.md) the roles that have each permission.
                The messages are documented in [the .proto files](../../protocol/src/main/proto/gossamer/v1).

                ## HTTP

                | Path | Method | Permission |
                |---|---|---|
                %s
                ## gRPC

                | Method | Reply | Permission |
                |---|---|---|
                %s""".formatted(http, grpc));
    }

    @Test
    void rules() throws IOException {
        await().ignoreExceptions()
                .until(() ->
                        node.mesh().rules(RulesRequest.getDefaultInstance()).getRulesCount() > 0);
        String rows = node.mesh().rules(RulesRequest.getDefaultInstance()).getRulesList().stream()
                .map(ReferencePagesTest::ruleRow)
                .sorted()
                .collect(Collectors.joining());
        String runbook = Files.readString(Path.of("../docs/runbook.md"));
        assertThat(rows.lines().toList()).allMatch(line -> runbook.contains(line.split(" ", -1)[1]), "in the runbook");
        check("rules", "Alert rules", """
                These are the defaults. [The runbook](../runbook.md#alerts) says what to do, and [Alerts](../alerts.md) how to change a rule and where its full condition is.
                Unless you set them, the severity of `root_cause` and the `service_` rules follows what users lose, and `requests_min` holds no alert back.

                | Rule | Condition | Severity | Fires after | Resolves after | Parameters |
                |---|---|---|---|---|---|
                %s
                These exist only with receivers, [your own rules and objectives](../rules.md), or [Kubernetes](../kubernetes.md#alerts):

                | Rule | Condition | Severity | Parameters |
                |---|---|---|---|
                | `objective_burn` | an error budget burns fast | critical | |
                | `objective_slow_burn` | an error budget burns slowly | warning | |
                | `receiver_failing` | notifications to a receiver keep failing | warning | |
                | `rule_failing` | a group of your own rules cannot be evaluated | warning | |
                | `workload_image_pull` | an image cannot be pulled | warning | `sustain_seconds: 120` |
                | `workload_job_failed` | a Job, or a CronJob's latest run, failed | warning | |
                | `workload_job_stuck` | a CronJob's run lasts far longer than earlier ones | warning | `first_seconds: 86400`, `sustain_seconds: 3600` |
                | `workload_node_not_ready` | a Kubernetes node is not ready | critical | `sustain_seconds: 120` |
                | `workload_rollout_stuck` | a rollout makes no progress, or a pod cannot start | warning | `sustain_seconds: 600` |
                | `workload_unschedulable` | no node can take a pod | warning | `draining_seconds: 3600`, `sustain_seconds: 300` |
                | `workload_volume_full` | a persistent volume has run out of space or inodes | critical | |
                """.formatted(rows));
    }

    private static String ruleRow(RuleStatus rule) {
        String parameters = new TreeMap<>(rule.getParametersMap())
                .entrySet().stream()
                        .map(entry -> "`" + entry.getKey() + ": " + entry.getValue() + "`")
                        .collect(Collectors.joining(", "));
        return row(
                "`" + rule.getName() + "`",
                rule.getHelp(),
                rule.getSeverity() + (rule.getEnabled() ? "" : ", off"),
                Math.round(rule.getForSeconds()) + " s",
                Math.round(rule.getKeepFiringForSeconds()) + " s",
                parameters);
    }

    private static Stream<CommandLine> withSubcommands(CommandLine command) {
        return command.getCommandSpec().usageMessage().hidden()
                ? Stream.empty()
                : Stream.concat(
                        Stream.of(command),
                        command.getSubcommands().values().stream()
                                .distinct()
                                .flatMap(ReferencePagesTest::withSubcommands));
    }

    private static String section(CommandLine command) {
        String name = command.getCommandSpec().qualifiedName();
        String help = help(command);
        String groups = GROUPS.stream()
                .filter(group -> help.contains(group.getKey()))
                .map(Map.Entry::getValue)
                .collect(Collectors.joining());
        String usage = USAGE.matcher(help).results().findFirst().orElseThrow().group();
        String brief = words(OPTIONAL.matcher(usage).replaceAll("")).strip();
        return "\n## " + name + "\n\n" + help.replace(usage, brief.replace(name, name + groups) + "\n");
    }

    private static String help(CommandLine command) {
        return code(command.getUsageMessage(CommandLine.Help.Ansi.OFF));
    }

    private static String code(String lines) {
        return "```\n" + lines.replaceAll("(?m) +$", "") + "```\n";
    }

    private static String words(String text) {
        return text.replaceAll("\\s+", " ");
    }

    private static String label(Permission permission) {
        return permission.name().toLowerCase(Locale.ROOT);
    }

    private static String row(String... cells) {
        return Stream.of(cells).map(cell -> cell.replace("|", "\\|")).collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    private static void check(String name, String title, String body) throws IOException {
        Path file = Path.of("../docs/reference", name + ".md");
        String page = "<!-- Generated by ReferencePagesTest. Do not edit. -->\n# " + title + "\n\n" + body;
        if (Boolean.getBoolean("rewrite")) {
            Files.writeString(file, page);
        }
        assertThat(Files.readString(file))
                .as("%s is outdated: run this test with -Drewrite=true", file)
                .isEqualTo(page);
    }
}
