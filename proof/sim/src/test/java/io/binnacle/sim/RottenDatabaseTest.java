package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.HashKVRequest;
import io.binnacle.api.etcdserverpb.HashKVResponse;
import io.binnacle.base.Seed;
import io.binnacle.bolt.BoltException;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.io.sim.DiskFault;
import io.binnacle.io.sim.DiskOperation;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.sim.client.Answer;
import io.binnacle.sim.world.Host;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * With the autopilot off, a bit flips in a member's database while it is down, or in one that it has just received.
 * Either the member stops and reports why, or the bit is irrelevant. In every case the others retain the written data.
 */
class RottenDatabaseTest {

    private static final int PAGE_BYTES = 4096;
    /** The leading bytes of a page, which locate its keys and values. */
    private static final int HEAD_BYTES = 64;

    private static final int KEYS = 40;
    private static final int SEEDS_MAX = 200;
    private static final String VALUE = "x".repeat(2_000);

    @ParameterizedTest(name = "received: {0}")
    @ValueSource(booleans = {false, true})
    void aMemberWithAnotherBitInItsDatabaseEndsByNameOrHasTheKeysOfTheOthers(boolean received) throws Exception {
        int ended = 0;
        long first = Seed.value();
        int count = Seed.count(12);
        // goes on until a member has ended, wherever the seeds begin
        for (long seed = first; seed - first < (ended == 0 ? SEEDS_MAX : count); seed++) {
            Script script =
                    new Script(seed, 3, received ? KEYS / 4 : 10_000, host -> host.autopilot = AutopilotCluster.OFF);
            Host victim = script.follower();
            String context =
                    "seed " + seed + ", byte " + (received ? rotReceived(script, victim) : rotOwn(script, victim));
            Host other = script.leaderOtherThan(victim);
            Integer hash = script.deaths.containsKey(victim) ? null : hash(script, victim);
            if (script.deaths.containsKey(victim)) {
                assertThat(saysWhy(script.deaths.get(victim)))
                        .as("%s: %s", context, script.deaths.get(victim))
                        .isTrue();
                ended++;
            } else {
                assertThat(hash).as(context).isEqualTo(hash(script, other));
            }
            for (int key = 0; key < KEYS; key++) {
                assertThat(script.api.value(other, "k" + key)).as(context).isEqualTo(VALUE);
            }
        }
        System.out.println("rotten databases: " + ended + " ended by name");
        assertThat(ended).isPositive();
    }

    @Test
    void aLeaderThatCannotReadTheDatabaseItSendsEndsByNameAndAnotherSendsIt() {
        Script script = new Script(1, 3, KEYS / 4);
        Host behind = script.follower();
        behind.kill(false);
        fill(script);
        Host leader = script.leader();
        leader.disk()
                .faults(operation ->
                        operation.kind() == DiskOperation.Kind.PAGE_READ && operation.length() > 8 * PAGE_BYTES
                                ? new DiskFault.IoError()
                                : null);
        script.start(behind);
        script.end(leader);
        assertThat(script.deaths.get(leader)).hasMessageContaining("Input/output error");
        assertThat(script.api.value(behind, "k0")).isEqualTo(VALUE);
    }

    private static long rotOwn(Script script, Host victim) {
        fill(script);
        script.until(
                "its database has them",
                () -> script.member(victim).database().backend().consistentIndex() >= KEYS);
        victim.kill(false);
        long position = flip(script, victim, Host.DATABASE);
        script.start(victim);
        return position;
    }

    /** Flips a bit just as the received file gets its name, when the member may already have read ahead in it. */
    private static long rotReceived(Script script, Host victim) {
        victim.kill(false);
        fill(script);
        long[] position = {-1};
        victim.disk().faults(operation -> {
            boolean arrives = operation.kind() == DiskOperation.Kind.RENAME
                    && operation.path().toString().contains("/snap/tmp");
            if (arrives && position[0] < 0) position[0] = flip(script, victim, operation.path());
            return null;
        });
        script.start(victim);
        script.until("it receives a database", () -> position[0] >= 0);
        return position[0];
    }

    private static void fill(Script script) {
        for (int key = 0; key < KEYS; key++) script.put(script.leader(), "k" + key, VALUE);
    }

    private static long flip(Script script, Host victim, Path file) {
        script.damaged.add(victim);
        long seed = script.world.seed();
        SplittableRandom random = new SplittableRandom(seed);
        try {
            long position = random.nextLong(victim.disk().size(file));
            if (seed % 2 == 0) position = position / PAGE_BYTES * PAGE_BYTES + random.nextInt(HEAD_BYTES);
            victim.disk().flipBit(file, position, random.nextInt(8));
            return position;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Returns null if the member stops in the meantime. */
    private static @Nullable Integer hash(Script script, Host host) {
        script.until("it serves or ends", () -> host.life() == null || script.isReady(host));
        if (host.life() == null) return null;
        Answer<HashKVResponse> answer = script.ask(host, Rpc.hashKv(), HashKVRequest.getDefaultInstance());
        if (answer instanceof Answer.Answered<HashKVResponse>(HashKVResponse response)) return response.getHash();
        script.end(host); // it refuses the call first
        return null;
    }

    private static boolean saysWhy(@Nullable Throwable death) {
        for (Throwable cause = death; cause != null; cause = cause.getCause()) {
            if (cause instanceof StartError || cause instanceof BoltException || cause instanceof IOException) {
                return true;
            }
            if (String.valueOf(cause.getMessage()).startsWith("bucket ")) return true; // the message also names the key
        }
        return false;
    }
}
