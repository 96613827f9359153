package io.gossamer.core.membership;

import com.google.protobuf.ByteString;
import io.gossamer.core.environment.Version;
import io.gossamer.core.identity.DataDirectoryException;
import io.gossamer.core.identity.MembersFile;
import io.gossamer.model.Member;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.proto.GossipUpdate;
import io.gossamer.proto.KnownMembers;
import io.gossamer.swim.Swim;
import io.gossamer.time.Clock;
import io.gossamer.wire.MalformedPacketException;
import io.gossamer.wire.record.MemberRecord;
import io.gossamer.wire.record.RecordCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers who belongs to the mesh over a restart of everybody. After a power cut the first daemons that are back know nobody: without
 * this a host that stays away would be missed by none of them.
 *
 * <p>Who has run on knows better than any file, also who has left or was replaced meanwhile. So nothing is recalled while somebody is
 * there in the very life that the file has of it. On one thread, which may wait for the disk.
 */
public final class MemberMemory {
    /** By then the others have said whom they know. */
    static final long RECALL_NANOS = Duration.ofSeconds(20).toNanos();

    /** Who hears nobody waits longer: whoever is there knows better. */
    static final long RECALL_ALONE_NANOS = Duration.ofMinutes(5).toNanos();

    /** In a larger mesh somebody always comes or goes, and the file has hundreds of kilobytes. */
    private static final int SMALL_MESH_MAX = 64;

    /** A tag and a length; and of the mesh's id. */
    private static final int FRAME_BYTES = 24;

    private static final long LARGE_PERIOD_NANOS = Duration.ofMinutes(1).toNanos();
    private static final Logger LOG = LoggerFactory.getLogger(MemberMemory.class);

    private final MembershipNode membership;
    private final MembersFile file;
    private final Predicate<MemberRecord> departed;
    private final Clock clock;
    private final long startedNanos;
    private boolean isRecalled;
    private long keptVersion = -1;
    private long keptNanos;

    /** @param departed left or was forgotten, as was decided for the whole mesh */
    public MemberMemory(MembershipNode membership, MembersFile file, Predicate<MemberRecord> departed, Clock clock) {
        this.membership = membership;
        this.file = file;
        this.departed = departed;
        this.clock = clock;
        this.startedNanos = clock.monotonicNanos();
        this.keptNanos = startedNanos;
    }

    /** To be called every few seconds. */
    public void tend() throws DataDirectoryException {
        MembershipView view = membership.view();
        long nowNanos = clock.monotonicNanos();
        if (isRecalled) {
            keep(view, nowNanos);
        } else if (nowNanos - startedNanos >= (counted(view) > 1 ? RECALL_NANOS : RECALL_ALONE_NANOS)) {
            isRecalled = true;
            recall(view);
        }
    }

    private static long counted(MembershipView view) {
        return view.members().stream()
                .filter(member -> member.state().isCounted())
                .count();
    }

    private void recall(MembershipView view) throws DataDirectoryException {
        Optional<KnownMembers> known =
                file.read().filter(kept -> kept.getMeshId().equals(bytes(view.meshId())));
        List<MemberRecord> missing =
                known.map(kept -> missing(kept, view, departed)).orElse(List.of());
        if (!missing.isEmpty()) {
            LOG.warn(
                    "Members missing since the mesh restarted: {}",
                    missing.stream().map(MemberRecord::name).toList());
            membership.change((machine, now) -> machine.remember(now, missing));
        }
    }

    /** Those of whom nothing is known here: neither they, nor another one that has their name now. Nobody while somebody has run on. */
    static List<MemberRecord> missing(KnownMembers known, MembershipView view, Predicate<MemberRecord> departed) {
        List<MemberRecord> records = records(known);
        if (records.stream().anyMatch(record -> hasRunOn(record, view))) {
            return List.of();
        }
        Set<NodeId> ids = new HashSet<>();
        Set<String> names = new HashSet<>();
        for (Member member : view.members()) {
            ids.add(member.id());
            names.add(member.name());
        }
        return records.stream()
                .filter(record -> !ids.contains(record.id()) && !names.contains(record.name()))
                .filter(record -> !departed.test(record))
                .toList();
    }

    /** Told by the number of its boot, not by when it says that it started: a host without a clock of its own seems to be the oldest. */
    private static boolean hasRunOn(MemberRecord record, MembershipView view) {
        return view.member(record.id())
                .filter(member -> member.state().isCounted())
                .filter(member -> member.incarnation() >>> 32 == record.incarnation() >>> 32)
                .isPresent();
    }

    static List<MemberRecord> records(KnownMembers known) {
        List<MemberRecord> records = new ArrayList<>();
        for (GossipUpdate update : known.getRecordsList()) {
            try {
                RecordCodec.decode(update)
                        .filter(MemberRecord.class::isInstance)
                        .map(MemberRecord.class::cast)
                        .ifPresent(records::add);
            } catch (MalformedPacketException damaged) {
                LOG.debug("Failed to read a saved member record: {}", damaged.reason());
            }
        }
        return records;
    }

    private void keep(MembershipView view, long nowNanos) throws DataDirectoryException {
        boolean isLarge = view.members().size() > SMALL_MESH_MAX;
        if (view.version() == keptVersion || isLarge && nowNanos - keptNanos < LARGE_PERIOD_NANOS) {
            return;
        }
        keptNanos = nowNanos;
        KnownMembers.Builder members =
                KnownMembers.newBuilder().setMeshId(bytes(view.meshId())).setWrittenBy(Version.get());
        int bytes = FRAME_BYTES + members.getWrittenByBytes().size();
        for (MemberRecord record : records()) {
            GossipUpdate update = RecordCodec.encode(record);
            bytes += update.getSerializedSize() + FRAME_BYTES;
            if (!record.id().equals(view.self()) && bytes < MembersFile.BYTES_MAX) {
                members.addRecords(update);
            }
        }
        file.write(members.build());
        keptVersion = view.version(); // what failed is tried again
    }

    private List<MemberRecord> records() throws DataDirectoryException {
        try {
            return membership.ask(Swim::records).get(10, TimeUnit.SECONDS);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new DataDirectoryException("this node is stopping", stopping); // and keeps what it has
        } catch (ExecutionException | TimeoutException busy) {
            throw new DataDirectoryException("Failed to read the member list", busy);
        }
    }

    private static ByteString bytes(NodeId id) {
        return ByteString.copyFrom(id.bytes());
    }
}
