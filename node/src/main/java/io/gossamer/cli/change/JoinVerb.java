package io.gossamer.cli.change;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ChangeVerb;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.proto.JoinReply;
import io.gossamer.proto.JoinRequest;
import io.gossamer.proto.SeedOutcome;
import io.gossamer.text.Escape;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code join}: tells a running node of others. */
@TopLevel(TopLevel.Group.ADMIN)
@Command(
        name = "join",
        description = {
            "Connect a running node to a mesh. It retries until a seed responds.",
            "To join at every start, list the seeds under network.join.",
            "Exit code 1: no seed has been reached yet.",
            "Example: gossamer join host1 host2:7401"
        })
public final class JoinVerb extends ChangeVerb<JoinReply> {
    @Parameters(arity = "1..*", paramLabel = "HOST[:PORT]", description = "Seed nodes, with their gossip port.")
    List<String> seeds;

    @Override
    protected JoinReply change(MeshClient mesh) {
        return mesh.ask(
                stub -> stub.join(JoinRequest.newBuilder().addAllSeeds(seeds).build()));
    }

    @Override
    protected String sentence(JoinReply reply) {
        return String.join(
                "\n", reply.getOutcomesList().stream().map(JoinVerb::line).toList());
    }

    private static String line(SeedOutcome outcome) {
        return (outcome.getReached() ? "● " : "✗ ") + outcome.getSeed() + ": " + Escape.line(outcome.getText());
    }

    @Override
    protected ExitCode verdict(JoinReply reply) {
        return reply.getOutcomesList().stream().anyMatch(SeedOutcome::getReached) ? ExitCode.OK : ExitCode.NO;
    }
}
