package io.binnacle.bolt;

import io.binnacle.io.PageSource;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Checks a snapshot's pages as {@code bbolt check} does, continuing past errors. */
final class FileCheck {

    private static final int FINDINGS_MAX = 1000;

    /**
     * A subtree's key range: {@code from} inclusive, {@code to} exclusive, null for unbounded. Each key is given as a
     * page and an index in it.
     */
    private record Bounds(
            @Nullable Page from, int fromIndex, @Nullable Page to, int toIndex) {}

    private static final Bounds UNBOUNDED = new Bounds(null, 0, null, 0);

    private final Pages pages;
    private final Meta meta;
    private final LongConsumer progress;
    private final BitSet reached = new BitSet();
    private final List<String> findings = new ArrayList<>();
    private BitSet free = new BitSet();

    FileCheck(BoltSnapshot snapshot, LongConsumer progress) {
        this.progress = progress;
        this.pages = snapshot.pages();
        this.meta = snapshot.meta();
    }

    /** All findings, up to 1000; empty if the snapshot is consistent. */
    List<String> findings() {
        boolean stored = meta.freelist() != Meta.NO_FREELIST;
        if (stored) readFreelist();
        tree(meta.root(), pages.passing(), UNBOUNDED, 0);
        if (stored) {
            for (int id = 2; id < meta.hwm(); id++) {
                if (!reached.get(id) && !free.get(id)) found(id, "unreachable unfreed");
            }
        }
        return findings;
    }

    private void readFreelist() {
        try {
            free = FreelistPage.read(pages, meta.freelist(), meta.hwm());
            int list = (int) meta.freelist();
            for (int id = list; id < list + FreelistPage.spanOf(pages, list, meta.hwm()); id++) reach(id);
        } catch (BoltException e) {
            foundDamage(e);
        }
    }

    private void tree(long id, PageSource.Reader reader, Bounds bounds, int depth) {
        if (findings.size() >= FINDINGS_MAX) return;
        if (depth > BoltCursor.DEPTH_MAX) {
            found(id, "is too deep in the tree");
            return;
        }
        Page page;
        try {
            page = pages.loadPassing(reader, id, meta.hwm());
            pages.check(page, meta.hwm()); // recheck: it may have been corrupted since it was first read
        } catch (BoltException e) {
            foundDamage(e);
            return;
        }
        boolean seen = false;
        for (long each = id; each < id + page.span; each++) seen |= !reach(each);
        if (seen) return;
        progress.accept((long) page.span * pages.pageSize);
        keysWithin(page, bounds);
        for (int index = 0; index < page.count; index++) {
            if (!page.leaf) {
                boolean last = index == page.count - 1;
                tree(
                        page.child(index),
                        reader,
                        new Bounds(page, index, last ? bounds.to() : page, last ? bounds.toIndex() : index + 1),
                        depth + 1);
            } else if (page.isBucket(index)) {
                bucket(page, index, depth);
            }
        }
    }

    private void bucket(Page page, int index, int depth) {
        long root = page.memory.getLong(page.valueAt(index));
        if (root != 0) {
            tree(root, pages.passing(), UNBOUNDED, depth + 1);
            return;
        }
        try {
            Page.inline(page.memory, page.valueAt(index), page.valueLength(index), page.id);
        } catch (BoltException e) {
            foundDamage(e);
        }
    }

    private void keysWithin(Page page, Bounds bounds) {
        if (page.count == 0) return;
        Page from = bounds.from();
        if (from != null && compare(page, 0, from, bounds.fromIndex()) < 0) {
            found(page.id, "first key is below its parent's");
        }
        Page to = bounds.to();
        if (to != null && compare(page, page.count - 1, to, bounds.toIndex()) >= 0) {
            found(page.id, "last key is not below its parent's next key");
        }
    }

    private static int compare(Page a, int aIndex, Page b, int bIndex) {
        return a.compareKey(aIndex, b.key(bIndex));
    }

    private boolean reach(long id) {
        boolean first = !reached.get((int) id);
        reached.set((int) id);
        if (!first) found(id, "multiple references");
        if (free.get((int) id)) found(id, "reachable freed");
        return first;
    }

    /** Records corruption as a finding; a disk failure aborts the check. */
    private void foundDamage(BoltException e) {
        if (e.kind() != BoltException.Kind.CORRUPT_PAGE) throw e;
        if (findings.size() < FINDINGS_MAX) findings.add(String.valueOf(e.getMessage()));
    }

    private void found(long page, String what) {
        if (findings.size() < FINDINGS_MAX) findings.add("page " + page + ": " + what);
    }
}
