package io.gossamer.cli.demo;

import io.gossamer.cli.exit.CommandException;
import io.gossamer.proto.GetTraceReply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Sends requests until one has a whole trace that is as wanted. It never waits for a particular trace, because an overloaded node refuses
 * spans, and their exporter then drops them or delivers them late.
 */
@NullMarked
final class TraceFinder implements Poll.Look<GetTraceReply> {
    /** Sends a request, and returns the id of its trace. */
    interface Sender {
        String send() throws IOException, StepFailure;
    }

    private final Sender sender;
    private final Function<String, GetTraceReply> reader;
    private final int spans;
    private final Predicate<GetTraceReply> wanted;
    private final List<String> sent = new ArrayList<>();

    /** @param spans how many a whole trace has */
    TraceFinder(Sender sender, Function<String, GetTraceReply> reader, int spans, Predicate<GetTraceReply> wanted) {
        this.sender = sender;
        this.reader = reader;
        this.spans = spans;
        this.wanted = wanted;
    }

    /** Judges the newest whole trace among those sent 1, 2, 4 and so on requests ago, which covers any delay with few lookups. */
    @Override
    public Optional<GetTraceReply> look(Poll.Seen seen) throws StepFailure {
        String problem = "";
        try {
            sent.add(sender.send());
        } catch (IOException failed) {
            problem = "a request failed: " + failed.getMessage();
        }
        for (int age = 1; age <= sent.size(); age *= 2) {
            String found;
            try {
                GetTraceReply trace = reader.apply(sent.get(sent.size() - age));
                if (trace.getSpansCount() == spans) {
                    seen.is("verdict " + trace.getSummary().getVerdict() + " "
                            + trace.getSummary().getNetworkCall().getEvidence());
                    return Optional.of(trace).filter(wanted);
                }
                found = "one has " + trace.getSpansCount() + " of " + spans + " spans";
            } catch (CommandException missing) {
                found = String.valueOf(missing.getMessage());
            }
            // The newest trace is usually still on its way, so the oldest one says more.
            if (problem.isEmpty() && age > sent.size() / 2) {
                problem = found;
            }
        }
        seen.is("no whole trace after " + sent.size() + " requests; " + problem);
        return Optional.empty();
    }
}
