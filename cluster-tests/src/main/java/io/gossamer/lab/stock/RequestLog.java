package io.gossamer.lab.stock;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The load generator's own view of a run, which shows whether a scenario hurt anybody. */
record RequestLog(List<Request> requests) {
    static final String HEADER = "at_ms,stream,status,duration_ms";

    /** One request. Its status is 0 if no answer came. */
    record Request(long atMs, String stream, int status, long durationMs) {
        /** Healthy traffic includes requests for things that do not exist. */
        boolean failed() {
            return status == 0 || (status >= 400 && status != 404);
        }

        String toCsv() {
            return atMs + "," + stream + "," + status + "," + durationMs;
        }
    }

    /** Empty if the file does not exist. Skips the header, and a last line that is still being written. */
    static RequestLog read(Path file) throws IOException {
        List<Request> requests = new ArrayList<>();
        for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
            if (line.matches("\\d+,[^,]+,\\d+,\\d+")) {
                String[] fields = line.split(",", -1);
                requests.add(new Request(
                        Long.parseLong(fields[0]), fields[1], Integer.parseInt(fields[2]), Long.parseLong(fields[3])));
            }
        }
        return new RequestLog(requests);
    }

    /** The requests to one site, or all if its name is empty. */
    RequestLog of(String site) {
        return new RequestLog(requests.stream()
                .filter(request -> site.isEmpty() || request.stream().equals(site))
                .toList());
    }

    /** For each stream, its requests that began in the range: how many failed, and the median and 95th percentile of their durations. */
    String describe(long fromMs, long untilMs) {
        Map<String, List<Request>> streams = requests.stream()
                .filter(request -> request.atMs() >= fromMs && request.atMs() < untilMs)
                .collect(Collectors.groupingBy(Request::stream, TreeMap::new, Collectors.toList()));
        List<String> parts = new ArrayList<>();
        streams.forEach((name, list) -> {
            long[] durations =
                    list.stream().mapToLong(Request::durationMs).sorted().toArray();
            parts.add(String.format(
                    Locale.ROOT,
                    "%s: %d of %d failed, %d / %d ms",
                    name,
                    list.stream().filter(Request::failed).count(),
                    list.size(),
                    durations[durations.length / 2],
                    durations[durations.length * 95 / 100]));
        });
        return parts.isEmpty() ? "no requests" : String.join("; ", parts);
    }
}
