package io.gossamer.storage.trace;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.storage.trace.internal.ScanBuffer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompressionOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.RocksObject;
import org.rocksdb.SstFileMetaData;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * The RocksDB instance of a trace store. Segment keys only ever ascend, so table files never overlap: compaction moves them without
 * rewriting, and retention deletes them whole. Only {@link LogEraser} rewrites them.
 * {@link TraceStore} prevents calls after {@link #close}.
 */
final class TraceDatabase implements AutoCloseable {
    private static final long CACHE_BYTES = 16L << 20;

    /** Fills an atomic batch. */
    interface Writes {
        void addTo(WriteBatch batch) throws RocksDBException;
    }

    /** Receives the entries of a scan. */
    interface Entries {
        void accept(byte[] key, byte[] value) throws IOException;
    }

    private interface Change {
        void apply() throws RocksDBException;
    }

    final ColumnFamilyHandle state;
    final ColumnFamilyHandle journal;
    final ColumnFamilyHandle recent;
    final ColumnFamilyHandle kept;
    final ColumnFamilyHandle metrics;
    /** The size of the write-ahead log at which memtables are flushed. */
    final long walBytes;

    private final Deque<RocksObject> owned = new ArrayDeque<>();
    private final List<ColumnFamilyHandle> families = new ArrayList<>();
    private final RocksDB db;
    private final Path directory;
    private final WriteOptions writeOptions;
    private final ReadOptions uncached;
    private final AtomicLong writtenBytes = new AtomicLong();
    private volatile long syncedBytes;
    private volatile @Nullable RocksDBException failure;

    TraceDatabase(Path directory, long diskBytes) throws IOException {
        RocksDB.loadLibrary();
        this.directory = directory;
        walBytes = Math.min(16L << 20, diskBytes / 32);
        writeOptions = own(new WriteOptions());
        uncached = own(new ReadOptions().setFillCache(false));
        DBOptions options = own(new DBOptions()
                .setCreateIfMissing(true)
                .setCreateMissingColumnFamilies(true)
                .setMaxOpenFiles(256)
                .setMaxBackgroundJobs(2)
                .setMaxTotalWalSize(walBytes)
                .setAllowFAllocate(false)
                .setMaxManifestFileSize(1 << 20)
                .setKeepLogFileNum(2)
                .setMaxLogFileSize(1 << 19)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setStatsDumpPeriodSec(0)
                .setStatsPersistPeriodSec(0));
        LRUCache cache = own(new LRUCache(CACHE_BYTES, 2));
        // A tiny block size gives every column its own compressed block, so reading one does not decompress its
        // neighbours.
        ColumnFamilyOptions segments =
                familyOptions(cache, 16).setLevel0FileNumCompactionTrigger(1).setTtl(0);
        ColumnFamilyOptions entries = familyOptions(cache, 16 << 10).setLevel0FileNumCompactionTrigger(2);
        try {
            db = own(RocksDB.open(
                    options,
                    directory.toString(),
                    List.of(
                            descriptor("default", entries),
                            descriptor("journal", entries),
                            descriptor("recent", segments),
                            descriptor("kept", segments),
                            descriptor("metrics", entries)),
                    families));
        } catch (RocksDBException e) {
            owned.forEach(RocksObject::close);
            throw new IOException(e.getMessage(), e);
        }
        families.forEach(owned::push);
        state = families.get(0);
        journal = families.get(1);
        recent = families.get(2);
        kept = families.get(3);
        metrics = families.get(4);
    }

    private ColumnFamilyOptions familyOptions(LRUCache cache, int blockBytes) {
        return own(new ColumnFamilyOptions()
                .setWriteBufferSize(walBytes)
                .setTargetFileSizeBase(walBytes / 2)
                .setMaxBytesForLevelBase(walBytes * 2)
                .setCompressionType(CompressionType.ZSTD_COMPRESSION)
                .setCompressionOptions(own(new CompressionOptions().setLevel(1)))
                .setTableFormatConfig(
                        new BlockBasedTableConfig().setBlockCache(cache).setBlockSize(blockBytes)));
    }

    private static ColumnFamilyDescriptor descriptor(String name, ColumnFamilyOptions options) {
        return new ColumnFamilyDescriptor(name.getBytes(UTF_8), options);
    }

    private <T extends RocksObject> T own(T object) {
        owned.push(object);
        return object;
    }

    static boolean isCorruption(IOException e) {
        return e instanceof SegmentRef.ExpiredException
                || e.getCause() instanceof RocksDBException cause && isCorruption(cause);
    }

    /** A table file or manifest that is missing is reported as an I/O error. */
    private static boolean isCorruption(RocksDBException e) {
        return e.getStatus() != null && e.getStatus().getCode() == Status.Code.Corruption
                || String.valueOf(e.getMessage())
                        .matches("(?s).*No such file.*(\\.sst|MANIFEST).*|.*(\\.sst|MANIFEST).*No such file.*");
    }

    /** Damage fails the store, and makes the next opening rebuild it. */
    private IOException failed(RocksDBException cause) {
        IOException failed = new IOException(cause.getMessage(), cause);
        if (isCorruption(cause)) {
            failure = cause;
            try {
                Files.writeString(directory.resolve(TraceSalvage.MARKER), cause.getMessage() + "\n");
            } catch (IOException e) {
                failed.addSuppressed(e);
            }
        }
        return failed;
    }

    /** Writes to a column family by name. Entries of an unknown one are dropped. */
    void put(String family, byte[] key, byte[] value) throws IOException {
        int index = List.of("default", "journal", "recent", "kept", "metrics").indexOf(family);
        if (index >= 0) {
            put(families.get(index), key, value);
        }
    }

    byte @Nullable [] get(ColumnFamilyHandle family, byte[] key) throws IOException {
        try {
            return db.get(family, key);
        } catch (RocksDBException e) {
            throw failed(e);
        }
    }

    /** Reads a value into a buffer, without evicting from the cache what lookups need. Null if there is none. */
    @Nullable
    ByteBuffer getUncached(ColumnFamilyHandle family, byte[] key, ScanBuffer buffer) throws IOException {
        try {
            byte[] bytes;
            int length = 0;
            do {
                bytes = buffer.atLeast(length);
                length = db.get(family, uncached, key, bytes);
            } while (length > bytes.length);
            return length == RocksDB.NOT_FOUND ? null : ByteBuffer.wrap(bytes, 0, length);
        } catch (RocksDBException e) {
            throw failed(e);
        }
    }

    void scan(ColumnFamilyHandle family, byte[] from, byte[] to, Entries entries) throws IOException {
        try (RocksIterator iterator = db.newIterator(family)) {
            for (iterator.seek(from);
                    iterator.isValid() && Arrays.compareUnsigned(iterator.key(), to) < 0;
                    iterator.next()) {
                entries.accept(iterator.key(), iterator.value());
            }
            iterator.status();
        } catch (RocksDBException e) {
            throw failed(e);
        }
    }

    byte @Nullable [] ceilingKey(ColumnFamilyHandle family, byte[] from) {
        try (RocksIterator iterator = db.newIterator(family)) {
            iterator.seek(from);
            return iterator.isValid() ? iterator.key() : null;
        }
    }

    void put(ColumnFamilyHandle family, byte[] key, byte[] value) throws IOException {
        change(() -> db.put(family, writeOptions, key, value));
        writtenBytes.addAndGet((long) key.length + value.length);
    }

    void write(Writes writes) throws IOException {
        write(0, writes);
    }

    /** A batch that outgrows its reserve is copied. */
    void write(int reservedBytes, Writes writes) throws IOException {
        change(() -> {
            try (WriteBatch batch = new WriteBatch(reservedBytes)) {
                writes.addTo(batch);
                db.write(writeOptions, batch);
                writtenBytes.addAndGet(batch.getDataSize());
            }
        });
    }

    /** Forces the write-ahead log to the device. */
    void sync() throws IOException {
        long written = writtenBytes.get();
        if (written != syncedBytes) {
            change(db::syncWal);
            syncedBytes = written;
        }
    }

    void flush() throws IOException {
        try (FlushOptions options = new FlushOptions().setWaitForFlush(true)) {
            change(() -> db.flush(options, families));
        }
    }

    void deleteFiles(ColumnFamilyHandle family, byte[] from, byte[] to) throws IOException {
        change(() -> db.deleteFilesInRanges(family, List.of(from, to), false));
    }

    /** Deletes a range and gives its space back. */
    void purge(ColumnFamilyHandle family, byte[] from, byte[] to) throws IOException {
        write(batch -> batch.deleteRange(family, from, to));
        deleteFiles(family, from, to);
        change(() -> db.compactRange(family, from, to));
    }

    List<SstFileMetaData> files(ColumnFamilyHandle family) {
        return db.getColumnFamilyMetaData(family).levels().stream()
                .flatMap(level -> level.files().stream())
                .toList();
    }

    /** The names of the files that {@link #deleteFiles} would not skip. */
    Set<String> deletableFiles(ColumnFamilyHandle family) {
        return db.getColumnFamilyMetaData(family).levels().stream()
                .filter(level -> level.level() > 0)
                .flatMap(level -> level.files().stream())
                .filter(file -> !file.beingCompacted())
                .map(SstFileMetaData::fileName)
                .collect(Collectors.toSet());
    }

    /** Rewrites the table files of a range without the values that were replaced or deleted. */
    void compact(ColumnFamilyHandle family, byte[] from, byte[] to) throws IOException {
        try (CompactRangeOptions options = new CompactRangeOptions()
                .setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForceOptimized)) {
            change(() -> db.compactRange(family, from, to, options));
        }
    }

    long tableBytes(ColumnFamilyHandle family) throws IOException {
        try {
            return db.getLongProperty(family, "rocksdb.live-sst-files-size");
        } catch (RocksDBException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    long writtenBytes() {
        return writtenBytes.get();
    }

    boolean hasFailed() {
        return failure != null;
    }

    /** After one failed write, memory is ahead of the disk, so nothing more is written until the store is reopened. */
    void checkWritable() throws IOException {
        RocksDBException cause = failure;
        if (cause != null) {
            throw new IOException(cause.getMessage(), cause);
        }
    }

    private void change(Change change) throws IOException {
        checkWritable();
        try {
            change.apply();
        } catch (RocksDBException e) {
            failure = e;
            throw failed(e);
        }
    }

    @Override
    public void close() {
        owned.forEach(RocksObject::close);
    }
}
