package io.binnacle.bench.scenario;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.backend.Bucket;
import io.binnacle.backend.RevisionKey;
import io.binnacle.base.Bytes;
import io.binnacle.bench.load.Method;
import io.binnacle.bench.load.Request;
import io.binnacle.bench.process.MeasuredServer;
import io.binnacle.bench.process.Tool;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.bolt.BoltWriter;
import io.binnacle.io.DataLayout;
import io.binnacle.io.SystemDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** A store of keys with values of 20 KB, each written twice, so that the older half of the file is history. */
record LargeStore(long keys) {
    static final String PREFIX = "bench/large/old/";
    static final long SECONDS_MAX = 1_800;

    private static final long KEYS_PER_GB = 24_400;
    private static final int VALUE_BYTES = 20_000;
    private static final int COMMIT_RECORDS = 2_000;

    /** Fails as a missing tool unless the disk has room for {@code copies} such stores. */
    static LargeStore of(Bed bed, int gigabytes, double copies) throws IOException {
        long keys = bed.scale().count(gigabytes * KEYS_PER_GB);
        double neededGb = copies * keys / KEYS_PER_GB;
        bed.clear();
        if (Files.getFileStore(Files.createDirectories(bed.directory())).getUsableSpace() < neededGb * 1e9) {
            throw new MissingTool(Math.round(neededGb) + " GB of free disk (--part 2 needs half)");
        }
        return new LargeStore(keys);
    }

    /** A server's command with a quota that no store here reaches. */
    static List<String> roomy(List<String> command) {
        return Stream.concat(command.stream(), Stream.of(MeasuredServer.QUOTA, Long.toString(64L << 30)))
                .toList();
    }

    /** Writes the records into a stopped member's empty database, which is many times faster than putting them. */
    void fill(MeasuredServer stopped) throws IOException, InterruptedException {
        Path path = stopped.dataDir().resolve(DataLayout.DATABASE);
        Random random = new Random(1);
        byte[] noise = new byte[16 << 20];
        random.nextBytes(noise);
        Bytes bucket = Bucket.KEY.bucketName();
        try (BoltFile file =
                BoltFile.open(new SystemDisk(), path, BoltOptions.defaults().withNoSync(true))) {
            for (long first = 0; first < 2 * keys; first += COMMIT_RECORDS) {
                BoltWriter writer = file.begin();
                for (long record = first; record < Math.min(2 * keys, first + COMMIT_RECORDS); record++) {
                    Bytes value = Bytes.of(noise, random.nextInt(noise.length - VALUE_BYTES), VALUE_BYTES);
                    long number = record % keys;
                    KeyValue pair = new KeyValue(
                            Request.key(PREFIX, number), 2 + number, 2 + record, 1 + record / keys, value, 0);
                    writer.put(bucket, RevisionKey.put(2 + record, 0), pair.encoded());
                }
                writer.commit();
            }
        }
        // Syncs the file and drops it from the page cache.
        Tool.run(List.of("dd", "of=" + path, "oflag=nocache", "conv=notrunc,fdatasync", "count=0"), SECONDS_MAX);
    }

    /** Compacts the older half, and waits until all members have deleted it. */
    void compact(List<MeasuredServer> members) throws IOException, InterruptedException {
        ServerState.call(members.getFirst(), Request.ofNumbers(Method.COMPACT, 1 + 2 * keys));
        for (MeasuredServer member : members) member.awaitLog("finished scheduled compaction", SECONDS_MAX);
    }

    static void defragment(MeasuredServer member) throws IOException, InterruptedException {
        ServerState.call(member, Request.ofNumbers(Method.DEFRAGMENT));
    }
}
