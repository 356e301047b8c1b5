package io.binnacle.member.state.commands;

import com.google.protobuf.ByteString;
import io.binnacle.api.authpb.Permission;
import io.binnacle.api.authpb.Role;
import io.binnacle.api.authpb.User;
import java.util.HashSet;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The hash of users, roles, leases and members, as of each recent entry. These have no revisions, so members compare
 * them at one index of the log. Members of different releases compare this hash, so its definition must not change.
 *
 * <p>It covers only what sound members have alike, whichever program wrote their databases. So it adds up its parts in
 * any order, and leaves out:
 *
 * <ul>
 *   <li>passwords, which each member of etcd 3.4 salted by itself, and the revision of users and roles;
 *   <li>how often a role lists a right, since etcd's order decides whether a grant replaces a permission or adds one;
 *   <li>a lease's remaining time, which is stored only with a flag, and differences among short times to live;
 *   <li>names, client URLs and removed members, which etcd 3.5 keeps in its v2 store.
 * </ul>
 *
 * <p>The apply agent writes, and any thread reads.
 */
public final class RecordsHash {

    /** Enough for the changes while a peer's question is on its way. Otherwise that round compares only keys. */
    static final int CHANGES_MAX = 4096;

    /** Each member raises a time to live to 1.5 of its own election timeouts, which are at most 50 s. */
    private static final long TTL_SECONDS_ALIKE = 75;

    private final AuthStore auth;
    private final Leases leases;
    private final Membership membership;

    // A ring of the entries that changed the hash, and of its values. Guarded by this.
    private final long[] indexes = new long[CHANGES_MAX];
    private final int[] hashes = new int[CHANGES_MAX];
    private long changes;

    private @Nullable AuthView users;
    private Membership.@Nullable State members;
    private long ofUsersAndMembers;
    private int latest;

    /** Begins with a state that includes the entries up to this index. */
    public RecordsHash(AuthStore auth, Leases leases, Membership membership, long index) {
        this.auth = auth;
        this.leases = leases;
        this.membership = membership;
        add(index, current());
    }

    /** Takes note of the state after an entry. */
    public void applied(long index) {
        int hash = current();
        if (hash != latest) add(index, hash);
    }

    private synchronized void add(long index, int hash) {
        int slot = (int) (changes++ % CHANGES_MAX);
        indexes[slot] = index;
        hashes[slot] = hash;
        latest = hash;
    }

    /** The hash after an entry that has been applied; empty if that is too long ago. */
    public synchronized OptionalInt at(long index) {
        for (long change = changes - 1; change >= Math.max(0, changes - CHANGES_MAX); change--) {
            int slot = (int) (change % CHANGES_MAX);
            if (indexes[slot] <= index) return OptionalInt.of(hashes[slot]);
        }
        return OptionalInt.empty();
    }

    @SuppressWarnings("ReferenceEquality") // each change makes a new object, and this runs after every entry
    private int current() {
        if (users != auth.view() || members != membership.state()) {
            users = auth.view();
            members = membership.state();
            ofUsersAndMembers = of(users) + of(members);
        }
        return Long.hashCode(ofUsersAndMembers + leases.hash());
    }

    /** A lease's term in the sum. */
    static long of(Lease lease) {
        return mix(mix('l', lease.id()), Math.max(lease.ttlSeconds(), TTL_SECONDS_ALIKE));
    }

    private static long of(AuthView view) {
        long sum = mix('a', view.enabled() ? 1 : 0);
        for (var entry : view.users().entrySet()) {
            User user = entry.getValue();
            long name = mix(mix('u', entry.getKey()), user.getName());
            sum += mix(name, user.getOptions().getNoPassword() ? 1 : 0);
            for (String role : user.getRolesList()) sum += mix(name, role);
        }
        for (var entry : view.roles().entrySet()) {
            Role role = entry.getValue();
            long name = mix(mix('r', entry.getKey()), role.getName());
            sum += name + ofRights(name, role);
        }
        return sum;
    }

    private static long ofRights(long name, Role role) {
        Set<Long> rights = new HashSet<>();
        for (Permission each : role.getKeyPermissionList()) {
            long range = mix(mix(name, each.getKey()), each.getRangeEnd());
            if (each.getPermType() == Permission.Type.READWRITE) {
                rights.add(mix(range, Permission.Type.READ_VALUE));
                rights.add(mix(range, Permission.Type.WRITE_VALUE));
            } else {
                rights.add(mix(range, each.getPermTypeValue()));
            }
        }
        return rights.stream().mapToLong(Long::longValue).sum();
    }

    private static long of(Membership.State state) {
        long sum = 0;
        for (Member member : state.members()) {
            long id = mix('m', member.id());
            sum += mix(id, member.learner() ? 1 : 0);
            for (String url : member.peerUrls()) sum += mix(id, url);
        }
        return sum;
    }

    private static long mix(long hash, String text) {
        for (int at = 0; at < text.length(); at++) hash = mix(hash, text.charAt(at));
        return mix(hash, text.length());
    }

    private static long mix(long hash, ByteString bytes) {
        for (int at = 0; at < bytes.size(); at++) hash = mix(hash, bytes.byteAt(at));
        return mix(hash, bytes.size());
    }

    /** Multiplies by the golden ratio and folds, twice, so that each bit of the value reaches all of the result. */
    private static long mix(long hash, long value) {
        long mixed = (Long.rotateLeft(hash, 23) + value + 1) * 0x9E3779B97F4A7C15L;
        mixed = (mixed ^ (mixed >>> 32)) * 0x9E3779B97F4A7C15L;
        return mixed ^ (mixed >>> 29);
    }
}
