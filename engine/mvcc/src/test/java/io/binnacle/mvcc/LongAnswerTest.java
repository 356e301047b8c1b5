package io.binnacle.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.Compare.CompareResult;
import io.binnacle.api.etcdserverpb.Compare.CompareTarget;
import io.binnacle.api.etcdserverpb.DeleteRangeResponse;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.api.kv.Compare;
import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Range;
import io.binnacle.api.kv.Txn;
import io.binnacle.backend.ModelBackend;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Large responses use little of the member's memory and do not pin its database for long. */
class LongAnswerTest {

    private static final int KEYS = 100;
    private static final int VALUE_BYTES = 10_000;
    /** Enough for the starts of three values, or for all keys. */
    private static final int COPIED_BYTES_MAX = 1000;

    private static final Bytes ALL = Bytes.of(new byte[1]);

    private final MvccStore store = MvccStore.restore(
            new ModelBackend(),
            new MvccConfig(1000, 0).with(new StoreLimits(32, 512, 4096, 64 << 10, COPIED_BYTES_MAX)),
            (key, lease) -> {});
    private final KvExecutor executor = new KvExecutor(store, new NoLeases());
    private MvccView view = store.view();

    LongAnswerTest() {
        for (int key = 0; key < KEYS; key++) put(key, (byte) (KEYS - key));
    }

    private void put(int key, byte value) {
        byte[] bytes = new byte[VALUE_BYTES];
        bytes[0] = value;
        executor.put(new Put(key(key), Bytes.of(bytes), 0, false, false, false));
        publish();
    }

    @Test
    void theIndexTellsHowMuchARequestWillReturn() {
        assertThat(KvExecutor.valueBytes(view, all(0), KEYS)).isBetween(1_000_000L, 1_010_000L);
        assertThat(KvExecutor.valueBytes(view, all(0), 2)).isBetween(20_000L, 20_200L);
        Txn either = new Txn(List.of(), List.of(all(1)), List.of(all(2)));
        assertThat(KvExecutor.valueBytes(view, either, KEYS)).isBetween(30_000L, 30_300L);
    }

    private void publish() {
        MvccView before = view;
        view = store.view();
        before.release();
    }

    private static Bytes key(int number) {
        return Bytes.utf8("k%03d".formatted(number));
    }

    /** All keys. */
    private static Range all(long limit) {
        return new Range(ALL, ALL, limit, 0, 0, 0, false, false, false, 0, 0, 0, 0);
    }

    private static ResponseBody body(Outcome outcome) {
        return ((Outcome.Done) outcome).body();
    }

    private static byte[] rest(ResponseBody body) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (Bytes piece = body.next(1 << 16); !piece.isEmpty(); piece = body.next(1 << 16)) {
            all.writeBytes(piece.toByteArray());
        }
        body.close();
        return all.toByteArray();
    }

    @Test
    void whatAClientIsSlowToTakeHoldsNoOldState() throws Exception {
        byte[] whole = rest(body(KvExecutor.read(view, all(0), () -> true)));
        RangeBody slow = (RangeBody) body(KvExecutor.read(view, all(0), () -> true));
        MvccView asked = view;
        ByteArrayOutputStream taken = new ByteArrayOutputStream();
        taken.writeBytes(slow.next(25_000).toByteArray());

        for (int key = 0; key < KEYS; key++) put(key, (byte) 0);
        assertThat(asked.acquire()).as("held by the answer").isTrue();
        asked.release();
        assertThat(slow.moveTo(view)).isTrue();

        assertThat(asked.acquire()).as("held by anybody").isFalse();
        taken.writeBytes(rest(slow));
        assertThat(taken.toByteArray()).isEqualTo(whole);
        assertThat(RangeResponse.parseFrom(whole).getKvsCount()).isEqualTo(KEYS);
    }

    @Test
    void anAnswerThatIsCompactedMeanwhileKeepsItsStateUntilItIsGivenUp() {
        byte[] whole = rest(body(KvExecutor.read(view, all(0), () -> true)));
        RangeBody slow = (RangeBody) body(KvExecutor.read(view, all(0), () -> true));
        RangeBody stuck = (RangeBody) body(KvExecutor.read(view, all(0), () -> true));
        MvccView asked = view;
        put(1, (byte) 0);
        store.compact(store.revision());
        publish();

        assertThat(slow.moveTo(view)).isFalse();
        assertThat(rest(slow)).isEqualTo(whole);
        stuck.close();
        assertThat(asked.acquire()).as("held by anybody").isFalse();
    }

    @Test
    void aReadingTransactionIsAnsweredPieceByPieceToo() throws Exception {
        Range few = new Range(key(7), key(9), 0, 0, 0, 0, false, false, false, 0, 0, 0, 0);
        Txn txn = new Txn(List.of(), List.of(few, all(0), all(5)), List.of());
        ResponseBody answer = body(KvExecutor.read(view, txn, () -> true));

        assertThat(answer).isInstanceOf(RangeBody.class);
        TxnResponse response = TxnResponse.parseFrom(rest(answer));
        assertThat(response.getSucceeded()).isTrue();
        assertThat(response.getResponsesList())
                .extracting(one -> one.getResponseRange().getKvsCount())
                .containsExactly(2, KEYS, 5);
        assertThat(response.getResponses(1).getResponseRange().getHeader().getRevision())
                .isEqualTo(view.revision());
        assertThat(response.getResponses(2).getResponseRange().getMore()).isTrue();
    }

    @Test
    void theIndexTellsHowManyPairsASortHolds() {
        long before = view.revision();
        executor.deleteRange(new DeleteRange(key(10), key(KEYS), false), false);
        publish();
        Range earlier = new Range(ALL, ALL, 0, before, 1, 4, false, false, false, 0, 0, 0, 0);
        Txn nested = new Txn(List.of(), List.of(sorted(2), all(0)), List.of(sorted(50)));

        assertThat(Sort.pairsHeld(view, all(0))).isZero();
        assertThat(Sort.pairsHeld(view, earlier)).isEqualTo(KEYS);
        assertThat(Sort.pairsHeld(view, new Txn(List.of(), List.of(sorted(0)), List.of(nested))))
                .isEqualTo(10 + 2 + 10);
    }

    @Test
    void keysDeletedElsewhereDoNotCountForASortOfThePast() {
        long before = view.revision();
        executor.deleteRange(new DeleteRange(key(10), key(KEYS), false), false);
        publish();

        for (int from = 0; from < KEYS; from += 7) {
            for (int to = from; to <= KEYS; to += 5) {
                Range earlier = new Range(key(from), key(to), 0, before, 1, 4, false, false, false, 0, 0, 0, 0);
                assertThat(Sort.pairsHeld(view, earlier)).isEqualTo(to - from);
            }
        }
    }

    @Test
    void aSortThatReadsValuesAgainLetsOtherWorkRun() {
        for (int key = KEYS; key < 10 * KEYS; key++) put(key, (byte) key);
        AtomicInteger pauses = new AtomicInteger();

        body(KvExecutor.read(view, sorted(0), () -> pauses.incrementAndGet() > 0))
                .close();

        assertThat(pauses).hasPositiveValue();
    }

    @Test
    void aSortedResponseKeepsAFewBytesForEachPairAndNoView() throws Exception {
        MvccView asked = view;
        RangeBody slow = (RangeBody) body(KvExecutor.read(view, sorted(0), () -> true));
        put(0, (byte) 0);

        assertThat(slow.loadedBytes()).isBetween(KEYS, 16 * KEYS);
        assertThat(slow.moveTo(view)).isTrue();
        assertThat(asked.acquire()).as("held by anybody").isFalse();
        assertThat(RangeResponse.parseFrom(rest(slow)).getKvsList())
                .extracting(pair -> (int) pair.getValue().byteAt(0))
                .hasSize(KEYS)
                .isSorted();
    }

    @Test
    void sortedKeysComeFromTheStoreIfTheyWereNotCopied() throws Exception {
        Bytes longKey = Bytes.utf8("l".repeat(300));
        executor.put(new Put(longKey, Bytes.utf8("value"), 0, false, false, false));
        publish();
        Range keys = new Range(ALL, ALL, 0, 0, 2, 0, false, true, false, 0, 0, 0, 0);
        Txn twice = new Txn(List.of(), List.of(keys, keys), List.of());

        TxnResponse response = TxnResponse.parseFrom(rest(body(KvExecutor.read(view, twice, () -> true))));

        assertThat(response.getResponses(1)).isEqualTo(response.getResponses(0));
        assertThat(response.getResponses(1).getResponseRange().getKvsList())
                .hasSize(KEYS + 1)
                .allMatch(pair -> pair.getValue().isEmpty())
                .extracting(pair -> pair.getKey().toStringUtf8())
                .startsWith(longKey.toUtf8(), "k099")
                .endsWith("k001", "k000");
    }

    @Test
    void aSortByValueHoldsNoWholeValuesAndOrdersThoseThatBeginAlike() throws Exception {
        for (int key = 0; key < 20; key++) {
            byte[] value = new byte[VALUE_BYTES];
            value[VALUE_BYTES - 1] = (byte) (20 - key);
            executor.put(new Put(key(key), Bytes.of(value), 0, false, false, false));
        }
        publish();

        RangeResponse least = RangeResponse.parseFrom(rest(body(KvExecutor.read(view, sorted(21), () -> true))));
        assertThat(least.getKvsList())
                .extracting(pair -> pair.getKey().toStringUtf8())
                .startsWith("k019", "k018")
                .endsWith("k001", "k000", "k099");
    }

    private static Range sorted(long limit) {
        return new Range(ALL, ALL, limit, 0, 1, 4, false, false, false, 0, 0, 0, 0);
    }

    private static WriteAnswer answer(Outcome outcome) {
        return Check.present(((Outcome.Done) outcome).answer());
    }

    @Test
    void aWriteIsAnsweredPieceByPieceWithTheStateAtEachOfItsPlaces() throws Exception {
        Put put = new Put(key(0), Bytes.utf8("new"), 0, true, false, false);
        Txn nested = new Txn(List.of(), List.of(all(0), new DeleteRange(key(1), key(KEYS), true)), List.of());
        WriteAnswer answer =
                answer(executor.txn(new Txn(List.of(), List.of(all(0), put, nested, all(0)), List.of()), true));
        put(0, (byte) 7);

        ResponseBody body = body(answer.read(view, () -> true));
        assertThat(body).isInstanceOf(RangeBody.class);
        TxnResponse response = TxnResponse.parseFrom(rest(body));
        RangeResponse before = response.getResponses(0).getResponseRange();
        assertThat(before.getKvsList())
                .hasSize(KEYS)
                .allMatch(pair -> pair.getValue().size() == VALUE_BYTES);
        assertThat(response.getResponses(1).getResponsePut().getPrevKv()).isEqualTo(before.getKvs(0));
        TxnResponse within = response.getResponses(2).getResponseTxn();
        RangeResponse between = within.getResponses(0).getResponseRange();
        assertThat(between.getCount()).isEqualTo(KEYS);
        assertThat(between.getKvs(0).getValue().toStringUtf8()).isEqualTo("new");
        assertThat(within.getResponses(1).getResponseDeleteRange().getPrevKvsList())
                .isEqualTo(before.getKvsList().subList(1, KEYS));
        assertThat(response.getResponses(3).getResponseRange().getKvsList()).containsExactly(between.getKvs(0));
    }

    /** The two changes of each transaction pass every position in the key's history, also the borders of its chunks. */
    @Test
    void aReadBetweenTwoChangesOfOneKeySeesTheFirst() throws Exception {
        List<WriteAnswer> answers = new ArrayList<>();
        for (int round = 0; round < 300; round++) {
            Put put = new Put(key(KEYS), Bytes.utf8("v" + round), 0, false, false, false);
            if (round % 7 == 0) executor.put(put);
            List<Op> ops = List.of(put, new DeleteRange(key(KEYS), ALL, true));
            answers.add(answer(executor.txn(new Txn(List.of(), ops, List.of()), true)));
        }
        publish();

        for (int round = 0; round < answers.size(); round++) {
            TxnResponse response =
                    TxnResponse.parseFrom(rest(body(answers.get(round).read(view, () -> true))));
            assertThat(response.getResponses(1).getResponseDeleteRange().getPrevKvsList())
                    .extracting(pair -> pair.getValue().toStringUtf8())
                    .containsExactly("v" + round);
        }
    }

    @Test
    void applyingAWriteLoadsNoValueForItsResponse() {
        int[] turns = new int[1];
        store.betweenChanges(() -> turns[0]++);
        List<Op> ops = new ArrayList<>(Collections.nCopies(50, sorted(1)));
        ops.add(new DeleteRange(ALL, ALL, true));

        assertThat(answer(executor.txn(new Txn(List.of(), ops, List.of()), true))
                        .keysToVisit())
                .isEqualTo(51 * KEYS);
        assertThat(turns[0]).as("turns, which it takes after a few MiB").isZero();
    }

    @Test
    void answersGetAViewOnlyAtACompactionAndOnlyForALimitedTime() throws Exception {
        UnreadAnswers unread = new UnreadAnswers();
        WriteAnswer answer = answer(executor.deleteRange(new DeleteRange(ALL, ALL, true), true));
        unread.add(answer);
        publish();
        MvccView applied = view;
        assertThat(unread.keepsViews()).isFalse();
        unread.keep(view, 0);
        store.compact(store.revision());
        publish();

        unread.releaseViews(MvccView.KEPT_NANOS_MAX);
        assertThat(answer.hold(view)).isSameAs(applied);
        assertThat(DeleteRangeResponse.parseFrom(rest(body(answer.read(applied, () -> true))))
                        .getPrevKvsCount())
                .isEqualTo(KEYS);
        applied.release();

        unread.releaseViews(MvccView.KEPT_NANOS_MAX + 1);
        assertThat(answer.hold(view)).isNull();
        assertThat(applied.acquire()).as("held by anybody").isFalse();
    }

    @Test
    void othersTakeTurnsWhileAWriteComparesMuch() {
        int[] turns = new int[1];
        store.betweenChanges(() -> turns[0]++);
        List<Op> put = List.of(new Put(key(0), Bytes.EMPTY, 0, false, false, false));
        executor.txn(new Txn(Collections.nCopies(50, allAbove(CompareTarget.VERSION)), put, List.of()), true);
        assertThat(turns[0]).as("turns while %d keys are visited", 50 * KEYS).isPositive();

        turns[0] = 0;
        put(0, (byte) 1);
        executor.txn(new Txn(Collections.nCopies(9, allAbove(CompareTarget.VALUE)), put, List.of()), true);
        assertThat(turns[0])
                .as("turns while %d bytes are read", 9 * KEYS * VALUE_BYTES)
                .isPositive();
    }

    /** A comparison that visits all keys. */
    private static Compare allAbove(CompareTarget target) {
        return Compare.decode(Bytes.of(io.binnacle.api.etcdserverpb.Compare.newBuilder()
                .setKey(ByteString.copyFrom(ALL.toByteArray()))
                .setRangeEnd(ByteString.copyFrom(ALL.toByteArray()))
                .setTarget(target)
                .setResult(CompareResult.GREATER)
                .build()
                .toByteArray()));
    }

    @Test
    void transactionsNestedVeryDeeplyAreCarriedOutOnASmallStack() throws Exception {
        int depth = 4_900;
        Op innermost = new Put(key(0), Bytes.utf8("deep"), 0, true, false, false);
        for (int level = 0; level < depth; level++) innermost = new Txn(List.of(), List.of(innermost), List.of());
        Txn txn = (Txn) innermost;
        List<Object> found = Collections.synchronizedList(new ArrayList<>());
        Thread small = new Thread(
                null,
                () -> {
                    found.add(String.valueOf(RequestCheck.txn(txn, 128)));
                    found.add(String.valueOf(RequestCheck.txn(txn, 10_000)));
                    WriteAnswer answer = answer(executor.txn(txn, true));
                    found.add(body(answer.read(store.view(), () -> true)).lengthBytes());
                },
                "small stack",
                256 << 10);
        small.setUncaughtExceptionHandler((unused, thrown) -> found.add(thrown));
        small.start();
        small.join();
        publish();

        assertThat(found).hasSize(3).startsWith("TOO_MANY_OPS", "null");
        assertThat(KvExecutor.pair(view, key(0), view.revision()))
                .extracting(pair -> pair.value().toUtf8())
                .isEqualTo("deep");
    }

    @Test
    void aStreamWithASortTargetIsSortedOnlyIfItIsOneMessage() throws Exception {
        assertThat(streamedByValue(key(3))).containsExactly("k002", "k001", "k000");
        assertThat(streamedByValue(ALL)).hasSize(KEYS).isSorted();
    }

    @Test
    void aStreamWithANegativeRevisionStaysAtThatOfItsFirstMessage() throws Exception {
        long first = view.revision();
        RangeStream stream =
                new RangeStream(new Range(ALL, ALL, 0, -1, 0, 0, false, false, false, 0, 0, 0, 0), 1 << 20);
        RangeResponse.Builder merged = RangeResponse.newBuilder();
        for (boolean last = false; !last; put(KEYS - 1, (byte) 0)) {
            RangeStream.Message message = (RangeStream.Message) stream.next(view);
            merged.mergeFrom(message.body().toByteArray());
            last = message.last();
        }
        assertThat(merged.getKvsList()).hasSize(KEYS).allMatch(pair -> pair.getModRevision() <= first);
    }

    private List<String> streamedByValue(Bytes end) throws Exception {
        RangeStream stream = new RangeStream(new Range(ALL, end, 0, 0, 0, 4, false, false, false, 0, 0, 0, 0), 1 << 20);
        RangeResponse.Builder merged = RangeResponse.newBuilder();
        for (boolean last = false; !last; ) {
            RangeStream.Message message = (RangeStream.Message) stream.next(view);
            merged.mergeFrom(message.body().toByteArray());
            last = message.last();
        }
        assertThat(merged.getCount()).isEqualTo(merged.getKvsCount());
        return merged.getKvsList().stream()
                .map(pair -> pair.getKey().toStringUtf8())
                .toList();
    }

    @Test
    void aPieceOfAStreamIsShortWhateverTheKeysBehindItHold() {
        for (int key = 0; key < KEYS; key++) {
            executor.put(new Put(Bytes.utf8("a%03d".formatted(key)), Bytes.EMPTY, 0, false, false, false));
        }
        publish();
        int requestBytesMax = 2 * VALUE_BYTES;
        RangeStream stream = new RangeStream(all(0), requestBytesMax);
        int keys = 0;
        for (boolean last = false; !last; ) {
            RangeStream.Message message = (RangeStream.Message) stream.next(view);
            assertThat(message.body().length()).isLessThan(2 * requestBytesMax + VALUE_BYTES + 100);
            last = message.last();
            keys++;
        }
        assertThat(keys).isGreaterThan(KEYS * VALUE_BYTES / (3 * requestBytesMax));
    }
}
