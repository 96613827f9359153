package io.gossamer.cli.alerts;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ChangeVerb;
import io.gossamer.proto.AddNoteRequest;
import io.gossamer.proto.ChangeReply;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code alerts note}: adds a note to an incident's timeline. */
@Command(
        name = "note",
        description = {
            "Add a note to the timeline of an alert's incident.",
            "Example: gossamer alerts note 3d57 'rolled payments back to 1.0.4'"
        })
@NullMarked
public final class NoteCommand extends ChangeVerb<ChangeReply> {
    @Parameters(
            index = "0",
            paramLabel = "ID",
            description = "Alert id from `alerts ls`; the first four digits are enough.")
    String id = "";

    @Parameters(index = "1", paramLabel = "TEXT", description = "Up to 2,000 characters.")
    String text = "";

    @Option(names = "--by", paramLabel = "NAME", description = "Author (default: $USER).")
    @Nullable
    String by;

    @Override
    protected ChangeReply change(MeshClient mesh) {
        AddNoteRequest request = AddNoteRequest.newBuilder()
                .setAlertId(ShortAlertId.whole(mesh, id))
                .setBy(author(by))
                .setText(text)
                .build();
        return mesh.ask(stub -> stub.addNote(request));
    }

    @Override
    protected String sentence(ChangeReply reply) {
        return reply.getText();
    }
}
