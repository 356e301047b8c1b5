package io.binnacle.prove.golden;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.prove.client.EtcdClient;
import java.util.ArrayList;
import java.util.List;

/**
 * What a server holds at a revision. Immutable.
 *
 * @param keys all live ones, with revisions, versions and leases
 * @param hash HashKV, which covers the older revisions too
 */
record Contents(List<KeyValue> keys, long hash) {
    private static final ByteString ANY = ByteString.copyFrom(new byte[1]); // as key and as end of a range: all keys

    static Contents at(long revision, EtcdClient client) {
        RangeRequest all = RangeRequest.newBuilder()
                .setKey(ANY)
                .setRangeEnd(ANY)
                .setRevision(revision)
                .build();
        return new Contents(
                client.range(all).orThrow().getKvsList(),
                Integer.toUnsignedLong(client.hashKv(revision).orThrow().getHash()));
    }

    /** What these have otherwise, or nothing. */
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
