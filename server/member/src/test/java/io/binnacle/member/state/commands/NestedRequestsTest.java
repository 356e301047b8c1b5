package io.binnacle.member.state.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.binnacle.api.authpb.Permission;
import io.binnacle.api.authpb.User;
import io.binnacle.api.authpb.UserAddOptions;
import io.binnacle.api.etcdserverpb.AuthEnableRequest;
import io.binnacle.api.etcdserverpb.AuthRoleAddRequest;
import io.binnacle.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.binnacle.api.etcdserverpb.AuthUserAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.api.kv.Txn;
import io.binnacle.api.wire.DeepMessages;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A request that another member admitted to the log is applied regardless of its nesting depth. */
class NestedRequestsTest {

    private static final int DEEP = 4_900;
    private static final Put PUT = new Put(Bytes.utf8("k"), Bytes.utf8("v"), 0, false, false, false);

    private final AppliedState state = new AppliedState();

    /** Each user gets the role of the same name. */
    private void enableAuth(String... users) {
        for (String user : users) {
            state.apply(Kind.AUTH_USER_ADD, AuthUserAddRequest.newBuilder().setName(user));
            state.apply(
                    Kind.AUTH_USER_GRANT_ROLE,
                    AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(user));
        }
        state.apply(Kind.AUTH_ENABLE, AuthEnableRequest.newBuilder());
    }

    private static Bytes encoded(MessageLite message) {
        return Bytes.of(message.toByteArray());
    }

    @Test
    void aTransactionCostsItsDearerBranchAtAnyDepth() {
        Put dear = new Put(Bytes.utf8("k"), Bytes.utf8("value"), 0, false, false, false);
        Txn inner = new Txn(List.of(), List.of(PUT), List.of(dear, dear));
        Txn txn = new Txn(List.of(), List.of(PUT, inner, PUT), List.of(dear, new Txn(List.of(), List.of(), List.of())));
        Txn deep = Txn.decode(DeepMessages.transactions(DEEP, new Txn(List.of(), List.of(PUT), List.of()).encoded()));

        assertThat(Quota.costOf(txn)).isEqualTo(2 * Quota.costOf(PUT) + 2 * Quota.costOf(dear));
        assertThat(Quota.costOf(deep)).isEqualTo(Quota.costOf(PUT));
        assertThat(Quota.hasPut(deep)).isTrue();
        assertThat(Quota.hasPut(Txn.decode(DeepMessages.transactions(DEEP, Bytes.EMPTY))))
                .isFalse();
    }

    @Test
    void permissionsAreJudgedAtAnyDepth() throws Exception {
        enableAuth("root");
        Permissions permissions = new Permissions(state.auth.view(), state.leases);
        Txn deep = Txn.decode(DeepMessages.transactions(DEEP, new Txn(List.of(), List.of(PUT), List.of()).encoded()));

        assertThat(permissions.txn(new Identity("root", state.auth.view().revision()), deep))
                .isNull();
        assertThat(permissions.txn(new Identity("other", state.auth.view().revision()), deep))
                .isEqualTo(Refusal.PERMISSION_DENIED);
    }

    @Test
    void aNestedPutNeedsTheRightsOfAnyOther() throws Exception {
        state.apply(Kind.LEASE_GRANT, LeaseGrantRequest.newBuilder().setID(5).setTTL(50));
        state.apply(
                Kind.PUT, new Put(Bytes.utf8("foreign"), Bytes.EMPTY, 5, false, false, false).encoded(), Identity.NONE);
        state.apply(Kind.AUTH_ROLE_ADD, AuthRoleAddRequest.newBuilder().setName("w"));
        state.apply(
                Kind.AUTH_ROLE_GRANT_PERMISSION,
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName("w")
                        .setPerm(Permission.newBuilder()
                                .setPermType(Permission.Type.WRITE)
                                .setKey(ByteString.copyFromUtf8("k"))));
        enableAuth("root", "w");
        Identity writer = new Identity("w", state.auth.view().revision());

        assertThat(state.apply(Kind.TXN, nested(PUT), writer)).isInstanceOf(Outcome.Done.class);
        for (Put beyond : List.of(
                new Put(PUT.key(), PUT.value(), 0, true, false, false),
                new Put(PUT.key(), PUT.value(), 5, false, false, false))) {
            assertThat(state.apply(Kind.TXN, nested(beyond), writer))
                    .as(beyond.toString())
                    .isEqualTo(new Outcome.Refused(Refusal.PERMISSION_DENIED));
        }
    }

    private static Bytes nested(Put put) {
        return new Txn(List.of(), List.of(new Txn(List.of(), List.of(), List.of(put))), List.of()).encoded();
    }

    @Test
    void whatEtcdPutsIntoTheLogWithUnknownGroupsIsCarriedOut() throws Exception {
        Bytes grant = encoded(LeaseGrantRequest.newBuilder().setID(5).setTTL(50).build());

        assertThat(state.apply(Kind.LEASE_GRANT, DeepMessages.withGroups(grant, 9_000), Identity.NONE))
                .isInstanceOf(Outcome.Done.class);

        assertThat(state.leases.find(5)).isNotNull();
    }

    @Test
    void aStoredRecordWithUnknownGroupsIsRead() throws Exception {
        Bytes options = DeepMessages.withGroups(
                encoded(UserAddOptions.newBuilder().setNoPassword(true).build()), 9_000);
        ProtoWriter user = new ProtoWriter(0);
        user.raw(encoded(User.newBuilder().setName(ByteString.copyFromUtf8("u")).build()));
        user.bytesField(User.OPTIONS_FIELD_NUMBER, options);

        User read = OddText.parse(user.take(), User.parser());

        assertThat(read.getName().toStringUtf8()).isEqualTo("u");
        assertThat(read.getOptions().getNoPassword()).isTrue();
    }

    @Test
    void whatIsNoMessageIsStillRefused() {
        for (Bytes bytes :
                List.of(Bytes.of(new byte[] {8}), Bytes.of(new byte[] {(byte) 0x9b, 6}), Bytes.of(new byte[] {0}))) {
            assertThatThrownBy(() -> OddText.parse(bytes, LeaseGrantRequest.parser()))
                    .isInstanceOf(InvalidProtocolBufferException.class);
        }
    }
}
