package io.gossamer.diagnosis.spans;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.diagnosis.cause.Phrases;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.telemetry.query.Templates;
import java.util.List;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StatisticsTest {
    private static Rate baseline(IntToDoubleFunction chance) {
        Random random = new Random(1);
        boolean[] hits = new boolean[1_600];
        for (int i = 0; i < hits.length; i++) {
            hits[i] = random.nextDouble() < chance.applyAsDouble(i);
        }
        return Rate.of(hits, hits.length);
    }

    @Test
    void anEarlierIncidentDoesNotHideItsRecurrence() {
        Rate rate = baseline(i -> i >= 300 && i < 500 ? 1 : 0.01);
        assertThat(rate.share()).isLessThan(0.03);
        assertThat(rate.surprise(0.8, 20)).isGreaterThan(8);
    }

    @Test
    void aShareThatAlwaysDriftsMustMoveFurther() {
        assertThat(baseline(i -> 0.3).surprise(0.55, 400)).isGreaterThan(5);
        assertThat(baseline(i -> 0.3 + 0.25 * Math.sin(i / 100.0)).surprise(0.55, 400))
                .isLessThan(CauseThresholds.SURPRISE_MIN);
    }

    @Test
    void oneOutlierIsNoFinding() {
        assertThat(baseline(i -> 0.02).surprise(1, 1)).isLessThan(CauseThresholds.SURPRISE_MIN);
    }

    @Test
    void linesFromOneStatementShareATemplate() {
        String template = Templates.ofLog(9, "12:00:01.5 INFO shop.Cart.java:42 order 17 saved user=ann in 3ms");
        assertThat(Templates.ofLog(9, "13:59:59.9 INFO shop.Cart.java:42 order a9f3 saved user=bob in 120ms"))
                .isEqualTo(template);
        assertThat(Templates.ofLog(17, "12:00:01.5 ERROR shop.Cart.java:42 order 17 saved user=ann in 3ms"))
                .isNotEqualTo(template);
        String moved = Templates.ofLog(9, "12:00:01.5 INFO shop.Cart.java:57 order 17 saved user=ann in 3ms");
        assertThat(moved).isNotEqualTo(template);
        assertThat(Templates.withoutPlace(moved)).isEqualTo(Templates.withoutPlace(template));
    }

    @Test
    void idsInSpanNamesAreMasked() {
        assertThat(Templates.ofOperation("GET /v2/users/123/orders/3f2b8c1e-0000-4a5b-9c7d-1234567890ab"))
                .isEqualTo("GET /v2/users/{id}/orders/{id}");
    }

    @Test
    void statementsLoseTheirLiteralsAndLongColumnLists() {
        assertThat(Templates.ofStatement(
                        "SELECT id, name, cents, details, tags\n FROM t2 WHERE a = 'x' AND b=17 AND c = $1"))
                .isEqualTo("SELECT … FROM t2 WHERE a = ? AND b={id} AND c = $1");
    }

    @Test
    void aSummaryFitsAnAlertAndStaysASentence() {
        List<String> many =
                IntStream.range(0, 20).mapToObj(i -> "s".repeat(60) + i).toList();
        assertThat(Phrases.summarise(CauseSuspect.newBuilder()
                                .setDescription("x".repeat(300))
                                .addAllAffectedSubjects(many))
                        .getSummary())
                .hasSizeLessThanOrEqualTo(240)
                .endsWith(" since 00:00 UTC; affects 20 services.");
        assertThat(Phrases.quote("request 4026a08dc70dd8172abd55d8d6a282b0\nfailed"))
                .isEqualTo("\"request … failed\"");
    }
}
