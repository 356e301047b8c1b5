package io.binnacle.member.serving.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.MessageLite;
import io.binnacle.api.etcdserverpb.AuthDisableRequest;
import io.binnacle.api.etcdserverpb.AuthEnableRequest;
import io.binnacle.api.etcdserverpb.AuthRoleAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserGetRequest;
import io.binnacle.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.binnacle.api.etcdserverpb.AuthenticateRequest;
import io.binnacle.api.etcdserverpb.AuthenticateResponse;
import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Txn;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.ports.SimMember;
import io.binnacle.member.state.credentials.Passwords;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.RpcMethod;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * With auth enabled, an unauthenticated caller can neither append to the log nor raise an alarm, and gets the same
 * error as from etcd.
 */
class AnonymousCallsTest {

    private static final int REQUEST_BYTES_MAX = 1 << 20;
    private static final String PUT = "/etcdserverpb.KV/Put";
    private static final String DELETE = "/etcdserverpb.KV/DeleteRange";
    private static final String TXN = "/etcdserverpb.KV/Txn";
    private static final String NOBODY = "etcdserver: user name is empty";
    private static final String NO_SPACE = "etcdserver: mvcc: database space exceeded";

    private final SimMember sim = new SimMember();
    private final LocalMember member;
    private final List<RpcMethod> methods = new ArrayList<>();
    private final Metadata root;
    private int passwordJobs;

    AnonymousCallsTest() throws Exception {
        SimDisk disk = SimMember.emptyDisk();
        member = sim.start(disk, SimMember.setup(10_000, REQUEST_BYTES_MAX));
        SecureRandom secrets = new SecureRandom();
        Services services = TestCall.services(member, REQUEST_BYTES_MAX, 128, Long.MAX_VALUE);
        Passwords passwords = new Passwords(
                job -> {
                    passwordJobs++;
                    job.run();
                },
                secrets,
                4,
                1);
        methods.addAll(new KvService(services, Runnable::run, KvService.LOOP_KEYS_MAX).methods());
        methods.addAll(new AuthService(services, passwords, new Logins(services, passwords, Runnable::run)).methods());
        auth("UserAdd", AuthUserAddRequest.newBuilder().setName("root").setPassword("r"));
        auth(
                "UserGrantRole",
                AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root"));
        auth("AuthEnable", AuthEnableRequest.newBuilder());
        TestCall login = auth(
                "Authenticate", AuthenticateRequest.newBuilder().setName("root").setPassword("r"));
        root = Metadata.of(
                "token",
                AuthenticateResponse.parseFrom(login.answer.toByteArray()).getToken());
    }

    private TestCall call(Metadata as, String path, Bytes message) throws Exception {
        TestCall call = TestCall.of(methods, path, as, message);
        sim.run(call::ended);
        return call;
    }

    private TestCall auth(String method, MessageLite.Builder message) throws Exception {
        return auth(Metadata.EMPTY, method, message);
    }

    private TestCall auth(Metadata as, String method, MessageLite.Builder message) throws Exception {
        return call(as, "/etcdserverpb.Auth/" + method, Bytes.of(message.build().toByteArray()));
    }

    private String told(Metadata as, String path, Op request) throws Exception {
        return told(call(as, path, request.encoded()));
    }

    private static String told(TestCall call) {
        return Check.present(call.status).message();
    }

    private static Put put(String key, int valueBytes) {
        return new Put(Bytes.utf8(key), Bytes.of(new byte[valueBytes]), 0, false, false, false);
    }

    private static Txn txn(Op operation) {
        return new Txn(List.of(), List.of(operation), List.of());
    }

    @Test
    void theirWritesAreRefusedBeforeTheyAreLogged() throws Exception {
        long before = member.raft().committed();

        assertThat(told(Metadata.EMPTY, PUT, put("k", 1))).isEqualTo(NOBODY);
        assertThat(told(Metadata.EMPTY, DELETE, new DeleteRange(Bytes.utf8("k"), Bytes.EMPTY, false)))
                .isEqualTo(NOBODY);
        assertThat(told(Metadata.EMPTY, TXN, txn(put("k", 1)))).isEqualTo(NOBODY);
        assertThat(told(auth("RoleAdd", AuthRoleAddRequest.newBuilder().setName("r"))))
                .isEqualTo(NOBODY);
        assertThat(told(auth(
                        "UserAdd", AuthUserAddRequest.newBuilder().setName("u").setPassword("p"))))
                .isEqualTo(NOBODY);
        assertThat(told(auth("UserGet", AuthUserGetRequest.newBuilder()))).isEqualTo("etcdserver: user name not found");
        assertThat(told(Metadata.of("token", "x.1"), PUT, put("k", 1))).isEqualTo("etcdserver: invalid auth token");

        assertThat(member.raft().committed()).isEqualTo(before);
    }

    @Test
    void whatIsWrongWithARequestIsToldFirst() throws Exception {
        assertThat(told(Metadata.EMPTY, PUT, put("", 1))).isEqualTo("etcdserver: key is not provided");
        assertThat(told(Metadata.EMPTY, TXN, txn(put("", 1)))).isEqualTo("etcdserver: key is not provided");
        assertThat(told(
                        Metadata.EMPTY,
                        DELETE,
                        new DeleteRange(Bytes.of(new byte[REQUEST_BYTES_MAX]), Bytes.EMPTY, false)))
                .isEqualTo("etcdserver: request is too large");
    }

    @Test
    void whatNeedsNoRightIsDone() throws Exception {
        TestCall done = call(
                Metadata.EMPTY,
                TXN,
                txn(new Txn(List.of(), List.of(), List.of())).encoded());

        assertThat(told(done)).isEmpty();
        assertThat(done.answer.isEmpty()).isFalse();
    }

    @Test
    void aFullDatabaseIsToldToThemButRaisesNoAlarm() throws Exception {
        assertThat(told(Metadata.EMPTY, PUT, put("k", REQUEST_BYTES_MAX))).isEqualTo(NO_SPACE);
        assertThat(told(Metadata.of("token", "x.1"), PUT, put("k", REQUEST_BYTES_MAX)))
                .isEqualTo(NO_SPACE);
        assertThat(member.published().alarms().noSpace()).isFalse();

        assertThat(told(root, PUT, put("k", REQUEST_BYTES_MAX))).isEqualTo(NO_SPACE);
        assertThat(member.published().alarms().noSpace()).isTrue();
        assertThat(told(Metadata.EMPTY, PUT, put("k", 1)))
                .as("the alarm comes before the login")
                .isEqualTo(NO_SPACE);
        assertThat(told(Metadata.EMPTY, TXN, txn(new DeleteRange(Bytes.utf8("k"), Bytes.EMPTY, false))))
                .isEqualTo(NOBODY);
    }

    @Test
    void everybodyWritesAgainOnceUsersAreOff() throws Exception {
        auth(root, "AuthDisable", AuthDisableRequest.newBuilder());

        assertThat(told(Metadata.EMPTY, PUT, put("k", 1))).isEmpty();
    }

    @Test
    void aUserWithoutAPasswordIsRefusedOnlyAfterAPasswordCheck() throws Exception {
        AuthUserAddRequest.Builder user = AuthUserAddRequest.newBuilder().setName("certified");
        user.getOptionsBuilder().setNoPassword(true);
        assertThat(told(auth(root, "UserAdd", user))).isEmpty();
        passwordJobs = 0;

        TestCall login = auth(
                "Authenticate",
                AuthenticateRequest.newBuilder().setName("certified").setPassword("x"));

        assertThat(told(login)).isEqualTo("auth: authentication failed, password was given for no password user");
        assertThat(passwordJobs).isEqualTo(1);
    }
}
