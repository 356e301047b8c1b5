package io.binnacle.sim;

import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.binnacle.api.v3electionpb.CampaignRequest;
import io.binnacle.api.v3electionpb.CampaignResponse;
import io.binnacle.api.v3electionpb.ResignRequest;
import io.binnacle.api.v3electionpb.ResignResponse;
import io.binnacle.api.v3lockpb.LockRequest;
import io.binnacle.api.v3lockpb.LockResponse;
import io.binnacle.sim.client.Rpc;
import io.binnacle.sim.world.Host;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** A client that loses its queue key while waiting for a lock or for leadership acquires neither. */
class LostPlaceTest {

    private final Script script = new Script(41, 1, 10_000);
    private final Host host = script.host(1);

    LostPlaceTest() throws IOException {
        script.api.grant(host, 1, 600);
        script.api.grant(host, 2, 2);
        script.api.grant(host, 3, 600);
    }

    private <T extends Message> Script.Pending<T> call(String path, Message request, Parser<T> parser) {
        Script.Pending<T> waiting = new Script.Pending<>();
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

    private Script.Pending<CampaignResponse> campaign(long lease) {
        CampaignRequest request = CampaignRequest.newBuilder()
                .setName(Script.utf8("e"))
                .setLease(lease)
                .setValue(Script.utf8("v" + lease))
                .build();
        return call("/v3electionpb.Election/Campaign", request, CampaignResponse.parser());
    }

    private void resign(CampaignResponse won) {
        var request = ResignRequest.newBuilder().setLeader(won.getLeader());
        call("/v3electionpb.Election/Resign", request.build(), ResignResponse.parser());
    }

    private Script.Pending<LockResponse> lock(long lease) {
        LockRequest request = LockRequest.newBuilder()
                .setName(Script.utf8("l"))
                .setLease(lease)
                .build();
        return call("/v3lockpb.Lock/Lock", request, LockResponse.parser());
    }

    private static <T> T answered(Script.Pending<T> waiting) {
        if (waiting.answer instanceof Rpc.Answered<T>(T response)) return response;
        throw new AssertionError("answered with " + waiting.answer);
    }

    private static void refused(Script.Pending<?> waiting, String text) {
        assertThat(waiting.answer)
                .isInstanceOfSatisfying(
                        Rpc.Failed.class,
                        failed -> assertThat(failed.status().message()).isEqualTo(text));
    }

    @Test
    void aCandidateWhoseLeaseHasEndedDoesNotLead() {
        CampaignResponse first = answered(campaign(1));
        Script.Pending<CampaignResponse> lost = campaign(2);
        Script.Pending<CampaignResponse> next = campaign(3);
        script.until("the second lease has ended", () -> script.get(host, "e/2").getCount() == 0);

        assertThat(next.answer).isNull();
        resign(first);

        assertThat(answered(next).getLeader().getKey()).isEqualTo(Script.utf8("e/3"));
        refused(lost, "election: not leader");
    }

    @Test
    void aCandidateWhoseKeyWasMadeAnewWaitsInItsNewPlace() {
        CampaignResponse first = answered(campaign(1));
        Script.Pending<CampaignResponse> lost = campaign(3);
        script.api.delete(host, "e/3", "");
        script.api.grant(host, 4, 600);
        Script.Pending<CampaignResponse> next = campaign(4);
        Script.Pending<CampaignResponse> again = campaign(3);

        resign(first);

        assertThat(answered(next).getLeader().getKey()).isEqualTo(Script.utf8("e/4"));
        refused(lost, "election: not leader");
        assertThat(again.answer).isNull();
    }

    @Test
    void aClientThatWaitsForALockWithAKeyThatWasMadeAnewDoesNotGetItBeforeOthers() {
        answered(lock(1));
        Script.Pending<LockResponse> lost = lock(3);
        script.api.delete(host, "l/3", "");
        script.api.grant(host, 4, 600);
        Script.Pending<LockResponse> next = lock(4);
        Script.Pending<LockResponse> again = lock(3);

        script.api.delete(host, "l/1", "");
        script.run(SECOND);

        assertThat(answered(next).getKey()).isEqualTo(Script.utf8("l/4"));
        refused(lost, "mutex: session is expired");
        assertThat(again.answer).isNull();
    }
}
