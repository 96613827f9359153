package io.gossamer.metrics.export;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.gossamer.proto.RemoteWriteSeries;
import io.gossamer.storage.database.PrivateDirectory;
import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The requests that nodes which are gone had yet to send to one destination. Each node has a file, in which a request follows its length.
 * A restart sends a file from its start again. An instance is for one thread.
 */
final class AdoptedBacklog {
    private static final String UNFINISHED = "unfinished";
    private static final int REQUEST_BYTES_MAX = 32 << 20;

    /** Passes series to a consumer. */
    interface Source {
        void forEach(Consumer<RemoteWriteSeries> consumer);
    }

    private final Path directory;
    private final String prefix;
    private Optional<File> reading = Optional.empty();
    private long position;
    private long nextPosition;

    AdoptedBacklog(Path directory, String destination) {
        this.directory = directory;
        prefix = prefix(destination);
    }

    /** A destination's name may be any text. */
    private static String prefix(String destination) {
        return UUID.nameUUIDFromBytes(destination.getBytes(StandardCharsets.UTF_8)) + "-";
    }

    private static Stream<File> files(Path directory) {
        return Stream.ofNullable(directory.toFile().listFiles()).flatMap(Stream::of);
    }

    /** Deletes the files of all other destinations. */
    static void retain(Path directory, Set<String> destinations) {
        files(directory)
                .filter(file -> !file.getName().equals(UNFINISHED)
                        && destinations.stream().map(AdoptedBacklog::prefix).noneMatch(file.getName()::startsWith))
                .forEach(File::delete);
    }

    /** Adds a file, unless it exists. Returns false if series were left out because the directory would exceed a size. */
    boolean add(String name, Source source, long bytesMax) throws IOException {
        Path finished = PrivateDirectory.create(directory).resolve(prefix + name);
        if (Files.exists(finished)) {
            return true;
        }
        Path unfinished = directory.resolve(UNFINISHED);
        try (RandomAccessFile file = new RandomAccessFile(unfinished.toFile(), "rw")) {
            file.setLength(0);
            Requests requests = new Requests(
                    file, bytesMax - files(directory).mapToLong(File::length).sum());
            source.forEach(requests::add);
            requests.flush();
            file.getFD().sync();
            Files.move(unfinished, finished, StandardCopyOption.ATOMIC_MOVE);
            return requests.room >= 0;
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }

    /** Groups series into requests, and writes those for which there is room. */
    private static final class Requests {
        private final RandomAccessFile file;
        private final List<RemoteWriteSeries> series = new ArrayList<>();
        private long samples;
        private long room;

        Requests(RandomAccessFile file, long room) {
            this.file = file;
            this.room = room;
        }

        void add(RemoteWriteSeries next) {
            series.add(next);
            samples += RemoteWriteEncoder.times(next).count();
            if (samples >= Batch.SAMPLES_PER_REQUEST) {
                flush();
            }
        }

        void flush() {
            byte[] request = RemoteWriteEncoder.request(series).toByteArray();
            series.clear();
            samples = 0;
            room -= request.length;
            try {
                if (request.length > 0 && room >= 0) {
                    file.writeInt(request.length);
                    file.write(request);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** The next requests, or an empty batch. A damaged file is reported once, and deleted. */
    Batch peek() throws IOException {
        while (true) {
            if (reading.filter(File::exists).isEmpty()) {
                reading = files(directory)
                        .filter(file -> file.getName().startsWith(prefix))
                        .min(Comparator.naturalOrder());
                position = 0;
            }
            if (reading.isEmpty()) {
                return new Batch();
            }
            if (position < reading.get().length()) {
                return read(reading.get());
            }
            Files.deleteIfExists(reading.get().toPath());
        }
    }

    private Batch read(File path) throws IOException {
        Batch batch = new Batch();
        try (RandomAccessFile file = new RandomAccessFile(path, "r")) {
            file.seek(position);
            while (batch.samples() < Batch.SAMPLES && file.getFilePointer() < file.length()) {
                int length = file.readInt();
                if (length <= 0 || length > REQUEST_BYTES_MAX) {
                    throw new EOFException();
                }
                byte[] request = new byte[length];
                file.readFully(request);
                RemoteWriteEncoder.decode(ByteString.copyFrom(request)).forEach(batch::add);
                nextPosition = file.getFilePointer();
            }
        } catch (EOFException | InvalidProtocolBufferException damaged) {
            // What precedes the damage is sent first.
            if (batch.samples() == 0) {
                Files.deleteIfExists(path.toPath());
                throw new IOException("the rest of " + path + " was damaged and has been deleted", damaged);
            }
        }
        return batch;
    }

    /** Moves past the batch that {@link #peek} gave. */
    void advance() {
        position = nextPosition;
    }
}
