package io.binnacle.bolt;

import io.binnacle.base.Bytes;
import io.binnacle.io.PageSource;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/** One bucket in one snapshot; valid only while the snapshot is pinned. Immutable and thread-safe. */
public final class BoltBucket {

    /** A file up to this size had better stay in memory than be read from the disk by every pass. */
    private static final long KEPT_BYTES_MAX = 64 << 20;

    private final Pages pages;
    private final long hwm;
    /** 0 for an inline bucket. */
    private final long root;

    private final @Nullable Page inline;

    BoltBucket(Pages pages, long hwm, long root, @Nullable Page inline) {
        this.pages = pages;
        this.hwm = hwm;
        this.root = root;
        this.inline = inline;
    }

    /** The value of a key, null if it is absent or a nested bucket. */
    public @Nullable Bytes get(Bytes key) {
        Page page = leafFor(key);
        int index = page.search(key);
        return index < 0 || page.isBucket(index) ? null : page.value(index);
    }

    /** Returns a single-threaded cursor positioned before the first key. */
    public BoltCursor cursor() {
        return new BoltCursor(this, BoltCursor.Copies.SINGLE, null);
    }

    /**
     * Returns a single-threaded cursor positioned before the first key, for reading most keys and values. Neighbouring
     * keys and values share an array, so callers that retain only a few should copy them.
     */
    public BoltCursor scan() {
        return new BoltCursor(this, BoltCursor.Copies.PAGE, new Prefetch(pages, false));
    }

    /**
     * Like {@link #scan}, but keys and values are valid only until the cursor moves. For callers that read a lot and
     * retain little. What it has to fetch of a large file does not stay in the cache; call {@link BoltCursor#finish}.
     */
    public BoltCursor pass() {
        return new BoltCursor(
                this, BoltCursor.Copies.PASSING, new Prefetch(pages, hwm * pages.pageSize > KEPT_BYTES_MAX));
    }

    /** The number of keys; visits every page. */
    public long keyCount() {
        return keyCount(rootPage(), 0);
    }

    /** Whether the keys are stored inline, in the bucket's value in its parent. */
    boolean isInline() {
        return inline != null;
    }

    long root() {
        return root;
    }

    Page rootPage() {
        return inline != null ? inline : load(root);
    }

    /** Whether loading the page would not wait for the disk. An inline root is always in memory. */
    boolean isCached(long id) {
        return inline != null || pages.isCached(id);
    }

    Page load(long id) {
        return pages.load(id, hwm);
    }

    PageSource.Reader passing() {
        return pages.passing();
    }

    Page loadPassing(PageSource.Reader reader, long id) {
        return pages.loadPassing(reader, id, hwm);
    }

    /** The bucket whose value is at an index of a leaf page. */
    BoltBucket nested(Page page, int index) {
        int valueAt = page.valueAt(index);
        long below = page.memory.getLong(valueAt);
        if (below != 0) return new BoltBucket(pages, hwm, below, null);
        // A copy, since the bucket may be kept for longer than the check of its page holds.
        ByteBuffer value = ByteBuffer.wrap(page.value(index).array()).order(ByteOrder.LITTLE_ENDIAN);
        return new BoltBucket(pages, hwm, 0, Page.inline(value, 0, value.capacity(), page.id));
    }

    private Page leafFor(Bytes key) {
        Page page = rootPage();
        for (int depth = 0; !page.leaf; depth++) {
            if (depth == BoltCursor.DEPTH_MAX) throw BoltException.corrupt(page.id, "is too deep in the tree");
            page = load(page.child(page.childFor(key)));
        }
        return page;
    }

    private long keyCount(Page page, int depth) {
        if (page.leaf) return page.count;
        if (depth == BoltCursor.DEPTH_MAX) throw BoltException.corrupt(page.id, "is too deep in the tree");
        long keys = 0;
        for (int index = 0; index < page.count; index++) keys += keyCount(load(page.child(index)), depth + 1);
        return keys;
    }
}
