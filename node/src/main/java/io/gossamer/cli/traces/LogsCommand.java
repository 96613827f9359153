package io.gossamer.cli.traces;

import com.google.protobuf.Message;
import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.DurationConverter;
import io.gossamer.cli.command.OptionRange;
import io.gossamer.cli.command.RangeOptions;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.cli.output.Csv;
import io.gossamer.cli.output.Page;
import io.gossamer.logs.logql.SearchTranslator;
import io.gossamer.logs.query.LogQueries;
import io.gossamer.proto.AppLog;
import io.gossamer.proto.DeleteLogsReply;
import io.gossamer.proto.DeleteLogsRequest;
import io.gossamer.proto.LogPattern;
import io.gossamer.proto.LogQlGrpc;
import io.gossamer.proto.PromQlReply;
import io.gossamer.proto.PromQlRequest;
import io.gossamer.proto.SearchLogsReply;
import io.gossamer.proto.SearchLogsRequest;
import io.gossamer.proto.SummarizeLogsReply;
import io.gossamer.proto.TopLogValuesReply;
import io.gossamer.proto.TraceQueryGrpc;
import io.gossamer.text.Escape;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code logs}: searches the application logs of the whole mesh. */
@TopLevel(TopLevel.Group.TRACING)
@Command(
        name = "logs",
        description = {
            "Search application logs on all nodes.",
            "Covers the last hour by default.",
            "`gossamer logs test FILE` shows how a log file would be read, and needs no daemon.",
            "`gossamer logs delete QUERY` counts the matching lines of any age, and with --yes deletes them.",
            "Example: gossamer logs timeout --service checkout --severity warn"
        })
public final class LogsCommand extends QueryCommand<Message> {
    @Parameters(index = "0", arity = "0..1", paramLabel = "TEXT", description = "Part of the message, in any case.")
    String text = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FILE",
            description =
                    "After the word test: a log file, or - for standard input. After the word delete: words or LogQL.")
    String file = "";

    @Option(
            names = {"-q", "--query"},
            paramLabel = "QUERY",
            preprocessor = AnyText.class,
            description =
                    "Whole words, as in 'timeout -retry \"card declined\"', or LogQL. Words are found much faster than TEXT.")
    String query = "";

    @Option(
            names = {"-f", "--follow"},
            description = "Keep printing records as they arrive.")
    boolean follow;

    @Option(
            names = {"-C", "--context"},
            paramLabel = "N",
            description = "Also show N records of the same source before and after each hit.")
    int contextLines;

    @Option(names = "--top", paramLabel = "FIELD", description = "Count the records by an attribute or label.")
    String top = "";

    @Option(names = "--patterns", description = "Count the records by the pattern of their message.")
    boolean patterns;

    @Option(
            names = "--new",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "Show the patterns that did not occur for this long before the range.")
    @Nullable
    Duration newAgainst;

    @Mixin
    RangeOptions range = new RangeOptions();

    @Option(names = "--service", paramLabel = "NAME", description = "Only this service.")
    String service = "";

    @Option(
            names = "--severity",
            paramLabel = "LEVEL",
            description = "At least trace, debug, info, warn, error or fatal.")
    String severity = "";

    @Option(
            names = "--attribute",
            paramLabel = "KEY[=VALUE]",
            description = "Only records with this attribute. Also != < <= > >= =~ !~, as in 'status>499'. Repeatable.")
    List<String> attributes = new ArrayList<>();

    @Option(names = "--trace", paramLabel = "ID", description = "Only this trace, however old.")
    String trace = "";

    @Option(
            names = {"-n", "--limit"},
            paramLabel = "N",
            description =
                    "The newest N records, up to 1000 (default: 100; 10 with --follow, --context or --top; 50 patterns).")
    @Nullable
    Integer limit;

    @Option(names = "--page", paramLabel = "TOKEN", description = "Continue an earlier search.")
    String pageToken = "";

    @Option(names = "--yes", description = "Confirm a deletion, which cannot be undone.")
    boolean confirmed;

    @Mixin
    LogFileOptions fileOptions = new LogFileOptions();

    private final LogContext context = new LogContext();
    private String position = LogQueries.START_FOLLOWING;

    @Override
    public Integer call() throws Exception {
        if (text.equals("delete") && !file.isEmpty()) {
            return delete().code();
        }
        if (confirmed) {
            throw new CommandException(ExitCode.USAGE, "--yes belongs to `gossamer logs delete QUERY`");
        }
        if (text.equals("delete")) {
            warn(
                    "this searches for the text 'delete'; to delete lines, put the query directly after it: gossamer logs delete QUERY");
        }
        if (file.isEmpty() && !fileOptions.isAnySet()) {
            return super.call();
        }
        if (file.isEmpty()) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "--format, --timezone, --encoding and --first-line belong to `gossamer logs test FILE`; use -o for the output's format");
        }
        if (!text.equals("test")) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "unexpected argument '" + Escape.line(file)
                            + "'; put a text of several words in quotes, or use --query to find them in any order");
        }
        SearchLogsReply reply =
                fileOptions.read(Path.of(file), limitOr(100), terminal().now().get());
        print(reply, true);
        return (fileOptions.isMismatch(reply) ? ExitCode.NO : ExitCode.OK).code();
    }

    private ExitCode delete() throws InterruptedException {
        // An ignored filter would delete more than was meant.
        if (!(query + service + severity + trace + pageToken + top).isEmpty()
                || !attributes.isEmpty()
                || limit != null
                || follow
                || contextLines != 0
                || showsPatterns()
                || fileOptions.isAnySet()) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "a deletion takes only a query, --since and --until; put other filters in the query, as in '{service_name=\"shop\"} |= \"card\"'");
        }
        DeleteLogsRequest.Builder request = DeleteLogsRequest.newBuilder().setQuery(file);
        range.applyToTelemetry(terminal(), request::setSince, request::setUntil);
        try (MeshClient mesh = connect()) {
            LogDeletion deletion = new LogDeletion(mesh, atLeast(Duration.ofSeconds(45)));
            DeleteLogsReply counted = deletion.send(request);
            counted.getCoverage()
                    .getMissingList()
                    .forEach(
                            missing -> warn("the count lacks " + missing.getNode() + " (" + missing.getReason() + ")"));
            counted.getCoverage().getWarningsList().forEach(this::warn);
            if (counted.getCoverage().getMissingCount() + counted.getCoverage().getWarningsCount() > 0) {
                warn("the deletion also removes the matching lines that could not be counted");
            }
            if (printsTable() || !confirmed) {
                print(counted, true);
            }
            if (!confirmed) {
                throw new CommandException(
                        ExitCode.USAGE,
                        counted.getRecords() + counted.getQuotations() == 0
                                ? "nothing was deleted; check the query, or pass --yes to refuse such lines if they turn up"
                                : "nothing was deleted; a deletion cannot be undone, so pass --yes to confirm");
            }
            DeleteLogsReply deleted =
                    deletion.send(request.setUntil(counted.getUntil()).setConfirmed(true));
            print(deleted, true);
            deletion.awaitErasure(deleted.getId()).forEach(this::warn);
            return ExitCode.OK;
        }
    }

    /** Puts a space before a value that would be taken for options, such as {@code -healthz}. */
    static final class AnyText implements CommandLine.IParameterPreprocessor {
        @Override
        @SuppressWarnings("JdkObsolete") // picocli's signature
        public boolean preprocess(
                Stack<String> arguments,
                CommandLine.Model.CommandSpec command,
                CommandLine.Model.ArgSpec option,
                Map<String, Object> info) {
            if (!arguments.isEmpty() && arguments.peek().matches("(?s)-[^-].+")) {
                arguments.push(" " + arguments.pop());
            }
            return false;
        }
    }

    private String advice() {
        if (text.contains(" ") || text.contains("{")) {
            return "The text is searched as one piece; use --query for separate words or LogQL.";
        }
        return "Check the names, or use --since to look further back."
                + (SearchTranslator.isLogQuery(query)
                        ? " The braces take only labels of a source; write other fields after them, as in {} | status=\"500\"."
                        : "");
    }

    private int limitOr(int usual) {
        int count = limit == null ? usual : limit;
        OptionRange.check("--limit", count, 1, 1_000);
        return count;
    }

    private boolean showsPatterns() {
        return patterns || newAgainst != null;
    }

    @Override
    protected Message fetch(MeshClient mesh) {
        boolean metric = SearchTranslator.isMetricQuery(query);
        if (Stream.of(follow, contextLines != 0, !top.isEmpty(), showsPatterns(), metric)
                        .filter(set -> set)
                        .count()
                > 1) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "choose one of --follow, --context, --top, --patterns or --new, and a metric query");
        }
        SearchLogsRequest.Builder request = SearchLogsRequest.newBuilder()
                .setText(text)
                .setService(service)
                .setSeverity(severity)
                .setAttributes(attributeFilter(attributes))
                .setTraceId(trace)
                .setPageToken(pageToken);
        if (metric) {
            return fetchMetric(mesh, request.build());
        }
        range.applyToTelemetry(terminal(), request::setStart, request::setEnd);
        request.setQuery(query);
        if (!top.isEmpty()) {
            return query(
                    mesh,
                    LogQlGrpc.getTopLogValuesMethod(),
                    request.setField(top).setLimit(limitOr(10)).build(),
                    TopLogValuesReply::getCoverage);
        }
        return showsPatterns()
                ? fetchPatterns(mesh, request)
                : follow ? fetchArrivals(mesh, request) : fetchRecords(mesh, request);
    }

    private PromQlReply fetchMetric(MeshClient mesh, SearchLogsRequest filters) {
        if (!filters.equals(SearchLogsRequest.getDefaultInstance()) || limit != null) {
            throw new CommandException(
                    ExitCode.USAGE, "a metric query takes no other filter or limit; put them in the query");
        }
        PromQlRequest.Builder request = PromQlRequest.newBuilder().setQuery(query);
        range.apply(terminal(), request::setStart, request::setEnd);
        PromQlReply reply = mesh.call(LogQlGrpc.getRunLogQlMethod(), request.build(), atLeast(Duration.ofSeconds(35)));
        PromQlCommand.warn(reply, terminal());
        return reply;
    }

    private SummarizeLogsReply fetchPatterns(MeshClient mesh, SearchLogsRequest.Builder request) {
        if (newAgainst != null) {
            OptionRange.check("--new", newAgainst, "1s", "365d");
            request.setNewAgainstSeconds(newAgainst.toMillis() / 1e3);
        }
        return query(
                mesh,
                TraceQueryGrpc.getSummarizeLogsMethod(),
                request.setLimit(limitOr(50)).build(),
                SummarizeLogsReply::getCoverage);
    }

    private SearchLogsReply fetchArrivals(MeshClient mesh, SearchLogsRequest.Builder request) {
        if (range.hasUntil() || !pageToken.isEmpty()) {
            throw new CommandException(ExitCode.USAGE, "--follow cannot be combined with --until or --page");
        }
        SearchLogsReply reply = search(
                mesh,
                request.setFollow(position).setLimit(position.equals(LogQueries.START_FOLLOWING) ? limitOr(10) : 0));
        position = reply.getFollow();
        return reply;
    }

    private SearchLogsReply fetchRecords(MeshClient mesh, SearchLogsRequest.Builder request) {
        OptionRange.check("--context", contextLines, 0, 100);
        SearchLogsReply reply = search(mesh, request.setLimit(limitOr(contextLines == 0 ? 100 : 10)));
        return contextLines == 0
                ? reply
                : context.expand(
                        reply,
                        id -> search(
                                        mesh,
                                        SearchLogsRequest.newBuilder()
                                                .setAround(id)
                                                .setLimit(contextLines))
                                .getLogsList());
    }

    private SearchLogsReply search(MeshClient mesh, SearchLogsRequest.Builder request) {
        return query(mesh, TraceQueryGrpc.getSearchLogsMethod(), request.build(), SearchLogsReply::getCoverage);
    }

    @Override
    protected boolean follows() {
        return follow;
    }

    @Override
    boolean repeatsWarnings() {
        return !follow;
    }

    @Override
    protected List<AppLog> items(Message reply) {
        return LogPrinter.oldestFirst((SearchLogsReply) reply);
    }

    @Override
    protected Csv csv(Message reply) {
        if (reply instanceof SummarizeLogsReply summary) {
            return Csv.of(LogPattern.getDescriptor(), summary.getPatternsList());
        }
        return reply instanceof PromQlReply series
                ? PromQlCommand.toCsv(series)
                : follow ? Csv.of(AppLog.getDescriptor(), items(reply)) : Csv.of(reply);
    }

    @Override
    protected void page(Message reply, Page page) {
        String none = nothing("No matching logs in this time range. " + advice());
        if (reply instanceof PromQlReply series) {
            PromQlCommand.printSeries(series, page, false);
        } else if (reply instanceof TopLogValuesReply values) {
            LogPrinter.values(values, page, none);
        } else if (reply instanceof SummarizeLogsReply summary) {
            LogPrinter.patterns(summary, page, summary.getRecords() == 0 ? none : "No new patterns.");
        } else if (reply instanceof DeleteLogsReply deletion) {
            LogDeletion.print(deletion, page);
        } else if (!file.isEmpty()) {
            fileOptions.print((SearchLogsReply) reply, page);
        } else if (follow) {
            items(reply).forEach(log -> page.line(LogPrinter.line(log, page)));
        } else if (contextLines > 0 && !items(reply).isEmpty()) {
            context.print(items(reply), page);
            printNextPage(page, ((SearchLogsReply) reply).getNextPageToken());
        } else {
            print(
                    page,
                    LogPrinter.table(items(reply), page, trace.isEmpty()),
                    none,
                    ((SearchLogsReply) reply).getNextPageToken());
        }
    }
}
