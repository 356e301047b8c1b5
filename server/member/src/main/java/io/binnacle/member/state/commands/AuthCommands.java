package io.binnacle.member.state.commands;

import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.api.authpb.Permission;
import io.binnacle.api.authpb.Role;
import io.binnacle.api.authpb.User;
import io.binnacle.api.etcdserverpb.AuthRoleAddRequest;
import io.binnacle.api.etcdserverpb.AuthRoleDeleteRequest;
import io.binnacle.api.etcdserverpb.AuthRoleGetRequest;
import io.binnacle.api.etcdserverpb.AuthRoleGetResponse;
import io.binnacle.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.binnacle.api.etcdserverpb.AuthRoleListResponse;
import io.binnacle.api.etcdserverpb.AuthRoleRevokePermissionRequest;
import io.binnacle.api.etcdserverpb.AuthStatusResponse;
import io.binnacle.api.etcdserverpb.AuthUserAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.binnacle.api.etcdserverpb.AuthUserDeleteRequest;
import io.binnacle.api.etcdserverpb.AuthUserGetRequest;
import io.binnacle.api.etcdserverpb.AuthUserGetResponse;
import io.binnacle.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.binnacle.api.etcdserverpb.AuthUserListResponse;
import io.binnacle.api.etcdserverpb.AuthUserRevokeRoleRequest;
import io.binnacle.api.etcdserverpb.AuthenticateResponse;
import io.binnacle.api.etcdserverpb.InternalAuthenticateRequest;
import io.binnacle.api.kv.RaftRequest;
import io.binnacle.base.Bytes;
import io.binnacle.base.text.RawText;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Handles entries that manage or query users and roles: checks permissions, applies the changes and builds the
 * responses. Apply agent only.
 */
record AuthCommands(AuthStore store) {

    /**
     * Applies a request of any kind from {@code AUTH_ENABLE} to {@code AUTH_ROLE_REVOKE_PERMISSION}.
     *
     * @param index the entry's index
     * @param nowNanos the monotonic time, used for token expiry
     */
    Outcome apply(long index, RaftRequest.Kind kind, Bytes request, Identity who, long nowNanos)
            throws InvalidProtocolBufferException {
        AuthView view = store.view();
        if (kind == RaftRequest.Kind.AUTHENTICATE) {
            return authenticate(OddText.parse(request, InternalAuthenticateRequest.parser()), view, index, nowNanos);
        }
        Refusal denied = switch (kind) {
            case AUTH_STATUS -> null;
            case AUTH_USER_GET -> {
                boolean oneself = OddText.parse(request, AuthUserGetRequest.parser())
                        .getName()
                        .equals(who.user());
                yield oneself ? null : view.mayAdminister(who);
            }
            case AUTH_ROLE_GET -> {
                boolean own = view.hasRole(
                        who.user(),
                        OddText.parse(request, AuthRoleGetRequest.parser()).getRole());
                yield own ? null : view.mayAdminister(who);
            }
            default -> view.mayAdminister(who);
        };
        return denied != null ? new Outcome.Refused(denied) : permitted(kind, request, view);
    }

    private Outcome permitted(RaftRequest.Kind kind, Bytes request, AuthView view)
            throws InvalidProtocolBufferException {
        return switch (kind) {
            case AUTH_ENABLE -> changed(store.enable());
            case AUTH_DISABLE -> {
                boolean was = view.enabled();
                Refusal refusal = store.disable();
                if (was && refusal == null) store.tokens().forgetAll();
                yield changed(refusal);
            }
            case AUTH_USER_ADD -> changed(store.addUser(OddText.parse(request, AuthUserAddRequest.parser())));
            case AUTH_USER_DELETE -> {
                String name =
                        OddText.parse(request, AuthUserDeleteRequest.parser()).getName();
                yield withoutLogins(name, store.deleteUser(name));
            }
            case AUTH_USER_CHANGE_PASSWORD -> {
                AuthUserChangePasswordRequest change = OddText.parse(request, AuthUserChangePasswordRequest.parser());
                yield withoutLogins(change.getName(), store.changePassword(change));
            }
            case AUTH_USER_GRANT_ROLE -> {
                AuthUserGrantRoleRequest grant = OddText.parse(request, AuthUserGrantRoleRequest.parser());
                yield changed(store.grantRole(grant.getUser(), grant.getRole()));
            }
            case AUTH_USER_REVOKE_ROLE -> {
                AuthUserRevokeRoleRequest revoke = OddText.parse(request, AuthUserRevokeRoleRequest.parser());
                yield changed(store.revokeRole(revoke.getName(), revoke.getRole()));
            }
            case AUTH_ROLE_ADD ->
                changed(store.addRole(
                        OddText.parse(request, AuthRoleAddRequest.parser()).getName()));
            case AUTH_ROLE_DELETE ->
                changed(store.deleteRole(
                        OddText.parse(request, AuthRoleDeleteRequest.parser()).getRole()));
            case AUTH_ROLE_GRANT_PERMISSION ->
                changed(store.grantPermission(OddText.parse(request, AuthRoleGrantPermissionRequest.parser())));
            case AUTH_ROLE_REVOKE_PERMISSION ->
                changed(store.revokePermission(OddText.parse(request, AuthRoleRevokePermissionRequest.parser())));
            case AUTH_USER_GET ->
                user(OddText.parse(request, AuthUserGetRequest.parser()).getName(), view);
            case AUTH_ROLE_GET ->
                role(OddText.parse(request, AuthRoleGetRequest.parser()).getRole(), view);
            case AUTH_USER_LIST ->
                Outcome.of(AuthUserListResponse.newBuilder()
                        .addAllUsers(names(view.users().keySet())));
            case AUTH_ROLE_LIST ->
                Outcome.of(AuthRoleListResponse.newBuilder()
                        .addAllRoles(names(view.roles().keySet())));
            case AUTH_STATUS ->
                Outcome.of(AuthStatusResponse.newBuilder()
                        .setEnabled(view.enabled())
                        .setAuthRevision(view.revision()));
            default -> throw new IllegalArgumentException("not a user or role request: " + kind);
        };
    }

    /**
     * Completes a login whose password was checked by the member that received it. A request without a token prefix
     * only checks that the user may log in; its token is created elsewhere.
     */
    private Outcome authenticate(InternalAuthenticateRequest request, AuthView view, long index, long nowNanos) {
        if (!view.enabled()) return new Outcome.Refused(Refusal.AUTH_NOT_ENABLED);
        User user = view.users().get(request.getName());
        if (user == null) return new Outcome.Refused(Refusal.AUTHENTICATION_FAILED);
        if (user.getOptions().getNoPassword()) return new Outcome.Refused(Refusal.NO_PASSWORD_USER);
        if (request.getSimpleToken().isEmpty()) return Outcome.OK;
        String token = store.tokens().assign(request.getSimpleToken(), index, request.getName(), nowNanos);
        return Outcome.of(AuthenticateResponse.newBuilder().setToken(token));
    }

    /** A user who was deleted or whose password has changed must log in again. */
    private Outcome withoutLogins(String user, @Nullable Refusal refusal) {
        if (refusal == null) store.tokens().forget(Set.of(user));
        return changed(refusal);
    }

    private static Outcome user(String name, AuthView view) {
        User user = view.users().get(name);
        if (user == null) return new Outcome.Refused(Refusal.USER_NOT_FOUND);
        return Outcome.of(AuthUserGetResponse.newBuilder().addAllRoles(names(user.getRolesList())));
    }

    private static Outcome role(String name, AuthView view) {
        Role role = view.roles().get(name);
        if (role == null) return new Outcome.Refused(Refusal.ROLE_NOT_FOUND);
        AuthRoleGetResponse.Builder response = AuthRoleGetResponse.newBuilder();
        if (name.equals(AuthView.ROOT)) {
            response.addPerm(Permission.newBuilder()
                    .setPermType(Permission.Type.READWRITE)
                    .setRangeEnd(com.google.protobuf.ByteString.copyFrom(new byte[1])));
        } else {
            response.addAllPerm(role.getKeyPermissionList());
        }
        return Outcome.of(response);
    }

    private static Outcome changed(@Nullable Refusal refusal) {
        return refusal == null ? Outcome.OK : new Outcome.Refused(refusal);
    }

    /** Converts names to a form that clients can decode. */
    private static List<String> names(Collection<String> names) {
        return names.stream().map(RawText::shown).toList();
    }
}
