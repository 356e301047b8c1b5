package io.binnacle.member.state.commands;

import io.binnacle.api.authpb.Permission;
import io.binnacle.api.authpb.Role;
import io.binnacle.api.authpb.User;
import io.binnacle.base.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of users, roles and permissions. Immutable apart from a cache, and thread-safe.
 *
 * <p>Permission rules follow the etcd API.
 */
public final class AuthView {

    /** The user that must exist before authentication is switched on, and the role that permits everything. */
    public static final String ROOT = "root";

    /** The heap of a user or role beside its text, in this view and in the next one. */
    private static final int RECORD_BYTES = 400;

    /** That of a permission, with its intervals. */
    private static final int PERMISSION_BYTES = 320;

    /** That of a role in a user's list. */
    private static final int LISTED_BYTES = 48;

    /** A name or key is held in its record, and up to three times in a map or in intervals. */
    private static final int TEXT_COPIES = 4;

    private final boolean enabled;
    private final long revision;
    private final NavigableMap<String, User> users;
    private final NavigableMap<String, Role> roles;
    /** Merged intervals by role, filled on first use. By user, they would take the product of users and permissions. */
    private final ConcurrentHashMap<String, Granted> granted = new ConcurrentHashMap<>();

    private final SimpleTokens tokens;
    private final long heapBytes;

    AuthView(
            boolean enabled,
            long revision,
            NavigableMap<String, User> users,
            NavigableMap<String, Role> roles,
            SimpleTokens tokens) {
        this.enabled = enabled;
        this.revision = revision;
        this.users = users;
        this.roles = roles;
        this.tokens = tokens;
        long bytes = 0;
        for (User user : users.values()) {
            bytes += heapBytes(user.getSerializedSize(), 0) + (long) LISTED_BYTES * user.getRolesCount();
        }
        for (Role role : roles.values()) bytes += heapBytes(role.getSerializedSize(), role.getKeyPermissionCount());
        this.heapBytes = bytes;
    }

    /** The heap of a user or role that has this encoded length, and so many permissions. */
    public static long heapBytes(int encodedBytes, int permissions) {
        return RECORD_BYTES + (long) TEXT_COPIES * encodedBytes + (long) PERMISSION_BYTES * permissions;
    }

    /** The heap that all users and roles take, once all have been used. */
    public long heapBytes() {
        return heapBytes;
    }

    private record Granted(KeyIntervals read, KeyIntervals write) {}

    /** Whether requests need permission at all. */
    public boolean enabled() {
        return enabled;
    }

    /** Starts at 1 and increases with every change to users or roles. */
    public long revision() {
        return revision;
    }

    /** All users by name. Do not modify. */
    public SortedMap<String, User> users() {
        return users;
    }

    /** All roles by name. Do not modify. */
    public SortedMap<String, Role> roles() {
        return roles;
    }

    /** The tokens currently valid on this member. They are live state, not part of the snapshot. */
    public SimpleTokens tokens() {
        return tokens;
    }

    /** Checks that {@code who} may read [key, rangeEnd); returns null if allowed. */
    public @Nullable Refusal mayRead(Identity who, Bytes key, Bytes rangeEnd) {
        return permits(who, key, rangeEnd, false);
    }

    /** Checks that {@code who} may write [key, rangeEnd); returns null if allowed. */
    public @Nullable Refusal mayWrite(Identity who, Bytes key, Bytes rangeEnd) {
        return permits(who, key, rangeEnd, true);
    }

    /**
     * Checks that {@code who} may perform operations reserved for the root role; returns null if allowed. The auth
     * revision is not checked.
     */
    public @Nullable Refusal mayAdminister(Identity who) {
        if (!enabled) return null;
        if (who.user().isEmpty()) return Refusal.USER_EMPTY;
        User user = users.get(who.user());
        if (user == null) return Refusal.USER_NOT_FOUND;
        return hasRoot(user) ? null : Refusal.PERMISSION_DENIED;
    }

    /** Whether the credentials were resolved at an older auth revision than this view's. */
    public boolean isOutdated(Identity who) {
        return enabled && who.authRevision() != 0 && Long.compareUnsigned(who.authRevision(), revision) < 0;
    }

    /** Whether the user exists and has the role. */
    public boolean hasRole(String user, String role) {
        User found = users.get(user);
        return found != null && found.getRolesList().contains(role);
    }

    static boolean hasRoot(User user) {
        return user.getRolesList().contains(ROOT);
    }

    private @Nullable Refusal permits(Identity who, Bytes key, Bytes rangeEnd, boolean write) {
        if (!enabled) return null;
        if (who.authRevision() == 0) return Refusal.USER_EMPTY;
        if (isOutdated(who)) return Refusal.AUTH_OLD_REVISION;
        User user = users.get(who.user());
        if (user == null) return Refusal.PERMISSION_DENIED;
        if (hasRoot(user)) return null;
        List<KeyIntervals> unions = new ArrayList<>(user.getRolesCount());
        for (String role : user.getRolesList()) {
            Granted of = granted.get(role);
            if (of == null) of = granted.computeIfAbsent(role, this::collect);
            unions.add(write ? of.write() : of.read());
        }
        return KeyIntervals.cover(unions, key, rangeEnd) ? null : Refusal.PERMISSION_DENIED;
    }

    /** The number of intervals in the cache. */
    int cachedIntervals() {
        return granted.values().stream()
                .mapToInt(of -> of.read().size() + of.write().size())
                .sum();
    }

    private Granted collect(String role) {
        KeyIntervals.Builder read = new KeyIntervals.Builder();
        KeyIntervals.Builder write = new KeyIntervals.Builder();
        for (Permission permission :
                roles.getOrDefault(role, Role.getDefaultInstance()).getKeyPermissionList()) {
            Bytes key = Bytes.of(permission.getKey().toByteArray());
            Bytes end = Bytes.of(permission.getRangeEnd().toByteArray());
            switch (permission.getPermType()) {
                case READ -> read.add(key, end);
                case WRITE -> write.add(key, end);
                case READWRITE -> {
                    read.add(key, end);
                    write.add(key, end);
                }
                case UNRECOGNIZED -> {} // stored as received, but grants nothing
            }
        }
        return new Granted(read.build(), write.build());
    }
}
