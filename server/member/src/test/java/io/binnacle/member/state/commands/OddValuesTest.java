package io.binnacle.member.state.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.binnacle.api.authpb.UserAddOptions;
import io.binnacle.api.etcdserverpb.AuthRoleAddRequest;
import io.binnacle.api.etcdserverpb.AuthRoleListResponse;
import io.binnacle.api.etcdserverpb.AuthUserAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.Request;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.api.raftpb.Entry;
import io.binnacle.backend.Backend;
import io.binnacle.backend.Bucket;
import io.binnacle.backend.ModelBackend;
import io.binnacle.base.Bytes;
import io.binnacle.base.text.RawText;
import io.binnacle.raft.confchange.ConfChange;
import io.binnacle.raft.confchange.ConfChangeType;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests log and database contents written by others: unusual values are tolerated and corruption is reported. */
class OddValuesTest {

    private final ModelBackend backend = new ModelBackend();
    private final AppliedState state = new AppliedState(backend);

    /** Builds a message from strings keyed by field number. They need not be valid UTF-8. */
    private static Bytes message(Map<Integer, String> latin) {
        UnknownFieldSet.Builder message = UnknownFieldSet.newBuilder();
        latin.forEach((number, text) -> message.addField(
                number,
                UnknownFieldSet.Field.newBuilder()
                        .addLengthDelimited(ByteString.copyFrom(text, StandardCharsets.ISO_8859_1))
                        .build()));
        return Bytes.of(message.build().toByteArray());
    }

    private static AuthUserAddRequest.Builder user(String name) {
        return AuthUserAddRequest.newBuilder()
                .setName(name)
                .setOptions(UserAddOptions.newBuilder().setNoPassword(true));
    }

    @Test
    void aNameThatIsLongerThanAKeyCanBeChangesNothingWhenItComesThroughTheLog() throws Exception {
        String longest = "é".repeat(Backend.KEY_BYTES_MAX / 2);
        long revision = state.auth.view().revision();

        assertThat(state.apply(
                        Kind.AUTH_ROLE_ADD, AuthRoleAddRequest.newBuilder().setName(longest + "k")))
                .isEqualTo(new Outcome.Refused(Refusal.REQUEST_TOO_LARGE));
        assertThat(state.apply(Kind.AUTH_USER_ADD, user(longest + "k")))
                .isEqualTo(new Outcome.Refused(Refusal.REQUEST_TOO_LARGE));
        assertThat(state.auth.view().revision()).isEqualTo(revision);

        assertThat(state.apply(
                        Kind.AUTH_ROLE_ADD, AuthRoleAddRequest.newBuilder().setName(longest)))
                .isInstanceOf(Outcome.Done.class);
        assertThat(state.apply(Kind.AUTH_USER_ADD, user(longest))).isInstanceOf(Outcome.Done.class);
        assertThat(new AppliedState(backend).auth.view().roles()).containsOnlyKeys(longest);
    }

    @Test
    void namesThatAreNoUtf8AreKeptByteForByte() throws Exception {
        Bytes role = latin("caf\u00e9");
        Bytes user = latin("u\u00fe\u00e2\u0082");
        state.apply(Kind.AUTH_ROLE_ADD, message(Map.of(1, "caf\u00e9")), Identity.NONE);
        state.apply(Kind.AUTH_ROLE_ADD, message(Map.of(1, "caf\u00e8")), Identity.NONE); // a distinct role
        state.apply(Kind.AUTH_USER_ADD, message(Map.of(1, "u\u00fe\u00e2\u0082", 3, "\u0008\u0001")), Identity.NONE);
        for (String name : new String[] {"caf\u00e9", "caf\u00e8"}) {
            assertThat(state.apply(
                            Kind.AUTH_USER_GRANT_ROLE,
                            message(Map.of(1, "u\u00fe\u00e2\u0082", 2, name)),
                            Identity.NONE))
                    .isInstanceOf(Outcome.Done.class);
        }

        assertThat(Records.all(backend, Bucket.AUTH_ROLES))
                .containsOnlyKeys(role, latin("caf\u00e8"))
                .containsEntry(role, message(Map.of(1, "caf\u00e9")));
        Bytes stored =
                latin("\n\u0004u\u00fe\u00e2\u0082\u001a\u0004caf\u00e8\u001a\u0004caf\u00e9\"\u0002\u0008\u0001");
        assertThat(Records.all(backend, Bucket.AUTH_USERS)).containsExactly(Map.entry(user, stored));
        assertThat(new AppliedState(backend).auth.view().hasRole(RawText.of(user), RawText.of(role)))
                .isTrue();
        assertThat(state.apply(Kind.AUTH_ROLE_LIST, Bytes.EMPTY, Identity.NONE))
                .isInstanceOfSatisfying(
                        Outcome.Done.class,
                        done -> assertThat(done.body())
                                .isEqualTo(Bytes.of(AuthRoleListResponse.newBuilder()
                                        .addRoles("caf\ufffd")
                                        .addRoles("caf\ufffd")
                                        .build()
                                        .toByteArray())));

        state.apply(
                Kind.AUTH_USER_REVOKE_ROLE, message(Map.of(1, "u\u00fe\u00e2\u0082", 2, "caf\u00e8")), Identity.NONE);
        state.apply(Kind.AUTH_ROLE_DELETE, message(Map.of(1, "caf\u00e9")), Identity.NONE);
        state.apply(Kind.AUTH_USER_DELETE, message(Map.of(1, "u\u00fe\u00e2\u0082")), Identity.NONE);
        assertThat(Records.all(backend, Bucket.AUTH_ROLES)).containsOnlyKeys(latin("caf\u00e8"));
        assertThat(Records.all(backend, Bucket.AUTH_USERS)).isEmpty();
    }

    /** Go's JSON encoder writes one escape for each invalid UTF-8 byte. */
    @Test
    void theNameOfAMemberThatIsNoUtf8IsStoredAsEtcdStoresIt() {
        backend.put(Bucket.MEMBERS, Bytes.utf8("5"), Bytes.utf8("{\"id\":5,\"peerURLs\":[]}"));
        Membership membership = Membership.restore(backend);
        membership.setAttributes(5, RawText.of(latin("m\u00ff\u00fe")), List.of());

        assertThat(Records.get(backend, Bucket.MEMBERS, Bytes.utf8("5")))
                .isEqualTo(Bytes.utf8("{\"id\":5,\"peerURLs\":[],\"name\":\"m\\ufffd\\ufffd\"}"));
    }

    @Test
    void whatAStartOfEtcd35WritesIsReadAsWhatItIs() throws Exception {
        backend.put(Bucket.MEMBERS, Bytes.utf8("5a"), Bytes.utf8("{\"id\":90,\"peerURLs\":[]}"));
        AppliedState read = new AppliedState(backend);

        String attributes = "{\"name\":\"old\",\"clientURLs\":[\"http://10.0.0.1:2379\"]}";
        read.apply(new Entry(0, false, 1, 8, legacy("PUT", "/0/members/5a/attributes", attributes)));
        read.apply(new Entry(0, false, 1, 9, legacy("PUT", "/0/version", "3.5.0")));
        read.apply(new Entry(0, false, 1, 10, legacy("PUT", "/1/key", "of API version 2")));
        read.apply(new Entry(0, false, 1, 11, legacy("SYNC", "", "")));

        assertThat(read.membership.state().members()).singleElement().satisfies(member -> {
            assertThat(member.name()).isEqualTo("old");
            assertThat(member.clientUrls()).containsExactly("http://10.0.0.1:2379");
        });
        assertThat(read.membership.state().clusterVersion()).isEqualTo(new SemVer(3, 5, 0));
    }

    /** Encodes a legacy request as Go does: all fields present, no envelope. */
    private static Bytes legacy(String method, String path, String value) {
        return Bytes.of(Request.newBuilder()
                .setID(7)
                .setMethod(method)
                .setPath(path)
                .setVal(value)
                .setDir(false)
                .setPrevValue("")
                .setPrevIndex(0)
                .setExpiration(0)
                .setWait(false)
                .setSince(0)
                .setRecursive(false)
                .setSorted(false)
                .setQuorum(false)
                .setTime(0)
                .setStream(false)
                .build()
                .toByteArray());
    }

    private static Bytes latin(String text) {
        return Bytes.of(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    @Test
    void oddRecordsOfOthersAreRead() throws Exception {
        Bytes name = latin("u\u00fe");
        backend.put(Bucket.AUTH_USERS, name, message(Map.of(1, "u\u00fe", 3, "r\u00ff")));
        // a type and a field from another release
        backend.put(Bucket.ALARM, Bytes.of(new byte[] {8, 5, 16, 77, 32, 1}), Bytes.EMPTY);
        backend.put(Bucket.MEMBERS, Bytes.utf8("5"), Bytes.utf8("{\"id\":5,\"peerURLs\":[\"::\",\"\"],\"x\":{}}"));
        backend.put(Bucket.CLUSTER, Bytes.utf8("clusterVersion"), Bytes.utf8("three"));
        backend.entryApplied(1, 1);

        AppliedState read = new AppliedState(backend);

        assertThat(read.auth.view().hasRole(RawText.of(name), RawText.of(latin("r\u00ff"))))
                .isTrue();
        assertThat(read.alarms.active().raised())
                .singleElement()
                .satisfies(alarm -> assertThat(alarm.getAlarmValue()).isEqualTo(77));
        assertThat(read.membership.state().members())
                .singleElement()
                .satisfies(member -> assertThat(member.peerUrls()).containsExactly("::", ""));
        assertThat(read.membership.state().clusterVersion()).isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "MEMBERS, members",
        "MEMBERS_REMOVED, members_removed",
        "AUTH_ROLES, authRoles",
        "KEY, key",
        "LEASE, lease"
    })
    void damageIsNamedWithBucketAndKey(Bucket bucket, String name) {
        ModelBackend damaged = new ModelBackend();
        Bytes key = Bytes.utf8(bucket == Bucket.KEY ? "\0\0\0\0\0\0\0\2_\0\0\0\0\0\0\0\0" : "zz");
        damaged.put(bucket, key, Bytes.of(new byte[] {(byte) 0xff}));
        damaged.entryApplied(1, 1);

        assertThatThrownBy(() -> new AppliedState(damaged))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("bucket " + name)
                .hasMessageContaining("key " + key);
    }

    @Test
    void aChangeOfMembersThatCannotBeReadIsNamedByItsEntry() {
        for (Bytes data : new Bytes[] {
            Bytes.of(new byte[] {(byte) 0xff}), new ConfChange(1, true, ConfChangeType.ADD_NODE, 5, null).encode()
        }) {
            assertThatThrownBy(() -> state.confChanges.apply(9, data))
                    .isInstanceOf(UnreadableEntry.class)
                    .hasMessageContaining("entry 9 ");
        }
    }

    @Test
    void theLongestLeaseLivesOnWhateverTheClockSays() {
        state.leases.promote(0, 0);
        state.nowNanos = Long.MAX_VALUE - TimeUnit.DAYS.toNanos(1000);
        var longest = LeaseGrantRequest.newBuilder().setID(Long.MIN_VALUE).setTTL(Leases.TTL_SECONDS_MAX);

        assertThat(state.apply(Kind.LEASE_GRANT, longest)).isInstanceOf(Outcome.Done.class);
        assertThat(state.leases.takeExpired(9, state.nowNanos)).isEmpty();
        state.leases.promote(0, state.nowNanos);
        assertThat(state.leases.takeExpired(9, state.nowNanos)).isEmpty();
        assertThat(state.apply(Kind.LEASE_GRANT, LeaseGrantRequest.newBuilder().setTTL(9)))
                .isEqualTo(new Outcome.Refused(Refusal.LEASE_NOT_FOUND));
    }

    @Test
    void loginsEndWithAReceivedStateThatHasAnotherPasswordOrNoSuchUser() throws Exception {
        for (String name : new String[] {"same", "changed", "gone"}) {
            state.apply(Kind.AUTH_USER_ADD, withPassword(name));
            state.auth.tokens().assign(name, 1, name, 0);
        }
        ModelBackend other = new ModelBackend();
        AppliedState received = new AppliedState(other);
        received.apply(Kind.AUTH_USER_ADD, withPassword("same"));
        received.apply(Kind.AUTH_USER_ADD, withPassword("changed"));
        received.apply(
                Kind.AUTH_USER_CHANGE_PASSWORD,
                AuthUserChangePasswordRequest.newBuilder().setName("changed").setHashedPassword("Yg=="));
        other.put(Bucket.AUTH, Bytes.utf8("authEnabled"), Bytes.of(new byte[] {1}));
        other.entryApplied(9, 1);
        AuthStore now = AuthStore.restore(other, Long.MAX_VALUE);

        now.keepLogins(state.auth);

        assertThat(now.view().tokens().userOf("same.1", 0)).isEqualTo("same");
        assertThat(now.view().tokens().userOf("changed.1", 0)).isNull();
        assertThat(now.view().tokens().userOf("gone.1", 0)).isNull();
    }

    private static AuthUserAddRequest.Builder withPassword(String name) {
        return AuthUserAddRequest.newBuilder().setName(name).setHashedPassword("YQ==");
    }
}
