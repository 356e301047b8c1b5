package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.base.Check;
import io.binnacle.base.Seed;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.mvcc.MvccView;
import io.binnacle.mvcc.ResponseBody;
import io.binnacle.mvcc.WriteAnswer;
import io.binnacle.sim.world.Host;
import org.junit.jupiter.api.Test;

/** The pairs of a write's response are read after its entry, by when the member may have another database. */
class UnreadAnswerTest {

    private final Script script = Script.strict(Seed.value());

    @Test
    void aPreviousValueOutlastsAReceivedDatabaseThatLacksIt() throws Exception {
        script.keepLog(10, 5, 64 << 10);
        Host leader = script.found(3);
        Host follower = script.follower();
        script.put(leader, "k", "old");
        CoreCalls.Write write = script.core.propose(
                follower, ApiCalls.putOf("k", "new").toBuilder().setPrevKv(true));
        script.until("it is applied", write::done);
        WriteAnswer answer = Check.present(((Outcome.Done) Check.present(write.outcome)).answer());
        var replica = script.published(follower).replica();

        script.isolate(follower, true);
        long revision = script.put(leader, "k", "newer");
        script.compact(leader, revision);
        script.puts(leader, "other", 100);
        script.isolate(follower, false);
        script.until("it has caught up", () -> script.published(follower).kv().compactRevision() == revision);
        assertThat(script.published(follower).replica()).isNotSameAs(replica);

        MvccView view = Check.present(answer.hold(script.published(follower).kv()));
        ResponseBody body = ((io.binnacle.mvcc.Outcome.Done) answer.read(view, () -> true)).body();
        PutResponse response =
                PutResponse.parseFrom(body.next(Integer.MAX_VALUE).asByteBuffer());
        assertThat(response.getPrevKv().getValue().toStringUtf8()).isEqualTo("old");
        view.release();
        answer.close();
        script.converged();
    }
}
