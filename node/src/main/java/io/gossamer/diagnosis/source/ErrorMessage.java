package io.gossamer.diagnosis.source;

import io.gossamer.telemetry.query.Templates;
import io.gossamer.text.ErrorMeaning;
import io.gossamer.text.Escape;
import io.gossamer.text.HostNames;
import io.gossamer.text.Quotation;
import io.gossamer.text.StackTraces;
import io.gossamer.text.VisitorText;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Product;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads what an error message says and whom it names.  */
final class ErrorMessage {
    private static final int LINE_LENGTH_MAX = 600;

    /** The ids and the URL of a request, before the message itself. */
    private static final Pattern REQUEST = Pattern.compile(
            "^(?:(?:\\[?(?:\\w{1,20}[=:])?(?=[\\w-]*\\d)[\\w-]{16,64}]?|GET|HEAD|POST|PUT|PATCH|DELETE)[:,]?\\s++(?:(?:https?:/)?/\\S*+\\s++)?(?:- )?){1,4}");

    private static final Pattern FAILURE = Pattern.compile(
            "(?i)error|exception|fail|\\b(cannot|can't|could not|couldn't|unable to|status=deferred)\\b");

    /** A program's own record of a request, whose status may contain the words "Error" or "Timeout". */
    private static final Pattern SERVED = Pattern.compile(
            "\\b(?:GET|HEAD|POST|PUT|PATCH|DELETE) [/…].{0,200}?[ ,\"]([45]\\d\\d(?: [A-Z][a-z]++){1,3})");

    /** A time, a logger or a place in the code, up to the level that follows them. */
    private static final Pattern HEADER = Pattern.compile(
            "^.{0,160}?(?:(?<!\\S)\\[[WECF]] | [-|] (?:WARN|WARNING|ERROR|CRITICAL) +[-|] |\\t(?:warn|error)\\t)(?=\\S)");

    /** A level and Python's logger, an object's address, or all but the last of many fields, before the message itself. */
    private static final Pattern PREAMBLE = Pattern.compile(
            "^(?:\\[(?:ERROR|WARN|FATAL)] |(?:ERROR|WARNING|CRITICAL)[ :](?:root|__main__|[a-z_]++(?:\\.\\w++){1,6}): ?)?(?:<0x\\S{1,120}> )?(?:(?:\\w{6,20}: )?(?:\\w++=[^\\s\"]*+ (?=\\w++=)){3,20})?");
    /** As mail servers write it. */
    private static final Pattern NAME_AND_ADDRESS = Pattern.compile("(?<![\\w.-])([a-z][\\w.-]*+)\\[[\\d.]{7,15}]:\\d");
    /** As HTTP clients report a request of their own. Other URLs may be those of the visitor, or of a manual. */
    private static final Pattern CALLED_URL = Pattern.compile(
            "(?:\\b(?:Get|Post|Put) \"|`(?:GET|POST|PUT) |for url:? '?|request (?:to |for \")|\\) for )(https?)://([\\w.-]++)(?![:@])");

    /** In a message about a failed call, any URL is the callee's. */
    private static final Pattern URL = Pattern.compile("(?<!see |See )\\b(https?)://([\\w.-]+\\w)(?![\\w:@-]|\\.\\w)");

    private static final Pattern REJECTED = Pattern.compile(
            "(?i)\\b(?:status(?:[ _]?code)?|HTTP(?: error)?|returned|responded with|response)[:= ]{1,3}(?:5\\d\\d|429|40[13])\\b"
                    + "|\\bHTTP error 4\\d\\d\\b|\\b4\\d\\d client error\\b");

    private static final Pattern COLOUR = Pattern.compile("\\e\\[[\\d;]{0,20}m");
    private static final Pattern PACKAGE =
            Pattern.compile("\\b(?:[a-z]\\w*+\\.){2,10}(?=[A-Z]\\w*(?:Exception|Error))|ERROR: +|FATAL: +");

    /** What web servers and databases add about the request or the session, and the dots with which Laravel aligns its lines. */
    private static final Pattern CONTEXT = Pattern.compile(
            "\" while reading .*|(\\\\n)?Stack trace:.*| for query .*| at character \\d+| \\.{4,}+(?= )|^(\\*\\d+|AH\\d{5}:) |^Aborted connection [^(]*\\((?=.*\\)$)");

    /** Celery's words before a task's exception. */
    private static final Pattern TASK = Pattern.compile("^Task \\S++ raised unexpected: ");

    private static final int DETAILS_MAX = 2;
    private static final Pattern DETAIL = Pattern.compile("\\s++\\w++(?: =|:) \"?(.*?)\"?");

    private static final String RELAYED = "PHP message: ";
    private static final Pattern UPSTREAM = Pattern.compile("upstream: \"([^\"]{1,300})");
    private static final Pattern SOCKET = Pattern.compile("(?:unix:|socket [\"']?)(/[\\w./@-]+)");
    private static final Pattern ADDRESS = Pattern.compile(
            "(?<![\\w.-])(\\d{1,3}(?:\\.\\d{1,3}){3})[\")'\\]]{0,2}(?::|,? port )(\\d{2,5})\\b|(?:://|\\b(?:to|at|tcp) [\"']?|host=')([a-z][\\w.-]*+)(?::|[\"'],? port[ =])(\\d{2,5})\\b");

    /** Without words before it, this may be a file and a line. So it counts only with a store's usual port. */
    private static final Pattern BARE_ADDRESS = Pattern.compile("(?<!\\S)([a-z][\\w.-]*+):(\\d{4,5}): ");

    private static final Pattern NAME = Pattern.compile(
            "(?i)(?:host name|getaddrinfo for|ENOTFOUND|EAI_AGAIN|UnknownHostException:|lookup(?: failure for:| failed:)?|resolve(?: (?:the )?(?:host ?name|host|server|address|proxy|domain|name)(?: for)?:?(?= ))?|in upstream|server host|connecting to) [\"']?([\\w-]+(?:\\.[\\w-]+)*)|([\\w.-]+) could not be resolved");

    /** From here on, ports are usually those of clients. */
    private static final int EPHEMERAL_PORT_MIN = 32_768;

    /** The decisive line, without its header. */
    final String quotation;

    final Optional<ErrorMeaning> meaning;

    private final String line;
    /** The line without what a visitor may have written. */
    private final String own;

    private final String upstream;
    private final boolean relayed;
    private final boolean ofClientError;

    ErrorMessage(String record, UnaryOperator<String> withoutHeader) {
        String decisive = decisiveLine(record, withoutHeader);
        ofClientError = KeyValueMessage.isOfClientError(decisive);
        String first = KeyValueMessage.of(decisive).split(", (client|referer): ", 2)[0];
        int message = first.contains(RELAYED)
                        && VisitorText.removeFrom(Escape.truncate(first, LINE_LENGTH_MAX))
                                .contains(RELAYED)
                ? first.lastIndexOf(RELAYED)
                : -1;
        relayed = message >= 0;
        String text = COLOUR.matcher(
                        Escape.truncate(relayed ? first.substring(message + RELAYED.length()) : first, LINE_LENGTH_MAX))
                .replaceAll("");
        String body =
                CONTEXT.matcher(relayed ? text : withoutHeader.apply(text)).replaceAll("");
        line = VisitorText.removeSentencesFrom(
                body.isBlank()
                        ? text
                        : REQUEST.matcher(TASK.matcher(body).replaceFirst("")).replaceFirst(""));
        own = VisitorText.removeFrom(line);
        meaning = ErrorMeaning.of(withoutStatus(line));
        String plain = PACKAGE.matcher(Quotation.withoutHeader(
                        PREAMBLE.matcher(HEADER.matcher(line).replaceFirst("")).replaceFirst("")))
                .replaceAll("")
                .strip();
        quotation = plain.endsWith(")") && !plain.contains("(") ? plain.substring(0, plain.length() - 1) : plain;
        Matcher named = UPSTREAM.matcher(record);
        upstream = named.find() ? named.group(1) : "";
    }

    /** That a request failed is the symptom, and no reason for it. */
    private static String withoutStatus(String line) {
        Matcher served = SERVED.matcher(line);
        return served.find() ? line.substring(0, served.start(1)) + line.substring(served.end(1)) : line;
    }

    private static Optional<Observation.Kind> kindOf(ErrorMeaning meaning) {
        return switch (meaning) {
            case CLIENT_GONE, BROKEN_PIPE, HARMLESS -> Optional.of(Observation.Kind.WARNING);
            case NOT_FOUND, WARNING -> Optional.of(Observation.Kind.DOUBTFUL);
            case UNRESOLVED -> Optional.of(Observation.Kind.UNRESOLVED);
            case CERTIFICATE -> Optional.of(Observation.Kind.CERTIFICATE);
            case MEMORY, LIMIT -> Optional.of(Observation.Kind.LIMIT);
            case WORKERS_BUSY, POOL -> Optional.of(Observation.Kind.SATURATED);
            case REFUSED -> Optional.of(Observation.Kind.REFUSED);
            case TIMEOUT -> Optional.of(Observation.Kind.TIMEOUT);
            case FORBIDDEN, FATAL -> Optional.of(Observation.Kind.ERROR);
            // Connections also end in good order, so the line's level decides.
            case DISCONNECTED, CANCELLED -> Optional.empty();
        };
    }

    /** Of a record with a stack trace, the last exception; otherwise the first line that says anything. */
    private static String decisiveLine(String record, UnaryOperator<String> withoutHeader) {
        List<String> lines = record.lines().filter(each -> !each.isBlank()).toList();
        OptionalInt exception = StackTraces.lastException(lines);
        if (exception.isPresent()) {
            int index = exception.getAsInt();
            return withDetails(StackTraces.withoutPrefix(lines.get(index)), lines.subList(index + 1, lines.size()));
        }
        return lines.stream()
                .limit(5)
                .filter(each -> !withoutHeader
                        .apply(Escape.truncate(each, LINE_LENGTH_MAX))
                        .isEmpty())
                .findFirst()
                .map(first -> withDetails(first, lines.subList(lines.indexOf(first) + 1, lines.size())))
                .orElse("");
    }

    /** A line that ends with a colon gives its reason in the indented fields below it, as gRPC's exceptions do. */
    private static String withDetails(String line, List<String> following) {
        return !line.endsWith(":")
                ? line
                : following.stream()
                        .limit(DETAILS_MAX)
                        .map(DETAIL::matcher)
                        .takeWhile(Matcher::matches)
                        .map(detail -> " " + detail.group(1))
                        .reduce(line, String::concat);
    }

    /** Empty for a line that reports no trouble. {@code severity} is OTLP's, or 0 if the log has no levels. */
    Optional<Observation.Kind> kind(int severity) {
        if (quotation.isEmpty()) {
            return Optional.empty();
        }
        boolean failure = severity >= Templates.ERROR
                || (severity == 0
                        && FAILURE.matcher(VisitorText.removeFrom(withoutStatus(line)))
                                .find());
        return meaning.flatMap(ErrorMessage::kindOf)
                .or(() -> failure
                        ? Optional.of(ofClientError ? Observation.Kind.WARNING : Observation.Kind.ERROR)
                        : severity >= Templates.WARNING ? Optional.of(Observation.Kind.DOUBTFUL) : Optional.empty());
    }

    /** Whose words they are. A web server's log also holds those of the PHP processes behind it. */
    Entity author(Entity logOwner) {
        return relayed
                ? endpointIn(upstream, logOwner.node()).orElse(Entity.product(logOwner.node(), Product.PHP))
                : logOwner;
    }

    /** The name, endpoint or kind of server that it blames. */
    Optional<Entity> blamed(Observation.Kind kind, String node) {
        if (kind == Observation.Kind.UNRESOLVED) {
            Matcher name = NAME.matcher(own);
            return name.find()
                    ? Optional.of(Entity.endpoint(node, Objects.requireNonNullElse(name.group(1), name.group(2)), 0))
                    : endpointIn(own, node)
                            .or(() -> urlIn(CALLED_URL, own, node))
                            .filter(called -> called.port() > 0 && !HostNames.isAddress(called.name()))
                            .map(called -> Entity.endpoint(node, called.name(), 0));
        }
        return endpointIn(relayed ? "" : upstream, node)
                .or(() -> endpointIn(own, node))
                .or(() -> urlIn(CALLED_URL, own, node))
                .or(() -> Product.mentionedIn(own).stream().findFirst().map(product -> Entity.product(node, product)))
                .or(() -> isOfCall() ? urlIn(URL, own, node) : Optional.empty());
    }

    private static Optional<Entity> urlIn(Pattern pattern, String text, String node) {
        return pattern.matcher(text)
                .results()
                .findFirst()
                .map(url -> Entity.endpoint(node, url.group(2), url.group(1).equals("http") ? 80 : 443));
    }

    /** Whether it says that a call to another program went wrong. */
    boolean isOfCall() {
        return meaning.map(ErrorMeaning::isOfCall)
                .orElseGet(() -> REJECTED.matcher(own).find());
    }

    /** The name that it gives beside the address that it blames. */
    Optional<String> nameOfBlamed() {
        return NAME_AND_ADDRESS.matcher(own).results().findFirst().map(found -> found.group(1));
    }

    /** The first Unix socket or server address in a text. */
    static Optional<Entity> endpointIn(String text, String node) {
        Matcher socket = SOCKET.matcher(text);
        if (socket.find()) {
            return Optional.of(Entity.endpoint(node, socket.group(1), 0));
        }
        return ADDRESS.matcher(text)
                .results()
                .map(found -> {
                    int group = found.group(1) != null ? 1 : 3;
                    return Entity.endpoint(node, found.group(group), Integer.parseInt(found.group(group + 1)));
                })
                .filter(endpoint -> endpoint.port() < EPHEMERAL_PORT_MIN)
                .findFirst()
                .or(() -> BARE_ADDRESS
                        .matcher(text)
                        .results()
                        .map(found -> Entity.endpoint(node, found.group(1), Integer.parseInt(found.group(2))))
                        .filter(endpoint -> Product.atPort(endpoint.port()).isPresent())
                        .findFirst());
    }
}
