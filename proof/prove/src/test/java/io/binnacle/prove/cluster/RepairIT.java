package io.binnacle.prove.cluster;

import static io.binnacle.prove.cluster.MemberDamage.contents;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.prove.Needs;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The database of member 0 goes bad, with default settings. */
@Execution(ExecutionMode.CONCURRENT) // not timing-sensitive
@Covers(
        seconds = 90,
        paths = {"autopilot/repair/", "safety/hashes/", "mvcc/HashSlice"})
class RepairIT {

    private static final Duration WAIT_MAX = Duration.ofMinutes(4);
    private static final String VALUE = "a value that is written once";
    private static final String FLIPPED = "A value that is written once";
    private static final int PAGE_BYTES = 4096;

    @Test
    void aValueAndThenAPageAreRepairedInsideTheProcessAndEtcdTakesTheDirectory(@TempDir Path temp) throws Exception {
        ServerCommand ours = Needs.ourServer();
        ServerCommand etcd = Needs.etcd37().server();
        try (Cluster cluster = Cluster.found(temp, List.of(ours, ours, etcd), List.of())) {
            cluster.lead(0);
            Path database = cluster.database(0);
            cluster.client(0).awaitPut("k", VALUE);
            Waiting.untilText(VALUE, WAIT_MAX, () -> contents(database));
            MemberDamage.replaceFirstByte(database, VALUE, FLIPPED.charAt(0));

            List<String> sound = cluster.addresses().subList(1, 3);
            try (SteadyWriters writers = new SteadyWriters(sound, 1, Duration.ofSeconds(1))) {
                awaitRepairs(cluster, 1);
                assertThat(contents(database.resolveSibling("db.damaged"))).contains(FLIPPED);

                breakPages(database);
                awaitRepairs(cluster, 2);

                writers.stop();
                assertThat(writers.lost(cluster.client(0))).isEmpty();
            }
            assertThat(cluster.process(1).log().contains("\"action\":\"fence\""))
                    .isFalse();

            cluster.stop(0);
            cluster.start(0, etcd);
            assertThat(cluster.client(0).awaitValue("k")).isEqualTo(VALUE);
            cluster.awaitEqualHashes();
        }
    }

    @Test
    @LongTest
    void aValueInTheThirdSliceOfALargeStoreIsRepaired(@TempDir Path temp) throws Exception {
        ServerCommand ours = Needs.ourServer();
        try (Cluster cluster = Cluster.found(temp, 3, ours)) {
            for (int megabytes = 0; megabytes < 80; megabytes++) {
                cluster.client(0).awaitPut("large" + megabytes, "x".repeat(1 << 20));
                if (megabytes == 20) cluster.client(0).awaitPut("k", VALUE);
            }
            cluster.stop(0);
            MemberDamage.forgeFirstByte(cluster.database(0), VALUE, FLIPPED.charAt(0));
            cluster.start(0, ours);

            awaitRepairs(cluster, 1);
            cluster.awaitEqualHashes();
        }
    }

    private static void awaitRepairs(Cluster cluster, int count) {
        ServerProcess process = cluster.process(0);
        Waiting.until(
                "repair " + count,
                WAIT_MAX,
                () -> process.exit() != null || process.log().count("\"action\":\"unfence\"") == count);
        assertThat(process.exit()).as(process.log().tail(20)).isNull();
        assertThat(cluster.client(0).awaitValue("k")).isEqualTo(VALUE);
    }

    /** Gives every page but the meta pages an unknown type. */
    private static void breakPages(Path database) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(database.toFile(), "rw")) {
            for (long at = 2 * PAGE_BYTES + 8, end = file.length(); at < end; at += PAGE_BYTES) {
                file.seek(at);
                file.write(0x80);
            }
        }
    }
}
