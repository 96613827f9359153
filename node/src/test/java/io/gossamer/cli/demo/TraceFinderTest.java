package io.gossamer.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.proto.GetTraceReply;
import java.io.IOException;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The requests are numbered from 1, and a trace's id is its request's number. */
@NullMarked
class TraceFinderTest {
    private static final int SPANS = 10;

    private int requests;
    private int lookups;
    private IntPredicate timesOut = request -> false;

    @Test
    void droppedTracesAreNotWaitedFor() throws StepFailure {
        assertThat(find(search(request -> request <= 20 ? 0 : SPANS, request -> true)))
                .isEqualTo(21);
    }

    @Test
    void aTraceThatLostSomeSpansIsNotTaken() throws StepFailure {
        assertThat(find(search(request -> request <= 20 ? SPANS - 3 : SPANS, request -> true)))
                .isEqualTo(21);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5, 40, 200})
    void theOnlyWholeTraceIsFoundHoweverLateItArrives(int delay) throws StepFailure {
        assertThat(find(search(request -> request == 7 && requests >= 7 + delay ? SPANS : 0, request -> true)))
                .isEqualTo(7);
        assertThat(requests).isLessThanOrEqualTo(7 + 2 * delay);
        assertThat(lookups).isLessThanOrEqualTo(9 * requests);
    }

    @Test
    void requestsGoOnUntilATraceIsAsWanted() throws StepFailure {
        assertThat(find(search(request -> request < requests ? SPANS : 0, request -> request >= 30)))
                .isEqualTo(30);
    }

    @Test
    void requestsThatTimeOutAreSkipped() throws StepFailure {
        timesOut = request -> request <= 3;

        assertThat(find(search(request -> SPANS, request -> true))).isEqualTo(4);
    }

    @Test
    void aFailureSaysWhatBecameOfTheTraces() {
        assertThatThrownBy(() -> Poll.until("assembled", 0, search(request -> 0, request -> true)))
                .hasMessageEndingWith("no whole trace after 1 requests; trace 1 was not found");
        assertThatThrownBy(() -> Poll.until("assembled", 0, search(request -> 4, request -> true)))
                .hasMessageEndingWith("one has 4 of 10 spans");
        timesOut = request -> true;
        assertThatThrownBy(() -> Poll.until("assembled", 0, search(request -> SPANS, request -> true)))
                .hasMessageEndingWith("a request failed: Read timed out");
    }

    private TraceFinder search(IntUnaryOperator storedSpans, IntPredicate wanted) {
        return new TraceFinder(
                () -> {
                    if (timesOut.test(++requests)) {
                        throw new IOException("Read timed out");
                    }
                    return Integer.toString(requests);
                },
                id -> read(id, storedSpans.applyAsInt(Integer.parseInt(id))),
                SPANS,
                trace -> wanted.test(number(trace)));
    }

    private GetTraceReply read(String id, int spans) {
        lookups++;
        if (spans == 0) {
            throw new CommandException(ExitCode.NO, "trace " + id + " was not found");
        }
        GetTraceReply.Builder trace = GetTraceReply.newBuilder();
        trace.getSummaryBuilder().setTraceId(id);
        for (int span = 0; span < spans; span++) {
            trace.addSpansBuilder();
        }
        return trace.build();
    }

    private static int find(TraceFinder search) throws StepFailure {
        for (int look = 0; look < 1_000; look++) {
            Optional<GetTraceReply> found = search.look(new Poll.Seen());
            if (found.isPresent()) {
                return number(found.get());
            }
        }
        throw new AssertionError("no trace was found");
    }

    private static int number(GetTraceReply trace) {
        return Integer.parseInt(trace.getSummary().getTraceId());
    }
}
