package io.binnacle.member.serving.service;

import com.google.protobuf.Message;
import io.binnacle.api.authpb.Role;
import io.binnacle.api.etcdserverpb.AuthDisableRequest;
import io.binnacle.api.etcdserverpb.AuthEnableRequest;
import io.binnacle.api.etcdserverpb.AuthRoleAddRequest;
import io.binnacle.api.etcdserverpb.AuthRoleDeleteRequest;
import io.binnacle.api.etcdserverpb.AuthRoleGetRequest;
import io.binnacle.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.binnacle.api.etcdserverpb.AuthRoleListRequest;
import io.binnacle.api.etcdserverpb.AuthRoleRevokePermissionRequest;
import io.binnacle.api.etcdserverpb.AuthStatusRequest;
import io.binnacle.api.etcdserverpb.AuthUserAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.binnacle.api.etcdserverpb.AuthUserDeleteRequest;
import io.binnacle.api.etcdserverpb.AuthUserGetRequest;
import io.binnacle.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.binnacle.api.etcdserverpb.AuthUserListRequest;
import io.binnacle.api.etcdserverpb.AuthUserRevokeRoleRequest;
import io.binnacle.api.etcdserverpb.AuthenticateRequest;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.Bytes;
import io.binnacle.member.serving.admission.RefusalStatus;
import io.binnacle.member.state.commands.AuthStore;
import io.binnacle.member.state.commands.AuthView;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.member.state.credentials.Passwords;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.RpcMethod;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;

/**
 * etcd's Auth service, except for logins ({@link Logins}). Every request goes through the Raft log and is checked when
 * applied. This class hashes passwords first so that they never appear in the log.
 */
public final class AuthService {

    private static final String NAME = "etcdserverpb.Auth";

    /** The length of a bcrypt hash in base64. */
    private static final int HASH_CHARS = 80;

    private final Services services;
    private final Passwords passwords;
    private final Logins logins;

    public AuthService(Services services, Passwords passwords, Logins logins) {
        this.services = services;
        this.passwords = passwords;
        this.logins = logins;
    }

    public List<RpcMethod> methods() {
        return List.of(
                logged("AuthEnable", AuthEnableRequest.getDefaultInstance(), Kind.AUTH_ENABLE),
                logged("AuthDisable", AuthDisableRequest.getDefaultInstance(), Kind.AUTH_DISABLE),
                services.method(
                        NAME,
                        "AuthStatus",
                        AuthStatusRequest.getDefaultInstance(),
                        (call, unused) ->
                                // open to anyone, so drop any extra fields
                                propose(call, Kind.AUTH_STATUS, AuthStatusRequest.getDefaultInstance())),
                services.method(NAME, "Authenticate", AuthenticateRequest.getDefaultInstance(), logins::begin),
                services.method(NAME, "UserAdd", AuthUserAddRequest.getDefaultInstance(), this::addUser),
                logged("UserGet", AuthUserGetRequest.getDefaultInstance(), Kind.AUTH_USER_GET),
                logged("UserList", AuthUserListRequest.getDefaultInstance(), Kind.AUTH_USER_LIST),
                logged("UserDelete", AuthUserDeleteRequest.getDefaultInstance(), Kind.AUTH_USER_DELETE),
                services.method(
                        NAME,
                        "UserChangePassword",
                        AuthUserChangePasswordRequest.getDefaultInstance(),
                        this::changePassword),
                logged("UserGrantRole", AuthUserGrantRoleRequest.getDefaultInstance(), Kind.AUTH_USER_GRANT_ROLE),
                logged("UserRevokeRole", AuthUserRevokeRoleRequest.getDefaultInstance(), Kind.AUTH_USER_REVOKE_ROLE),
                services.method(NAME, "RoleAdd", AuthRoleAddRequest.getDefaultInstance(), this::addRole),
                logged("RoleGet", AuthRoleGetRequest.getDefaultInstance(), Kind.AUTH_ROLE_GET),
                logged("RoleList", AuthRoleListRequest.getDefaultInstance(), Kind.AUTH_ROLE_LIST),
                logged("RoleDelete", AuthRoleDeleteRequest.getDefaultInstance(), Kind.AUTH_ROLE_DELETE),
                services.method(
                        NAME,
                        "RoleGrantPermission",
                        AuthRoleGrantPermissionRequest.getDefaultInstance(),
                        this::grantPermission),
                logged(
                        "RoleRevokePermission",
                        AuthRoleRevokePermissionRequest.getDefaultInstance(),
                        Kind.AUTH_ROLE_REVOKE_PERMISSION));
    }

    /** A method whose request is proposed unchanged. */
    private RpcMethod logged(String method, Message prototype, Kind kind) {
        return services.method(NAME, method, prototype, (call, request) -> propose(call, kind, request));
    }

    private void propose(Call call, Kind kind, Message request) {
        Identity who = services.identify(call);
        if (who == null || !hasRoom(call, request, who)) return;
        services.propose(call, kind, Bytes.of(request.toByteArray()), who);
    }

    private boolean hasRoom(Call call, Message request, Identity who) {
        // A request that apply will deny must not learn of the limit.
        boolean grows = grows(request) && services.member().published().auth().mayAdminister(who) == null;
        return !grows || services.memory().admitsRecord(call, AuthView.heapBytes(request.getSerializedSize(), 1));
    }

    /**
     * Every member applies a grant as etcd does, which may add it beside a wider one to the same range. That one is
     * therefore revoked first, by an entry that etcd understands too.
     */
    private void grantPermission(Call call, AuthRoleGrantPermissionRequest request) {
        Identity who = services.identify(call);
        if (who == null) return;
        Runnable grant =
                () -> services.propose(call, Kind.AUTH_ROLE_GRANT_PERMISSION, Bytes.of(request.toByteArray()), who);
        services.afterBarrier(call, () -> {
            if (!hasRoom(call, request, who)) return;
            AuthView auth = services.member().published().auth();
            Role role = auth.roles().get(request.getName());
            if (role != null && auth.mayAdminister(who) == null && AuthStore.mayKeepRights(role, request.getPerm())) {
                revokeBefore(call, request, who, grant);
            } else {
                grant.run();
            }
        });
    }

    private void revokeBefore(Call call, AuthRoleGrantPermissionRequest request, Identity who, Runnable grant) {
        Bytes revocation = Services.encode(AuthRoleRevokePermissionRequest.newBuilder()
                .setRole(request.getName())
                .setKey(request.getPerm().getKey())
                .setRangeEnd(request.getPerm().getRangeEnd()));
        services.member().proposals().propose(Kind.AUTH_ROLE_REVOKE_PERMISSION, revocation, who, outcome -> {
            if (outcome instanceof Outcome.Refused(Refusal why) && why != Refusal.PERMISSION_NOT_GRANTED) {
                services.replyOutcome(call, outcome);
            } else {
                call.loop().execute(grant);
            }
        });
    }

    /** A password can always be changed, but a client may send any text as its hash. */
    private static boolean grows(Message request) {
        return request instanceof AuthUserChangePasswordRequest change
                ? change.getHashedPassword().length() > HASH_CHARS
                : request instanceof AuthUserAddRequest
                        || request instanceof AuthRoleAddRequest
                        || request instanceof AuthUserGrantRoleRequest
                        || request instanceof AuthRoleGrantPermissionRequest;
    }

    private void addRole(Call call, AuthRoleAddRequest request) {
        if (AuthStore.isStorable(request.getName())) {
            propose(call, Kind.AUTH_ROLE_ADD, request);
        } else {
            Services.refuse(call, Refusal.REQUEST_TOO_LARGE);
        }
    }

    private void addUser(UnaryCall call, AuthUserAddRequest request) {
        if (!AuthStore.isStorable(request.getName())) {
            Services.refuse(call, Refusal.REQUEST_TOO_LARGE);
            return;
        }
        AuthUserAddRequest.Builder complete = request.toBuilder().clearPassword();
        if (request.getOptions().getNoPassword()) {
            propose(call, Kind.AUTH_USER_ADD, complete.build());
        } else {
            proposeHashed(call, Kind.AUTH_USER_ADD, request.getPassword(), complete::setHashedPassword);
        }
    }

    private void changePassword(UnaryCall call, AuthUserChangePasswordRequest request) {
        AuthUserChangePasswordRequest.Builder complete = request.toBuilder().clearPassword();
        Kind kind = Kind.AUTH_USER_CHANGE_PASSWORD;
        // with the client's own hash, if any
        if (request.getPassword().isEmpty()) {
            propose(call, kind, complete.build());
        } else {
            proposeHashed(call, kind, request.getPassword(), complete::setHashedPassword);
        }
    }

    private void proposeHashed(UnaryCall call, Kind kind, String password, Function<String, Message.Builder> withHash) {
        if (password.getBytes(StandardCharsets.UTF_8).length > Passwords.PASSWORD_BYTES_MAX) {
            call.finish(RefusalStatus.PASSWORD_TOO_LONG);
            return;
        }
        Identity who = services.identify(call);
        if (who == null) return;
        services.ifAuthenticated(
                call,
                kind,
                Bytes.EMPTY,
                who,
                () -> // do not spend a hash on an unauthenticated caller
                passwords.hash(
                                Logins.asker(call),
                                password,
                                hash -> call.loop().execute(() -> {
                                    if (!call.ended())
                                        propose(call, kind, withHash.apply(hash).build());
                                })));
    }
}
