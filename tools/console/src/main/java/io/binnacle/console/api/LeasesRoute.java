package io.binnacle.console.api;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.LeaseRevokeRequest;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.console.contract.Contract;
import io.binnacle.console.source.FailoverClient;
import io.binnacle.console.source.Problem;
import io.binnacle.console.source.RevisionView;
import io.binnacle.console.source.Source;
import io.binnacle.console.source.Stat;
import io.binnacle.console.source.Store.Lease;
import io.binnacle.console.web.Query;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.restore.LiveCluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** The leases of a moment, with their keys. In the past, only those that have keys are known. */
public record LeasesRoute(Source source) {
    private static final int SHOWN_MAX = 500;
    private static final int COUNTED_MAX = 100_000;
    private static final int KEYS_MAX = 20;

    private static final class Held {
        private final List<Bytes> keys = new ArrayList<>();
        private long count;
    }

    public Contract.Leases answer(Query query) throws IOException {
        boolean present = query.text("at").isEmpty();
        RevisionView moment = source.at(query.text("at"));
        Map<Long, Held> shown = new TreeMap<>(Long::compareUnsigned);
        long limit = query.number("limit", SHOWN_MAX, SHOWN_MAX);
        LongPredicate wanted =
                id -> shown.size() < limit || Long.toHexString(id).equals(query.text("id"));
        Set<Long> others = new HashSet<>();
        for (Iterator<Stat> keys = moment.keys(KeyRange.ALL); keys.hasNext(); ) {
            Stat stat = keys.next();
            Held held = stat.lease() == 0 ? null : note(stat.lease(), wanted, shown, others);
            if (held != null && held.count++ < KEYS_MAX) held.keys.add(stat.key());
        }
        List<Long> ids = present ? moment.store().leaseIds() : List.of();
        ids.forEach(id -> note(id, wanted, shown, others));
        List<Contract.Lease> leases = new ArrayList<>();
        for (Map.Entry<Long, Held> entry : shown.entrySet()) {
            Lease lease = moment.store().lease(entry.getKey());
            leases.add(new Contract.Lease(
                    Long.toHexString(entry.getKey()),
                    lease == null ? null : lease.grantedSeconds(),
                    lease == null || !present ? null : lease.remainingSeconds(),
                    entry.getValue().count,
                    entry.getValue().keys));
        }
        return new Contract.Leases(moment.shown(), Math.max(ids.size(), shown.size() + others.size()), leases);
    }

    /** Ends a lease and deletes its keys, unless it has another number of {@code keys} than the page showed. */
    public Contract.Written revoke(Query query, Log log) throws IOException {
        if (!query.text("id").matches("[0-9a-f]{1,16}")) throw Problem.invalid("id must be a lease in hexadecimal");
        long id = Long.parseUnsignedLong(query.text("id"), 16);
        FailoverClient connection = Check.present(source.connection());
        var lease = connection.call(
                Rpc.leaseTimeToLive(),
                LeaseTimeToLiveRequest.newBuilder().setID(id).setKeys(true).build());
        if (lease.getGrantedTTL() == 0) throw Problem.missing("the lease has ended already");
        for (ByteString key : lease.getKeysList()) {
            if (!key.startsWith(LiveCluster.wire(source.prefix())))
                throw new Problem(Problem.Kind.FORBIDDEN, "the lease also has keys outside the console's prefix");
        }
        if (lease.getKeysCount() != query.number("keys", 0, Long.MAX_VALUE)) {
            throw new Problem(
                    Problem.Kind.CONFLICT,
                    "the number of its keys is now " + lease.getKeysCount() + ": look at it again");
        }
        long revision = connection
                .call(
                        Rpc.leaseRevoke(),
                        LeaseRevokeRequest.newBuilder().setID(id).build())
                .getHeader()
                .getRevision();
        log.info("revoked lease " + query.text("id") + " with " + lease.getKeysCount() + " keys at revision "
                + revision);
        return new Contract.Written(revision);
    }

    /** Null for a lease that is only counted. */
    private static @Nullable Held note(long id, LongPredicate wanted, Map<Long, Held> shown, Set<Long> others) {
        Held held = wanted.test(id) ? shown.computeIfAbsent(id, _ -> new Held()) : shown.get(id);
        if (held == null && others.size() < COUNTED_MAX) others.add(id);
        return held;
    }
}
