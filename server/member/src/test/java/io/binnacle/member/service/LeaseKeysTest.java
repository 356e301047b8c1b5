package io.binnacle.member.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.binnacle.api.authpb.UserAddOptions;
import io.binnacle.api.etcdserverpb.AuthEnableRequest;
import io.binnacle.api.etcdserverpb.AuthRoleAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.binnacle.api.etcdserverpb.AuthenticateResponse;
import io.binnacle.api.etcdserverpb.InternalAuthenticateRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.Bytes;
import io.binnacle.io.sim.SimTime;
import io.binnacle.jsonapi.JsonApi;
import io.binnacle.jsonapi.JsonMethods;
import io.binnacle.member.apply.Identity;
import io.binnacle.member.apply.Outcome;
import io.binnacle.member.cluster.LeaderCalls;
import io.binnacle.member.cluster.LeaderLeases;
import io.binnacle.member.cluster.OtherMembers;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.consensus.SimMember;
import io.binnacle.member.peer.PeerAnswer;
import io.binnacle.rpc.FakeExchange;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.RpcObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The keys attached to a lease are shown only to callers with permission to read them. */
class LeaseKeysTest {

    private final SimMember sim = new SimMember(new Random(1), new SimTime());
    private final LocalMember member;
    private final JsonApi gateway;

    LeaseKeysTest() throws Exception {
        member = sim.start();
        Services services = TestCall.services(member, 4 << 20, 128, Long.MAX_VALUE);
        OtherMembers nobody = new OtherMembers((urls, method, path, headers, body, timeout, then) ->
                then.accept(new PeerAnswer.Failed("there is nobody")));
        LeaderLeases leases = new LeaderLeases(member, new LeaderCalls(member, nobody));
        List<RpcMethod> methods = new ArrayList<>(JsonMethods.refusing());
        methods.addAll(new LeaseService(services, leases).methods());
        gateway = new JsonApi(methods, RpcObserver.NONE, 1, 4 << 20, 0);
    }

    private List<Outcome> propose(Kind kind, MessageLite.Builder request, Identity who) {
        List<Outcome> outcomes = new ArrayList<>();
        member.proposals().propose(kind, Bytes.of(request.build().toByteArray()), who, outcomes::add);
        return outcomes;
    }

    private Outcome.Done done(Kind kind, MessageLite.Builder request) throws Exception {
        List<Outcome> outcomes = propose(kind, request, Identity.NONE);
        sim.run(() -> !outcomes.isEmpty());
        return (Outcome.Done) outcomes.getFirst();
    }

    private void user(String name) throws Exception {
        done(
                Kind.AUTH_USER_ADD,
                AuthUserAddRequest.newBuilder()
                        .setName(name)
                        .setHashedPassword("YQ==")
                        .setOptions(UserAddOptions.getDefaultInstance()));
    }

    @Test
    void aKeyThatIsAttachedWhileTheLeaderIsAskedIsJudgedToo() throws Exception {
        done(Kind.LEASE_GRANT, LeaseGrantRequest.newBuilder().setID(7).setTTL(1000));
        user("root");
        user("guest");
        done(Kind.AUTH_ROLE_ADD, AuthRoleAddRequest.newBuilder().setName("root"));
        done(
                Kind.AUTH_USER_GRANT_ROLE,
                AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root"));
        done(Kind.AUTH_ENABLE, AuthEnableRequest.newBuilder());
        String token = AuthenticateResponse.parseFrom(done(
                                Kind.AUTHENTICATE,
                                InternalAuthenticateRequest.newBuilder()
                                        .setName("guest")
                                        .setSimpleToken("guest"))
                        .body()
                        .asByteBuffer())
                .getToken();
        sim.run(member.applying()::isCaughtUp);
        propose(
                Kind.PUT,
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("secret"))
                        .setLease(7),
                new Identity("root", member.published().auth().revision()));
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
