package io.binnacle.member.state.commands;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.binnacle.api.authpb.Permission;
import io.binnacle.api.authpb.Role;
import io.binnacle.api.authpb.User;
import io.binnacle.api.authpb.UserAddOptions;
import io.binnacle.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.binnacle.api.etcdserverpb.AuthRoleRevokePermissionRequest;
import io.binnacle.api.etcdserverpb.AuthUserAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.backend.Backend;
import io.binnacle.backend.Bucket;
import io.binnacle.base.Bytes;
import io.binnacle.base.HeapShares;
import io.binnacle.base.text.RawText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Users, roles and the auth-enabled flag, modified by log entries and stored in the buckets {@code auth},
 * {@code authUsers} and {@code authRoles}. Owned by the apply agent; every change creates a new {@link AuthView} for
 * other threads to read. Names are {@link RawText}.
 *
 * <p>Mutating methods return null on success, or the reason for rejection, in which case nothing changed. Every
 * successful change except enabling auth increments the revision.
 */
public final class AuthStore {

    private static final Bytes ENABLED_KEY = Bytes.utf8("authEnabled");
    private static final Bytes REVISION_KEY = Bytes.utf8("authRevision");
    private static final Bytes ON = Bytes.of(new byte[] {1});
    private static final Bytes OFF = Bytes.of(new byte[] {0});
    /** Up to this many permissions, etcd keeps those with the same key in the order of their grants. */
    private static final int STABLY_SORTED_MAX = 12;

    private final Backend backend;
    private SimpleTokens tokens;
    private AuthView view;

    private AuthStore(Backend backend, SimpleTokens tokens, AuthView view) {
        this.backend = backend;
        this.tokens = tokens;
        this.view = view;
    }

    public static AuthStore restore(Backend backend, long tokenTtlNanos) {
        boolean enabled = Objects.equals(Records.get(backend, Bucket.AUTH, ENABLED_KEY), ON);
        Bytes revision = Records.get(backend, Bucket.AUTH, REVISION_KEY);
        NavigableMap<String, User> users = new TreeMap<>();
        Records.all(backend, Bucket.AUTH_USERS)
                .forEach((key, value) ->
                        users.put(RawText.of(key), Records.parse("authUsers", key, value, User.parser())));
        NavigableMap<String, Role> roles = new TreeMap<>();
        Records.all(backend, Bucket.AUTH_ROLES)
                .forEach((key, value) ->
                        roles.put(RawText.of(key), Records.parse("authRoles", key, value, Role.parser())));
        if (revision != null && revision.length() != Long.BYTES) {
            throw new Records.CorruptRecord(
                    "auth", REVISION_KEY, new IOException(revision.length() + " bytes instead of 8"));
        }
        long at = revision == null ? 0 : revision.longAt(0);
        SimpleTokens tokens = new SimpleTokens(tokenTtlNanos, HeapShares.PROCESS.tokenBytes());
        AuthStore store = new AuthStore(backend, tokens, new AuthView(enabled, at, users, roles, tokens));
        // written on first start, as in etcd
        if (at == 0) store.writeRevision(new AuthView(enabled, 1, users, roles, tokens));
        return store;
    }

    /** The newest state. */
    public AuthView view() {
        return view;
    }

    /** The tokens valid on this member. They are not replicated state. */
    SimpleTokens tokens() {
        return tokens;
    }

    /**
     * Carries over the tokens of the state this one replaces, since a received database contains none. Tokens of users
     * who have since been deleted or changed their password are invalidated, as on members that applied the entries.
     */
    public void keepLogins(AuthStore former) {
        tokens = former.tokens;
        Set<String> changed = new HashSet<>();
        former.view.users().forEach((name, user) -> {
            User now = view.users().get(name);
            if (now == null || !now.getPassword().equals(user.getPassword())) changed.add(name);
        });
        if (view.enabled()) {
            tokens.forget(changed);
        } else {
            tokens.forgetAll();
        }
        view = new AuthView(view.enabled(), view.revision(), users(), roles(), tokens);
    }

    /**
     * Whether a user or role name is short enough to be a database key. A log entry with a longer name is a no-op: no
     * etcd member gets past such an entry, so there is no other state to match.
     */
    public static boolean isStorable(String name) {
        return name.length() <= Backend.KEY_BYTES_MAX && RawText.bytes(name).length <= Backend.KEY_BYTES_MAX;
    }

    @Nullable
    Refusal enable() {
        if (view.enabled()) return null;
        User root = view.users().get(AuthView.ROOT);
        if (root == null) return Refusal.ROOT_USER_MISSING;
        if (!AuthView.hasRoot(root)) return Refusal.ROOT_ROLE_MISSING;
        backend.put(Bucket.AUTH, ENABLED_KEY, ON);
        view = new AuthView(true, view.revision(), users(), roles(), tokens);
        return null;
    }

    @Nullable
    Refusal disable() {
        if (!view.enabled()) return null;
        backend.put(Bucket.AUTH, ENABLED_KEY, OFF);
        writeRevision(new AuthView(false, view.revision() + 1, users(), roles(), tokens));
        return null;
    }

    @Nullable
    Refusal addUser(AuthUserAddRequest request) {
        if (request.getName().isEmpty()) return Refusal.USER_EMPTY;
        if (view.users().containsKey(request.getName())) return Refusal.USER_EXISTS;
        if (!isStorable(request.getName())) return Refusal.REQUEST_TOO_LARGE;
        UserAddOptions options = request.getOptions();
        ByteString password = options.getNoPassword() ? ByteString.EMPTY : hashOf(request.getHashedPassword());
        if (password == null) return Refusal.NO_PASSWORD_USER;
        putUser(User.newBuilder()
                .setName(stored(request.getName()))
                .setPassword(password)
                .setOptions(options) // stored even when empty
                .build());
        return null;
    }

    @Nullable
    Refusal deleteUser(String name) {
        if (view.enabled() && name.equals(AuthView.ROOT)) return Refusal.INVALID_AUTH_MANAGEMENT;
        if (!view.users().containsKey(name)) return Refusal.USER_NOT_FOUND;
        NavigableMap<String, User> users = users();
        users.remove(name);
        backend.delete(Bucket.AUTH_USERS, bytes(name));
        changed(users, roles());
        return null;
    }

    @Nullable
    Refusal changePassword(AuthUserChangePasswordRequest request) {
        User user = view.users().get(request.getName());
        if (user == null) return Refusal.USER_NOT_FOUND;
        ByteString password =
                user.getOptions().getNoPassword() ? ByteString.EMPTY : hashOf(request.getHashedPassword());
        if (password == null) return Refusal.NO_PASSWORD_USER;
        putUser(user.toBuilder().setPassword(password).build());
        return null;
    }

    @Nullable
    Refusal grantRole(String name, String role) {
        User user = view.users().get(name);
        if (user == null) return Refusal.USER_NOT_FOUND;
        if (!role.equals(AuthView.ROOT) && !view.roles().containsKey(role)) return Refusal.ROLE_NOT_FOUND;
        if (user.getRolesList().contains(role)) return null; // accepted and not counted as a change
        TreeSet<String> roles = new TreeSet<>(AuthStore::byBytes);
        roles.addAll(user.getRolesList());
        roles.add(role);
        putUser(user.toBuilder().clearRoles().addAllRoles(roles).build());
        return null;
    }

    @Nullable
    Refusal revokeRole(String name, String role) {
        if (view.enabled() && name.equals(AuthView.ROOT) && role.equals(AuthView.ROOT)) {
            return Refusal.INVALID_AUTH_MANAGEMENT;
        }
        User user = view.users().get(name);
        if (user == null) return Refusal.USER_NOT_FOUND;
        if (!user.getRolesList().contains(role)) return Refusal.ROLE_NOT_GRANTED;
        putUser(without(user, role));
        return null;
    }

    @Nullable
    Refusal addRole(String name) {
        if (name.isEmpty()) return Refusal.ROLE_EMPTY;
        if (view.roles().containsKey(name)) return Refusal.ROLE_EXISTS;
        if (!isStorable(name)) return Refusal.REQUEST_TOO_LARGE;
        putRole(Role.newBuilder().setName(stored(name)).build());
        return null;
    }

    @Nullable
    Refusal deleteRole(String name) {
        if (view.enabled() && name.equals(AuthView.ROOT)) return Refusal.INVALID_AUTH_MANAGEMENT;
        if (!view.roles().containsKey(name)) return Refusal.ROLE_NOT_FOUND;
        NavigableMap<String, Role> roles = roles();
        roles.remove(name);
        backend.delete(Bucket.AUTH_ROLES, bytes(name));
        NavigableMap<String, User> users = users();
        for (User user : view.users().values()) {
            if (!user.getRolesList().contains(name)) continue;
            User reduced = without(user, name);
            users.put(nameOf(user.getName()), reduced);
            store(reduced);
        }
        changed(users, roles);
        return null;
    }

    @Nullable
    Refusal grantPermission(AuthRoleGrantPermissionRequest request) {
        if (!request.hasPerm()) return Refusal.PERMISSION_NOT_GIVEN;
        Permission permission = request.getPerm();
        if (!isValidRange(permission)) return Refusal.INVALID_AUTH_MANAGEMENT;
        Role role = view.roles().get(request.getName());
        if (role == null) return Refusal.ROLE_NOT_FOUND;
        List<Permission> permissions = new ArrayList<>(role.getKeyPermissionList());
        // only the first entry with this key is compared, as in etcd 3.7: all members must store identical data
        int first = 0;
        while (first < permissions.size() && compare(permissions.get(first).getKey(), permission.getKey()) < 0) first++;
        boolean same = first < permissions.size()
                && permissions.get(first).getKey().equals(permission.getKey())
                && permissions.get(first).getRangeEnd().equals(permission.getRangeEnd());
        if (same) {
            permissions.set(
                    first,
                    permissions.get(first).toBuilder()
                            .setPermTypeValue(permission.getPermTypeValue())
                            .build());
        } else {
            permissions.add(Permission.newBuilder()
                    .setPermTypeValue(permission.getPermTypeValue())
                    .setKey(permission.getKey())
                    .setRangeEnd(permission.getRangeEnd())
                    .build());
            permissions.sort((a, b) -> compare(a.getKey(), b.getKey()));
        }
        putRole(role.toBuilder()
                .clearKeyPermission()
                .addAllKeyPermission(permissions)
                .build());
        return null;
    }

    /**
     * Whether this grant could leave the role, on any member, with a right to the same range that the grant lacks. It
     * replaces only the first permission with its key, and in a long list etcd may have put another one first.
     */
    public static boolean mayKeepRights(Role role, Permission grant) {
        if (grant.getPermType() == Permission.Type.READWRITE) return false;
        List<Permission> sameKey = role.getKeyPermissionList().stream()
                .filter(each -> each.getKey().equals(grant.getKey()))
                .toList();
        boolean firstIsSure = sameKey.size() == 1 || role.getKeyPermissionCount() <= STABLY_SORTED_MAX;
        return sameKey.stream()
                .skip(firstIsSure ? 1 : 0)
                .anyMatch(each -> each.getRangeEnd().equals(grant.getRangeEnd())
                        && each.getPermTypeValue() != grant.getPermTypeValue());
    }

    @Nullable
    Refusal revokePermission(AuthRoleRevokePermissionRequest request) {
        Role role = view.roles().get(request.getRole());
        if (role == null) return Refusal.ROLE_NOT_FOUND;
        Role.Builder kept = role.toBuilder().clearKeyPermission();
        for (Permission permission : role.getKeyPermissionList()) {
            boolean matches = permission.getKey().equals(request.getKey())
                    && permission.getRangeEnd().equals(request.getRangeEnd());
            if (!matches) kept.addKeyPermission(permission);
        }
        if (kept.getKeyPermissionCount() == role.getKeyPermissionCount()) return Refusal.PERMISSION_NOT_GRANTED;
        putRole(kept.build());
        return null;
    }

    private static boolean isValidRange(Permission permission) {
        ByteString key = permission.getKey();
        ByteString end = permission.getRangeEnd();
        if (key.isEmpty()) return false;
        boolean openEnded = end.size() == 1 && end.byteAt(0) == 0;
        return end.isEmpty() || openEnded || compare(end, key) > 0;
    }

    private static int compare(ByteString a, ByteString b) {
        return ByteString.unsignedLexicographicalComparator().compare(a, b);
    }

    /** Go sorts strings by their bytes; Java's order of UTF-16 units differs beyond the basic plane. */
    private static int byBytes(String a, String b) {
        return bytes(a).compareTo(bytes(b));
    }

    /** Decodes the hash in a request, or returns null. Like etcd members, it skips line breaks and demands padding. */
    private static @Nullable ByteString hashOf(String text) {
        String base64 = text.replace("\r", "").replace("\n", "");
        if (base64.length() % 4 != 0) return null;
        try {
            return ByteString.copyFrom(Base64.getDecoder().decode(base64));
        } catch (IllegalArgumentException notBase64) {
            return null;
        }
    }

    private static User without(User user, String role) {
        User.Builder reduced = user.toBuilder().clearRoles();
        for (String name : user.getRolesList()) {
            if (!name.equals(role)) reduced.addRoles(name);
        }
        return reduced.build();
    }

    private void putUser(User user) {
        NavigableMap<String, User> users = users();
        users.put(nameOf(user.getName()), user);
        store(user);
        changed(users, roles());
    }

    private void putRole(Role role) {
        NavigableMap<String, Role> roles = roles();
        roles.put(nameOf(role.getName()), role);
        backend.put(Bucket.AUTH_ROLES, bytes(role.getName()), Bytes.of(role.toByteArray()));
        changed(users(), roles);
    }

    private void store(User user) {
        backend.put(Bucket.AUTH_USERS, bytes(user.getName()), record(user));
    }

    /** Encodes the user as etcd stores it; protobuf-java cannot write strings that are not UTF-8. */
    private static Bytes record(User user) {
        if (user.getRolesList().stream().allMatch(RawText::isUtf8)) return Bytes.of(user.toByteArray());
        ProtoWriter record = new ProtoWriter(user.getSerializedSize());
        record.raw(Bytes.of(user.toBuilder()
                .clearRoles()
                .clearOptions()
                .setUnknownFields(UnknownFieldSet.getDefaultInstance())
                .build()
                .toByteArray()));
        for (String role : user.getRolesList()) record.bytesField(User.ROLES_FIELD_NUMBER, bytes(role));
        record.raw(Bytes.of(user.toBuilder()
                .clearName()
                .clearPassword()
                .clearRoles()
                .build()
                .toByteArray()));
        return record.toBytes();
    }

    private static ByteString stored(String name) {
        return ByteString.copyFrom(RawText.bytes(name));
    }

    private static String nameOf(ByteString name) {
        return RawText.of(bytes(name));
    }

    private static Bytes bytes(String name) {
        return Bytes.of(RawText.bytes(name));
    }

    private static Bytes bytes(ByteString text) {
        return Bytes.of(text.toByteArray());
    }

    private NavigableMap<String, User> users() {
        return new TreeMap<>(view.users());
    }

    private NavigableMap<String, Role> roles() {
        return new TreeMap<>(view.roles());
    }

    private void changed(NavigableMap<String, User> users, NavigableMap<String, Role> roles) {
        writeRevision(new AuthView(view.enabled(), view.revision() + 1, users, roles, tokens));
    }

    private void writeRevision(AuthView next) {
        view = next;
        backend.put(
                Bucket.AUTH,
                REVISION_KEY,
                Bytes.of(ByteBuffer.allocate(8).putLong(next.revision()).array()));
    }
}
