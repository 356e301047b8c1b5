package io.binnacle.prove.client;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.AuthRoleGetRequest;
import io.binnacle.api.etcdserverpb.AuthRoleGetResponse;
import io.binnacle.api.etcdserverpb.AuthUserGetRequest;
import io.binnacle.api.etcdserverpb.AuthUserGetResponse;
import io.binnacle.api.etcdserverpb.HashKVResponse;
import io.binnacle.api.etcdserverpb.LeaseLeasesResponse;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.binnacle.api.etcdserverpb.RangeResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A member's reported state. Two servers with the same data report the same facts.
 *
 * @param revision the latest revision
 * @param hashes HashKV by revision, above the compact revision
 * @param live every key with its metadata, as text
 * @param leases granted TTL in seconds and attached keys, by decimal lease id
 * @param users every user with its roles, and every role with its permissions
 */
public record Facts(
        long revision,
        long compactRevision,
        SortedMap<Long, Integer> hashes,
        List<String> live,
        SortedMap<String, String> leases,
        List<String> users) {
    private static final int HASHES_MAX = 6;

    public Facts {
        hashes = new TreeMap<>(hashes);
        live = List.copyOf(live);
        leases = new TreeMap<>(leases);
        users = List.copyOf(users);
    }

    /** Queries a member, which must not be receiving writes. */
    public static Facts of(EtcdClient client) {
        RangeResponse all = client.everything();
        long revision = all.getHeader().getRevision();
        // revision 0 may return an older hash from a compaction
        HashKVResponse newest = client.hashKv(revision).orThrow();
        long compacted = newest.getCompactRevision();
        TreeMap<Long, Integer> hashes = new TreeMap<>();
        hashes.put(revision, newest.getHash());
        long step = Math.max(1, (revision - compacted) / HASHES_MAX);
        for (long at = revision - step; at > Math.max(compacted, 1) && hashes.size() < HASHES_MAX; at -= step) {
            hashes.put(at, client.hashKv(at).orThrow().getHash());
        }
        List<String> live = all.getKvsList().stream()
                .map(kv -> Integer.toHexString(kv.toByteString().hashCode()) + " "
                        + kv.getKey().toStringUtf8() + " " + kv.getCreateRevision() + "/" + kv.getModRevision() + "/"
                        + kv.getVersion()
                        + " lease " + kv.getLease())
                .toList();
        return new Facts(revision, compacted, hashes, live, leases(client), users(client));
    }

    private static TreeMap<String, String> leases(EtcdClient client) {
        TreeMap<String, String> leases = new TreeMap<>();
        LeaseLeasesResponse list = client.leases().orThrow();
        list.getLeasesList().forEach(lease -> {
            LeaseTimeToLiveResponse one = client.timeToLive(lease.getID()).orThrow();
            List<String> keys = one.getKeysList().stream()
                    .map(ByteString::toStringUtf8)
                    .sorted()
                    .toList();
            leases.put(Long.toString(lease.getID()), one.getGrantedTTL() + " " + keys);
        });
        return leases;
    }

    private static List<String> users(EtcdClient client) {
        TreeMap<String, String> users = new TreeMap<>();
        for (String user : client.users().orThrow().getUsersList()) {
            AuthUserGetResponse one = client.call(
                            AuthUserGetRequest.newBuilder().setName(user).build(), AuthUserGetResponse.parser())
                    .orThrow();
            users.put("user " + user, one.getRolesList().toString());
        }
        for (String role : client.roles().orThrow().getRolesList()) {
            AuthRoleGetResponse one = client.call(
                            AuthRoleGetRequest.newBuilder().setRole(role).build(), AuthRoleGetResponse.parser())
                    .orThrow();
            // Sorted, because etcd promises no order among the permissions that begin at one key.
            List<String> permissions = one.getPermList().stream()
                    .map(permission -> permission.toString().strip().replace('\n', ' '))
                    .sorted()
                    .toList();
            users.put("role " + role, permissions.toString());
        }
        return users.entrySet().stream().map(e -> e.getKey() + e.getValue()).toList();
    }

    public int newestHash() {
        Integer hash = hashes.get(revision);
        if (hash == null) throw new IllegalStateException("no hash at revision " + revision);
        return hash;
    }

    public List<String> differences(Facts later) {
        List<String> found = new ArrayList<>();
        if (revision != later.revision || compactRevision != later.compactRevision) {
            found.add("revision/compacted " + revision + "/" + compactRevision + " became " + later.revision + "/"
                    + later.compactRevision);
        }
        if (!hashes.equals(later.hashes)) found.add("HashKV " + hashes + " became " + later.hashes);
        if (!live.equals(later.live)) found.add("keys " + change(live, later.live));
        if (!leases.equals(later.leases)) found.add("leases " + change(leases.entrySet(), later.leases.entrySet()));
        if (!users.equals(later.users)) found.add("users " + change(users, later.users));
        return found;
    }

    /** Describes the elements found in only one collection, or a difference in order. */
    private static <T> String change(Collection<T> before, Collection<T> after) {
        List<T> gone = before.stream().filter(one -> !after.contains(one)).toList();
        List<T> come = after.stream().filter(one -> !before.contains(one)).toList();
        return gone.isEmpty() && come.isEmpty() ? before + " in another order: " + after : gone + " became " + come;
    }
}
