package io.gossamer.cli.traces;

import io.gossamer.cli.output.Page;
import io.gossamer.proto.AppLog;
import io.gossamer.proto.SearchLogsReply;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** The hits of a search with the records around them. As in grep, groups that overlap are joined. */
@NullMarked
final class LogContext {
    private final Set<String> hits = new HashSet<>();
    private final Map<String, Integer> groupById = new HashMap<>();

    /** Returns the groups one after the other, newest first. */
    SearchLogsReply expand(SearchLogsReply found, Function<String, List<AppLog>> around) {
        hits.clear();
        groupById.clear();
        Map<Integer, Set<AppLog>> groups = new TreeMap<>();
        for (AppLog hit : found.getLogsList()) {
            hits.add(hit.getId());
            List<AppLog> logs = around.apply(hit.getId());
            int group = logs.stream()
                    .map(AppLog::getId)
                    .filter(groupById::containsKey)
                    .findFirst()
                    .map(groupById::get)
                    .orElse(groups.size());
            logs.forEach(log -> groupById.put(log.getId(), group));
            groups.computeIfAbsent(group, first -> new LinkedHashSet<>()).addAll(logs.isEmpty() ? List.of(hit) : logs);
        }
        return found.toBuilder()
                .clearLogs()
                .addAllLogs(groups.values().stream().flatMap(Set::stream).toList())
                .build();
    }

    void print(List<AppLog> oldestFirst, Page page) {
        for (int i = 0; i < oldestFirst.size(); i++) {
            AppLog log = oldestFirst.get(i);
            if (i > 0
                    && !Objects.equals(
                            groupById.get(log.getId()),
                            groupById.get(oldestFirst.get(i - 1).getId()))) {
                page.line("--");
            }
            page.line((hits.contains(log.getId()) ? "> " : "  ") + LogPrinter.line(log, page));
        }
    }
}
