package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.DeleteRangeResponse;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantResponse;
import io.binnacle.api.v3electionpb.CampaignRequest;
import io.binnacle.api.v3electionpb.CampaignResponse;
import io.binnacle.api.v3electionpb.ResignRequest;
import io.binnacle.api.v3electionpb.ResignResponse;
import io.binnacle.api.v3lockpb.LockRequest;
import io.binnacle.api.v3lockpb.LockResponse;
import io.binnacle.sim.client.Rpc;
import io.binnacle.sim.world.Host;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A client that loses its queue key while waiting for a lock or for leadership acquires neither. */
class LostPlaceTest {

    private static final long SECOND = Script.SECOND;

    @SuppressWarnings("NullAway.Init") // set before each test
    private Script script;

    @SuppressWarnings("NullAway.Init")
    private Host host;

    @BeforeAll
    static void quiet() {
        Sim.quietLogs();
    }

    @BeforeEach
    void begin() throws Exception {
        script = new Script(41, 1, 10_000);
        host = script.hosts.getFirst();
        grant(1, 600);
        grant(2, 2);
        grant(3, 600);
    }

    private void grant(long id, long seconds) {
        script.must(
                host,
                "Lease/LeaseGrant",
                LeaseGrantRequest.newBuilder().setID(id).setTTL(seconds).build(),
                LeaseGrantResponse.parser());
    }

    private static final class Waiting<T> {
        private Rpc.@Nullable Answer<T> answer;
    }

    private <T extends Message> Waiting<T> call(String path, Message request, Parser<T> parser) {
        Waiting<T> waiting = new Waiting<>();
        new Rpc(script.world)
                .unary(
                        host,
                        script.link(1, host),
                        path,
                        request,
                        parser,
                        60 * SECOND,
                        answer -> waiting.answer = answer);
        script.run(SECOND / 10);
        return waiting;
    }

    private Waiting<CampaignResponse> campaign(long lease) {
        CampaignRequest request = CampaignRequest.newBuilder()
                .setName(Script.utf8("e"))
                .setLease(lease)
                .setValue(Script.utf8("v" + lease))
                .build();
        return call("/v3electionpb.Election/Campaign", request, CampaignResponse.parser());
    }

    private Waiting<LockResponse> lock(long lease) {
        LockRequest request = LockRequest.newBuilder()
                .setName(Script.utf8("l"))
                .setLease(lease)
                .build();
        return call("/v3lockpb.Lock/Lock", request, LockResponse.parser());
    }

    private static <T> T answered(Waiting<T> waiting) {
        if (waiting.answer instanceof Rpc.Answered<T>(T response)) return response;
        throw new AssertionError("answered with " + waiting.answer);
    }

    private static void refused(Waiting<?> waiting, String text) {
        assertThat(waiting.answer)
                .isInstanceOfSatisfying(
                        Rpc.Failed.class,
                        failed -> assertThat(failed.status().message()).isEqualTo(text));
    }

    private void delete(String key) {
        script.must(
                host,
                "KV/DeleteRange",
                DeleteRangeRequest.newBuilder().setKey(Script.utf8(key)).build(),
                DeleteRangeResponse.parser());
    }

    @Test
    void aCandidateWhoseLeaseHasEndedDoesNotLead() {
        CampaignResponse first = answered(campaign(1));
        Waiting<CampaignResponse> lost = campaign(2);
        Waiting<CampaignResponse> next = campaign(3);
        script.until("the second lease has ended", () -> script.get(host, "e/2").getCount() == 0);

        assertThat(next.answer).isNull();
        call(
                "/v3electionpb.Election/Resign",
                ResignRequest.newBuilder().setLeader(first.getLeader()).build(),
                ResignResponse.parser());

        assertThat(answered(next).getLeader().getKey()).isEqualTo(Script.utf8("e/3"));
        refused(lost, "election: not leader");
    }

    @Test
    void aCandidateWhoseKeyWasMadeAnewWaitsInItsNewPlace() {
        CampaignResponse first = answered(campaign(1));
        Waiting<CampaignResponse> lost = campaign(3);
        delete("e/3");
        grant(4, 600);
        Waiting<CampaignResponse> next = campaign(4);
        Waiting<CampaignResponse> again = campaign(3);

        call(
                "/v3electionpb.Election/Resign",
                ResignRequest.newBuilder().setLeader(first.getLeader()).build(),
                ResignResponse.parser());

        assertThat(answered(next).getLeader().getKey()).isEqualTo(Script.utf8("e/4"));
        refused(lost, "election: not leader");
        assertThat(again.answer).isNull();
    }

    @Test
    void whoWaitsForALockWithAKeyThatWasMadeAnewDoesNotGetItBeforeOthers() {
        answered(lock(1));
        Waiting<LockResponse> lost = lock(3);
        delete("l/3");
        grant(4, 600);
        Waiting<LockResponse> next = lock(4);
        Waiting<LockResponse> again = lock(3);

        delete("l/1");
        script.run(SECOND);

        assertThat(answered(next).getKey()).isEqualTo(Script.utf8("l/4"));
        refused(lost, "mutex: session is expired");
        assertThat(again.answer).isNull();
    }
}
