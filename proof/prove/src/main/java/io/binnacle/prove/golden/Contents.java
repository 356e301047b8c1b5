package io.binnacle.prove.golden;

import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import java.util.ArrayList;
import java.util.List;

/**
 * A server's data at a revision. Immutable.
 *
 * @param keys all live keys, with revisions, versions and leases
 * @param hash the HashKV result, which also covers older revisions
 */
record Contents(List<KeyValue> keys, long hash) {

    static Contents at(long revision, EtcdClient client) {
        return new Contents(
                client.read(Kv.all().setRevision(revision)).getKvsList(),
                Integer.toUnsignedLong(client.hashKv(revision).orThrow().getHash()));
    }

    /** Lists how the given contents differ from these; empty if they match. */
    List<String> differences(Contents others) {
        List<String> found = new ArrayList<>();
        keys.stream().filter(kv -> !others.keys.contains(kv)).forEach(kv -> found.add("lacks " + line(kv)));
        others.keys.stream().filter(kv -> !keys.contains(kv)).forEach(kv -> found.add("has " + line(kv)));
        if (hash != others.hash) found.add("hash expected " + hash + ", got " + others.hash);
        return found;
    }

    private static String line(KeyValue kv) {
        return kv.toString().replace('\n', ' ');
    }
}
