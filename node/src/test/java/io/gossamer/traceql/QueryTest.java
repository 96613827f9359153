package io.gossamer.traceql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.proto.TraceQlReply;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Ids;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.telemetry.spans.SpanNode;
import io.gossamer.telemetry.spans.SpanTree;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QueryTest {
    private static final SpanRecord SPAN = new SpanRecord(
            Origin.of("shop"),
            Span.newBuilder()
                    .setSpanId(Ids.toBytes(0xab))
                    .setName("a\"b\\")
                    .setStartTimeUnixNano(1_000)
                    .setEndTimeUnixNano(90_000_001_000L)
                    .addAttributes(Attributes.of("n", 6))
                    .addAttributes(Attributes.of("hit", true))
                    .addAttributes(Attributes.of("a.b c-d", "two\nlines"))
                    .addEvents(Span.Event.newBuilder().setName("retry").setTimeUnixNano(3_000))
                    .addLinks(Span.Link.newBuilder().setSpanId(Ids.toBytes(5)))
                    .build());

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{ duration = 1m30s && duration = 1.5m && duration > 1e3 && duration < 1h }",
                "{ 2 + 3 * 2 ^ 2 = 14 && -2 ^ 2 = -4 && 2 ^ 3 ^ 2 = 512 && 7 / 2 = 3.5 && 7 % 4 = 3 && 8 - 2 - 1 = 5 }",
                "{ maxInt + 1 > maxInt - 4096 && minInt < 0 && .n / 0 = nil }",
                "{ span.hit && !span.absent && (.absent || .n = 6.0) }",
                "{ !(true || true && false) }",
                "{ name = \"a\\\"b\\\\\" && name = `a\"b\\` && name =~ \"a.\\w.\" && name !~ \"a\" }",
                "{ span.a.\"b c\"-d =~ \"two.*\" }",
                "{ span:id = \"AB\" && link:spanID = \"5\" && span:parentID = nil && event:timeSinceStart = 2us }",
                "/* c */ { nestedSetLeft = 1 && nestedSetRight = 2 && nestedSetParent = -1 } // c",
                "{ \"Z\\u00fcrich\" = `Zürich` && \"\\U0001F600\\xc3\\xbc\" = `😀ü` && \"C:\\users\\xff\" = `C:\\users\\xff` }",
                "{ 7 \\ 2 = 3 && -7 \\ 2 = -3 && 7.0 \\ 2 = 3.5 && same(event:name = \"retry\" && event:timeSinceStart = 2us) }",
                "count() = 1",
                "{} | (max(duration) - min(duration)) * 2 < 1ns | 6 = sum(.n)",
                "({} | count() > 0) && ({ rootName != \"\" } | select(.n)) with (most_recent = true)"
            })
    void matches(String text) {
        assertThat(new TraceMatcher(Query.parse(text), 0, 2_000).match(trace(), 3))
                .hasSize(1);
    }

    private static QueryTrace trace() {
        return new QueryTrace(
                new SpanTree(new ArrayList<>(List.of(SpanNode.of(SPAN, "n1")))), QueryTrace.Verdicts.NONE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '@', textBlock = """
            @@                                    # 1  # expected a filter
            { status = error                      # 17 # but the query ends
            { http.route = "/" }                  # 3  # unknown name 'http'
            { status = "error" }                  # 10 # cannot compare a status
            { status > 499 }                      # 10 # cannot compare a status
            { .code == 5 }                        # 9  # write =
            { .a = error }                        # 8  # put text in quotes
            { .a = 'x' }                          # 8  # double quotes
            { .a = "x }                           # 8  # string is not closed
            { .a = 1 and .b = 2 }                 # 10 # found 'and'
            { duration > 5xs }                    # 14 # is not a duration
            { .a > 99999999999999999999 }         # 8  # too large
            { name }                              # 3  # expected a condition
            { kind > server }                     # 8  # use = or !=
            { .a =~ "(" }                         # 9  # invalid regular expression
            { .a =~ .b }                          # 9  # must be a string
            { .a =~ "((a{999}){999}){999}" }      # 9  # too large
            { .a =~ "(a{999})(?i){999}" }         # 9  # too large
            { trace:id = "xyz" }                  # 14 # hex digits
            { parent.name = "a" }                 # 3  # parent scope is not supported
            {} | count()                          # 13 # a comparison
            {} | quantile_over_time(duration, 99) # 35 # from 0 to 1
            {} | rate() by (1)                    # 17 # an attribute or an intrinsic
            {} | rate() * 2                       # 13 # each query in parentheses
            ({} | rate()) / ({})                  # 20 # a metrics function
            ({} | rate()) / {} | rate()           # 17 # a metrics query in parentheses
            ({} | compare({})) * 2                # 18 # not compare()
            ({}|rate()by(.a)) / ({}|rate()by(.b)) # 38 # cannot be matched
            { same(event.a = span.a) }            # 8  # event fields only
            {} | rate() with (exemplars = 0.5)    # 31 # true, false or a number
            {} | rate() | count() > 1             # 15 # topk
            {} with (fast = true)                 # 10 # 'fast' is not supported
            """)
    void errorsGivePositionAndCause(String text, int character, String cause) {
        assertThatThrownBy(() -> Query.parse(text))
                .isInstanceOf(TraceQlException.class)
                .hasMessageStartingWith("TraceQL error at character " + character + ":")
                .hasMessageContaining(cause);
    }

    @Test
    void lengthAndNestingAreLimited() {
        for (String deep : List.of(
                "(".repeat(4_000) + "{}",
                "{" + "(".repeat(4_000),
                "{" + "!".repeat(4_000),
                "{" + "-".repeat(4_000),
                "{" + "1+".repeat(4_000),
                "{" + "1^".repeat(4_000),
                "{" + ".a&&.a||".repeat(1_000))) {
            assertThatThrownBy(() -> Query.parse(deep)).hasMessageContaining("levels deep");
        }
        assertThatThrownBy(() -> Query.parse("{}>".repeat(2_000))).hasMessageContaining("more than 64 filters");
        assertThatThrownBy(() -> Query.parse("{}" + " ".repeat(8_192))).hasMessageContaining("longer than 8192");
        assertThat(Query.parse("{" + ".a=1||".repeat(1_000) + ".n=6}")
                        .resultCondition()
                        .test(new RecordView(SPAN, "")))
                .isTrue();
    }

    @Test
    void rootSpansAreAggregatedWhereTheyAreStored() {
        assertThat(Query.parse("{nestedSetParent<0 && .a != nil} | rate() by(.a) with(sample=true)")
                        .isLocal())
                .isTrue();
        assertThat(Query.parse("{nestedSetParent>0} | rate()").isLocal()).isFalse();
        assertThat(Query.parse("{} | rate() by(rootName)").isLocal()).isFalse();
    }

    /** Damaged queries are refused with a position, or else run, and send nodes conditions that mean the same. */
    @Test
    void fuzz() {
        List<String> seeds = List.of(
                "{ .n >= 2 * -3.5 && name =~ \"a.*\" || !(span.hit) } &>> { status != error } | by(name) | avg(duration) > 1ms",
                "({ kind = server } | count() + 1 > 1) ~ { resource.\"a b\" = nil } | select(span:verdict, event:name) | coalesce()",
                "{ nestedSetParent < 0 && trace:id != \"a\" } | quantile_over_time(.n % 4, .5, 1) by(name, .hit) > 1 | topk(2) with(sample=true)",
                "{ duration > 1.5s / 3 ^ minInt } | compare({ .n = 1e3 }, 5, 1, 20000)",
                "{ span.n = - -6 } | histogram_over_time(duration - 1m)",
                "100 * (({ event.a = 1 && event.b / 2 = 1 } | rate() by(name)) / ({} | rate()) > .1) | topk(2)");
        String characters = "{}()|&!~<>=.,\"`\\-+*/%^:0159 aens\u0000\n\ud800é";
        Random random = new Random(1);
        int valid = 0;
        for (int i = 0; i < 30_000; i++) {
            StringBuilder text = new StringBuilder(seeds.get(random.nextInt(seeds.size())));
            for (int edits = 1 + random.nextInt(2); edits > 0; edits--) {
                String donor = random.nextBoolean() ? characters : seeds.get(random.nextInt(seeds.size()));
                int from = random.nextInt(donor.length());
                int at = random.nextInt(text.length());
                text.replace(
                        at,
                        at + random.nextInt(4),
                        donor.substring(
                                from,
                                Math.min(donor.length(), from + random.nextInt(donor.equals(characters) ? 2 : 12))));
            }
            Query query;
            try {
                query = Query.parse(text.toString());
            } catch (TraceQlException refused) {
                assertThat(refused.index()).isBetween(0, text.length());
                continue;
            }
            valid++;
            try {
                run(query);
                run(Query.parse(TempoDialect.translate(text.toString())));
            } catch (RuntimeException | AssertionError failed) {
                throw new AssertionError(text.toString(), failed);
            }
        }
        assertThat(valid).isGreaterThan(1_000);
    }

    private static void run(Query query) {
        TraceMatcher matcher = new TraceMatcher(query, 0, 2_000);
        boolean matches = !matcher.match(trace(), 3).isEmpty();
        List<SpanCondition> conditions = new ArrayList<>(query.contextConditions());
        conditions.add(query.resultCondition());
        for (SpanCondition condition : conditions) {
            SpanCondition sent = SpanCondition.parse(condition.toString());
            assertThat(sent).hasToString(condition.toString());
            assertThat(sent.test(new RecordView(SPAN, "n1")) || !matches).isTrue();
        }
        if (!query.isSearch() && query.formula().isEmpty()) {
            Steps steps = new Steps(0, 2_000, 500);
            Tally local = Tally.of(query, steps, 1 << 20, false);
            Tally merged = Tally.of(query, steps, 1 << 20, false);
            matcher.forEachSpan(trace(), local::add);
            merged.merge(local.partial(true).build());
            merged.finish(TraceQlReply.newBuilder(), 10, warning -> {});
        }
    }
}
