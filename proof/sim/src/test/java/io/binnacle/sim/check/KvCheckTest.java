package io.binnacle.sim.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.CompactionResponse;
import io.binnacle.api.etcdserverpb.DeleteRangeResponse;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.base.Code;
import io.binnacle.sim.client.Operation;
import io.binnacle.sim.world.Violation;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class KvCheckTest {

    private static final String NO_LEASE = "etcdserver: requested lease not found";
    private static final String COMPACTED = "etcdserver: mvcc: required revision has been compacted";
    private static final String FUTURE = "etcdserver: mvcc: required revision is a future revision";

    private final Story story = new Story();

    private KeyValue pair(String key, long revision) {
        return Objects.requireNonNull(story.history.at(key, revision));
    }

    private void finds(String what) {
        Story.finds(story::check, what);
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
        story.failed(Story.put("a", "1"), Code.NOT_FOUND, NO_LEASE, 0, 5);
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
        var pair = KeyValue.newBuilder().setKey(Story.bytes("a")).setCreateRevision(2);
        Story.finds(() -> append(pair.setModRevision(2).setVersion(2)), "inconsistent");
        append(pair.setVersion(1));
        Story.finds(() -> append(pair.setModRevision(3).setVersion(2)), "inconsistent");
    }

    private void append(KeyValue.Builder pair) {
        story.history.append(
                pair.getModRevision(), List.of(Event.newBuilder().setKv(pair).build()));
    }

    @Test
    void aReadBelowAnAcknowledgedCompactionIsFoundAndSoIsARefusalWithoutOne() {
        story.done(Story.put("a", "1"), 0, 10);
        story.done(Story.put("a", "2"), 11, 20);
        RangeRequest old = Story.get("a").toBuilder().setRevision(2).build();
        story.failed(old, Code.OUT_OF_RANGE, COMPACTED, 30, 40);
        finds("no client requested a compaction");

        Operation compaction =
                new Operation(2, CompactionRequest.newBuilder().setRevision(3).build(), 25);
        compaction.done(CompactionResponse.getDefaultInstance(), 35);
        story.operations.add(compaction);
        story.check();

        story.answered(old, Story.found(pair("a", 2)), 3, 41, 50);
        finds("was compacted before");
    }

    @Test
    void aRefusalThatTheRequestGivesNoReasonForIsFound() {
        story.failed(Story.put("a", "1"), Code.INVALID_ARGUMENT, "etcdserver: key is not provided", 0, 5);

        finds("without cause");
    }

    @Test
    void aPutWithoutALeaseCannotLackIt() {
        story.failed(Story.put("a", "1", 7), Code.NOT_FOUND, NO_LEASE, 0, 5);
        story.check();

        story.failed(Story.put("a", "1"), Code.NOT_FOUND, NO_LEASE, 6, 10);
        finds("without cause");
    }

    @Test
    void aRevisionThatWasSeenLiesInNobodysFuture() {
        story.done(Story.put("a", "1"), 0, 10);
        RangeRequest read = Story.get("a").toBuilder().setRevision(2).build();
        story.failed(read, Code.OUT_OF_RANGE, FUTURE, 5, 20);
        story.failed(read.toBuilder().setSerializable(true).build(), Code.OUT_OF_RANGE, FUTURE, 11, 20);
        story.check();

        story.failed(read, Code.OUT_OF_RANGE, FUTURE, 11, 20);
        finds("without cause");
    }

    @Test
    void aReadOfTheCurrentStateIsCompactedOnlyIfItIsAStreamThatWasOvertaken() {
        Operation read = story.failed(RangeRequest.getDefaultInstance(), Code.OUT_OF_RANGE, COMPACTED, 10, 30);
        story.unknown(CompactionRequest.newBuilder().setRevision(5).build(), 20);

        assertThatThrownBy(() -> Compactions.check(story.operations)).isInstanceOf(Violation.class);
        read.streamedFrom(5);
        assertThatThrownBy(() -> Compactions.check(story.operations)).isInstanceOf(Violation.class);
        read.streamedFrom(4);
        Compactions.check(story.operations);
    }

    @Test
    void aPutKeepsWhatItIgnoresAndIsRefusedWithAllOfItsTransactionWhereThereIsNothing() {
        story.happens(Story.put("a", "1", 7));
        story.happens(Story.put("a", "", 8).toBuilder().setIgnoreValue(true).build());
        story.happens(Story.put("a", "2").toBuilder().setIgnoreLease(true).build());

        KeyValue pair = story.history.look(4).get("a");
        assertThat(pair)
                .isNotNull()
                .returns(Story.bytes("2"), KeyValue::getValue)
                .returns(8L, KeyValue::getLease);

        var both = TxnRequest.newBuilder();
        both.addSuccessBuilder().setRequestPut(Story.put("b", "1"));
        both.addSuccessBuilder().setRequestPut(Story.put("c", "").toBuilder().setIgnoreValue(true));
        KvModel.Effect refused = KvModel.judge(both.build(), story.history, 4);
        assertThat(refused.response()).isNull();
        assertThat(refused.events()).isEmpty();
        assertThat(story.history.look(4)).containsOnlyKeys("a");
    }
}
