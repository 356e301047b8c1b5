package io.binnacle.sim;

import static io.binnacle.sim.ApiCalls.putOf;
import static io.binnacle.sim.Script.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.MessageLite;
import io.binnacle.api.authpb.Permission;
import io.binnacle.api.etcdserverpb.AuthEnableRequest;
import io.binnacle.api.etcdserverpb.AuthRoleDeleteRequest;
import io.binnacle.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.binnacle.api.etcdserverpb.AuthRoleRevokePermissionRequest;
import io.binnacle.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.binnacle.api.etcdserverpb.AuthUserDeleteRequest;
import io.binnacle.api.etcdserverpb.AuthUserRevokeRoleRequest;
import io.binnacle.rpc.Metadata;
import io.binnacle.sim.world.Host;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An accepted watcher receives events only as long as its user has permission for the keys. */
class WatchRightsTest {

    private static final String DENIED = "rpc error: code = PermissionDenied desc = etcdserver: permission denied";

    private final Script script = new Script(21, 1, 10_000);
    private final Host host = script.host(1);

    /** Users ann and bob may read keys with the prefix "a", each through a separate role. */
    WatchRightsTest() {
        for (String name : new String[] {"root", "ann", "bob"}) {
            script.core.addUser(name);
            var grant = AuthRoleGrantPermissionRequest.newBuilder().setName(name);
            grant.getPermBuilder()
                    .setPermType(Permission.Type.READ)
                    .setKey(utf8("a"))
                    .setRangeEnd(utf8("b"));
            script.core.commit(grant);
        }
    }

    private void enable() {
        script.core.commit(AuthEnableRequest.newBuilder());
    }

    private void put(String key) {
        script.core.commit(putOf(key, "v").toBuilder());
    }

    private Watching watch(int client, String user) throws Exception {
        return watch(client, Metadata.of("token", script.core.logIn(user)));
    }

    private Watching watch(int client, Metadata headers) {
        var key = Watching.since("a", 0);
        var range = key.toBuilder().setRangeEnd(utf8("b")).build();
        Watching watching = new Watching(script, host, client, headers, range, key);
        assertThat(watching.cancelled()).isEmpty();
        return watching;
    }

    static Stream<Named<MessageLite.Builder>> changes() {
        var permission =
                AuthRoleRevokePermissionRequest.newBuilder().setKey(utf8("a")).setRangeEnd(utf8("b"));
        var role = AuthUserRevokeRoleRequest.newBuilder().setRole("ann");
        var password = AuthUserChangePasswordRequest.newBuilder().setHashedPassword("YW5vdGhlcg==");
        List<MessageLite.Builder> changes = List.of(
                permission.setRole("ann"),
                role.setName("ann"),
                AuthRoleDeleteRequest.newBuilder().setRole("ann"),
                AuthUserDeleteRequest.newBuilder().setName("ann"),
                password.setName("ann"));
        return changes.stream().map(change -> Named.of(CoreCalls.kindOf(change).name(), change));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("changes")
    void aChangeThatEndsAUsersRightOrTokenEndsOnlyThatUsersWatch(MessageLite.Builder change) throws Exception {
        enable();
        Watching ann = watch(1, "ann");
        Watching bob = watch(2, "bob");
        put("a");
        script.until("both hear", () -> ann.events().size() == 2 && bob.events().size() == 2);

        script.core.commit(change);
        put("a");

        script.until("bob hears", () -> bob.events().size() == 4);
        script.until("ann is told", () -> ann.cancelled().size() == 2);
        assertThat(ann.cancelled())
                .allMatch(response -> response.getCancelReason().equals(DENIED) && !response.getCreated());
        assertThat(ann.events()).hasSize(2);
        assertThat(bob.cancelled()).isEmpty();
    }

    @Test
    void aForbiddenWatchOfKeysThatNobodyWritesIsEndedAtTheTimeOfItsNextReport() throws Exception {
        enable();
        Watching ann = watch(1, "ann");

        script.core.commit(AuthUserDeleteRequest.newBuilder().setName("ann"));

        script.until("ann is told", () -> ann.cancelled().size() == 2);
    }

    @Test
    void anAnonymousWatchEndsOnceAuthenticationIsEnabled() {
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

        script.core.commit(AuthUserDeleteRequest.newBuilder().setName("bob"));
        put("a");

        script.until("ann hears", () -> ann.events().size() == 2);
        assertThat(ann.cancelled()).isEmpty();
    }
}
