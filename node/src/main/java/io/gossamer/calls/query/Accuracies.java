package io.gossamer.calls.query;

import io.gossamer.proto.CallWindow;
import io.gossamer.proto.LocalCallsReply.Accuracy;
import java.util.Locale;
import java.util.stream.Stream;

/** How far the counts of a time can be trusted. */
final class Accuracies {
    private Accuracies() {}

    static Accuracy of(CallWindow window) {
        return window.getIncomplete()
                ? Accuracy.INCOMPLETE
                : window.getWatchedShare() < 1 ? Accuracy.ESTIMATED : Accuracy.EXACT;
    }

    static Accuracy of(String label) {
        return Stream.of(Accuracy.EXACT, Accuracy.ESTIMATED)
                .filter(each -> label(each).equals(label))
                .findAny()
                .orElse(Accuracy.INCOMPLETE);
    }

    /** In series and in the API. */
    static String label(Accuracy accuracy) {
        return accuracy.name().toLowerCase(Locale.ROOT);
    }

    static Accuracy worse(Accuracy one, Accuracy other) {
        return one == Accuracy.EXACT || other == Accuracy.INCOMPLETE ? other : one;
    }
}
