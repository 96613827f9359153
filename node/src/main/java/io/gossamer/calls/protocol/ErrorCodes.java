package io.gossamer.calls.protocol;

import io.gossamer.proto.CallFailures;
import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.Stream;

/** The numbered errors of a protocol, with their fixed names. These stand in for a server's words, which may repeat a client's values. */
final class ErrorCodes {
    private record Entry(int number, String code, String name, CallFailures.Kind kind) {}

    private final Entry[] entries;
    private final int[] numbers;

    /** Both list entries such as {@code 404 NOT_FOUND}, with commas between them. */
    ErrorCodes(String serverErrors, String rejections) {
        entries = Stream.concat(
                        parse(serverErrors, CallFailures.Kind.ERROR), parse(rejections, CallFailures.Kind.REJECTED))
                .sorted(Comparator.comparingInt(Entry::number))
                .toArray(Entry[]::new);
        numbers = Arrays.stream(entries).mapToInt(Entry::number).toArray();
    }

    private static Stream<Entry> parse(String list, CallFailures.Kind kind) {
        return Arrays.stream(list.split(",", -1))
                .map(entry -> entry.strip().split(" ", 2))
                .map(parts -> new Entry(Integer.parseInt(parts[0]), parts[0], parts[1], kind));
    }

    /** A number that is not listed is a rejection without a name. */
    void fail(int number, long id, Requests requests) {
        int found = Arrays.binarySearch(numbers, number);
        if (found >= 0) {
            requests.fail(id, entries[found].kind(), entries[found].code(), entries[found].name());
        } else {
            requests.fail(id, CallFailures.Kind.REJECTED, number > 0 ? Integer.toString(number) : "", "");
        }
    }
}
