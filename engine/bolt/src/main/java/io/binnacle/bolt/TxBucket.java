package io.binnacle.bolt;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A bucket within the open transaction: its committed pages, and the nodes loaded for modification. Owned by the
 * writer's thread. Everything that affects page numbers follows bbolt: which nodes are loaded, merged and split, and in
 * what order. The exceptions are {@link #shortenLastLeaf}, {@link #append} and one rule for the checksum: a
 * node that is too full for it is joined with its neighbour. That saves a header, which is longer than a checksum, so
 * the two need no further page.
 */
final class TxBucket {

    private static final int BRANCH_KEYS_MIN = 2;
    private static final int LEAF_KEYS_MIN = 1;
    /** The minimum number of keys on each side of a split. */
    private static final int SPLIT_KEYS_MIN = 2;

    private final BoltWriter tx;
    private double fillPercent;
    private boolean shortLastLeaf;
    /** Root page as committed, 0 for an inline bucket; the new one after {@link #spill()}. */
    private long root;

    private final long sequence;
    /** The content of an inline bucket until its node is loaded. */
    private @Nullable Page inline;

    private @Nullable Node rootNode;
    private @Nullable Appendix appendix;

    // The result of locate(), in either a node or a page.
    private @Nullable Node foundNode;
    private @Nullable Page foundPage;
    private int foundIndex;

    TxBucket(BoltWriter tx, long root, long sequence, double fillPercent) {
        this.tx = tx;
        this.root = root;
        this.sequence = sequence;
        this.fillPercent = fillPercent;
    }

    /** Opens a bucket from its value in the root bucket. */
    static TxBucket of(BoltWriter tx, Bytes value, double fillPercent) {
        if (value.length() < Page.BUCKET_HEADER_BYTES) {
            throw BoltException.corrupt(0, "bucket value of " + value.length() + " bytes");
        }
        ByteBuffer header = ByteBuffer.wrap(value.array(), value.offset(), value.length())
                .slice()
                .order(ByteOrder.LITTLE_ENDIAN);
        TxBucket bucket = new TxBucket(tx, header.getLong(0), header.getLong(8), fillPercent);
        if (bucket.root == 0) {
            bucket.inline = Page.inline(
                    ByteBuffer.wrap(value.array()).order(ByteOrder.LITTLE_ENDIAN), value.offset(), value.length(), 0);
        }
        return bucket;
    }

    /** The value of a bucket that was just created: inline and empty. */
    static Bytes emptyValue() {
        byte[] value = new byte[Page.BUCKET_HEADER_BYTES + Page.HEADER_BYTES];
        value[Page.BUCKET_HEADER_BYTES + 8] = Page.LEAF;
        return Bytes.of(value);
    }

    /** See {@link BoltWriter#shortenLastLeaf}. */
    void shortenLastLeaf() {
        shortLastLeaf = true;
    }

    void fillPercent(double percent) {
        fillPercent = percent;
    }

    long root() {
        return root;
    }

    /** Whether any node was loaded for modification, so that the bucket must be written. */
    boolean touched() {
        return rootNode != null;
    }

    /** The value of a key, or null if it is absent or not of the requested kind (bucket or plain value). */
    @Nullable
    Bytes get(Bytes key, boolean bucket) {
        if (!locate(key) || foundBucket() != bucket) return null;
        Node node = foundNode;
        return node != null
                ? node.value(foundIndex)
                : Objects.requireNonNull(foundPage).value(foundIndex);
    }

    boolean isBucket(Bytes key) {
        return locate(key) && foundBucket();
    }

    void put(Bytes key, Bytes value, int flag) {
        Node leaf = leafFor(key);
        int index = leaf.search(key);
        if (index < 0) {
            leaf.insert(-index - 1, key, value, flag);
        } else {
            if (leaf.isBucket(index) != (flag != 0)) {
                throw new IllegalArgumentException("key " + key + " cannot change between a bucket and a value");
            }
            leaf.set(index, value, flag);
        }
    }

    /** Whether a key that was just put is the last one, and its leaf needs no neighbour. */
    boolean mayEndWith(Bytes key) {
        Node node = rootNode;
        while (node != null && !node.leaf) node = node.child(node.count() - 1);
        return node != null && node.search(key) == node.count() - 1 && node.count() > 0 && !tx.isTooFull(node.bytes());
    }

    /** Adds leaves after the last one, whose last key was just put. Nothing can be read or changed afterwards. */
    void append(Appendix pairs) {
        appendix = pairs;
    }

    /** Removes a key. If it is absent, nothing is loaded or changed. */
    boolean delete(Bytes key, boolean bucket) {
        if (!locate(key)) return false;
        if (foundBucket() != bucket) {
            throw new IllegalArgumentException("key " + key + " cannot change between a bucket and a value");
        }
        Node leaf = leafFor(key);
        leaf.remove(leaf.search(key));
        leaf.unbalanced = true;
        return true;
    }

    /**
     * Loads the nodes from the root down to a page that holds the key, so that they are written elsewhere at commit.
     */
    Node loadPath(Relocation.Move move) {
        Node node = rootNode();
        while (node.pageId != move.pageId() && !node.leaf) node = child(node, node.childFor(move.firstKey()));
        return node;
    }

    /** Like {@link #loadPath}, for a page that has no checksum yet. */
    void addChecksum(Relocation.Move move) {
        Node node = loadPath(move);
        node.whole = tx.isTooFull(node.bytes());
        node.unbalanced = node.whole;
    }

    /**
     * Merges the leaves under one branch, starting at a key, if they fit into fewer pages. Otherwise no nodes are
     * loaded.
     */
    PackResult pack(Bytes from, int leavesMax) {
        if (root == 0) return new PackResult(0, null);
        Page branch = null;
        int start = 0;
        Bytes bound = null; // the first key after the current page's subtree
        Bytes boundAbove = null;
        Page page = tx.load(root);
        while (!page.leaf) {
            branch = page;
            start = page.childFor(from);
            boundAbove = bound;
            if (start + 1 < page.count) bound = page.key(start + 1);
            page = tx.load(page.child(start));
        }
        if (branch == null) return new PackResult(0, null);
        int last = Math.min(branch.count, start + leavesMax);
        Pages pages = tx.pages();
        for (int at = start; at < last; at++) {
            if (!pages.isCached(branch.child(at), 1)) pages.prefetch(branch.child(at), 1);
        }
        while (start < last && pages.span(branch.child(start)) > 1) start++; // large values are left in place
        int end = start;
        PageFill fill = new PageFill(splitBytes());
        // The merge checks the leaves that it takes.
        while (end < last && pages.span(branch.child(end)) == 1) fill.add(tx.loadUnchecked(branch.child(end++)));
        int leaves = end - start;
        int saved = leaves - fill.pages();
        if (saved > 0) merge(branch.id, from, start, leaves);
        return new PackResult(Math.max(0, saved), end < branch.count ? branch.key(end) : boundAbove);
    }

    private void merge(long branchId, Bytes from, int start, int leaves) {
        Node branch = rootNode();
        while (branch.pageId != branchId) branch = child(branch, branch.childFor(from));
        Node left = child(branch, start);
        for (int right = 1; right < leaves; right++) {
            Node next = child(branch, start + 1);
            left.absorb(next);
            detach(branch, start + 1, next);
        }
    }

    /** Counts the pages that a sequence of elements would fill when split on spill. */
    private static final class PageFill {
        private final int threshold;
        private long size = Page.HEADER_BYTES;
        private int keys;
        private int pages = 1;

        PageFill(int threshold) {
            this.threshold = threshold;
        }

        void add(Page leaf) {
            for (int index = 0; index < leaf.count; index++) {
                long element = Page.ELEMENT_BYTES + (long) leaf.keyLength(index) + leaf.valueLength(index);
                if (keys >= SPLIT_KEYS_MIN && size + element > threshold) {
                    pages++;
                    size = Page.HEADER_BYTES;
                    keys = 0;
                }
                size += element;
                keys++;
            }
        }

        int pages() {
            return pages;
        }
    }

    /** Merges nodes that deletes left too small. Proceeds in key order, whereas bbolt uses Go map order. */
    void rebalance() {
        if (rootNode == null) return;
        List<Node> small = new ArrayList<>();
        collectUnbalanced(rootNode, small);
        for (Node node : small) {
            @Nullable Node next = node;
            while (next != null && !next.detached && next.unbalanced) next = rebalance(next);
        }
    }

    /** Whether the bucket can be stored inline in the root bucket. */
    boolean inlineable() {
        Node node = rootNode;
        if (node == null || appendix != null || !node.leaf || node.bytes() > tx.pageSize() / 4) return false;
        for (int index = 0; index < node.count(); index++) {
            if (node.isBucket(index)) return false;
        }
        return true;
    }

    /** Frees the root page and returns the whole bucket as an inline value. */
    Bytes spillInline() {
        Node node = Objects.requireNonNull(rootNode);
        tx.free(node);
        root = 0;
        byte[] value = new byte[Page.BUCKET_HEADER_BYTES + (int) node.bytes()];
        ByteBuffer out =
                ByteBuffer.wrap(value).order(ByteOrder.LITTLE_ENDIAN).putLong(0).putLong(sequence);
        out.putLong(0)
                .putShort((short) Page.LEAF)
                .putShort((short) node.count())
                .putInt(0);
        int data = Page.ELEMENT_BYTES * node.count();
        for (int index = 0; index < node.count(); index++) {
            out.putInt(0).putInt(data).putInt(node.keyLength(index)).putInt(node.valueLength(index));
            data += node.keyLength(index) + node.valueLength(index) - Page.ELEMENT_BYTES;
        }
        for (int index = 0; index < node.count(); index++) {
            out.put(node.key(index).asByteBuffer()).put(node.value(index).asByteBuffer());
        }
        return Bytes.of(value);
    }

    /** Allocates new pages for every loaded node, children first; afterwards {@link #root()} is the new root page. */
    void spill() {
        if (rootNode == null) return;
        List<NodePage> pages = spill(rootNode, true);
        while (pages.size() > 1) {
            rootNode = Node.above(pages);
            pages = spill(rootNode, true);
        }
        root = pages.getFirst().id();
    }

    /** The value of a bucket with pages of its own. */
    Bytes headerValue() {
        byte[] value = new byte[Page.BUCKET_HEADER_BYTES];
        ByteBuffer.wrap(value).order(ByteOrder.LITTLE_ENDIAN).putLong(root).putLong(sequence);
        return Bytes.of(value);
    }

    private boolean foundBucket() {
        Node node = foundNode;
        if (node != null) return node.isBucket(foundIndex);
        Page page = foundPage;
        return page != null && page.isBucket(foundIndex);
    }

    /** Finds a key without loading new nodes, descending through loaded nodes first and then through pages. */
    private boolean locate(Bytes key) {
        Check.that(appendix == null, "a bucket is used after an append");
        foundNode = null;
        foundPage = null;
        Page page = inline;
        Node node = rootNode;
        if (node != null) {
            page = null;
            while (!node.leaf) {
                int at = node.childFor(key);
                Node below = node.child(at);
                if (below == null) {
                    page = tx.load(node.childId(at));
                    break;
                }
                node = below;
            }
            if (page == null) {
                foundNode = node;
                foundIndex = node.search(key);
                return foundIndex >= 0;
            }
        } else if (page == null) {
            page = tx.load(root);
        }
        for (int depth = 0; !page.leaf; depth++) {
            checkDepth(depth, page.id);
            page = tx.load(page.child(page.childFor(key)));
        }
        foundPage = page;
        foundIndex = page.search(key);
        return foundIndex >= 0;
    }

    private Node leafFor(Bytes key) {
        Check.that(appendix == null, "a bucket is used after an append");
        Node node = rootNode();
        for (int depth = 0; !node.leaf; depth++) {
            checkDepth(depth, node.pageId);
            node = child(node, node.childFor(key));
        }
        return node;
    }

    /** Aborts a descent through a page cycle in a corrupt file. */
    private static void checkDepth(int depth, long page) {
        if (depth == BoltCursor.DEPTH_MAX) throw BoltException.corrupt(page, "is too deep in the tree");
    }

    private Node rootNode() {
        Node node = rootNode;
        if (node == null) {
            Page page = inline;
            node = Node.of(page == null ? tx.loadToRewrite(root) : page);
            rootNode = node;
            inline = null;
        }
        return node;
    }

    private Node child(Node parent, int index) {
        Node child = parent.child(index);
        if (child == null) {
            child = Node.of(tx.loadToRewrite(parent.childId(index)));
            parent.child(index, child);
        }
        return child;
    }

    private static void collectUnbalanced(Node node, List<Node> into) {
        if (!node.leaf) {
            for (int index = 0; index < node.count(); index++) {
                Node child = node.child(index);
                if (child != null) collectUnbalanced(child, into);
            }
        }
        if (node.unbalanced) into.add(node);
    }

    /** Rebalances one node and returns the parent to examine next. */
    private @Nullable Node rebalance(Node node) {
        node.unbalanced = false;
        int threshold = (int) (tx.pageSize() * fillPercent) / 2;
        boolean small = node.bytes() <= threshold || node.count() <= (node.leaf ? LEAF_KEYS_MIN : BRANCH_KEYS_MIN);
        if (!small && !tx.isTooFull(node.bytes())) return null;
        Node parent = node.parent;
        if (parent == null) {
            collapse(node);
            return null;
        }
        int index = parent.indexOf(node);
        if (node.count() == 0) {
            detach(parent, index, node);
            return parent;
        }
        Check.that(parent.count() > 1, "branch has only one child");
        // A row of full nodes would all join the first one if each went left.
        int rightAt = small ? Math.max(index, 1) : Math.min(index + 1, parent.count() - 1);
        Node left = child(parent, rightAt - 1);
        Node right = child(parent, rightAt);
        left.absorb(right);
        detach(parent, rightAt, right);
        return parent;
    }

    private void collapse(Node rootBranch) {
        if (rootBranch.leaf || rootBranch.count() > 1) return;
        Node only = rootBranch.count() == 1 ? child(rootBranch, 0) : new Node(true, 0);
        rootBranch.become(only);
        only.detached = true;
        tx.free(only);
    }

    private void detach(Node parent, int index, Node node) {
        parent.remove(index);
        parent.unbalanced = true;
        node.detached = true;
        tx.free(node);
    }

    /** {@code last} tells whether the bucket ends with this node. */
    private List<NodePage> spill(Node node, boolean last) {
        if (!node.leaf) {
            for (int index = 0; index < node.count(); index++) {
                Node child = node.child(index);
                if (child == null) continue;
                List<NodePage> pages = spill(child, last && index == node.count() - 1);
                node.replace(index, pages);
                index += pages.size() - 1;
            }
        }
        tx.free(node);
        List<NodePage> pages = new ArrayList<>(1);
        boolean lastLeaf = last && node.leaf;
        int lastKeysMin = lastLeaf && shortLastLeaf ? LEAF_KEYS_MIN : SPLIT_KEYS_MIN + 1;
        if (node.whole) {
            pages.add(tx.place(node, 0, node.count(), node.bytes()));
        } else {
            split(node, node.bytes(), lastKeysMin, pages);
        }
        if (lastLeaf && appendix != null) split(appendix, appendix.sizeOf(0, appendix.count()), lastKeysMin, pages);
        return pages;
    }

    private void split(Elements node, long bytes, int lastKeysMin, List<NodePage> pages) {
        int start = 0; // of the next page, which begins before `from` if parts are joined
        long size = Page.HEADER_BYTES;
        long rest = bytes;
        for (int from = 0; isDivisible(node, from, rest, lastKeysMin); ) {
            int to = splitAt(node, from, node.count() - lastKeysMin);
            long part = node.sizeOf(from, to) - Page.HEADER_BYTES;
            size += part;
            rest -= part;
            from = to;
            if (tx.isTooFull(size) || (tx.isTooFull(rest) && !isDivisible(node, to, rest, lastKeysMin))) continue;
            pages.add(tx.place(node, start, to, size));
            start = to;
            size = Page.HEADER_BYTES;
        }
        pages.add(tx.place(node, start, node.count(), size + rest - Page.HEADER_BYTES));
    }

    private boolean isDivisible(Elements node, int from, long bytes, int lastKeysMin) {
        return node.count() - from >= SPLIT_KEYS_MIN + lastKeysMin && bytes >= tx.pageSize();
    }

    /** How full a split leaves a page. */
    private int splitBytes() {
        return (int) (tx.pageSize() * Math.clamp(fillPercent, 0.1, 1.0));
    }

    private int splitAt(Elements node, int from, int atMax) {
        int threshold = splitBytes();
        long size = Page.HEADER_BYTES;
        int at = from;
        for (int index = from; index <= atMax; index++) {
            at = index;
            long element = node.elementBytes(index);
            if (index - from >= SPLIT_KEYS_MIN && size + element > threshold) break;
            size += element;
        }
        return at;
    }
}
