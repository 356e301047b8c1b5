package io.binnacle.console.source;

import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.kv.KeyValue;
import io.binnacle.api.kv.Range;
import io.binnacle.base.Bytes;
import io.binnacle.base.text.RawText;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.kubernetes.PrefixSurvey;
import io.binnacle.mvcc.index.KeyRange;
import org.jspecify.annotations.Nullable;

/** Shows a survey the first pair of each top folder of a cluster, and one Namespace of each prefix. For one use. */
final class PrefixWalk {
    private static final Bytes ROOT = Bytes.utf8("/");
    private static final int FOLDERS_MAX = 32;
    private static final int DEPTH_MAX = 4;
    /** etcd counts the whole range of each request, whatever its limit. */
    private static final long COUNTED_KEYS_MAX = 5_000_000;

    private final ClusterStore store;
    private final PrefixSurvey survey;
    private final long revision;
    private long countedKeys;
    private boolean denied;

    PrefixWalk(ClusterStore store, PrefixSurvey survey, long revision) {
        this.store = store;
        this.survey = survey;
        this.revision = revision;
    }

    void run() throws Problem {
        boolean whole = walk(ROOT);
        if (denied) whole = walk(store.prefix());
        survey.settle(whole);
        if (denied) survey.fix();
    }

    /** Returns whether it has reached the end. */
    private boolean walk(Bytes root) throws Problem {
        Bytes from = root;
        for (int folders = 0; folders < FOLDERS_MAX && countedKeys < COUNTED_KEYS_MAX; folders++) {
            KeyValue pair = show(Keys.under(root, from));
            if (pair == null) return true;
            Bytes folder = folderOf(pair, from);
            from = Keys.isFolder(folder, Bytes.EMPTY) ? Range.prefixEnd(folder) : Keys.after(folder);
        }
        return false;
    }

    /** The prefix of the pair's cluster, or else its topmost folder that the walk has not entered. */
    private Bytes folderOf(KeyValue pair, Bytes from) throws Problem {
        Bytes key = pair.key();
        Bytes top = Keys.child(key, 1);
        while (from.startsWith(top) && !top.equals(key)) top = Keys.child(key, top.length());
        if (!PrefixSurvey.isObject(pair.value())) return top;
        Bytes folder = Keys.child(key, 1);
        for (int depth = 0; depth < DEPTH_MAX && !folder.equals(key); depth++) {
            Bytes namespaces = Bytes.of(RawText.bytes(RawText.of(folder) + PrefixSurvey.NAMESPACES));
            if (show(Keys.under(namespaces)) != null) return folder;
            folder = Keys.child(key, folder.length());
        }
        return top;
    }

    /** The first pair of a range; null if there is none that can be read. */
    private @Nullable KeyValue show(KeyRange range) throws Problem {
        if (range.isEmpty()) return null;
        try {
            RangeResponse found = store.connection()
                    .call(
                            Rpc.range(),
                            ClusterStore.request(range, revision).setLimit(1).build());
            countedKeys += found.getCount();
            if (found.getKvsCount() == 0) return null;
            KeyValue pair = ClusterStore.pair(found.getKvs(0));
            survey.see(pair.key(), pair.value());
            return pair;
        } catch (Problem problem) {
            if (problem.kind() != Problem.Kind.FORBIDDEN) throw problem;
            denied = true;
            return null;
        }
    }
}
