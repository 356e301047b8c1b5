package io.binnacle.toolkit.restore;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.history.Scope;
import io.binnacle.base.Bytes;
import io.binnacle.base.text.RawText;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.kubernetes.KubernetesKey;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.restore.OrderedPairs;
import io.binnacle.toolkit.cli.Log;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The keys that a request deleted together with selected ones, and that their undo leaves out. Not thread-safe. */
public final class Remainder {
    private static final int NAMED_MAX = 10;
    private static final long HEAP_BYTES_MAX = 32 << 20;
    private static final int KEY_BYTES = 100;

    private final Predicate<Bytes> selected;
    private final NavigableSet<Bytes> gone = new TreeSet<>();
    private @Nullable Revisions revisions;
    private long heapBytes;
    /** The keys that did not fit. They count as gone. */
    private long unchecked;

    private long revision;
    private boolean takesSelected;
    /** The other keys of the request of {@link #revision}. */
    private final List<Bytes> others = new ArrayList<>();

    private long othersBytes;
    private long othersCount;

    public Remainder(Predicate<Bytes> selected) {
        this.selected = selected;
    }

    /** For a plan that undoes no deletion. */
    public static Remainder none() {
        return new Remainder(_ -> true);
    }

    /** Takes the deletions of all keys, in the order of their revisions. */
    public void add(long deletedIn, Bytes key) {
        if (deletedIn != revision) endRequest();
        revision = deletedIn;
        if (selected.test(key)) {
            takesSelected = true;
            return;
        }
        othersCount++;
        if (heapBytes + othersBytes > HEAP_BYTES_MAX) return;
        others.add(Bytes.of(key.toByteArray()));
        othersBytes += KEY_BYTES + key.length();
    }

    private void endRequest() {
        if (takesSelected && othersCount > 0) {
            gone.addAll(others);
            heapBytes += othersBytes;
            unchecked += othersCount - others.size();
            revisions = new Revisions(revisions == null ? revision : revisions.first(), revision);
        }
        takesSelected = false;
        others.clear();
        othersBytes = 0;
        othersCount = 0;
    }

    /** Names those that the cluster still lacks; empty if it has them all. Unrelated Events expire together. */
    String check(LiveCluster cluster, Decoder decoder) throws IOException {
        endRequest();
        gone.removeIf(key -> {
            KubernetesKey object = decoder.key(key);
            return object != null && object.isEvent();
        });
        if (gone.isEmpty()) return "";
        KeyRange range = new KeyRange(gone.first(), gone.last().append((byte) 0));
        try (OrderedPairs live = new LivePairs(cluster, new KeySelection(range, gone::contains, Scope.Shape.RANGE))) {
            for (KeyValue pair; (pair = live.next()) != null; ) gone.remove(pair.key());
        } catch (LiveCluster.Failed failure) {
            if (!failure.isForbidden()) throw failure; // keys that the user may not read count as gone
        }
        long count = gone.size() + unchecked;
        if (count == 0) return "";
        String names = gone.stream()
                .limit(NAMED_MAX)
                .map(key -> Log.printable(RawText.of(key)))
                .collect(Collectors.joining(", "));
        return "the same request deleted " + PutBack.keys(count) + " that this plan leaves out: " + names
                + (count > NAMED_MAX ? " and more" : "") + ". For all of them, undo the whole deletion " + revisions
                + ", as put-back --deletion=" + revisions + " does without a key";
    }

    /** The requests whose other keys were still gone at the plan's check, or null. */
    public @Nullable Revisions revisions() {
        return gone.isEmpty() && unchecked == 0 ? null : revisions;
    }
}
