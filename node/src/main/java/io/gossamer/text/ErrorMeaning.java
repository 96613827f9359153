package io.gossamer.text;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What an error message can mean, in a log or a span. Programs word their errors differently, but the words of the system, of servers and of
 * pools come through. Where a message has several meanings, the earliest here is its main one.
 */
@SuppressWarnings("ImmutableEnumChecker") // a pattern is immutable
public enum ErrorMeaning {
    CLIENT_GONE(
            "HttpClosedException|ClientAbort|ClientDisconnect|AsyncRequestNotUsable|context canceled|client (prematurely )?(closed|disconnected|aborted)"),
    /** It does not say which end left. */
    BROKEN_PIPE("broken pipe|EPIPE|connection was closed"),
    /** A deprecation, a failed health check, a limit that one client exceeds, a mere effect, or a wrapper that hides the error. */
    HARMLESS(
            "(from|to|on) client\\b(?!:)|communication packets|without authentication|deprecat|PHP Notice|Server \\S+/\\S+ is DOWN\\b|no server available|no live upstreams"
                    + "|transaction is aborted|ExceptionWithTraceback|discarding connection|limiting (requests|connections)"),
    NOT_FOUND(
            "RoutingError|script unknown|(open|stat|realpath)\\(\\) .{1,300} \\((2|20|36): |file does not exist|not found or unable to stat"
                    // What pg_isready causes as a health check without a user.
                    + "|(role|database) .root. does not exist"),
    UNRESOLVED(
            "not translate host|(service|or) not known|name resolution|getaddrinfo|ENOTFOUND\\b|EAI_AGAIN|UnknownHost|no such host|not (be )?resolve|host (name )?not found"
                    + "|unknown (mysql )?server host|DNS lookup fail|lookup \\S+( on \\S+:53:|: i/o timeout)"),
    CERTIFICATE("certificate.{0,40}(expired|verif|not valid|trusted|unknown|not match)|PKIX path|x509:"),
    MEMORY("out ?of ?memory|MemoryError|memory size of|cannot allocate memory"),
    LIMIT(
            "too many (connections|clients|open files)|connection slots|max_user_connections|max number of clients|no space left|disk full|(?<!pool )is full\\b|quota exceeded"
                    + "|\\bOOM\\b|read-only file|are not enough|file too large"
                    + "|(process|connection|client|session|thread|memory|queue)s?[_ ]limit.{0,12}(reached|exceeded)"),
    WORKERS_BUSY(
            "max_children|MaxRequestWorkers|seems busy|no (child|worker|thread)s? available|all (threads|workers).{0,24}busy|listen queue.{0,80}full|temporarily unavailable"),
    REFUSED(
            "connection.{0,60}refused|ECONNREFUSED|no route to host|is unreachable|connect.{0,120}no such file|no such file.{0,80}connect"),
    /** urllib3 puts "HTTPConnectionPool(host=…)" before any error. */
    POOL(
            "pool(?!\\(host).{0,30}(exhausted|timeout|timed out|limit|full)|connection is not available|timeout exceeded when trying to connect|acquisition timeout"
                    + "|(get|acquire|obtain|lease) (a |JDBC )?(connection|resource) (from|after|within)|waiting for (a |idle )?(connection|object)"),
    TIMEOUT("time[d ]{0,2}out|ETIMEDOUT|deadline.exceeded|maximum execution time"),
    /** The system's words. A failed login is often its user's own doing. */
    FORBIDDEN("permission denied|operation not permitted|EACCES\\b|EPERM\\b"),
    FATAL("denied|authentication failed|fatal|uncaught|panic|segfault|(on|by|exit) signal|database error"),
    WARNING("PHP Warning"),
    DISCONNECTED(
            "refused|ECONNRESET|connection reset|unreach|hang up|connection (is |was |has been )?(closed|terminated|lost|aborted)|closed the connection"
                    + "|other side closed|terminating connection|shutting down|starting up|\\bUNAVAILABLE:|no connection established"
                    + "|(could not|cannot|failed to|unable to) (connect|establish)|connection (attempt )?failed|(?<!Transient)Connect(ion)?(Exception|Error)"
                    + "|ClosedChannel|Disconnected|EOFException|administrator command|fetch failed"
                    + "|(: |unexpected )EOF$|bad connection|has gone away|lost (the )?connection|not connected|unable to reach"),
    CANCELLED("deadline|abort|cancel");

    /** An exception and its reason, which a dump of its fields follows. */
    private static final Pattern EXCEPTION =
            Pattern.compile("\\b[A-Z]\\w{0,40}(?:Error|Exception): [\\p{L} ]{8,40}(?=[,.;] )");

    private final Pattern words;

    ErrorMeaning(String words) {
        this.words = Pattern.compile(words, Pattern.CASE_INSENSITIVE);
    }

    /** Whether a call to another program went wrong. */
    public boolean isOfCall() {
        return this == REFUSED || this == TIMEOUT || this == DISCONNECTED;
    }

    /** Whether the program cannot reach or use something that it needs, whatever it is asked. */
    public boolean isOfEnvironment() {
        return isOfCall() || this == UNRESOLVED || this == CERTIFICATE || this == LIMIT || this == FORBIDDEN;
    }

    public static Optional<ErrorMeaning> of(String message) {
        return first(message, values());
    }

    /** Whether a message has one of these meanings, even if it is not its main one. */
    public static boolean isAny(String message, ErrorMeaning... meanings) {
        return first(message, meanings).isPresent();
    }

    /** Shortens a message, and keeps the words that give its meaning. */
    public static String shorten(String message, int lengthMax) {
        return of(message)
                .filter(meaning -> message.length() > lengthMax && meaning != FATAL)
                .flatMap(meaning -> meaning.words.matcher(message).results().findFirst())
                .or(() -> EXCEPTION
                        .matcher(message)
                        .results()
                        .reduce((earlier, later) -> later)
                        .filter(named -> message.length() > lengthMax && named.end() < message.length()))
                // Of words that lie far apart, the last ones decide.
                .map(words -> Quotation.keeping(
                        message, Math.max(words.start(), words.end() - lengthMax / 2), words.end(), lengthMax))
                .orElseGet(() -> Quotation.shorten(message, lengthMax));
    }

    private static Optional<ErrorMeaning> first(String message, ErrorMeaning[] meanings) {
        String own = VisitorText.removeFrom(message);
        return Stream.of(meanings)
                .filter(each -> each.words.matcher(own).find())
                .findFirst();
    }
}
