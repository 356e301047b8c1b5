package io.binnacle.restore;

import com.google.protobuf.Parser;
import io.binnacle.api.authpb.Role;
import io.binnacle.api.authpb.User;
import io.binnacle.api.kv.KeyValue;
import io.binnacle.api.leasepb.Lease;
import io.binnacle.backend.Bucket;
import io.binnacle.backend.MetaKeys;
import io.binnacle.backend.RevisionKey;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.Digests;
import io.binnacle.bolt.BoltBucket;
import io.binnacle.bolt.BoltCursor;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.bolt.BoltSnapshot;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** One committed state of an etcd database, for reading. Work that sorts keys spills into a scratch directory. */
public final class Database implements Closeable {
    private static final int COPY_BYTES = 1 << 18;

    /** Receives leases. */
    @FunctionalInterface
    public interface LeaseVisitor {
        void lease(long id, long ttlSeconds) throws IOException;
    }

    /** Receives changes as a watch reports them. */
    @FunctionalInterface
    public interface ChangeVisitor {
        /** Takes a change. A delete has only a key and a modification revision. */
        void change(boolean delete, KeyValue pair) throws IOException;
    }

    /** Receives records with their position in the bucket. The bytes are valid only during the call. */
    interface RecordVisitor {
        void record(int ordinal, Bytes revisionKey, Bytes record) throws IOException;
    }

    private final Path path;
    private final BoltFile file;
    private final BoltSnapshot state;
    private final Consumer<String> notes;

    /** Takes ownership of the file. The listener is told how far a long pass over the records has come. */
    Database(Path path, BoltFile file, Consumer<String> notes) {
        this.path = path;
        this.file = file;
        this.state = file.snapshot();
        this.notes = notes;
    }

    /** Opens a database or snapshot file that no member is using. A snapshot's checksum is not verified. */
    public static Database open(Path path) throws IOException {
        return new Database(path, BoltAccess.open(path, BoltOptions.defaults().withReadOnly(true)), unused -> {});
    }

    /** The same, with a listener for the progress of the opening and of long passes over the records. */
    public static Database open(Path path, Consumer<String> notes) throws IOException {
        return new Database(path, BoltAccess.open(path, BoltOptions.defaults().withReadOnly(true), notes), notes);
    }

    public DatabaseFacts facts() throws IOException {
        return BoltAccess.get(path, () -> DatabaseFacts.of(state));
    }

    /** False for a bbolt file that was never a v3 store. */
    public boolean hasKeyBucket() throws IOException {
        return BoltAccess.get(path, () -> state.bucket(Bucket.KEY.bucketName()) != null);
    }

    /** The index of the last log entry that the database covers, or 0. */
    public long appliedIndex() throws IOException {
        return BoltAccess.get(
                path, () -> BoltAccess.number(BoltAccess.bucket(state, Bucket.META), MetaKeys.CONSISTENT_INDEX));
    }

    /** The term of the entry at {@link #appliedIndex}; 0 if etcd 3.4 or older wrote the file. */
    public long appliedTerm() throws IOException {
        return BoltAccess.get(path, () -> BoltAccess.number(BoltAccess.bucket(state, Bucket.META), MetaKeys.TERM));
    }

    /** The ids of the cluster's members, learners included. */
    public Set<Long> memberIds() throws IOException {
        return ids(Bucket.MEMBERS);
    }

    public Set<Long> removedIds() throws IOException {
        return ids(Bucket.MEMBERS_REMOVED);
    }

    private Set<Long> ids(Bucket bucket) throws IOException {
        return BoltAccess.get(path, () -> {
            Set<Long> ids = new HashSet<>();
            BoltCursor cursor = BoltAccess.bucket(state, bucket).cursor();
            for (boolean more = cursor.first(); more; more = cursor.next()) {
                String id = cursor.key().toUtf8();
                if (!id.matches("[0-9a-f]{1,16}")) {
                    throw new MalformedDatabase("the database holds a malformed member id");
                }
                ids.add(Long.parseUnsignedLong(id, 16));
            }
            return ids;
        });
    }

    /** The cluster's members, each as the JSON that is stored. */
    public List<Bytes> members() throws IOException {
        return BoltAccess.get(path, () -> {
            List<Bytes> members = new ArrayList<>();
            BoltCursor cursor = BoltAccess.bucket(state, Bucket.MEMBERS).cursor();
            for (boolean more = cursor.first(); more; more = cursor.next()) {
                members.add(Bytes.of(cursor.value().toByteArray()));
            }
            return members;
        });
    }

    /** Checks every page as {@code bbolt check} does, and lists what is wrong. */
    public List<String> check() throws IOException {
        LongConsumer progress = BoltAccess.pass(file, "checking the pages", notes);
        return BoltAccess.get(path, () -> file.check(state, progress));
    }

    /** Throws {@link MalformedDatabase} unless every record can be decoded. */
    public void checkRecords() throws IOException {
        records(Long.MAX_VALUE, (ordinal, key, record) -> KeyValue.decode(record));
    }

    public void leases(LeaseVisitor visitor) throws IOException {
        BoltAccess.run(path, () -> {
            BoltCursor cursor = BoltAccess.bucket(state, Bucket.LEASE).cursor();
            for (boolean more = cursor.first(); more; more = cursor.next()) {
                Lease lease = Lease.parseFrom(cursor.value().toByteArray());
                visitor.lease(lease.getID(), lease.getTTL());
            }
        });
    }

    /** The TTL in seconds that a lease was granted with, if the database has the lease. */
    public OptionalLong leaseTtl(long id) throws IOException {
        return BoltAccess.get(path, () -> {
            Bytes stored = BoltAccess.bucket(state, Bucket.LEASE).get(MetaKeys.number(id));
            if (stored == null) return OptionalLong.empty();
            return OptionalLong.of(Lease.parseFrom(stored.toByteArray()).getTTL());
        });
    }

    public boolean authEnabled() throws IOException {
        return BoltAccess.get(path, () -> {
            BoltBucket auth = state.bucket(Bucket.AUTH.bucketName());
            return auth != null && Objects.equals(Bytes.of(new byte[] {1}), auth.get(Bytes.utf8("authEnabled")));
        });
    }

    /** The first users by name, with the hashes of their passwords. */
    public List<User> users(int countMax) throws IOException {
        return messages(Bucket.AUTH_USERS, User.parser(), countMax);
    }

    /** The first roles by name. */
    public List<Role> roles(int countMax) throws IOException {
        return messages(Bucket.AUTH_ROLES, Role.parser(), countMax);
    }

    private <T> List<T> messages(Bucket bucket, Parser<T> parser, int countMax) throws IOException {
        return BoltAccess.get(path, () -> {
            List<T> messages = new ArrayList<>();
            BoltBucket found = state.bucket(bucket.bucketName());
            if (found == null) return messages;
            BoltCursor cursor = found.cursor();
            for (boolean more = cursor.first(); more && messages.size() < countMax; more = cursor.next()) {
                messages.add(parser.parseFrom(cursor.value().toByteArray()));
            }
            return messages;
        });
    }

    /** Visits the changes of one revision, as far as compaction has left them. */
    public void changes(long revision, ChangeVisitor visitor) throws IOException {
        changes(revision, revision, visitor);
    }

    /** Visits the changes from one revision to another, as far as compaction has left them. */
    public void changes(long first, long last, ChangeVisitor visitor) throws IOException {
        BoltAccess.run(path, () -> {
            BoltCursor cursor = BoltAccess.bucket(state, Bucket.KEY).scan();
            for (boolean more = cursor.seek(RevisionKey.put(first, 0)); more; more = cursor.next()) {
                long revision = BoltAccess.revision(cursor.key());
                if (revision > last) return;
                KeyValue pair = KeyValue.decode(cursor.value());
                boolean delete = RevisionKey.isTombstone(cursor.key());
                visitor.change(delete, delete ? new KeyValue(pair.key(), 0, revision, 0, Bytes.EMPTY, 0) : pair);
            }
        });
    }

    /** The newest revision up to {@code revision} that changed a matching key, or 0 if there is no record of one. */
    public long lastChange(long revision, Predicate<Bytes> keys) throws IOException {
        return BoltAccess.get(path, () -> {
            BoltCursor cursor = BoltAccess.bucket(state, Bucket.KEY).pass();
            LongConsumer progress = BoltAccess.pass(file, "searching the records", notes);
            for (boolean more = cursor.last(); more; more = cursor.prev()) {
                progress.accept(cursor.valueLength());
                long main = BoltAccess.revision(cursor.key());
                if (main <= revision && keys.test(KeyValue.key(cursor.value()))) return main;
            }
            return 0L;
        });
    }

    /** The matching keys as they were at a revision. Close the result before the database. */
    public OrderedPairs pairs(long revision, Predicate<Bytes> keys, Path scratch) throws IOException {
        checkHolds(revision);
        BoltBucket records = BoltAccess.bucket(state, Bucket.KEY);
        // The record that bumps a revision has an empty key, which no client can see.
        NewestRecords newest = newest(revision, key -> !key.isEmpty() && keys.test(key), scratch);
        return new OrderedPairs() {
            @Override
            public @Nullable KeyValue next() throws IOException {
                NewestRecords.Entry entry = newest.nextLive();
                if (entry == null) return null;
                Bytes at = RevisionKey.put(entry.main(), entry.sub());
                return BoltAccess.get(path, () -> KeyValue.decode(Check.present(records.get(at))));
            }

            @Override
            public void close() throws IOException {
                newest.close();
            }
        };
    }

    /**
     * What HashKV answers for a revision on a member with this history.
     *
     * @param compactRevision where that member is compacted, or -1; not below this database's own compact revision
     */
    public int hash(long revision, long compactRevision, Path scratch) throws IOException {
        checkHolds(revision);
        checkHolds(compactRevision);
        BitSet kept = compactRevision > 0 ? hashedSurvivors(revision, compactRevision, scratch) : new BitSet();
        CRC32C crc = new CRC32C();
        update(crc, Bucket.KEY.bucketName());
        records(revision, (ordinal, key, record) -> {
            if (RevisionKey.main(key) <= compactRevision && !kept.get(ordinal)) return;
            update(crc, key);
            update(crc, record);
        });
        return (int) crc.getValue();
    }

    /** Of the compacted records, etcd hashes those still visible at the revision; all of them if no key is left. */
    private BitSet hashedSurvivors(long revision, long compactRevision, Path scratch) throws IOException {
        BitSet visible = survivors(revision, false, scratch);
        return visible.isEmpty() ? survivors(compactRevision, false, scratch) : visible;
    }

    static void update(CRC32C crc, Bytes bytes) {
        crc.update(bytes.array(), bytes.offset(), bytes.length());
    }

    /** Writes what {@code etcdctl snapshot save} would: the database, then its SHA-256. */
    public void writeSnapshot(OutputStream out) throws IOException {
        MessageDigest digest = Digests.sha256();
        BoltAccess.run(path, () -> {
            ByteBuffer piece = ByteBuffer.allocate(COPY_BYTES);
            for (long at = 0; at < state.lengthBytes(); at += piece.position()) {
                state.copyTo(at, piece.clear());
                digest.update(piece.array(), 0, piece.position());
                out.write(piece.array(), 0, piece.position());
            }
        });
        out.write(digest.digest());
    }

    /**
     * The ordinals of the records that are visible at a revision.
     *
     * @param withDeletes whether to add the tombstones of exactly that revision, which a compaction there keeps
     */
    BitSet survivors(long revision, boolean withDeletes, Path scratch) throws IOException {
        BitSet ordinals = new BitSet();
        try (NewestRecords newest = newest(revision, unused -> true, scratch)) {
            for (NewestRecords.Entry entry; (entry = newest.next()) != null; ) {
                if (!entry.tombstone() || (withDeletes && entry.main() == revision)) ordinals.set(entry.ordinal());
            }
        }
        return ordinals;
    }

    private NewestRecords newest(long revision, Predicate<Bytes> keys, Path scratch) throws IOException {
        return newest(revision, keys, scratch, (ordinal, at, record) -> {});
    }

    /** The visitor sees every record up to the revision, whatever its key. */
    NewestRecords newest(long revision, Predicate<Bytes> keys, Path scratch, RecordVisitor visitor) throws IOException {
        NewestRecords newest = new NewestRecords(scratch, NewestRecords.HELD_BYTES_MAX);
        try {
            records(revision, (ordinal, at, record) -> {
                visitor.record(ordinal, at, record);
                KeyValue pair = KeyValue.decode(record);
                if (!keys.test(pair.key())) return;
                Bytes key = Bytes.of(pair.key().toByteArray());
                boolean tombstone = RevisionKey.isTombstone(at);
                newest.add(new NewestRecords.Entry(
                        key, ordinal, RevisionKey.main(at), RevisionKey.sub(at), tombstone, pair.lease()));
            });
            newest.sort();
            return newest;
        } catch (IOException e) {
            newest.close();
            throw e;
        }
    }

    /** Visits the records up to a revision, oldest first. */
    void records(long revision, RecordVisitor visitor) throws IOException {
        LongConsumer progress = BoltAccess.pass(file, "reading the records", notes);
        BoltAccess.run(path, () -> {
            BoltCursor cursor = BoltAccess.bucket(state, Bucket.KEY).pass();
            int ordinal = 0;
            for (boolean more = cursor.first(); more; more = cursor.next()) {
                if (Thread.currentThread().isInterrupted()) throw new InterruptedIOException("interrupted");
                Bytes key = cursor.key();
                if (BoltAccess.revision(key) > revision) return;
                Bytes record = cursor.value();
                visitor.record(ordinal, key, record);
                ordinal = Math.incrementExact(ordinal);
                progress.accept(key.length() + record.length());
            }
        });
    }

    void checkHolds(long revision) throws IOException {
        DatabaseFacts facts = facts();
        if (revision > facts.revision()) {
            throw new IOException(
                    "revision " + revision + " is not in the database, which ends at " + facts.revision());
        }
        if (Math.max(revision, 0) < facts.compactRevision()) {
            throw new IOException("revision " + revision + " is not in the database, which was compacted at "
                    + facts.compactRevision());
        }
    }

    BoltSnapshot state() {
        return state;
    }

    @Override
    public void close() throws IOException {
        BoltAccess.run(path, () -> {
            state.close();
            file.close();
        });
    }
}
