package io.gossamer.cli.traces;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.output.Page;
import io.gossamer.proto.DeleteLogsReply;
import io.gossamer.proto.DeleteLogsRequest;
import io.gossamer.proto.ListLogDeletionsReply;
import io.gossamer.proto.ListLogDeletionsRequest;
import io.gossamer.proto.LogDeletionsGrpc;
import io.gossamer.text.Escape;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** {@code logs delete}: counts the lines, deletes them if that is confirmed, and waits for the nodes' disks. */
@NullMarked
record LogDeletion(MeshClient mesh, Duration timeout) {
    private static final int SERVICES_LISTED_MAX = 10;
    private static final long POLL_MILLIS = 500;

    DeleteLogsReply send(DeleteLogsRequest.Builder request) {
        return mesh.call(LogDeletionsGrpc.getDeleteLogsMethod(), request.build(), timeout);
    }

    static void print(DeleteLogsReply reply, Page page) {
        String found = count(reply.getRecords(), "line")
                + (reply.getQuotations() == 0
                        ? ""
                        : " and " + count(reply.getQuotations(), "quotation") + " in incidents");
        if (!reply.getId().isEmpty()) {
            page.line("Deleted " + found + ".");
            return;
        }
        page.line("The query selects " + found + ".");
        reply.getRecordsByServiceMap().entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(SERVICES_LISTED_MAX)
                .forEach(each -> page.line("  " + Escape.line(each.getKey()) + ": " + count(each.getValue(), "line")));
        if (reply.getRecordsByServiceCount() > SERVICES_LISTED_MAX) {
            page.line("  and " + count(reply.getRecordsByServiceCount() - SERVICES_LISTED_MAX, "more service"));
        }
    }

    private static String count(long number, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : "s");
    }

    /** Returns a sentence for the nodes that are still at work after the timeout, and one for those that are away. */
    List<String> awaitErasure(String id) throws InterruptedException {
        long started = System.nanoTime();
        while (true) {
            ListLogDeletionsReply reply = mesh.call(
                    LogDeletionsGrpc.getListLogDeletionsMethod(),
                    ListLogDeletionsRequest.getDefaultInstance(),
                    timeout);
            List<String> erasing = reply.getDeletionsList().stream()
                    .filter(each -> each.getId().equals(id))
                    .flatMap(each -> each.getErasingNodesList().stream())
                    .toList();
            if (erasing.isEmpty() || System.nanoTime() - started > timeout.toNanos()) {
                return Stream.concat(
                                naming(erasing, "the lines are still being removed from the disks of "),
                                naming(
                                        reply.getUnreachedNodesList(),
                                        "these nodes delete their lines when they return: "))
                        .toList();
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    private static Stream<String> naming(List<String> nodes, String opening) {
        return nodes.isEmpty() ? Stream.empty() : Stream.of(opening + Escape.truncate(String.join(", ", nodes), 300));
    }
}
