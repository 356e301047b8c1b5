package io.binnacle.member.state.slowrequests;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.binnacle.api.authpb.Permission;
import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.etcdserverpb.AuthRoleAddRequest;
import io.binnacle.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.binnacle.api.etcdserverpb.AuthUserAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.InternalAuthenticateRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.kv.Compare;
import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.RaftRequest;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.api.kv.Range;
import io.binnacle.api.kv.RequestHeader;
import io.binnacle.api.kv.Txn;
import io.binnacle.api.wire.DeepMessages;
import io.binnacle.base.Bytes;
import io.binnacle.base.LineText;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how requests are rendered in log lines. */
class MessageTextTest {

    private static final Put PUT = new Put(Bytes.utf8("foo"), Bytes.utf8("bar"), 0, false, false, false);

    private static String entry(Kind kind, Bytes request) {
        return MessageText.of(new RaftRequest(0, new RequestHeader(7, "", 0), kind, request));
    }

    private static String entry(Kind kind, MessageLite.Builder request) {
        return entry(kind, Bytes.of(request.build().toByteArray()));
    }

    private static Bytes bytes(int length) {
        return Bytes.utf8("k".repeat(length));
    }

    @Test
    void requestsLookAsInTheLogOfEtcd() {
        Range range = new Range(
                Bytes.utf8("a\n\u0001"), Bytes.of(new byte[] {-1}), 5, 0, 2, 9, true, false, false, 0, 0, 0, 0);
        Compare value = new Compare(1, 3, Bytes.utf8("c"), 7, 0, Bytes.utf8("xy"), Bytes.EMPTY);
        Compare version = new Compare(0, 0, Bytes.utf8("c"), 4, 0, Bytes.EMPTY, Bytes.utf8("d"));
        Txn inner = new Txn(List.of(), List.of(PUT), List.of());
        Txn txn = new Txn(
                List.of(value, version),
                List.of(PUT, inner),
                List.of(range, new DeleteRange(Bytes.utf8("a"), Bytes.EMPTY, true)));

        assertThat(entry(Kind.PUT, PUT.encoded())).isEqualTo("header:<ID:7> put:<key:\"foo\" value_size:3 >");
        assertThat(entry(Kind.TXN, inner.encoded()))
                .isEqualTo(
                        "header:<ID:7> txn:<compare:<> success:<request_put:<key:\"foo\" value_size:3 >> failure:<>>");
        assertThat(MessageText.of(txn))
                .isEqualTo("compare:<result:GREATER target:VALUE key:\"c\" value_size:2  key:\"c\" version:0"
                        + " range_end:\"d\"> success:<request_put:<key:\"foo\" value_size:3 >"
                        + " request_txn:<compare:<> success:<request_put:<key:\"foo\" value_size:3 >> failure:<>>>"
                        + " failure:<request_range:{key:\"a\\n"
                        + "\\x01\" range_end:\"\\xff\" limit:5 sort_order:DESCEND sort_target:9 serializable:true}"
                        + " request_delete_range:{key:\"a\" prev_kv:true}>");
        assertThat(entry(
                        Kind.LEASE_GRANT,
                        LeaseGrantRequest.newBuilder().setTTL(50).setID(5)))
                .isEqualTo("header:<ID:7> lease_grant:<ttl:50-second id:0000000000000005>");
        assertThat(entry(Kind.ALARM, AlarmRequest.newBuilder().setMemberID(-1).setAlarm(AlarmType.NOSPACE)))
                .isEqualTo("header:{ID:7} alarm:{memberID:18446744073709551615 alarm:NOSPACE}");
    }

    @Test
    void otherRequestsAreShownFieldByField() {
        assertThat(entry(
                        Kind.COMPACTION,
                        CompactionRequest.newBuilder().setRevision(-3).setPhysical(true)))
                .isEqualTo("header:{ID:7} compaction:{revision:-3 physical:true}");
        assertThat(entry(
                        Kind.AUTH_ROLE_GRANT_PERMISSION,
                        AuthRoleGrantPermissionRequest.newBuilder()
                                .setName("r")
                                .setPerm(Permission.newBuilder()
                                        .setPermTypeValue(9)
                                        .setKey(ByteString.copyFromUtf8("a\n")))))
                .isEqualTo("header:{ID:7} auth_role_grant_permission:{name:\"r\" perm:{permType:9 key:\"a\\n\"}}");
        assertThat(entry(Kind.AUTH_ENABLE, DeepMessages.withGroups(Bytes.EMPTY, 9_000)))
                .isEqualTo("header:{ID:7} auth_enable:{}");
        assertThat(entry(Kind.LEGACY, bytes(3))).isEqualTo("header:{ID:7}");
    }

    @Test
    void aMalformedRequestShowsOnlyItsHeader() {
        assertThat(entry(Kind.COMPACTION, Bytes.of(new byte[] {8, 5, 16}))).isEqualTo("header:{ID:7}");
        assertThat(entry(Kind.LEASE_REVOKE, Bytes.of(new byte[] {8}))).isEqualTo("header:{ID:7}");
    }

    @Test
    void nothingThatGivesAccessIsShown() {
        String secret = "SeCrEt";
        assertThat(entry(
                        Kind.AUTHENTICATE,
                        InternalAuthenticateRequest.newBuilder()
                                .setName("u")
                                .setPassword(secret)
                                .setSimpleToken(secret)))
                .isEqualTo("header:<ID:7> authenticate:<name:u>");
        assertThat(entry(
                        Kind.AUTH_USER_ADD,
                        AuthUserAddRequest.newBuilder()
                                .setName("u")
                                .setPassword(secret)
                                .setHashedPassword(secret)))
                .isEqualTo("header:<ID:7> auth_user_add:<name:u>");
        assertThat(entry(
                        Kind.AUTH_USER_CHANGE_PASSWORD,
                        AuthUserChangePasswordRequest.newBuilder()
                                .setName("u")
                                .setPassword(secret)
                                .setHashedPassword(secret)))
                .isEqualTo("header:<ID:7> auth_user_change_password:<name:u>");
    }

    @Test
    void aLongRequestIsCutOff() {
        String cut = "k".repeat(LineText.CHARS_MAX);
        Op longKey = new Put(bytes(1 << 20), Bytes.EMPTY, 1, false, false, false);
        Op manyKeys = new Txn(List.of(), List.copyOf(Collections.nCopies(100_000, PUT)), List.of());

        assertThat(MessageText.of(longKey))
                .startsWith("key:\"kkk")
                .endsWith("kkk...")
                .hasSize(LineText.CHARS_MAX + 3);
        assertThat(MessageText.of(manyKeys)).endsWith("...").hasSize(LineText.CHARS_MAX + 3);
        assertThat(MessageText.of("k".repeat(1 << 20))).isEqualTo(cut + "...");
        assertThat(MessageText.of(cut)).isEqualTo(cut);
        assertThat(entry(Kind.AUTH_ROLE_ADD, AuthRoleAddRequest.newBuilder().setName("k".repeat(1 << 20))))
                .endsWith("...")
                .hasSize(LineText.CHARS_MAX + 3);
    }

    @Test
    void aCharacterIsNotCutInTwo() {
        String pair = "\ud83d\ude00";
        assertThat(MessageText.of("k" + pair.repeat(LineText.CHARS_MAX))).endsWith(pair + "...");
        assertThat(MessageText.of(
                        new Put(Bytes.utf8(pair.repeat(LineText.CHARS_MAX)), Bytes.EMPTY, 0, false, false, false)))
                .as("whose bytes are cut before they are read")
                .endsWith(pair + "...");
    }

    @Test
    void anyDepthThatEtcdTakesIsShown() {
        Bytes deep = DeepMessages.withGroups(PUT.encoded(), 9_000);
        assertThat(entry(Kind.PUT, deep)).isEqualTo("header:<ID:7> put:<key:\"foo\" value_size:3 >");
        assertThat(entry(Kind.TXN, DeepMessages.transactions(4_900, Bytes.EMPTY)))
                .startsWith("header:<ID:7> txn:<compare:<> success:<request_txn:<")
                .endsWith("...");
        Bytes grant = Bytes.of(LeaseGrantRequest.newBuilder().setTTL(50).build().toByteArray());
        assertThat(entry(Kind.LEASE_GRANT, DeepMessages.withGroups(grant, 9_000)))
                .isEqualTo("header:<ID:7> lease_grant:<ttl:50-second id:0000000000000000>");
    }

    @Test
    void whatIsNoTextIsShownByItsBytes() {
        Bytes half = Bytes.utf8("\u00e9").slice(0, 1);
        assertThat(MessageText.of(new Put(half, Bytes.EMPTY, 0, false, false, false)))
                .isEqualTo("key:\"\\xc3\" ");
        assertThat(ByteString.copyFrom(half.asByteBuffer()).isValidUtf8()).isFalse();
    }
}
