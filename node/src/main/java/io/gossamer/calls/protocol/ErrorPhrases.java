package io.gossamer.calls.protocol;

import io.gossamer.proto.CallFailures;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The fixed phrases with which a server's errors begin. Only these are passed on, and never what follows them. */
final class ErrorPhrases {
    private record Entry(String phrase, String upperCase, CallFailures.Kind kind) {}

    private final List<Entry> entries;

    /** Both have commas between their phrases. */
    ErrorPhrases(String serverErrors, String rejections) {
        entries = Stream.concat(
                        parse(serverErrors, CallFailures.Kind.ERROR), parse(rejections, CallFailures.Kind.REJECTED))
                .toList();
    }

    private static Stream<Entry> parse(String list, CallFailures.Kind kind) {
        return Arrays.stream(list.split(",", -1))
                .map(String::strip)
                .map(phrase -> new Entry(phrase, phrase.toUpperCase(Locale.ROOT), kind));
    }

    /** @param otherwise the kind of an error that begins with none of them, in any case */
    void fail(Segment data, int at, String code, CallFailures.Kind otherwise, long id, Requests requests) {
        for (Entry entry : entries) {
            if (Words.matches(data, at, entry.upperCase())) {
                requests.fail(id, entry.kind(), code, entry.phrase());
                return;
            }
        }
        requests.fail(id, otherwise, code, "");
    }
}
