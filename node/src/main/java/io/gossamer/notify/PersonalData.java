package io.gossamer.notify;

import io.gossamer.text.CredentialMasker;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Masks the personal data that error messages repeat, in text that leaves the mesh. A quotation may be cut off anywhere. */
@NullMarked
public final class PersonalData {
    /** An IPv4 or IPv6 address outside the private ranges. */
    public static final Pattern PUBLIC_ADDRESS = Pattern.compile(
            "(?<![\\w.])(?:(?!0\\.|127\\.|10\\.|192\\.168\\.|172\\.(?:1[6-9]|2\\d|3[01])\\.)\\d{1,3}(?:\\.\\d{1,3}){3}\\b|(?<![:/])[23]\\p{XDigit}{3}(?::\\p{XDigit}{0,4}){2,7})");

    /** In each, the first group is masked. */
    private static final List<Pattern> NUMBERS = Stream.of(
                    // Cards and bank accounts, in one piece or in groups.
                    "(?<![\\p{Alnum}])((?:[A-Z]{2}\\d\\d[A-Z]{0,4})?\\d{12,}+)(?!\\p{Alnum})",
                    "(?<![\\w.:-])((?:\\d{4}|[A-Z]{2}\\d\\d(?: [A-Z]{4})?)([ -])\\d{4,6}+(?:\\2\\d{4,5}+(?:\\2\\d{1,4}+){0,4}+(?![\\w:-])|(?= ?…)))",
                    // Telephones.
                    "(?<![\\w+])(\\+[1-9](?:[ ().-]{0,2}+\\d){7,14}+)",
                    "(?<![\\w.-])((?:\\(\\d{3}\\) ?|\\d{3}[.-])\\d{3}[.-]\\d{4})(?![\\w-])",
                    "(?i)(?:phone|\\btel|mobile|msisdn)(?:[ _]?number)?+\\W{1,6}?(\\d(?:[ ()./-]{0,2}+\\d){6,14}+)")
            .map(Pattern::compile)
            .toList();

    /** A statement often fails because an apostrophe within a word was not escaped. */
    private static final String STRING = "'((?:[^'\"\\\\]++|\\\\.|''|'(?=[\\p{L}\\p{N}]))++)(?:'|(?=\"|$))";

    /** In each, the first group is masked. */
    private static final List<Pattern> VALUES = Stream.of(
                    // MySQL and MariaDB, which do not escape the value.
                    "(?:Duplicate entry|[Ii]ncorrect \\w++ value:|syntax to use near) '(.+?)(?=' (?:for|at) |'?\"|'?$)",
                    // PostgreSQL and SQL Server.
                    "\\bKey \\([^=]{1,200}+=\\((.+?)(?=\\) (?:already|is|conflicts) |\"|$)",
                    "(?:Failing row contains|duplicate key value is) \\((.+?)(?=\\)\\.|\\)?\"|\\)?$)",
                    "(?:invalid input (?:syntax|value) for [\\w .]{1,60}+|value out of range): [\"']([^\"']++)",
                    "(?:syntax error|quoted string) at or near [\"']{1,2}([^\"']++)",
                    // MongoDB, and the parameters that SQLAlchemy and PostgreSQL print.
                    "dup key: \\{ ?([^}]+?)(?= ?}|\"?$)",
                    "(?:\\[parameters: |parameters: (?=\\$1))([^\"]++)",
                    // The name of a systemd instance or of an image looks like an address.
                    "(?<![\\p{L}\\p{N}._%+-])([\\p{L}\\p{N}._%+-]{1,64}(?:@|%40)(?:[\\p{L}\\p{N}.-]*+(?=…)|(?:[\\p{L}\\p{N}-]++\\.(?=[\\p{L}\\p{N}]))++(?!(?:service|socket|timer|mount|slice|scope|target|png|jpg)\\b)\\p{L}{2,}+))")
            .map(Pattern::compile)
            .toList();

    private static final Pattern STATEMENT = Pattern.compile(
            "(?i)\\b(?:insert into|delete from|update \\S++ set|select .{1,400}? from|where \\S++ ?(?==|in |like )).*?(?=\"[;.] |$)");
    private static final Pattern LITERAL = Pattern.compile(STRING);
    private static final Pattern OPERAND = Pattern.compile("(?i)(?:[=<>] ?|\\blike )(?![?$:'\"`=>])([^\\s,;)\"]++)");
    private static final Pattern LIST =
            Pattern.compile("(?i)\\b(?:values|in) ?\\((?![?$:]|select )([^\"]+?)(?=\\)(?! ?,)|\"|$)");

    private PersonalData() {}

    /** Masks long numbers, telephone numbers and public addresses. Only for a program's words, since ours name targets and sizes so. */
    public static String maskQuotation(String quotation) {
        String masked = PUBLIC_ADDRESS.matcher(quotation).replaceAll(CredentialMasker.MASK);
        for (Pattern number : NUMBERS) {
            masked = maskGroup(number, masked);
        }
        return masked;
    }

    /** Masks e-mail addresses and SQL values. */
    public static String mask(String text) {
        String masked = STATEMENT
                .matcher(text)
                .replaceAll(sql ->
                        Matcher.quoteReplacement(maskGroup(LIST, maskGroup(OPERAND, maskGroup(LITERAL, sql.group())))));
        for (Pattern value : VALUES) {
            masked = maskGroup(value, masked);
        }
        return masked;
    }

    private static String maskGroup(Pattern pattern, String text) {
        return pattern.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(text.substring(found.start(), found.start(1))
                        + CredentialMasker.MASK
                        + text.substring(found.end(1), found.end())));
    }
}
