package io.binnacle.sim.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.CompactionResponse;
import io.binnacle.api.etcdserverpb.DeleteRangeResponse;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.rpc.Code;
import io.binnacle.rpc.Status;
import io.binnacle.sim.client.Operation;
import io.binnacle.sim.world.Violation;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class KvCheckTest {

    private final Story story = new Story();

    private KeyValue pair(String key, long revision) {
        return Objects.requireNonNull(story.history.at(key, revision));
    }

    private void finds(String what) {
        assertThatThrownBy(story::check).isInstanceOf(Violation.class).hasMessageContaining(what);
    }

    @Test
    void aReadThatMissesAnAcknowledgedWriteIsStale() {
        story.done(Story.put("a", "1"), 0, 10);
        story.answered(Story.get("a"), Story.found(), 1, 11, 20);

        finds("stale");
    }

    @Test
    void aSerializableReadMayBeOldButMustHaveBeenTrue() {
        story.done(Story.put("a", "1"), 0, 10);
        RangeRequest read = Story.get("a").toBuilder().setSerializable(true).build();
        story.answered(read, Story.found(), 1, 11, 20);
        story.check();

        story.answered(read, Story.found(), 2, 21, 30);
        finds("no point in the history");
    }

    @Test
    void aReadIsStaleAlsoWhereOnlyAnotherReadSawTheWrite() {
        story.unknown(Story.put("a", "1"), 0);
        story.happens(Story.put("a", "1"));
        story.answered(Story.get("a"), Story.found(pair("a", 2)), 2, 5, 10);
        story.answered(Story.get("a"), Story.found(), 1, 11, 20);

        finds("stale");
    }

    @Test
    void aRevisionGivenTwiceIsFound() {
        story.done(Story.put("a", "1"), 0, 10);
        story.answered(Story.put("a", "1"), PutResponse.getDefaultInstance(), 2, 0, 10);

        finds("assigned twice");
    }

    @Test
    void anAcknowledgedWriteThatIsNotInTheHistoryIsFound() {
        story.answered(Story.put("a", "1"), PutResponse.getDefaultInstance(), 2, 0, 10);

        finds("is not in a history");
    }

    @Test
    void anAcknowledgedWriteWithAnotherValueIsFound() {
        story.happens(Story.put("a", "1"));
        story.answered(Story.put("a", "2"), PutResponse.getDefaultInstance(), 2, 0, 10);

        finds("no point in the history");
    }

    @Test
    void aDeletionThatSaysItFoundNothingIsFound() {
        story.done(Story.put("a", "1"), 0, 10);
        story.answered(Story.delete("a", "b"), DeleteRangeResponse.getDefaultInstance(), 2, 11, 20);

        finds("no point in the history");
    }

    @Test
    void aChangeThatNobodyAskedForIsFound() {
        story.happens(Story.put("a", "1"));

        finds("no request accounts");
    }

    @Test
    void anUnansweredWriteMayHappenOnceAndNotTwice() {
        story.unknown(Story.put("a", "1"), 0);
        story.happens(Story.put("a", "1"));
        story.check();

        story.happens(Story.put("a", "1"));
        finds("no request accounts");
    }

    @Test
    void aWriteIsNotTheWorkOfARequestThatCameLater() {
        story.happens(Story.put("a", "1"));
        story.answered(Story.get("a"), Story.found(pair("a", 2)), 2, 0, 10);
        story.unknown(Story.put("a", "1"), 11);

        finds("no request accounts");
    }

    @Test
    void aRefusedWriteMustNotHappen() {
        Operation refused = new Operation(1, Story.put("a", "1"), 0);
        refused.failed(new Status(Code.NOT_FOUND, "etcdserver: requested lease not found"), 5);
        story.operations.add(refused);
        story.happens(Story.put("a", "1"));

        finds("no request accounts");
    }

    @Test
    void theEndOfALeaseDeletesAllItsKeysAndIsTold() {
        story.done(Story.put("a", "1", 7), 0, 10);
        story.done(Story.put("b", "2", 7), 11, 20);
        story.happens(Story.delete("a", "c"));
        assertThat(story.check()).containsExactly(new KvCheck.LeaseEnd(7, 4));
    }

    @Test
    void theEndOfALeaseThatForgetsAKeyIsFound() {
        story.done(Story.put("a", "1", 7), 0, 10);
        story.done(Story.put("b", "2", 7), 11, 20);
        story.happens(Story.delete("a", "b"));

        finds("no request accounts");
    }

    @Test
    void aRevisionThatChangesNothingOrIsLeftOutIsFound() {
        KvHistory history = new KvHistory();
        assertThatThrownBy(() -> history.append(2, List.of())).hasMessageContaining("changed nothing");
        assertThatThrownBy(() -> history.append(3, List.of(Event.getDefaultInstance())))
                .hasMessageContaining("received 3");
    }

    @Test
    void anEventWithAWrongVersionOrPreviousPairIsFound() {
        KvHistory history = new KvHistory();
        KeyValue first = KeyValue.newBuilder()
                .setKey(Story.bytes("a"))
                .setModRevision(2)
                .setCreateRevision(2)
                .setVersion(2)
                .build();
        assertThatThrownBy(() -> history.append(
                        2, List.of(Event.newBuilder().setKv(first).build())))
                .isInstanceOf(Violation.class);
        KeyValue good = first.toBuilder().setVersion(1).build();
        history.append(2, List.of(Event.newBuilder().setKv(good).build()));
        KeyValue second = good.toBuilder().setModRevision(3).setVersion(2).build();
        assertThatThrownBy(() -> history.append(
                        3, List.of(Event.newBuilder().setKv(second).build())))
                .isInstanceOf(Violation.class);
    }

    @Test
    void aReadBelowAnAcknowledgedCompactionIsFoundAndSoIsARefusalWithoutOne() {
        story.done(Story.put("a", "1"), 0, 10);
        story.done(Story.put("a", "2"), 11, 20);
        RangeRequest old = Story.get("a").toBuilder().setRevision(2).build();
        Operation refused = new Operation(1, old, 30);
        refused.failed(new Status(Code.OUT_OF_RANGE, "etcdserver: mvcc: required revision has been compacted"), 40);
        story.operations.add(refused);
        finds("no client requested a compaction");

        Operation compaction =
                new Operation(2, CompactionRequest.newBuilder().setRevision(3).build(), 25);
        compaction.done(CompactionResponse.getDefaultInstance(), 35);
        story.operations.add(compaction);
        story.check();

        story.answered(old, Story.found(pair("a", 2)), 3, 41, 50);
        finds("was compacted before");
    }

    private void refused(Message request, Code code, String why, long called, long returned) {
        Operation refused = new Operation(1, request, called);
        refused.failed(new Status(code, why), returned);
        story.operations.add(refused);
    }

    @Test
    void aRefusalThatTheRequestGivesNoReasonForIsFound() {
        refused(Story.put("a", "1"), Code.INVALID_ARGUMENT, "etcdserver: key is not provided", 0, 5);

        finds("without cause");
    }

    @Test
    void aPutWithoutALeaseCannotLackIt() {
        refused(Story.put("a", "1", 7), Code.NOT_FOUND, "etcdserver: requested lease not found", 0, 5);
        story.check();

        refused(Story.put("a", "1"), Code.NOT_FOUND, "etcdserver: requested lease not found", 6, 10);
        finds("without cause");
    }

    @Test
    void aRevisionThatWasSeenLiesInNobodysFuture() {
        story.done(Story.put("a", "1"), 0, 10);
        RangeRequest read = Story.get("a").toBuilder().setRevision(2).build();
        refused(read, Code.OUT_OF_RANGE, "etcdserver: mvcc: required revision is a future revision", 5, 20);
        refused(
                read.toBuilder().setSerializable(true).build(),
                Code.OUT_OF_RANGE,
                "etcdserver: mvcc: required revision is a future revision",
                11,
                20);
        story.check();

        refused(read, Code.OUT_OF_RANGE, "etcdserver: mvcc: required revision is a future revision", 11, 20);
        finds("without cause");
    }
}
