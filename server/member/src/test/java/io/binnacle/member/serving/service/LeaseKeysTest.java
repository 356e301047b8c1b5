package io.binnacle.member.serving.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.authpb.UserAddOptions;
import io.binnacle.api.etcdserverpb.AuthEnableRequest;
import io.binnacle.api.etcdserverpb.AuthRoleAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.binnacle.api.etcdserverpb.AuthenticateResponse;
import io.binnacle.api.etcdserverpb.InternalAuthenticateRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.Bytes;
import io.binnacle.jsonapi.JsonApi;
import io.binnacle.jsonapi.JsonMethods;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.ports.SimMember;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.rpc.FakeExchange;
import io.binnacle.rpc.Metadata;
import org.junit.jupiter.api.Test;

/** The keys attached to a lease are shown only to callers with permission to read them. */
class LeaseKeysTest {

    private final SimMember sim = new SimMember();
    private final LocalMember member;
    private final JsonApi gateway;

    LeaseKeysTest() throws Exception {
        member = sim.start();
        Services services = TestCall.services(member, 4 << 20, 128, Long.MAX_VALUE);
        gateway = JsonMethods.gateway(new LeaseService(services, sim.leases()).methods());
    }

    private void user(String name) throws Exception {
        sim.commit(
                Kind.AUTH_USER_ADD,
                AuthUserAddRequest.newBuilder()
                        .setName(name)
                        .setHashedPassword("YQ==")
                        .setOptions(UserAddOptions.getDefaultInstance()));
    }

    @Test
    void aKeyThatIsAttachedWhileTheLeaderIsAskedIsJudgedToo() throws Exception {
        sim.commit(Kind.LEASE_GRANT, LeaseGrantRequest.newBuilder().setID(7).setTTL(1000));
        user("root");
        user("guest");
        sim.commit(Kind.AUTH_ROLE_ADD, AuthRoleAddRequest.newBuilder().setName("root"));
        sim.commit(
                Kind.AUTH_USER_GRANT_ROLE,
                AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root"));
        sim.commit(Kind.AUTH_ENABLE, AuthEnableRequest.newBuilder());
        var login = InternalAuthenticateRequest.newBuilder().setName("guest").setSimpleToken("guest");
        Bytes loggedIn = sim.commit(Kind.AUTHENTICATE, login).body();
        String token = AuthenticateResponse.parseFrom(loggedIn.asByteBuffer()).getToken();
        sim.run(member.applying()::isCaughtUp);
        Put secret = new Put(Bytes.utf8("secret"), Bytes.EMPTY, 7, false, false, false);
        Identity root = new Identity("root", member.published().auth().revision());
        member.proposals().propose(Kind.PUT, secret.encoded(), root, unused -> {});
        sim.run(() -> !member.applying().isCaughtUp()); // committed but not yet applied

        FakeExchange exchange = new FakeExchange(
                "POST",
                "/v3/lease/timetolive",
                Metadata.of("Authorization", token),
                Bytes.utf8("{\"ID\":\"7\",\"keys\":true}"));
        gateway.handle(exchange, exchange.path());
        sim.run(exchange::ended);

        assertThat(member.published().leases().find(7))
                .isNotNull()
                .satisfies(lease -> assertThat(lease.keys()).hasSize(1));
        assertThat(exchange.body.toUtf8()).contains("etcdserver: permission denied");
    }
}
