package io.binnacle.sim;

import static io.binnacle.sim.ApiCalls.response;
import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.binnacle.api.v3electionpb.CampaignRequest;
import io.binnacle.api.v3electionpb.CampaignResponse;
import io.binnacle.api.v3electionpb.LeaderRequest;
import io.binnacle.api.v3electionpb.LeaderResponse;
import io.binnacle.api.v3electionpb.ResignRequest;
import io.binnacle.api.v3electionpb.ResignResponse;
import io.binnacle.api.v3lockpb.LockRequest;
import io.binnacle.api.v3lockpb.LockResponse;
import io.binnacle.client.etcd.Method;
import io.binnacle.rpc.Metadata;
import io.binnacle.sim.world.Host;
import org.junit.jupiter.api.Test;

/** A client that loses its key in the queue gets no lock and no leadership. An observer outlasts a compaction. */
class ElectionsAndLocksTest {

    private final Script script = new Script(41, 1, 10_000);
    private final Host host = script.host(1);

    ElectionsAndLocksTest() {
        script.api.grant(host, 1, 600);
        script.api.grant(host, 2, 2);
        script.api.grant(host, 3, 600);
    }

    private <T extends Message> Script.Pending<T> call(String path, Message request, Parser<T> parser) {
        Script.Pending<T> waiting = script.send(host, new Method<>(path, parser, false), request, 60 * SECOND);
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

    @Test
    void aCandidateWhoseLeaseHasEndedDoesNotLead() {
        CampaignResponse first = response(campaign(1).answer);
        Script.Pending<CampaignResponse> lost = campaign(2);
        Script.Pending<CampaignResponse> next = campaign(3);
        script.until("the second lease has ended", () -> script.get(host, "e/2").getCount() == 0);

        assertThat(next.answer).isNull();
        resign(first);

        assertThat(response(next.answer).getLeader().getKey()).isEqualTo(Script.utf8("e/3"));
        assertThat(lost.answer).asString().contains("Failed", "election: not leader");
    }

    @Test
    void aCandidateWhoseKeyWasMadeAnewWaitsInItsNewPlace() {
        CampaignResponse first = response(campaign(1).answer);
        Script.Pending<CampaignResponse> lost = campaign(3);
        script.api.delete(host, "e/3", "");
        script.api.grant(host, 4, 600);
        Script.Pending<CampaignResponse> next = campaign(4);
        Script.Pending<CampaignResponse> again = campaign(3);

        resign(first);

        assertThat(response(next.answer).getLeader().getKey()).isEqualTo(Script.utf8("e/4"));
        assertThat(lost.answer).asString().contains("Failed", "election: not leader");
        assertThat(again.answer).isNull();
    }

    @Test
    void aClientThatWaitsForALockWithAKeyThatWasMadeAnewDoesNotGetItBeforeOthers() {
        response(lock(1).answer);
        Script.Pending<LockResponse> lost = lock(3);
        script.api.delete(host, "l/3", "");
        script.api.grant(host, 4, 600);
        Script.Pending<LockResponse> next = lock(4);
        Script.Pending<LockResponse> again = lock(3);

        script.api.delete(host, "l/1", "");
        script.run(SECOND);

        assertThat(response(next.answer).getKey()).isEqualTo(Script.utf8("l/4"));
        assertThat(lost.answer).asString().contains("Failed", "mutex: session is expired");
        assertThat(again.answer).isNull();
    }

    /** The number of the last proclamation. */
    private static String last(Hearing<LeaderResponse> observer) {
        return observer.heard.getLast().getKv().getValue().substring(0, 4).toStringUtf8();
    }

    @Test
    void anObserverThatReadsSlowlyHearsTheLatestProclamationThoughThoseBeforeItAreCompacted() {
        String text = "x".repeat(1000);
        script.put(host, "e/1", "0000" + text);
        var observe = new Method<>("/v3electionpb.Election/Observe", LeaderResponse.parser(), false);
        var observer = new Hearing<>(script, host, 2, observe, Metadata.EMPTY);
        observer.busyNanos = 10 * SECOND;
        observer.send(LeaderRequest.newBuilder().setName(Script.utf8("e")));
        script.until("the leader is known", () -> !observer.heard.isEmpty());
        long revision = 0;
        for (int at = 1; at <= 300; at++) revision = script.put(host, "e/1", "%04d%s".formatted(at, text));
        script.compact(host, revision);
        observer.busyNanos = 0;

        script.until(
                "it hears the latest, or nothing any more",
                () -> observer.end != null || last(observer).equals("0300"));

        assertThat(observer.end).isNull();
        script.put(host, "e/1", "0301" + text);
        script.until("it hears what follows", () -> last(observer).equals("0301"));
        assertThat(observer.heard)
                .extracting(leader -> leader.getKv().getModRevision())
                .isSorted()
                .doesNotHaveDuplicates();
    }
}
