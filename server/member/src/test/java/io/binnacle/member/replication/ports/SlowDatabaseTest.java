package io.binnacle.member.replication.ports;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import io.binnacle.io.sim.SimTime;
import io.binnacle.member.replication.applyloop.Published;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.mvcc.KvExecutor;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A hung sync on the database disk blocks only writers, and memory use stays bounded. */
class SlowDatabaseTest {

    private static final long HANG_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final int VALUE_BYTES = 4000;
    private static final int UNCOMMITTED_BYTES_MAX = 1 << 20; // as SimMember configures it
    private static final int WRITERS = 16;

    private final Random random = Seed.random();
    private final SimTime time = new SimTime();
    private final SimMember life = new SimMember(random, time);
    private int waiting;
    private long acknowledged;
    private long refused;

    @Test
    void aSyncOfFiveSecondsSlowsWritersButStopsNeitherHeartbeatsNorReads() throws Exception {
        LocalMember member = life.start();
        write(member, 50);
        long term = member.raft().leadership().term();

        life.stall(member.database().backend().committer());
        long before = acknowledged;
        long reads = 0;
        for (long end = time.nanos() + HANG_NANOS; time.nanos() < end; reads++) {
            offer(member);
            life.turn();
            read(member); // served immediately even while writers are blocked
            assertThat(member.consensus().readsLocally()).isTrue();
            assertThat(member.database().backend().uncommittedBytes()).isLessThan(2 * UNCOMMITTED_BYTES_MAX);
        }

        assertThat(member.database().backend().full())
                .as("the buffers are full")
                .isTrue();
        assertThat(waiting).as("writers wait").isPositive();
        assertThat(acknowledged - before).as("until then they were served").isGreaterThan(50);
        assertThat(reads).isGreaterThan(1000);
        assertThat(member.raft().leadership().term()).as("no election").isEqualTo(term);

        life.stall(null);
        life.run(() -> waiting == 0);
        long after = acknowledged;
        write(member, 50);
        assertThat(acknowledged - after).as("all is as before").isEqualTo(50);
        assertThat(refused).isZero();
        life.stop();
    }

    private void write(LocalMember member, int count) throws Exception {
        for (long wanted = acknowledged + count; acknowledged < wanted; ) {
            if (waiting == 0) put(member);
            life.turn();
        }
    }

    private void offer(LocalMember member) {
        if (waiting < WRITERS) put(member);
    }

    private void put(LocalMember member) {
        waiting++;
        Bytes put = SimMember.put("k" + random.nextInt(20), "\0".repeat(VALUE_BYTES));
        // No client deadline, so proposals wait until they are applied.
        member.proposals().propose(Kind.PUT, put, Identity.NONE, outcome -> {
            waiting--;
            switch (outcome) {
                case Outcome.Done unused -> acknowledged++;
                case Outcome.Refused unused -> refused++;
            }
        });
    }

    private static void read(LocalMember member) {
        boolean[] answered = new boolean[1];
        member.raft().readBarrier(() -> answered[0] = true, why -> {
            throw new AssertionError("refused: " + why);
        });
        assertThat(answered[0]).as("answered at once").isTrue();
        Published now = member.database().hold();
        try {
            assertThat(KvExecutor.pair(now.kv(), Bytes.utf8("none"), now.kv().revision()))
                    .isNull();
        } finally {
            now.kv().release();
        }
    }
}
