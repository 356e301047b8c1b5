package io.binnacle.bolt;

import io.binnacle.base.Bytes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One pass over the branches and leaves of a file, in {@linkplain BoltWriter#scrub steps} between which the file may
 * change. It checks each page, and has those without a checksum written anew. It goes on past a damaged page, which
 * {@link BoltFile#damage} reports. Owned by the writer's thread.
 */
public final class Scrub {

    /** The bucket that the pass is in; null for the root bucket, with which it begins. */
    private @Nullable Bytes bucket;

    private Bytes from = Bytes.EMPTY;
    private boolean ended;
    private boolean clean = true;
    /** What was known to be damaged when the pass began. */
    private final @Nullable BoltException damageBefore;

    private final Pages pages;

    Scrub(Pages pages) {
        this.pages = pages;
        this.damageBefore = pages.damage();
    }

    public boolean hasEnded() {
        return ended;
    }

    /** Checks about this many pages of a state, and returns those that are to get a checksum. */
    List<Relocation.Move> step(Meta state, int pagesMax) {
        Step step = new Step(state, pagesMax);
        try {
            while (!ended && step.pagesLeft > 0) step.goOn();
        } catch (BoltException e) {
            noteDamage(e);
            ended = true; // without the root bucket, no other can be found
        }
        if (ended && clean) pages.forget(damageBefore);
        return step.unsummed;
    }

    /** Throws any other failure again. */
    void noteDamage(BoltException e) {
        if (e.kind() != BoltException.Kind.CORRUPT_PAGE) throw e;
        pages.damaged(e);
        clean = false;
    }

    private final class Step {
        final Meta state;
        final List<Relocation.Move> unsummed = new ArrayList<>();
        long pagesLeft;

        Step(Meta state, int pagesMax) {
            this.state = state;
            this.pagesLeft = pagesMax;
        }

        /** Goes on to the end of the bucket, or of the step. */
        void goOn() {
            BoltCursor names = new BoltBucket(pages, state.hwm(), state.root(), null).cursor();
            Bytes name = bucket;
            long root = state.root();
            if (name != null) {
                boolean exists = names.seek(name) && names.isBucket() && names.compareKey(name) == 0;
                root = exists ? names.bucket().root() : 0;
            }
            Bytes rest = root == 0 ? null : visit(root, Bytes.EMPTY, 0);
            from = rest == null ? Bytes.EMPTY : rest;
            if (rest != null) return;
            ended = !names.seek(name == null ? Bytes.EMPTY : name.append((byte) 0));
            if (!ended) bucket = names.key();
        }

        /**
         * Visits the subtree to which a key leads. Returns the key at which the next step begins, if it is in there.
         */
        private @Nullable Bytes visit(long id, Bytes key, int depth) {
            Page page = read(id, depth);
            pagesLeft -= page == null ? 1 : page.span;
            if (page == null) return null;
            if (!page.hasChecksum()) unsummed.add(new Relocation.Move(bucket, key, id, page.span));
            if (page.leaf) return null;
            int first = page.childFor(from);
            for (int index = first; index < page.count; index++) {
                if (index > first && pagesLeft <= 0) return page.key(index);
                Bytes rest = visit(page.child(index), page.key(index), depth + 1);
                if (rest != null) return rest;
            }
            return null;
        }

        private @Nullable Page read(long id, int depth) {
            try {
                if (depth > BoltCursor.DEPTH_MAX) throw BoltException.corrupt(id, "is too deep in the tree");
                return pages.loadCopy(id, state.hwm());
            } catch (BoltException e) {
                noteDamage(e);
                return null;
            }
        }
    }
}
