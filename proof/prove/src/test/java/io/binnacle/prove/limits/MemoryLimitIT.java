package io.binnacle.prove.limits;

import static io.binnacle.prove.Needs.ourServerWithin;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.DeleteRangeResponse;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.limits.RawRequests.Read;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.Waiting;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A member under a container's memory limit, which the JVM is told by {@code MaxRAM}. */
@LongTest
@Covers(
        seconds = 140,
        paths = {"base/HeapShares", "admission/IndexMemory", "mvcc/index/", "etcd/memory/", "bin/etcd"})
final class MemoryLimitIT {

    private static final int KEYS_PER_TXN = 2_000;
    private static final int PART_KEYS = 3_000;
    private static final String NO_MEMORY = "etcdserver: not enough memory";

    private final Node member;
    private final EtcdClient client;
    private final List<Socket> watches = new ArrayList<>();

    MemoryLimitIT(@TempDir Path temp) {
        List<String> flags = List.of("--max-txn-ops=" + KEYS_PER_TXN, "--compaction-batch-limit=20000");
        member = Node.alone(ServerSetup.recorded(temp, flags));
        client = member.client();
    }

    @AfterEach
    void close() throws IOException {
        member.close();
        for (Socket watch : watches) watch.close();
    }

    @Test
    void aLimitThatCannotWorkIsRefusedWithTheSmallestThatCan() throws Exception {
        member.launch(ourServerWithin(64));
        assertThat(member.process().awaitExit(Duration.ofMinutes(1))).isEqualTo(1);
        assertThat(member.process().log().tail(1)).contains("limit of 64 MiB is too small: a member needs 96 MiB");

        member.serve(ourServerWithin(96));
        assertThat(fill(0, 10_000, 0)).isEqualTo(10_000);
        assertThat(member.process().anonymousMiB()).isLessThan(96);
    }

    @Test
    void aMillionKeysAndTwoThousandWatchesFitAndSoDoesTheLargestDeletionThatIsTaken() throws Exception {
        int keys = 1_000_000;
        int deleted = keys;

        member.serve(ourServerWithin(512));
        while (watches.size() < 2_000) watch(watches.isEmpty() ? key(keys) : "");
        assertThat(fill(0, keys, 0)).isEqualTo(keys);
        assertThat(RawRequests.get(member.clientPort(), "/metrics")).contains("mvcc_watcher_total 2000");
        assertThat(delete(keys).toString()).contains(NO_MEMORY, "Delete fewer keys at a time");
        while (deleted > 0 && delete(deleted).toString().contains(NO_MEMORY)) deleted -= 10_000;
        assertThat(deleted).isGreaterThan(keys / 3);
        assertThat(member.process().anonymousMiB()).isLessThan(512 - 32);
        member.kill(); // the deletion is most likely not in the database yet

        member.serve(ourServerWithin(512));
        assertThat(count()).isEqualTo(keys - deleted);
        client.defragment().orThrow();
        assertThat(member.process().anonymousMiB()).isLessThan(512 - 32);
    }

    @ParameterizedTest
    @ValueSource(ints = {128, 256})
    void aFullIndexRefusesPutsOpensAgainAndIsEmptiedAsItsErrorSays(int limitMiB) throws Exception {
        member.serve(ourServerWithin(limitMiB));
        int keys = fill(0, 5_000_000, 0);
        assertThat(keys).isGreaterThan(limitMiB * 2_000);
        assertThat(member.process().anonymousMiB()).isLessThan(limitMiB);
        member.awaitLog("the key index has no room");
        member.kill();

        member.serve(ourServerWithin(limitMiB));
        assertThat(count()).isEqualTo(keys);
        assertThat(client.put("more", "").toString()).contains(NO_MEMORY, "Delete keys and compact");
        delete(2 * KEYS_PER_TXN).orThrow();
        client.compact(delete(2 * KEYS_PER_TXN + 1).orThrow().getHeader().getRevision(), true)
                .orThrow();
        client.put("more", "").orThrow();
    }

    @Test
    void anIndexBeyondItsLimitIsEmptiedInPartsAsItsErrorSays() throws Exception {
        int keys = 440_000;

        member.serve(ourServerWithin(256));
        assertThat(fill(0, keys, 0)).isEqualTo(keys);

        member.serve(ourServerWithin(128));
        int first = deleteInParts(0);
        assertThat(first).isBetween(1, keys / 10);
        compact(true);
        int second = deleteInParts(first);
        assertThat(second).isGreaterThan(first);
        assertThat(count()).isEqualTo(keys - second);

        member.serve(ourServerWithin(128).under("env", "ETCD_COMPACTION_SLEEP_INTERVAL=1h"));
        int deleted = deleteInParts(keys - (int) count());
        // The first compaction frees its part of the index, and never finishes. The others wait for it.
        for (int round = 0, before = 0; deleted > before; round++) {
            assertThat(round).isLessThan(4);
            before = deleted;
            compact(false);
            deleted = deleteInParts(deleted);
        }
    }

    @Test
    void aLeaseTakesNoMoreKeysThanCanEndWithIt() throws Exception {
        member.serve(ourServerWithin(128));
        client.grant(7, 3600).orThrow();
        int leased = fill(0, 5_000_000, 7);
        assertThat(leased).isGreaterThan(30_000);
        int all = fill(leased, 5_000_000, 0);
        assertThat(all - leased).as("keys that leave room for the expiry").isBetween(1, 2 * leased);
        client.revoke(7).orThrow();
        client.defragment().orThrow();
        assertThat(count()).isEqualTo(all - leased);
    }

    @Test
    void oneLongKeyOnALargeLeaseStopsNeitherPutsNorDeletions() throws Exception {
        member.serve(ourServerWithin(128));
        client.grant(7, 3600).orThrow();
        assertThat(fill(1, 20_001, 7)).isEqualTo(20_001);
        assertThat(fillWithLongKeys(0, 1, 200_000, 7)).isEqualTo(1);
        client.put("more", "").orThrow();
        assertThat(delete(20_001).orThrow().getDeleted()).isEqualTo(20_001);
    }

    /** The long keys fill the index, but in the last row only half of it. */
    @ParameterizedTest
    @CsvSource({"20000, 5000", "530000, 5000", "530000, 50"})
    void theLargestDeletionThatIsTakenFitsIfLongKeysFollowShortOnes(int length, int longKeysMax) throws Exception {
        member.serve(ourServerWithin(256));
        int shortKeys = fill(0, KEYS_PER_TXN, 0);
        int keys = fillWithLongKeys(shortKeys, shortKeys + longKeysMax, length, 0);
        int deleted = keys;
        while (deleted > 0 && delete(deleted).toString().contains(NO_MEMORY)) deleted--;
        client.defragment().orThrow();
        assertThat(deleted).isStrictlyBetween(shortKeys, keys);
        assertThat(count()).isEqualTo(keys - deleted);
    }

    @ParameterizedTest
    @ValueSource(ints = {128, 256})
    void anIndexFullOfTheLongestKeysOpensAgainAndIsEmptiedKeyByKey(int limitMiB) throws Exception {
        int length = 1_250_000;
        member.serve(ourServerWithin(limitMiB));
        int keys = fillWithLongKeys(0, 5_000, length, 0);
        member.kill();

        member.serve(ourServerWithin(limitMiB));
        assertThat(count()).isPositive().isEqualTo(keys);
        for (int number = 0; number < keys; number++) client.write(Kv.delete(key(number) + "x".repeat(length)));
        assertThat(count()).isZero();
        compact(true);
        client.put("more", "").orThrow();
    }

    @Test
    void aLeaseWhoseLongKeysFillTheIndexCanEnd() throws Exception {
        member.serve(ourServerWithin(256));
        client.grant(7, 3600).orThrow();
        assertThat(fillWithLongKeys(0, 5_000, 530_000, 7)).isBetween(30, 100);
        client.revoke(7).orThrow();
        client.defragment().orThrow();
        assertThat(count()).isZero();
    }

    @Test
    void inTheModeFullHistoryThatFillsTheIndexIsCompacted() throws Exception {
        member.serve(ourServerWithin(128).under("env", "BINNACLE_AUTOPILOT=full"));
        assertThat(fill(0, 240_000, 0))
                .as("keys that leave the rest to history")
                .isEqualTo(240_000);
        for (int round = 0; round < 600; round++)
            Waiting.until("room", Duration.ofMinutes(1), Duration.ofMillis(100), () -> fill(0, KEYS_PER_TXN, 0) > 0);
        member.awaitLog("old values fill the key index");
    }

    private static String key(int number) {
        return "/registry/small/" + (100_000_000 + number);
    }

    /** Puts keys until there are this many or the member has no memory for more, and returns how many there are. */
    private int fill(int from, int keys, long lease) {
        for (int first = from; first < keys; first += KEYS_PER_TXN) {
            if (!put(first, KEYS_PER_TXN, "", lease)) return first;
        }
        return keys;
    }

    /** The same with keys that are longer by this many bytes. */
    private int fillWithLongKeys(int from, int keys, int length, long lease) {
        int next = from;
        while (next < keys && put(next, 1, "x".repeat(length), lease)) next++;
        return next;
    }

    /** Puts keys in one transaction, and returns whether the member had the memory. */
    private boolean put(int first, int keys, String suffix, long lease) {
        var puts = Kv.puts(
                first, first + keys, number -> Kv.put(key(number) + suffix, "v").setLease(lease));
        return FullMemoryIT.fits(client.txn(puts.build()));
    }

    private CallResult<DeleteRangeResponse> delete(int keys) {
        return client.delete(Kv.delete(key(0), key(keys)).build());
    }

    /** Deletes further keys until the member refuses, and returns how many are gone in all. */
    private int deleteInParts(int gone) {
        int deleted = gone;
        CallResult<DeleteRangeResponse> result = delete(deleted + PART_KEYS);
        while (result instanceof CallResult.Done<DeleteRangeResponse>(var done) && done.getDeleted() > 0) {
            deleted += PART_KEYS;
            result = delete(deleted + PART_KEYS);
        }
        assertThat(result.toString()).contains(NO_MEMORY, "compact in between");
        return deleted;
    }

    private void compact(boolean physical) {
        client.compact(client.awaitHeader().getRevision(), physical).orThrow();
    }

    private long count() {
        client.awaitReads();
        return client.read(Kv.count("/")).getCount();
    }

    /** Opens a watch on a connection of its own, and reads only its first answer. */
    private void watch(String end) throws IOException {
        WatchRequest.Builder create = WatchRequest.newBuilder().setCreateRequest(Kv.watch(key(watches.size()), end));
        watches.add(RawRequests.connect(member.clientPort()));
        watches.getLast().getOutputStream().write(RawRequests.http2(Read.grpc("watch", "Watch/Watch", create), 1));
        RawRequests.awaitHeaders(new DataInputStream(watches.getLast().getInputStream()), 1);
    }
}
