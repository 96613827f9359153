package io.gossamer.diagnosis.source;

import io.gossamer.telemetry.query.Templates;
import io.gossamer.text.Escape;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Product;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads what an error message says and whom it names. Programs word their errors differently, but the words of the system and of servers come through. */
final class ErrorMessage {
    private static final int LINE_LENGTH_MAX = 600;

    /** The first that matches decides. */
    private static final List<Map.Entry<Observation.Kind, Pattern>> MEANINGS = List.of(
            // A client that gave up, a failed health check and a deprecation explain nothing.
            meaning(
                    Observation.Kind.WARNING,
                    "broken pipe|EPIPE|ClientAbort|client (prematurely )?(closed|disconnected|aborted)|(from|to|on) client\\b(?!:)|connection was closed|context canceled|communication packets|without authentication"
                            + "|deprecat|PHP Notice|is DOWN\\b|no server available|no live upstreams|transaction is aborted"),
            meaning(
                    Observation.Kind.DOUBTFUL,
                    "RoutingError|script unknown|open\\(\\) .{1,300} \\(2: |file does not exist|not found or unable to stat"),
            meaning(
                    Observation.Kind.UNRESOLVED,
                    "not translate host|name or service not known|name resolution|getaddrinfo|ENOTFOUND|EAI_AGAIN|UnknownHost|no such host|not (be )?resolve|host (name )?not found|unknown (mysql )?server host|DNS lookup fail"),
            meaning(
                    Observation.Kind.CERTIFICATE,
                    "certificate.{0,40}(expired|verif|not valid|trusted|unknown|not match)|PKIX path|x509:"),
            meaning(
                    Observation.Kind.LIMIT,
                    "too many (connections|clients|open files)|connection slots|max_user_connections|max number of clients|no space left|disk (is )?full|is full\\b|quota exceeded|out ?of ?memory|memory size of|\\bOOM\\b|read-only file|are not enough|cannot allocate memory|file too large"),
            meaning(
                    Observation.Kind.SATURATED,
                    "max_children|MaxRequestWorkers|seems busy|pool.{0,30}(exhausted|timeout|timed out|limit|full)|(obtain|acquire|get) (a |JDBC )?connection from|connection is not available|acquisition timeout|temporarily unavailable"),
            meaning(
                    Observation.Kind.REFUSED,
                    "connection.{0,60}refused|ECONNREFUSED|no route to host|is unreachable|connect.{0,120}no such file|no such file.{0,80}connect"),
            meaning(Observation.Kind.TIMEOUT, "time[d ]{0,2}out|ETIMEDOUT|deadline exceeded|maximum execution time"),
            meaning(
                    Observation.Kind.ERROR,
                    "denied|authentication failed|fatal|uncaught|panic|segfault|(on|by|exit) signal|database error"),
            meaning(Observation.Kind.DOUBTFUL, "PHP Warning"));

    private static final Pattern FAILURE = Pattern.compile("(?i)error|exception|fail");

    private static final Pattern COLOUR = Pattern.compile("\\e\\[[\\d;]{0,20}m");
    private static final Pattern EXCEPTION = Pattern.compile(
            "(?:Caused by: |\\[[\\w-]{1,40}] )?([\\w.$:\\\\]{0,120}(?:Exception|Error|::[A-Z]\\w+)(?:: | \\().*)");
    private static final Pattern PACKAGE =
            Pattern.compile("\\b(?:[a-z]\\w*+\\.){2,10}(?=[A-Z]\\w*(?:Exception|Error))|ERROR: +|FATAL: +");

    /** What web servers and databases add about the request or the session. */
    private static final Pattern CONTEXT = Pattern.compile(
            "\" while reading .*|(\\\\n)?Stack trace:.*| for query .*| at character \\d+|^(\\*\\d+|AH\\d{5}:) |^Aborted connection [^(]*\\((?=.*\\)$)");

    private static final String RELAYED = "PHP message: ";
    private static final Pattern UPSTREAM = Pattern.compile("upstream: \"([^\"]{1,300})");
    private static final Pattern SOCKET = Pattern.compile("(?:unix:|socket [\"']?)(/[\\w./@-]+)");
    private static final Pattern ADDRESS = Pattern.compile(
            "(?<![\\w.-])(\\d{1,3}(?:\\.\\d{1,3}){3})[\")']{0,2}(?::|,? port )(\\d{2,5})\\b|(?:://|\\b(?:to|at|tcp) [\"']?|host=')([a-z][\\w.-]*+)(?::|[\"'],? port[ =])(\\d{2,5})\\b");
    private static final Pattern NAME = Pattern.compile(
            "(?i)(?:host name|getaddrinfo for|ENOTFOUND|EAI_AGAIN|UnknownHostException:|lookup(?: failure for:)?|resolve(?: host:)?|in upstream|server host|connecting to) [\"']?([\\w-]+(?:\\.[\\w-]+)*)|([\\w.-]+) could not be resolved");

    /** From here on, ports are usually those of clients. */
    private static final int EPHEMERAL_PORT_MIN = 32_768;

    /** The decisive line, without its header. */
    final String quotation;

    private final String line;
    private final String upstream;
    private final boolean relayed;

    ErrorMessage(String record, UnaryOperator<String> withoutHeader) {
        String first = decisiveLine(record, withoutHeader).split(", (client|referer): ", 2)[0];
        int message = first.lastIndexOf(RELAYED);
        relayed = message >= 0;
        String text = COLOUR.matcher(
                        Escape.truncate(relayed ? first.substring(message + RELAYED.length()) : first, LINE_LENGTH_MAX))
                .replaceAll("");
        String body =
                CONTEXT.matcher(relayed ? text : withoutHeader.apply(text)).replaceAll("");
        line = body.isBlank() ? text : body;
        String plain = PACKAGE.matcher(line).replaceAll("").strip();
        quotation = plain.endsWith(")") && !plain.contains("(") ? plain.substring(0, plain.length() - 1) : plain;
        Matcher named = UPSTREAM.matcher(record);
        upstream = named.find() ? named.group(1) : "";
    }

    private static Map.Entry<Observation.Kind, Pattern> meaning(Observation.Kind kind, String words) {
        return Map.entry(kind, Pattern.compile(words, Pattern.CASE_INSENSITIVE));
    }

    /** Of a record with a stack trace, the last exception; otherwise the first line that says anything. */
    private static String decisiveLine(String record, UnaryOperator<String> withoutHeader) {
        List<String> lines = record.lines().filter(each -> !each.isBlank()).toList();
        for (int i = lines.size() - 1; i > 0; i--) {
            Matcher exception = EXCEPTION.matcher(lines.get(i));
            if (exception.matches()) {
                return exception.group(1);
            }
        }
        return lines.stream()
                .limit(5)
                .filter(each -> !withoutHeader
                        .apply(Escape.truncate(each, LINE_LENGTH_MAX))
                        .isEmpty())
                .findFirst()
                .orElse("");
    }

    /** Empty for a line that reports no trouble. {@code severity} is OTLP's, or 0 if the log has no levels. */
    Optional<Observation.Kind> kind(int severity) {
        if (quotation.isEmpty()) {
            return Optional.empty();
        }
        boolean failure = severity >= Templates.ERROR
                || (severity == 0 && FAILURE.matcher(line).find());
        return MEANINGS.stream()
                .filter(each -> each.getValue().matcher(line).find())
                .map(Map.Entry::getKey)
                .findFirst()
                .or(() -> failure
                        ? Optional.of(Observation.Kind.ERROR)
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
            Matcher name = NAME.matcher(line);
            return name.find()
                    ? Optional.of(Entity.endpoint(node, Objects.requireNonNullElse(name.group(1), name.group(2)), 0))
                    : Optional.empty();
        }
        return endpointIn(relayed ? "" : upstream, node)
                .or(() -> endpointIn(line, node))
                .or(() -> Product.mentionedIn(line).stream().findFirst().map(product -> Entity.product(node, product)));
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
                .findFirst();
    }
}
