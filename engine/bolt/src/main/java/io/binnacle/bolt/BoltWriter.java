package io.binnacle.bolt;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A file's single write transaction. It must end with {@link #commit()} or {@link #close()}; until then, key and
 * value slices are retained rather than copied. Keys are 1 to 32768 bytes long. For one thread at a time.
 *
 * <p>A put costs an in-memory search, plus at most one copy of each touched page per transaction. Keys inserted in
 * ascending order cost one comparison per level.
 */
public final class BoltWriter implements AutoCloseable {

    /** The longest key that the format allows. */
    public static final int KEY_BYTES_MAX = 32768;

    private final BoltFile file;
    private final Pages pages;
    private final Freelist freelist;
    /** The committed state this transaction starts from. */
    private final Meta base;

    private final long txid;
    private long hwm;
    private final TxBucket root;
    private final Map<Bytes, TxBucket> buckets = new HashMap<>();
    private final Map<Bytes, Double> fillPercents = new HashMap<>();
    private @Nullable Bytes lastName;
    private @Nullable TxBucket lastBucket;
    private final List<NodePage> placed = new ArrayList<>();
    /** Old high-water mark if {@link #relocate} lowered it. */
    private long trimmedFrom;

    /** By how much this transaction changes {@link BoltFile#unsummedBytes}, in pages. */
    private long unsummedChange;

    private boolean open = true;
    private boolean changed;

    BoltWriter(BoltFile file, Pages pages, Freelist freelist, Meta base) {
        this.file = file;
        this.pages = pages;
        this.freelist = freelist;
        this.base = base;
        this.txid = base.txid() + 1;
        this.hwm = base.hwm();
        this.root =
                new TxBucket(this, base.root(), base.sequence(), file.options().fillPercent());
    }

    /** The id this transaction will have. */
    public long txid() {
        return txid;
    }

    /** Creates an empty bucket; does nothing if it exists. */
    public void createBucket(Bytes name) {
        change();
        checkKey(name);
        if (root.isBucket(name)) return;
        root.put(name, TxBucket.emptyValue(), Page.BUCKET_ELEMENT);
    }

    /** Removes a bucket and its contents; does nothing if it is absent. */
    public void deleteBucket(Bytes name) {
        change();
        if (!root.isBucket(name)) return;
        Bytes value = Objects.requireNonNull(root.get(name, true));
        TxBucket committed = TxBucket.of(this, value, 1.0);
        if (committed.root() != 0) {
            new TreeWalk(pages, base.hwm())
                    .visit(committed.root(), page -> free(page.id, page.span, page.hasChecksum()));
        }
        root.delete(name, true);
        buckets.remove(name);
        lastName = null;
        lastBucket = null;
    }

    public boolean hasBucket(Bytes name) {
        checkOpen();
        return root.isBucket(name);
    }

    /**
     * Sets a key.
     *
     * @throws IllegalArgumentException if the bucket does not exist, or the key's length is out of range
     */
    public void put(Bytes bucket, Bytes key, Bytes value) {
        change();
        checkKey(key);
        existing(bucket).put(key, value, 0);
    }

    /**
     * Sets the keys of the pairs from an index on. Those that follow the bucket's last key take almost no memory: they
     * are read as their pages are written. This transaction must not use the bucket afterwards.
     */
    public void append(Bytes bucket, SortedPairs pairs, int from) {
        for (int at = from; at < pairs.count(); at++) {
            Bytes key = pairs.key(at);
            put(bucket, key, pairs.value(at));
            if (at + 1 < pairs.count() && existing(bucket).mayEndWith(key)) {
                existing(bucket).append(new Appendix(pairs, at + 1));
                return;
            }
        }
    }

    /**
     * Removes a key.
     *
     * @return whether the key existed
     */
    public boolean delete(Bytes bucket, Bytes key) {
        change();
        return existing(bucket).delete(key, false);
    }

    /** The value of a key as this transaction sees it, null if the key or the bucket is absent. */
    public @Nullable Bytes get(Bytes bucket, Bytes key) {
        checkOpen();
        TxBucket found = bucket(bucket);
        return found == null ? null : found.get(key, false);
    }

    /** Sets how full split pages of a bucket become, 0.1 to 1.0, for this transaction. */
    public void fillPercent(Bytes bucket, double percent) {
        checkOpen();
        fillPercents.put(bucket, percent);
        TxBucket loaded = buckets.get(bucket);
        if (loaded != null) loaded.fillPercent(percent);
    }

    /**
     * Splits the last leaf of an existing bucket until it is no longer than the others, in this transaction. It is for
     * a bucket that grows at its end, where every commit writes that leaf anew. bbolt keeps three or four keys in it,
     * and two in the others. With large values, the run that it frees then takes one other leaf, and the rest of the
     * run is too short for a second: up to a third of the file stays unused.
     */
    public void shortenLastLeaf(Bytes bucket) {
        checkOpen();
        TxBucket found = bucket(bucket);
        if (found != null) found.shortenLastLeaf();
    }

    /**
     * Runs one step of online defragmentation; call it before any other change in this transaction. Lowers the
     * high-water mark past trailing free pages, and marks live pages near the end to be rewritten into lower free
     * pages. {@link BoltFile#shrink} truncates the file itself once no meta page or snapshot needs the tail.
     *
     * @param maxPages the maximum number of pages to move, not counting their ancestors
     * @return the number of pages moved or dropped. After 0, further steps help only once snapshots are closed or data
     *     is deleted
     */
    public long relocate(int maxPages) {
        checkOpen();
        Check.that(!changed, "relocate must precede any change in a transaction");
        changed = true;
        long end = freelist.trim(hwm);
        if (end != hwm) {
            trimmedFrom = hwm;
            hwm = end;
        }
        int moved = rewrite(new Relocation(pages, freelist, base, hwm).choose(maxPages), TxBucket::loadPath);
        return moved + base.hwm() - end;
    }

    /**
     * Runs the next step of a pass; call it before any other change in this transaction.
     *
     * @param pagesMax after how many pages the step ends
     * @return whether it chose pages without a checksum, which get one if this transaction commits. If not, close it
     */
    public boolean scrub(Scrub pass, int pagesMax) {
        checkOpen();
        Check.that(!changed, "scrub must precede any change in a transaction");
        try {
            changed = rewrite(pass.step(base, pagesMax), TxBucket::addChecksum) > 0;
            rebalance(); // a damaged neighbour would be fatal in the commit
            return changed;
        } catch (BoltException e) {
            pass.noteDamage(e);
            return false;
        }
    }

    /** Has these pages written anew at commit, and returns their number with their overflow. */
    private int rewrite(List<Relocation.Move> moves, BiConsumer<TxBucket, Relocation.Move> load) {
        int moved = 0;
        for (Relocation.Move move : moves) {
            moved += move.span();
            Bytes name = move.bucket();
            TxBucket owner = name == null ? root : existing(name);
            load.accept(owner, move);
        }
        return moved;
    }

    /**
     * Runs one step of online defragmentation; call it before any other change in this transaction. Merges adjacent
     * leaves that deletes have left half empty; they are split again at the bucket's fill percent when written.
     * Examines at most {@code leavesMax} leaves under one branch page.
     *
     * @param from the key to start at; empty for the first key
     */
    public PackResult pack(Bytes bucket, Bytes from, int leavesMax) {
        checkOpen();
        Check.that(!changed, "pack must precede any change in a transaction");
        TxBucket found = bucket(bucket);
        if (found == null) return new PackResult(0, null);
        PackResult result = found.pack(from, leavesMax);
        changed = result.pagesSaved() > 0;
        return result;
    }

    /**
     * Makes all changes durable and visible to new snapshots.
     *
     * @throws BoltException if the disk failed. The file then rejects all further operations, and reopening it finds
     *     either this transaction or the previous one
     */
    public void commit() {
        checkOpen();
        open = false;
        file.commit(this);
    }

    /** Discards all changes. Does nothing once the transaction has ended. */
    @Override
    public void close() {
        if (!open) return;
        open = false;
        undo();
        file.ended();
    }

    // Methods for the classes that perform the commit.

    /** Assigns pages to the changes and returns the new meta, whose freelist page is not yet allocated. */
    Meta spill() {
        rebalance();
        for (Map.Entry<Bytes, TxBucket> each : new TreeMap<>(buckets).entrySet()) {
            TxBucket bucket = each.getValue();
            if (!bucket.touched()) continue;
            Bytes value;
            if (bucket.inlineable()) {
                value = bucket.spillInline();
            } else {
                bucket.spill();
                value = bucket.headerValue();
            }
            root.put(each.getKey(), value, Page.BUCKET_ELEMENT);
        }
        root.spill();
        return new Meta(base.pageSize(), root.root(), base.sequence(), base.freelist(), hwm, txid);
    }

    private void rebalance() {
        root.rebalance();
        for (TxBucket bucket : new TreeMap<>(buckets).values()) bucket.rebalance();
    }

    /** Allocates pages for a spilled part of a node. */
    NodePage place(Elements node, int from, int to, long size) {
        int span = (int) Math.ceilDiv(size + Checksum.GAP_BYTES, pageSize());
        NodePage page = new NodePage(node, from, to, allocate(span), span);
        placed.add(page);
        return page;
    }

    /** Allocates a run of pages, from the freelist or at the end of the file. */
    long allocate(int span) {
        long id = freelist.allocate(txid, span);
        if (id != 0) return id;
        id = hwm;
        hwm += span;
        if (hwm > Integer.MAX_VALUE) throw new IllegalStateException("page ids exhausted");
        file.growth().reached((hwm + 1) * pageSize(), file.fileBytes());
        return id;
    }

    void free(Node node) {
        if (node.pageId == 0) return;
        free(node.pageId, node.pageSpan, node.pageSummed);
        node.pageId = 0;
    }

    private void free(long id, int span, boolean summed) {
        freelist.free(txid, id, span);
        if (!summed) unsummedChange -= span;
    }

    long unsummedChange() {
        return unsummedChange;
    }

    /** Damage that is copied would get a checksum of its own, so this relies on no earlier check. */
    Page loadToRewrite(long id) {
        return pages.loadAnew(id, base.hwm());
    }

    Page load(long id) {
        return pages.load(id, base.hwm());
    }

    Page loadUnchecked(long id) {
        return pages.loadUnchecked(id, base.hwm());
    }

    Pages pages() {
        return pages;
    }

    int pageSize() {
        return base.pageSize();
    }

    /** Whether the pages that a node of this size needs anyway have no room left for its checksum. */
    boolean isTooFull(long bytes) {
        return Math.floorMod(-bytes, pageSize()) < Checksum.GAP_BYTES;
    }

    Meta base() {
        return base;
    }

    long hwm() {
        return hwm;
    }

    List<NodePage> placed() {
        return placed;
    }

    /** Restores the freelist. Pages are allocated only during commit, so there are none to return. */
    private void undo() {
        freelist.forget(txid);
        for (long id = hwm; id < trimmedFrom; id++) freelist.add(id);
    }

    private TxBucket existing(Bytes name) {
        TxBucket last = lastBucket;
        if (last != null && lastName != null && name.equals(lastName)) return last;
        TxBucket found = bucket(name);
        if (found == null) throw new IllegalArgumentException("bucket not found: " + name.toUtf8());
        lastName = name;
        lastBucket = found;
        return found;
    }

    private @Nullable TxBucket bucket(Bytes name) {
        TxBucket loaded = buckets.get(name);
        if (loaded != null) return loaded;
        if (!root.isBucket(name)) return null;
        Bytes value = Objects.requireNonNull(root.get(name, true));
        loaded = TxBucket.of(
                this, value, fillPercents.getOrDefault(name, file.options().fillPercent()));
        buckets.put(name, loaded);
        return loaded;
    }

    private void change() {
        checkOpen();
        changed = true;
    }

    private void checkOpen() {
        file.checkUsable();
        if (!open) throw new IllegalStateException("transaction " + txid + " has ended");
    }

    private static void checkKey(Bytes key) {
        if (key.isEmpty() || key.length() > KEY_BYTES_MAX) {
            throw new IllegalArgumentException("key of " + key.length() + " bytes");
        }
    }
}
