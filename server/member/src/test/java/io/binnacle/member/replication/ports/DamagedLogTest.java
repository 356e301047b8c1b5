package io.binnacle.member.replication.ports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.api.raftpb.ConfState;
import io.binnacle.api.raftpb.HardState;
import io.binnacle.api.raftpb.WalSnapshot;
import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.io.sim.SimTime;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.wal.Wal;
import io.binnacle.wal.WalConfig;
import io.binnacle.wal.WalContents;
import io.binnacle.wal.WalException;
import io.binnacle.wal.WalReading;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A member whose log was corrupted after being synced reports the corruption, and everything is intact once it is
 * repaired.
 */
@Tag("slow")
class DamagedLogTest {

    private static final Path LOG = SimMember.DATA.resolve("member/wal");
    private static final int PUTS = 40;

    private final SimTime time = new SimTime();
    private final SimDisk disk = SimMember.emptyDisk();

    /** Leaves a member that has ended with everything in its database. */
    DamagedLogTest() throws Exception {
        SimMember life = new SimMember(new Random(2), time);
        LocalMember member = life.start(disk, SimMember.setup(10_000));
        for (int put = 0; put < PUTS; put++) {
            life.commit(Kind.PUT, SimMember.put("k" + put, "v"));
        }
        life.run(() -> member.published().kv().revision() == PUTS + 1);
        life.stop();
        disk.processCrash();
    }

    private Path segment() throws IOException {
        return LOG.resolve(disk.list(LOG).stream()
                .filter(name -> name.endsWith(".wal"))
                .findFirst()
                .orElseThrow());
    }

    private Map<String, Bytes> log() throws IOException {
        TreeMap<String, Bytes> files = new TreeMap<>();
        for (String name : disk.list(LOG)) {
            if (!name.endsWith(".tmp")) files.put(name, Bytes.of(content(LOG.resolve(name))));
        }
        return files;
    }

    private byte[] content(Path path) throws IOException {
        return disk.read(path, 1 << 20).toByteArray();
    }

    private static int used(byte[] segment) {
        int end = segment.length;
        while (segment[end - 1] == 0) end--;
        return end;
    }

    private void overwrite(int position, byte[] bytes) throws IOException {
        try (DiskFile file = disk.open(segment(), Disk.Open.WRITE)) {
            file.write(position, ByteBuffer.wrap(bytes));
            file.sync();
        }
    }

    private LocalMember start() throws Exception {
        SimMember life = new SimMember(new Random(3), time);
        return life.start(disk, SimMember.setup(10_000));
    }

    private void startsWithEverything() throws Exception {
        disk.processCrash();
        assertThat(start().published().kv().revision()).isEqualTo(PUTS + 1);
    }

    @Test
    void aLogCutBelowTheDatabaseIsNamedBeforeItIsRepaired() throws Exception {
        byte[] whole = content(segment());
        try (DiskFile file = disk.open(segment(), Disk.Open.WRITE)) {
            file.truncate(used(whole) / 2);
            file.sync();
        }
        Map<String, Bytes> before = log();

        assertThatThrownBy(this::start)
                .isInstanceOf(StartError.class)
                .hasMessageContaining("part of the log is missing")
                .hasMessageContaining("unexpected EOF")
                .hasMessageContaining("etcdutl snapshot restore --skip-hash-check --data-dir NEW_DIRECTORY "
                        + SimMember.DATA.resolve("member/snap/db"));

        assertThat(log().equals(before)).isTrue();
        overwrite(0, whole);
        startsWithEverything();
    }

    @Test
    void aLogThatEndsEarlyUnderAReceivedDatabaseGetsTheSameAdvice() throws Exception {
        long index = 10 * PUTS;
        try (Wal wal = Wal.open(disk, LOG, new WalSnapshot(0, 0, null), WalConfig.DEFAULT)) {
            wal.snapshot(new WalSnapshot(
                    index, 2, new ConfState(List.of(1L), List.of(), List.of(), List.of(), false, false)));
            wal.append(new HardState(2, 1, index + 1), List.of());
        }
        Path received = SimMember.DATA.resolve("member/snap/%016x.snap.db".formatted(index));
        disk.open(received, Disk.Open.CREATE_OR_TRUNCATE).close();

        assertThatThrownBy(this::start)
                .isInstanceOf(StartError.class)
                .hasMessageContaining("part of the log is missing")
                .hasMessageContaining("--data-dir NEW_DIRECTORY " + received);
    }

    @Test
    void aLogThatEndsInZerosBelowTheDatabaseIsNamedBeforeItIsCleared() throws Exception {
        byte[] whole = content(segment());
        int end = used(whole);
        int from = end / 2 / 512 * 512;
        overwrite(from, new byte[end - from]);
        Map<String, Bytes> before = log();

        assertThatThrownBy(this::start).isInstanceOfAny(StartError.class, WalException.class);

        assertThat(log().equals(before)).isTrue();
        overwrite(0, whole);
        startsWithEverything();
    }

    @Test
    void aFinalHardStateWhoseTypeFlippedIsNotTakenForAnEntry() throws Exception {
        ByteBuffer frames = ByteBuffer.wrap(content(segment())).order(ByteOrder.LITTLE_ENDIAN);
        int last = 0;
        for (int at = 0; frames.getLong(at) != 0; at += 8 + ((frames.getInt(at) + 7) & ~7)) last = at;
        int type = last + 9; // after the length and the field's tag
        assertThat(frames.get(type)).as("a hard state").isEqualTo((byte) 3);

        disk.flipBit(segment(), type, 0);

        assertThatThrownBy(this::start).isInstanceOf(WalException.class).hasMessageEndingWith("position: " + last);
        disk.flipBit(segment(), type, 0);
        startsWithEverything();
    }

    @Test
    void aBitOfTheLogThatFlippedIsNamedAndNothingIsLostOnceItIsTurnedBack() throws Exception {
        WalContents whole = WalReading.readOnly(
                disk, LOG, WalReading.validSnapshots(disk, LOG).getLast());
        int end = used(content(segment()));
        long seed = Seed.value();
        Random random = new Random(seed);
        int named = 0;
        for (int round = 0; round < 60; round++) {
            long position = random.nextInt(end);
            int bit = random.nextInt(8);
            disk.flipBit(segment(), position, bit);
            Map<String, Bytes> before = log();
            try {
                start();
                WalSnapshot first = WalReading.validSnapshots(disk, LOG).getFirst();
                assertThat(WalReading.readOnly(disk, LOG, first).entries())
                        .as("seed %d, byte %d, bit %d", seed, position, bit)
                        .startsWith(whole.entries().toArray(new io.binnacle.api.raftpb.Entry[0]));
            } catch (StartError | IOException refused) {
                named++;
                assertThat(log().equals(before))
                        .as("seed %d, byte %d, bit %d", seed, position, bit)
                        .isTrue();
            }
            disk.processCrash();
            disk.flipBit(segment(), position, bit);
        }
        assertThat(named).isGreaterThan(30);
        startsWithEverything();
    }
}
