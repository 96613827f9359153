package io.gossamer.notify;

import io.gossamer.text.CredentialMasker;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Masks the e-mail addresses and SQL values that error messages repeat, in text that leaves the mesh. A quotation may be cut off anywhere. */
@NullMarked
public final class PersonalData {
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
