package io.binnacle.member.state.commands;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.binnacle.api.authpb.Permission;
import io.binnacle.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.binnacle.api.etcdserverpb.AuthUserAddRequest;
import io.binnacle.base.Check;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The hash sees each change of users, roles, leases and members, and nothing in which sound members differ. */
class RecordsHashTest {

    private static RecordsHash begin(AppliedState state) {
        return new RecordsHash(state.auth, state.leases, state.membership, 0);
    }

    private static AuthRoleGrantPermissionRequest grant(String end, Permission.Type type) {
        return AuthRoleGrantPermissionRequest.newBuilder()
                .setName("root")
                .setPerm(Permission.newBuilder()
                        .setKey(ByteString.copyFromUtf8("a"))
                        .setRangeEnd(ByteString.copyFromUtf8(end))
                        .setPermType(type))
                .build();
    }

    private static AuthUserAddRequest root(String password) {
        return AuthUserAddRequest.newBuilder()
                .setName("root")
                .setHashedPassword(password)
                .build();
    }

    @Test
    void eachChangeGivesAnotherHashWhichARestartAndALaterQuestionFindAgain() {
        AppliedState state = new AppliedState();
        RecordsHash history = begin(state);
        List<Runnable> changes = List.of(
                () -> {},
                () -> state.auth.addUser(root("YWJj")),
                () -> state.auth.addRole("root"),
                () -> state.auth.grantRole("root", "root"),
                () -> state.auth.grantPermission(grant("b", Permission.Type.READ)),
                () -> state.auth.grantPermission(grant("b", Permission.Type.WRITE)),
                () -> state.auth.enable(),
                () -> state.leases.grant(1, 100, 0),
                () -> state.leases.grant(2, 100, 0),
                () -> state.leases.end(Check.present(state.leases.find(1))),
                () -> state.leases.grant(1, 101, 0),
                () -> state.membership.put(new Member(7, List.of("http://a:1"), true, "", List.of())),
                () -> state.membership.put(new Member(7, List.of("http://b:1"), true, "", List.of())),
                () -> state.membership.promote(7));
        List<Integer> restarted = new ArrayList<>();
        for (int index = 0; index < changes.size(); index++) {
            changes.get(index).run();
            state.backend.entryApplied(index, 1);
            history.applied(index);
            restarted.add(begin(new AppliedState(state.backend)).at(0).orElseThrow());
        }

        assertThat(restarted).doesNotHaveDuplicates();
        for (int index = 0; index < changes.size(); index++)
            assertThat(history.at(index)).hasValue(restarted.get(index));
        assertThat(restarted.hashCode()).as("other releases compare these").isEqualTo(-2082503543);
    }

    @Test
    void saltsShortLeasesTheOrderOfPermissionsAndNamesMayDiffer() {
        assertThat(hash("YWJj", 2, "b", "c")).isEqualTo(hash("eHl6", 75, "c", "b"));
    }

    @Test
    void aRightCountsOnceHoweverOftenItsRoleListsIt() {
        var other = grant("c", Permission.Type.READ);
        var read = grant("b", Permission.Type.READ);
        var both = grant("b", Permission.Type.READWRITE);

        assertThat(hash(other, read, read)).isEqualTo(hash(other, read));
        assertThat(hash(other, read, both)).isEqualTo(hash(other, both)).isNotEqualTo(hash(other, read));
    }

    private static int hash(AuthRoleGrantPermissionRequest... grants) {
        AppliedState state = new AppliedState();
        state.auth.addRole("root");
        for (var each : grants) state.auth.grantPermission(each);
        return begin(state).at(0).orElseThrow();
    }

    private static int hash(String password, long ttlSeconds, String first, String second) {
        AppliedState state = new AppliedState();
        state.auth.addUser(root(password));
        state.auth.addRole("root");
        state.auth.grantPermission(grant(first, Permission.Type.READ));
        state.auth.grantPermission(grant(second, Permission.Type.READ));
        state.leases.grant(1, ttlSeconds, 0);
        state.leases.checkpoint(1, ttlSeconds - 1, true);
        state.membership.put(new Member(7, List.of("http://a:1"), false, first, List.of(first)));
        return begin(state).at(0).orElseThrow();
    }

    @Test
    void anEntryBeforeTheOldestChangeThatIsKeptHasNoHash() {
        AppliedState state = new AppliedState();
        RecordsHash history = begin(state);
        for (int index = 1; index <= RecordsHash.CHANGES_MAX; index++) {
            state.leases.grant(index, 100, 0);
            history.applied(index);
        }

        assertThat(history.at(0)).isEmpty();
        assertThat(history.at(1)).isPresent();
    }
}
