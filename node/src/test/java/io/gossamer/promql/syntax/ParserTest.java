package io.gossamer.promql.syntax;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.promql.Engine;
import io.gossamer.promql.QueryLimits;
import io.gossamer.promql.RandomQueries;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Matcher;
import io.gossamer.promql.model.MemorySource;
import io.gossamer.promql.model.Samples;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ParserTest {
    private static final Steps NOW = Steps.instant(0);
    private static final List<String> PIECES =
            List.of(("( ) { } [ ] : , \" ' ` \\ \\x \\u12 # \n @ - + ^ = =~ </ 5m 1e 0x 1e999 . _ é \ud83d"
                            + " offset bool by on group_left fill( sum topk( step() start() anchored NaN Inf info( vector( 0 9999y")
                    .split(" "));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sum", "offset offset 5m", "fill + fill", "a:b:c[5m:1m]", "SUM BY (by, on,) (a)", "a{on='x',}",
                        "{'a.b', \"c d\"=~`\\d`}",
                "a # comment\n + b", "a[5m] @ 1 offset -1", "a offset 1m [5m:]", "(a)[5m:] offset -step()",
                        "a / on () group_left b", "1.e3", "a[1.5]"
            })
    void accepts(String query) {
        assertThat(Parser.parse(query, NOW).span().end()).isEqualTo(query.length());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '§', textBlock = """
            §§                        | 1:1: parse error: unexpected end of input
            a +                       | 1:4: parse error: unexpected end of input
            a b                       | 1:3: parse error: unexpected "b"
            rate(a)                   | expected type range vector in call to function "rate", got instant vector
            round()                   | expected at least 1 argument(s)
            holt_winters(a[5m], 1, 1) | now called double_exponential_smoothing
            topk(a)                   | expected 2, got 1
            {a=~".*"}                 | at least one non-empty matcher
            a{__name__="b"}           | must not be set twice
            a{b=~"("}                 | invalid regular expression
            a{b=~"(x{99}){99}"}       | too large
            a{b=~"\\d"}               | unknown escape sequence
            a{b=1}                    | expected a quoted string
            a[0]                      | greater than 0
            a[1m1h]                   | bad number or duration
            a[1e99]                   | out of range
            (a)[5m]                   | ranges only allowed for vector selectors
            a offset 1m [5m]          | before range
            sum(a) offset 1m          | must be preceded by
            a @ 1 @ 2                 | multiple times
            a @ Inf                   | out of bounds
            1 < 2                     | must use BOOL
            a + bool b                | only be used on comparison
            a and 1                   | not allowed in binary scalar expression
            a or on (x) group_left b  | no grouping allowed
            a * on (x) group_left (x) b | ON and GROUP clause
            -"a"                      | unary expression
            """)
    void refuses(String query, String message) {
        assertThatThrownBy(() -> Parser.parse(query, NOW))
                .isInstanceOf(QueryException.class)
                .hasMessageContaining(message);
    }

    @Test
    void readsEscapesAsGoDoes() {
        Expr literal = Parser.parse("'\\'\\t\\101\\xc3\\xa9\\U0001F600'", NOW);

        assertThat(((Expr.StringLiteral) literal).value()).isEqualTo("'\tAé😀");
    }

    @Test
    void refusesDeepNestingOfEveryKind() {
        int n = 20_000;
        for (String query : List.of(
                "(".repeat(n) + "a",
                "-".repeat(n) + "a",
                "a" + "+a".repeat(n),
                "a" + "^a".repeat(n),
                "abs(".repeat(n),
                "a[" + "(".repeat(n),
                "a[" + "-".repeat(n))) {
            assertThatThrownBy(() -> Parser.parse(query, NOW)).hasMessageContaining("nested more than");
        }
    }

    @Test
    void aListOfValuesMayBeLongerThanOtherExpressions() {
        String hosts = IntStream.range(0, 5_000)
                .mapToObj(i -> "host" + i + "\\.example")
                .collect(Collectors.joining("|"));

        Matcher matcher = Parser.parseMatchers("{instance=~`(" + hosts + ")`}").get(0);

        assertThat(matcher.matches("host4999.example")).isTrue();
        assertThat(matcher.matches("host1-example")).isFalse();
    }

    /** Whatever parses is evaluated too, which must not fail in any other way either. */
    @Test
    void damagedQueriesAreAnsweredOrRefused() {
        MemorySource source = new MemorySource();
        Samples samples = new Samples();
        samples.add(-20_000, 1);
        samples.add(-10_000, 2);
        source.add(Labels.of(Labels.NAME, "g", "job", "j0"), samples);
        Random random = new Random(1);
        int answered = 0;
        int runs = Integer.getInteger("promql.fuzz", 20_000);
        for (int i = 0; i < runs; i++) {
            StringBuilder query = new StringBuilder(new RandomQueries(random).vector(random.nextInt(3)));
            for (int edits = 1 + random.nextInt(3); edits > 0; edits--) {
                int at = random.nextInt(query.length() + 1);
                query.replace(
                        at,
                        at + random.nextInt(3),
                        random.nextInt(4) == 0 ? "" : PIECES.get(random.nextInt(PIECES.size())));
            }
            try {
                Engine.query(query.toString(), NOW, new QueryLimits(100_000, () -> false), source);
                answered++;
            } catch (QueryException refused) {
                assertThat(refused.getMessage()).isNotBlank();
            } catch (RuntimeException crash) {
                throw new AssertionError(query.toString(), crash);
            }
        }
        assertThat(answered).isBetween(runs / 100, runs / 2);
    }
}
