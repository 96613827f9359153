package io.gossamer.control.raft.voter;

import io.gossamer.control.raft.GroupKey;
import io.gossamer.control.raft.ratis.RatisDivision.Peer;
import io.gossamer.model.NodeId;
import io.gossamer.storage.database.PrivateDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What consensus keeps on this node's disk, and the only class that creates files there besides Ratis.
 *
 * <pre>
 * raft/peer            incarnation (random: a wiped directory is another voter), highest epoch seen, in which mesh
 * raft/group           mesh, epoch and first voters of the group whose log is here; written before the log exists
 * raft/pledge          this founder's one vote: mesh, founders
 * raft/seed-EPOCH      state that a recovered group starts from; gone once the group has it
 * raft/term            the highest Raft term seen lately, written in place: a full disk takes that, too
 * raft/log/GROUP/      Ratis's own
 * raft.new/            what raft/ will be when it is put aside
 * raft-archive/        groups that this node gave up, until {@link RaftArchives} deletes them
 * raft-quarantine/     directories that could not be read, likewise
 * </pre>
 *
 * Every write is synced, renamed into place and synced in its directory before the method returns.
 */
public final class RaftHome {
    private static final String SUCCESSOR = "raft.new";

    private final NodeId self;
    private final Path dataDir;
    private final Path raft;
    private volatile String incarnation = "";
    private volatile Reached reached = new Reached("", 0);

    /**
     * @param firstVoters empty where this node was added to a running group
     * @param started its log has existed here
     */
    public record StoredGroup(GroupKey key, List<Peer> firstVoters, boolean started) {}

    public record Pledge(NodeId meshId, List<String> founders) {}

    /**
     * How far the epochs of a mesh have come. They count within one: those of a mesh that was left bar nobody from another.
     *
     * @param mesh empty: not known
     */
    private record Reached(String mesh, long epoch) {
        Reached with(GroupKey key) {
            String next = key.meshId().toString();
            return new Reached(next, isOf(next) ? Math.max(epoch, key.epoch()) : key.epoch());
        }

        boolean isOf(String other) {
            return mesh.isEmpty() || mesh.equals(other);
        }
    }

    public RaftHome(NodeId self, Path dataDir) {
        this.self = self;
        this.dataDir = dataDir;
        this.raft = dataDir.resolve("raft");
    }

    /** Before anything else is asked of it. */
    public void open() throws IOException {
        Path successor = dataDir.resolve(SUCCESSOR);
        if (!Files.exists(raft) && Files.exists(successor.resolve("peer"))) {
            // It died between two renames: without what was ready by then, the highest epoch would be forgotten.
            move(successor, raft);
        }
        if (Files.exists(raft) && !Files.isDirectory(raft)) {
            // The exception that follows otherwise has no words but the path.
            throw new IOException(
                    raft + " is a file, not a directory: move it away, and this node will create an empty one");
        }
        PrivateDirectory.create(raft);
        readPeer();
        Optional<StoredGroup> group = group();
        if (group.isPresent() && group.get().started() && !hasLog(group.get().key())) {
            // The log was deleted under a voter that others count on: what comes back must not be that voter.
            setAside("raft-archive", "wiped");
        }
    }

    private void readPeer() throws IOException {
        Map<String, String> peer = read("peer").orElse(Map.of());
        reached = new Reached(peer.getOrDefault("epoch_mesh", ""), Long.parseLong(peer.getOrDefault("epoch_max", "0")));
        incarnation = peer.getOrDefault("incarnation", "");
        if (incarnation.isEmpty()) {
            incarnation = randomIncarnation();
            writePeer();
        }
    }

    /** With it this node is another peer to Raft. */
    private static String randomIncarnation() {
        byte[] random = new byte[4];
        new SecureRandom().nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    private void writePeer() throws IOException {
        write("peer", peerText(incarnation, reached));
    }

    private static String peerText(String ofIncarnation, Reached epochs) {
        return "incarnation=" + ofIncarnation + "\nepoch_max=" + epochs.epoch() + "\nepoch_mesh=" + epochs.mesh()
                + "\n";
    }

    public String peerId() {
        return self + "-" + incarnation;
    }

    public static Optional<NodeId> nodeOf(String peerId) {
        try {
            return Optional.of(NodeId.parse(peerId.substring(0, 2 * NodeId.BYTES)));
        } catch (IllegalArgumentException | IndexOutOfBoundsException notOurs) {
            return Optional.empty();
        }
    }

    public Path logDir() {
        return raft.resolve("log");
    }

    public boolean hasLog(GroupKey key) {
        return Files.isDirectory(logDir().resolve(key.uuid().toString()));
    }

    /** The highest epoch of its last mesh that this disk took part in, or gave its group up for; 0 if none. */
    public long epochMax() {
        return reached.epoch();
    }

    /** The same of that mesh; 0 if this disk was in another since. */
    long epochMax(NodeId mesh) {
        Reached now = reached;
        return now.isOf(mesh.toString()) ? now.epoch() : 0;
    }

    /** From now on this node votes in no older one, also after a restart: whoever leads one still asks it to. */
    public void renounceBefore(GroupKey newer) throws IOException {
        reached = reached.with(newer);
        writePeer();
    }

    public Optional<StoredGroup> group() throws IOException {
        Optional<Map<String, String>> stored = read("group");
        if (stored.isEmpty()) {
            return Optional.empty();
        }
        Map<String, String> fields = stored.get();
        List<Peer> first = new ArrayList<>();
        for (String voter : words(fields.getOrDefault("first_voters", ""))) {
            int at = voter.indexOf('@');
            first.add(new Peer(voter.substring(0, at), voter.substring(at + 1)));
        }
        GroupKey key = new GroupKey(NodeId.parse(fields.get("mesh")), Long.parseLong(fields.get("epoch")));
        return Optional.of(new StoredGroup(key, List.copyOf(first), Boolean.parseBoolean(fields.get("started"))));
    }

    /** Before the log exists: whoever finds this file and no log starts the same group, never another. */
    public void storeGroup(StoredGroup group) throws IOException {
        reached = reached.with(group.key());
        writePeer();
        write("group", groupText(group));
    }

    private static String groupText(StoredGroup group) {
        StringBuilder first = new StringBuilder();
        for (Peer voter : group.firstVoters()) {
            first.append(first.length() == 0 ? "" : " ")
                    .append(voter.id())
                    .append('@')
                    .append(voter.address());
        }
        return "mesh=" + group.key().meshId() + "\nepoch=" + group.key().epoch() + "\nfirst_voters=" + first
                + "\nstarted=" + group.started() + "\n";
    }

    public Optional<Pledge> pledge() throws IOException {
        return read("pledge")
                .map(fields ->
                        new Pledge(NodeId.parse(fields.get("mesh")), words(fields.getOrDefault("founders", ""))));
    }

    public void storePledge(Pledge pledge) throws IOException {
        write("pledge", "mesh=" + pledge.meshId() + "\nfounders=" + String.join(" ", pledge.founders()) + "\n");
    }

    /** What the group of this epoch starts from, while it has not got it. */
    public Optional<byte[]> seed(GroupKey key) throws IOException {
        Path file = raft.resolve(seedName(key));
        return Files.exists(file) ? Optional.of(Files.readAllBytes(file)) : Optional.empty();
    }

    public void dropSeed(GroupKey key) throws IOException {
        if (Files.deleteIfExists(raft.resolve(seedName(key)))) {
            sync(raft);
        }
    }

    private static String seedName(GroupKey key) {
        return "seed-" + key.epoch();
    }

    /** Unsynced: after a crash of the host the file system may be some terms behind. */
    void noteTerm(long term) throws IOException {
        ByteBuffer text = StandardCharsets.US_ASCII.encode(String.format("term=%019d%n", term));
        try (FileChannel file =
                FileChannel.open(raft.resolve("term"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            while (text.hasRemaining()) {
                file.write(text);
            }
        }
    }

    /** 0: of none. */
    long notedTerm() throws IOException {
        String noted = read("term").orElse(Map.of()).getOrDefault("term", "");
        return noted.matches("[0-9]{19}") ? Long.parseLong(noted) : 0;
    }

    /**
     * This node's group is given up, and the one of a newer epoch begins here, with this node alone and a state to start from. All at
     * once: what follows is on the disk before anything moves.
     *
     * @param address where this node's Raft server is dialled
     */
    public void succeed(String why, GroupKey newer, String address, byte[] state) throws IOException {
        Reached after = reached.with(newer);
        setAside("raft-archive", why, after, (successor, next) -> {
            writeBytes(successor, seedName(newer), state);
            List<Peer> alone = List.of(new Peer(self + "-" + next, address));
            writeBytes(successor, "group", bytes(groupText(new StoredGroup(newer, alone, false))));
        });
    }

    /** This node gives its group up for another: the log is kept under another name, and the next vote is a new peer's. */
    public void archive(String why) throws IOException {
        setAside("raft-archive", why);
    }

    /** This node was voted out, or never in: the group lives on without this log, which is deleted. */
    public void retire() throws IOException {
        deleteTree(setAside("raft-archive", "retired"));
    }

    /** The log cannot be read: kept for a person, and this node returns as a new peer. @return where it is now */
    public Path quarantine() throws IOException {
        return setAside("raft-quarantine", "unreadable");
    }

    /** What else the next directory begins with. */
    private interface Dowry {
        void put(Path successor, String nextIncarnation) throws IOException;
    }

    private Path setAside(String where, String why) throws IOException {
        return setAside(where, why, reached, (successor, next) -> {});
    }

    private Path setAside(String where, String why, Reached after, Dowry dowry) throws IOException {
        Path target = dataDir.resolve(where);
        PrivateDirectory.create(target);
        Path place = target.resolve(String.format("%s-%05d", why, 1 + lastNumber(target, why)));
        // What comes after it is ready before it goes: on a full disk nothing has happened.
        Path successor = dataDir.resolve(SUCCESSOR);
        if (Files.exists(successor)) {
            deleteTree(successor); // of an attempt that came to nothing, with what it would have begun with
        }
        PrivateDirectory.create(successor);
        String next = randomIncarnation();
        dowry.put(successor, next);
        writeBytes(successor, "peer", bytes(peerText(next, after))); // last: whoever finds it finds all
        Files.setLastModifiedTime(raft, Files.getLastModifiedTime(successor)); // an archive expires by this time
        move(raft, place);
        move(successor, raft);
        incarnation = next;
        reached = after;
        return place;
    }

    private static void move(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        sync(to.getParent());
        sync(from.getParent());
    }

    /** After the highest that is there: a number that was deleted is not given again, or the newest would look old. */
    private static int lastNumber(Path directory, String why) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.map(path -> path.getFileName().toString())
                    .filter(name -> name.matches(Pattern.quote(why) + "-[0-9]{5,9}"))
                    .mapToInt(name -> Integer.parseInt(name.substring(why.length() + 1)))
                    .max()
                    .orElse(0);
        }
    }

    static void deleteTree(Path root) throws IOException {
        List<Path> paths;
        try (Stream<Path> walk = Files.walk(root)) {
            paths = walk.sorted(java.util.Comparator.reverseOrder()).toList();
        }
        for (Path path : paths) {
            Files.delete(path);
        }
    }

    private static List<String> words(String text) {
        return text.isBlank() ? List.of() : List.of(text.trim().split(" "));
    }

    private Optional<Map<String, String>> read(String name) throws IOException {
        Path file = raft.resolve(name);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        Map<String, String> fields = new TreeMap<>();
        for (String line : Files.readAllLines(file, StandardCharsets.UTF_8)) {
            int equals = line.indexOf('=');
            if (equals > 0) {
                fields.put(line.substring(0, equals), line.substring(equals + 1));
            }
        }
        return Optional.of(fields);
    }

    private void write(String name, String text) throws IOException {
        writeBytes(raft, name, bytes(text));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static void writeBytes(Path directory, String name, byte[] bytes) throws IOException {
        Path partial = directory.resolve(name + ".part");
        try (FileChannel file = FileChannel.open(
                partial, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            ByteBuffer buffer = ByteBuffer.wrap(bytes);
            while (buffer.hasRemaining()) {
                file.write(buffer);
            }
            file.force(true);
            Files.move(
                    partial,
                    directory.resolve(name),
                    StandardCopyOption.ATOMIC_MOVE,
                    StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(partial);
        }
        sync(directory);
    }

    /** What was renamed in it, or into it, stays so. */
    private static void sync(Path directory) throws IOException {
        try (FileChannel entries = FileChannel.open(directory, StandardOpenOption.READ)) {
            entries.force(true);
        }
    }
}
