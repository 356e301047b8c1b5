package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.MessageLite;
import io.binnacle.api.authpb.Permission;
import io.binnacle.api.etcdserverpb.AuthEnableRequest;
import io.binnacle.api.etcdserverpb.AuthRoleAddRequest;
import io.binnacle.api.etcdserverpb.AuthRoleDeleteRequest;
import io.binnacle.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.binnacle.api.etcdserverpb.AuthRoleRevokePermissionRequest;
import io.binnacle.api.etcdserverpb.AuthUserAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.binnacle.api.etcdserverpb.AuthUserDeleteRequest;
import io.binnacle.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.binnacle.api.etcdserverpb.AuthUserRevokeRoleRequest;
import io.binnacle.api.etcdserverpb.AuthenticateResponse;
import io.binnacle.api.etcdserverpb.InternalAuthenticateRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.Bytes;
import io.binnacle.member.apply.Identity;
import io.binnacle.member.apply.Outcome;
import io.binnacle.rpc.Metadata;
import io.binnacle.sim.world.Host;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An accepted watcher receives events only as long as its user has permission for the keys. */
class WatchRightsTest {

    private static final String HASH = "aGFzaA==";
    private static final String DENIED = "rpc error: code = PermissionDenied desc = etcdserver: permission denied";

    @SuppressWarnings("NullAway.Init") // set before each test
    private Script script;

    @SuppressWarnings("NullAway.Init")
    private Host host;

    @BeforeAll
    static void quiet() {
        Sim.quietLogs();
    }

    /** Users ann and bob may read keys with the prefix "a", each through a separate role. */
    @BeforeEach
    void begin() throws Exception {
        script = new Script(21, 1, 10_000);
        host = script.hosts.getFirst();
        for (String name : new String[] {"root", "ann", "bob"}) {
            propose(
                    Kind.AUTH_ROLE_ADD,
                    AuthRoleAddRequest.newBuilder().setName(name).build());
            propose(
                    Kind.AUTH_USER_ADD,
                    AuthUserAddRequest.newBuilder()
                            .setName(name)
                            .setHashedPassword(HASH)
                            .build());
            propose(
                    Kind.AUTH_USER_GRANT_ROLE,
                    AuthUserGrantRoleRequest.newBuilder()
                            .setUser(name)
                            .setRole(name)
                            .build());
            propose(
                    Kind.AUTH_ROLE_GRANT_PERMISSION,
                    AuthRoleGrantPermissionRequest.newBuilder()
                            .setName(name)
                            .setPerm(Permission.newBuilder()
                                    .setPermType(Permission.Type.READ)
                                    .setKey(Script.utf8("a"))
                                    .setRangeEnd(Script.utf8("b")))
                            .build());
        }
    }

    private Bytes propose(Kind kind, MessageLite request) {
        Outcome[] outcome = new Outcome[1];
        Identity root =
                new Identity("root", script.member(host).published().auth().revision());
        script.member(host).proposals().propose(kind, Bytes.of(request.toByteArray()), root, got -> outcome[0] = got);
        script.until(kind + " is done", () -> outcome[0] != null);
        if (outcome[0] instanceof Outcome.Done(long _, Bytes body)) return body;
        throw new AssertionError(kind + ": " + outcome[0]);
    }

    private void enable() {
        propose(Kind.AUTH_ENABLE, AuthEnableRequest.getDefaultInstance());
    }

    private void put(String key) {
        propose(
                Kind.PUT,
                PutRequest.newBuilder()
                        .setKey(Script.utf8(key))
                        .setValue(Script.utf8("v"))
                        .build());
    }

    private Watching watch(int client, String user) throws Exception {
        InternalAuthenticateRequest login = InternalAuthenticateRequest.newBuilder()
                .setName(user)
                .setSimpleToken("token-of-" + user)
                .build();
        String token = AuthenticateResponse.parseFrom(
                        propose(Kind.AUTHENTICATE, login).asByteBuffer())
                .getToken();
        return watch(client, Metadata.of("token", token));
    }

    private Watching watch(int client, Metadata headers) {
        WatchCreateRequest.Builder create = WatchCreateRequest.newBuilder().setKey(Script.utf8("a"));
        Watching watching = new Watching(
                script,
                host,
                client,
                headers,
                create.setRangeEnd(Script.utf8("b")).build(),
                create.clearRangeEnd().build());
        assertThat(watching.cancelled()).isEmpty();
        return watching;
    }

    /** Ann receives an event, but no more after the change; bob keeps receiving them. */
    private void endsWith(Kind kind, MessageLite change) throws Exception {
        enable();
        Watching ann = watch(1, "ann");
        Watching bob = watch(2, "bob");
        put("a");
        script.until("both hear", () -> ann.events().size() == 2 && bob.events().size() == 2);

        propose(kind, change);
        put("a");

        script.until("bob hears", () -> bob.events().size() == 4);
        script.until("ann is told", () -> ann.cancelled().size() == 2);
        assertThat(ann.cancelled())
                .allMatch(response -> response.getCancelReason().equals(DENIED) && !response.getCreated());
        assertThat(ann.events()).hasSize(2);
        assertThat(bob.cancelled()).isEmpty();
    }

    @Test
    void aPermissionThatIsRevokedEndsIt() throws Exception {
        endsWith(
                Kind.AUTH_ROLE_REVOKE_PERMISSION,
                AuthRoleRevokePermissionRequest.newBuilder()
                        .setRole("ann")
                        .setKey(Script.utf8("a"))
                        .setRangeEnd(Script.utf8("b"))
                        .build());
    }

    @Test
    void aRoleThatIsRevokedEndsIt() throws Exception {
        endsWith(
                Kind.AUTH_USER_REVOKE_ROLE,
                AuthUserRevokeRoleRequest.newBuilder()
                        .setName("ann")
                        .setRole("ann")
                        .build());
    }

    @Test
    void aRoleThatIsDeletedEndsIt() throws Exception {
        endsWith(
                Kind.AUTH_ROLE_DELETE,
                AuthRoleDeleteRequest.newBuilder().setRole("ann").build());
    }

    @Test
    void aUserThatIsDeletedEndsIt() throws Exception {
        endsWith(
                Kind.AUTH_USER_DELETE,
                AuthUserDeleteRequest.newBuilder().setName("ann").build());
    }

    @Test
    void anotherPasswordEndsItAsItEndsTheToken() throws Exception {
        endsWith(
                Kind.AUTH_USER_CHANGE_PASSWORD,
                AuthUserChangePasswordRequest.newBuilder()
                        .setName("ann")
                        .setHashedPassword("YW5vdGhlcg==")
                        .build());
    }

    @Test
    void oneOfKeysThatNobodyWritesIsEndedAtTheTimeOfItsNextReport() throws Exception {
        enable();
        Watching ann = watch(1, "ann");

        propose(
                Kind.AUTH_USER_DELETE,
                AuthUserDeleteRequest.newBuilder().setName("ann").build());

        script.until("ann is told", () -> ann.cancelled().size() == 2);
    }

    @Test
    void whoWatchesWithoutANameIsEndedOnceNamesAreAskedFor() {
        Watching nobody = watch(1, Metadata.EMPTY);
        put("a");
        script.until("it hears", () -> nobody.events().size() == 2);

        enable();
        put("a");

        script.until("it is told", () -> nobody.cancelled().size() == 2);
        assertThat(nobody.events()).hasSize(2);
    }

    @Test
    void aTokenThatRanOutUnusedEndsNothingWhenOthersRightsChange() throws Exception {
        enable();
        Watching ann = watch(1, "ann");
        script.run(400 * Script.SECOND);

        propose(
                Kind.AUTH_USER_DELETE,
                AuthUserDeleteRequest.newBuilder().setName("bob").build());
        put("a");

        script.until("ann hears", () -> ann.events().size() == 2);
        assertThat(ann.cancelled()).isEmpty();
    }
}
