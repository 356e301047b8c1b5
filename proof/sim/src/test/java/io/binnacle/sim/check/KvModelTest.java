package io.binnacle.sim.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.Compare;
import io.binnacle.api.etcdserverpb.Compare.CompareResult;
import io.binnacle.api.etcdserverpb.Compare.CompareTarget;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.api.mvccpb.KeyValue;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The model's expected responses match etcd's. */
final class KvModelTest {

    private final Story story = new Story();

    private static Compare.Builder compare(String from, String to, CompareTarget target, CompareResult result) {
        return Compare.newBuilder()
                .setKey(Story.bytes(from))
                .setRangeEnd(Story.bytes(to))
                .setTarget(target)
                .setResult(result);
    }

    private boolean holds(Compare.Builder compare) {
        return ((TxnResponse) story.happens(
                        TxnRequest.newBuilder().addCompare(compare).build()))
                .getSucceeded();
    }

    private List<String> keys(RangeRequest.Builder range) {
        RangeResponse found = (RangeResponse) story.happens(
                range.setKey(Story.bytes("a")).setRangeEnd(Story.bytes("z")).build());
        assertThat(found.getCount()).as("what is left out counts").isEqualTo(3);
        return found.getKvsList().stream()
                .map(pair -> pair.getKey().toStringUtf8())
                .toList();
    }

    @Test
    void aComparisonOfARangeHoldsForEachKeyAndNothingHoldsOfTheValueOfNoKey() {
        story.happens(Story.put("a", "5", 7));
        story.happens(Story.put("b", "6", 7));

        assertThat(holds(compare("a", "c", CompareTarget.VALUE, CompareResult.GREATER)
                        .setValue(Story.bytes("4"))))
                .isTrue();
        assertThat(holds(compare("a", "c", CompareTarget.VALUE, CompareResult.GREATER)
                        .setValue(Story.bytes("5"))))
                .isFalse();
        assertThat(holds(compare("a", "c", CompareTarget.LEASE, CompareResult.EQUAL)
                        .setLease(7)))
                .isTrue();
        assertThat(holds(compare("x", "", CompareTarget.VALUE, CompareResult.NOT_EQUAL)
                        .setValue(Story.bytes("5"))))
                .isFalse();
        assertThat(holds(compare("x", "z", CompareTarget.LEASE, CompareResult.EQUAL)
                        .setLease(0)))
                .isTrue();
    }

    @Test
    void anAnswerIsSortedAndCutAfterwards() {
        story.happens(Story.put("a", "2"));
        story.happens(Story.put("b", "3"));
        story.happens(Story.put("c", "1"));

        RangeRequest.Builder byValue = RangeRequest.newBuilder().setSortTarget(RangeRequest.SortTarget.VALUE);
        assertThat(keys(byValue.clone()
                        .setSortOrder(RangeRequest.SortOrder.ASCEND)
                        .setLimit(2)))
                .containsExactly("c", "a");
        assertThat(keys(byValue.clone().setSortOrder(RangeRequest.SortOrder.DESCEND)))
                .containsExactly("b", "a", "c");
        assertThat(keys(RangeRequest.newBuilder().setMinModRevision(3).setMaxCreateRevision(3)))
                .containsExactly("b");
    }

    @Test
    void aPutKeepsWhatItIgnoresAndIsRefusedWithAllOfItsTransactionWhereThereIsNothing() {
        story.happens(Story.put("a", "1", 7));
        story.happens(Story.put("a", "", 8).toBuilder().setIgnoreValue(true).build());
        story.happens(Story.put("a", "2").toBuilder().setIgnoreLease(true).build());

        KeyValue pair = story.history.state(4).get("a");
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

    @Test
    void aJudgementLeavesTheHistoryAsItWas() {
        ByteString binary = ByteString.copyFrom(new byte[] {'k', (byte) 0xFF, 0});
        story.happens(PutRequest.newBuilder().setKey(binary).build());
        story.happens(Story.put("a", "1"));
        story.happens(Story.delete("a", "z"));

        assertThat(KvModel.judge(Story.delete("a", "z"), story.history, 3).events())
                .hasSize(2);
        for (long revision : new long[] {4, 2, 3, 1, 4}) {
            assertThat(story.history.look(revision)).isEqualTo(story.history.state(revision));
        }
    }

    @Test
    void aKeyThatALeaseNeverHadIsFound() {
        story.happens(Story.put("a", "1", 7));
        story.happens(Story.put("a", "1"));
        LeaseTimeToLiveResponse.Builder old =
                LeaseTimeToLiveResponse.newBuilder().setID(7).addKeys(Story.bytes("a"));
        LeaseKeys.checkTold(story.history, List.of(old.build()));

        assertThatThrownBy(() ->
                        LeaseKeys.checkTold(story.history, List.of(old.setID(8).build())))
                .hasMessageContaining("never had");
    }
}
