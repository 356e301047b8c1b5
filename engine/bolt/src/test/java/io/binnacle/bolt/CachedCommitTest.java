package io.binnacle.bolt;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.Seed;
import io.binnacle.io.sim.DiskFault;
import io.binnacle.io.sim.DiskOperation;
import io.binnacle.io.sim.SimDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a commit that exists only in the page cache: the process died before its meta page was durable, but the machine
 * kept running long afterwards.
 */
final class CachedCommitTest {

    private static final Path DB = Path.of("/d/db");
    private static final Bytes BUCKET = Bytes.utf8("b");
    private static final int KEYS = 300;

    /** A failed sync leaves the unwritten page cached but marked clean; a killed process leaves it dirty. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatIsGoneOnFromIsThereAfterThePowerFailed(boolean syncFails) throws IOException {
        long first = Seed.value();
        for (long seed = first; seed < first + Seed.count(60); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            SimDisk disk = new SimDisk(random);
            disk.createDirectories(Check.present(DB.getParent()));
            disk.syncDirectory(DB.getRoot());
            try (BoltFile file = BoltFile.open(disk, DB, BoltOptions.defaults())) {
                put(file, "one");
                put(file, "two");
            }
            BoltFile dying = BoltFile.open(disk, DB, BoltOptions.defaults());
            dying.confirm();
            failAtSync(disk, 1, syncFails ? new DiskFault.IoError() : new DiskFault.PowerLoss());
            assertThat(fails(dying, "three")).isTrue();
            disk.processCrash();

            disk.faults(unused -> null);
            BoltFile next = BoltFile.open(disk, DB, BoltOptions.defaults());
            assertThat(value(next)).isEqualTo("three");
            boolean confirmed = random.nextBoolean();
            if (confirmed) next.confirm();
            failAtSync(disk, random.nextInt(4), new DiskFault.PowerLoss());
            fails(next, "four");
            disk.powerLoss(random);

            disk.faults(unused -> null);
            try (BoltFile left = BoltFile.open(disk, DB, BoltOptions.defaults());
                    BoltSnapshot snapshot = left.snapshot()) {
                assertThat(left.check(snapshot)).as("seed %d", seed).isEmpty();
                assertThat(value(left)).as("seed %d", seed).isIn(confirmed ? "three" : "two", "three", "four");
            }
        }
    }

    /** Injects the fault into a sync, after letting the given number succeed. */
    private static void failAtSync(SimDisk disk, int after, DiskFault fault) {
        int[] left = {after};
        disk.faults(operation -> operation.kind() == DiskOperation.Kind.SYNC && left[0]-- == 0 ? fault : null);
    }

    private static boolean fails(BoltFile file, String value) {
        try {
            put(file, value);
            return false;
        } catch (BoltException failed) {
            return true;
        }
    }

    private static void put(BoltFile file, String value) {
        BoltWriter writer = file.begin();
        writer.createBucket(BUCKET);
        for (int key = 0; key < KEYS; key++) writer.put(BUCKET, Bytes.utf8("k" + key), Bytes.utf8(value));
        writer.commit();
    }

    /** The value that all keys share. */
    private static String value(BoltFile file) {
        try (BoltSnapshot snapshot = file.snapshot()) {
            BoltBucket bucket = Objects.requireNonNull(snapshot.bucket(BUCKET));
            String value = Objects.requireNonNull(bucket.get(Bytes.utf8("k0"))).toUtf8();
            for (int key = 0; key < KEYS; key++) {
                assertThat(bucket.get(Bytes.utf8("k" + key))).isEqualTo(Bytes.utf8(value));
            }
            return value;
        }
    }
}
