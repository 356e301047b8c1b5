package io.binnacle.sim.check;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.backend.Backend;
import io.binnacle.backend.Bucket;
import io.binnacle.backend.MetaKeys;
import io.binnacle.backend.RevisionKey;
import io.binnacle.base.Bytes;
import io.binnacle.bolt.BoltBucket;
import io.binnacle.bolt.BoltCursor;
import io.binnacle.bolt.BoltSnapshot;
import io.binnacle.member.replication.applyloop.Published;
import io.binnacle.member.state.commands.Lease;
import io.binnacle.mvcc.StoredKeys;
import io.binnacle.sim.fault.DatabaseDamage;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Reads each state of a database file that a member has committed, as a start after a crash would find it. It must be a
 * sound file, hold what members had in memory at its consistent index, and agree with every other file on the keys at
 * each revision that it still has.
 */
public final class FileCheck {

    /** How many states each process had committed when its file was last read. */
    private final Map<Life, Long> judged = new HashMap<>();

    /** What both a member's memory and its file can tell, by the entry that led to it. */
    private final Map<Long, List<Object>> byIndex = new HashMap<>();

    /** The sum of the hashes of all live pairs, by revision. */
    private final Map<Long, Long> sums = new HashMap<>();

    /** Inspects a member after a turn. */
    public void look(Life life) {
        if (life.member().health().standsIn() || life.host().flipped) return;
        Published now = life.member().published();
        Backend backend = life.member().database().backend();
        // A replay has the state of a later entry. The founders' entries are those of other clusters too.
        boolean replays = now.appliedIndex() < backend.consistentIndex();
        if (!replays && now.appliedTerm() > 1) byIndex.computeIfAbsent(now.appliedIndex(), _ -> inMemory(now));
        if (Objects.equals(judged.put(life, backend.fileStates()), backend.fileStates())) return;

        List<String> faults = DatabaseDamage.faults(life.host().disk(), state -> judge(life, state));
        if (!faults.isEmpty()) throw violation(life, "is damaged: " + faults);
    }

    private static List<Object> inMemory(Published now) {
        Set<Long> leases = new HashSet<>();
        for (Lease lease : now.leases().all()) leases.add(lease.id());
        List<Object> all = new ArrayList<>(
                List.of(now.kv().revision(), Math.max(0, now.kv().compactRevision()), leases));
        all.add(now.auth().revision());
        for (var records : List.of(
                now.alarms().raised(),
                now.membership().members(),
                now.membership().removed())) all.add(records.size());
        now.auth().users().values().forEach(user -> all.add(Bytes.of(user.toByteArray())));
        now.auth().roles().values().forEach(role -> all.add(Bytes.of(role.toByteArray())));
        return all;
    }

    private void judge(Life life, BoltSnapshot state) {
        Bytes scheduled = get(state, Bucket.META, StoredKeys.SCHEDULED);
        long compacted = scheduled == null ? 0 : Math.max(0, RevisionKey.main(scheduled));
        long revision = Math.max(1, compacted);
        long sum = 0;
        Map<Bytes, Integer> live = new HashMap<>();
        for (var record : read(state, Bucket.KEY)) {
            for (long main = RevisionKey.main(record.getKey()); revision < main; revision++) judge(life, revision, sum);
            Bytes pair = record.getValue();
            int hash = RevisionKey.isTombstone(record.getKey()) ? 0 : hash(pair);
            Integer before = live.put(KeyValue.decode(pair).key(), hash);
            sum += (long) hash - (before == null ? 0 : before);
        }
        judge(life, revision, sum);

        long index = MetaKeys.number(get(state, Bucket.META, MetaKeys.CONSISTENT_INDEX));
        List<Object> known = byIndex.get(index);
        if (known == null || life.member().database().backend().consistentTerm() <= 1) return;
        Set<Long> leases = new HashSet<>();
        for (var lease : read(state, Bucket.LEASE)) leases.add(lease.getKey().longAt(0));
        List<Object> stored = new ArrayList<>(List.of(revision, compacted, leases));
        stored.add(MetaKeys.number(get(state, Bucket.AUTH, Bytes.utf8("authRevision"))));
        for (Bucket bucket : List.of(Bucket.ALARM, Bucket.MEMBERS, Bucket.MEMBERS_REMOVED))
            stored.add(read(state, bucket).size());
        for (Bucket bucket : List.of(Bucket.AUTH_USERS, Bucket.AUTH_ROLES))
            read(state, bucket).forEach(record -> stored.add(record.getValue()));
        if (!stored.equals(known))
            throw violation(life, "has " + stored + " at entry " + index + ", which led to " + known);
    }

    private void judge(Life life, long revision, long sum) {
        Invariants.agree("file", life, "revision", revision, sum, sums);
    }

    private static int hash(Bytes pair) {
        CRC32C sum = new CRC32C();
        sum.update(pair.array(), pair.offset(), pair.length());
        return (int) sum.getValue();
    }

    private static @Nullable Bytes get(BoltSnapshot state, Bucket name, Bytes key) {
        BoltBucket bucket = state.bucket(name.bucketName());
        return bucket == null ? null : bucket.get(key);
    }

    private static List<Map.Entry<Bytes, Bytes>> read(BoltSnapshot state, Bucket name) {
        List<Map.Entry<Bytes, Bytes>> pairs = new ArrayList<>();
        BoltBucket bucket = state.bucket(name.bucketName());
        if (bucket == null) return pairs;
        BoltCursor cursor = bucket.cursor();
        for (boolean more = cursor.first(); more; more = cursor.next())
            pairs.add(Map.entry(cursor.key(), cursor.value()));
        return pairs;
    }

    private static Violation violation(Life life, String what) {
        return new Violation("file", "the file that host " + life.host().number() + " has committed " + what);
    }
}
