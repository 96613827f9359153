package io.gossamer.cli.history;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.Terminal;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.proto.FileChunk;
import io.gossamer.text.Escape;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import picocli.CommandLine.Option;

/** {@code --out}. A file appears under its name only when it is complete, so a failure leaves an earlier file intact. */
final class OutputFile {
    private static final Duration TRANSFER_MAX = Duration.ofHours(12);

    @Option(
            names = "--out",
            required = true,
            paramLabel = "FILE",
            description = "The file to write, or - for standard output.")
    String name = "";

    /** Produces the content. */
    interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /** The given format, else the file's extension; standard output defaults to the first format. */
    String format(String given, String... formats) {
        String implied = name.equals("-") ? formats[0] : name.substring(name.lastIndexOf('.') + 1);
        String format = (given.isEmpty() ? implied : given).toLowerCase(Locale.ROOT);
        if (!List.of(formats).contains(format)) {
            throw new CommandException(
                    ExitCode.USAGE, "the file's extension or --format must be one of: " + String.join(", ", formats));
        }
        return format;
    }

    void write(Terminal terminal, Content content) {
        try {
            Path path = Path.of(name).toAbsolutePath();
            if (name.equals("-")) {
                content.writeTo(terminal.out());
            } else if (Files.exists(path) && !Files.isRegularFile(path)) {
                writeDirectly(path, content); // a pipe or device must not be replaced
            } else {
                replace(Files.exists(path) ? path.toRealPath() : path, content);
            }
        } catch (IOException | UncheckedIOException e) {
            throw new CommandException(ExitCode.FAILED, "cannot write " + name + ": " + reason(e), e);
        }
    }

    static String reason(Exception e) {
        if (e instanceof NoSuchFileException) {
            return "no such file or directory";
        }
        return e instanceof AccessDeniedException ? "permission denied" : String.valueOf(e.getMessage());
    }

    private static void writeDirectly(Path path, Content content) throws IOException {
        try (OutputStream out = Files.newOutputStream(path)) {
            content.writeTo(out);
        }
    }

    private static void replace(Path path, Content content) throws IOException {
        Path partial = Files.createFile(path.resolveSibling(".gossamer-" + UUID.randomUUID() + ".part"));
        partial.toFile().deleteOnExit();
        try (FileChannel file = FileChannel.open(partial, StandardOpenOption.WRITE)) {
            if (Files.exists(path)) {
                Files.setPosixFilePermissions(
                        partial, Files.getPosixFilePermissions(path)); // a private file stays private
            }
            content.writeTo(Channels.newOutputStream(file));
            file.force(true);
            Files.move(partial, path, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    /** Saves a streamed file, with progress and warnings on standard error. */
    <Q> void download(
            Terminal terminal,
            MeshClient mesh,
            MethodDescriptor<Q, FileChunk> method,
            Q request,
            TransferProgress progress) {
        write(
                terminal,
                out -> mesh.stream(method, request, TRANSFER_MAX, chunk -> {
                    chunk.getUnreachedList()
                            .forEach(node -> terminal.err()
                                    .println(Escape.line("warning: data from "
                                            + node.getNode().getName() + " is incomplete: " + node.getReason())));
                    chunk.getWarningsList()
                            .forEach(warning -> terminal.err().println(Escape.line("warning: " + warning)));
                    try {
                        chunk.getData().writeTo(out);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e.getMessage(), e);
                    }
                    progress.add(chunk.getRows() - progress.rows());
                    return !name.equals("-") || !terminal.out().checkError();
                }));
    }

    String shownName() {
        return name.equals("-") ? "standard output" : Escape.line(name);
    }
}
