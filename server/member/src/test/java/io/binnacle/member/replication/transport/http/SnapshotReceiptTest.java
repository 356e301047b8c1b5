package io.binnacle.member.replication.transport.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Check;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.ForwardingDisk;
import io.binnacle.io.ForwardingFile;
import io.binnacle.io.SystemDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests receiving a database, with disk writes that run only when the test triggers them. */
class SnapshotReceiptTest implements SnapshotReceipt.Watcher {

    private final Path folder;
    private final ArrayDeque<Runnable> work = new ArrayDeque<>();
    private final List<String> heard = new ArrayList<>();
    private int released;

    SnapshotReceiptTest(@TempDir Path folder) {
        this.folder = folder;
    }

    @Override
    public void written(Path temporaryFile) {
        assertThat(temporaryFile).isRegularFile();
        heard.add("written");
    }

    @Override
    public void room() {
        heard.add("room");
    }

    @Override
    public void ended(long bytes, @Nullable String failure) {
        heard.add(bytes + " " + failure);
    }

    private SnapshotReceipt receipt() {
        return Check.present(
                new SnapshotFolder(new SystemDisk(), folder, work::add).begin(7, PeerLimits.PIECE_BYTES, this));
    }

    private boolean write(SnapshotReceipt to, int value) {
        ByteBuffer piece = ByteBuffer.allocateDirect(1 << 20);
        while (piece.hasRemaining()) piece.put((byte) value);
        return to.write(piece.flip(), () -> released++);
    }

    private void writeOut() {
        for (Runnable next = work.poll(); next != null; next = work.poll()) next.run();
    }

    @Test
    void aSenderThatSentTooMuchHearsOnceWhenThereIsRoomAgain() throws IOException {
        SnapshotReceipt receipt = receipt();
        for (int round = 0; round < 2; round++) {
            for (int at = 0; at < 4; at++) assertThat(write(receipt, at)).isFalse();
            assertThat(write(receipt, 4)).isTrue();
            assertThat(write(receipt, 5)).as("what was on its way already").isTrue();
            assertThat(released).isEqualTo(6 * round);
            assertThat(heard).hasSize(round);
            writeOut();
            assertThat(released).isEqualTo(6 * (round + 1));
            assertThat(heard).hasSize(round + 1).containsOnly("room");
        }
        receipt.complete();
        writeOut();
        assertThat(heard).containsExactly("room", "room", "written", (12 << 20) + " null");
        byte[] written = Files.readAllBytes(folder.resolve("0000000000000007.snap.db"));
        assertThat(written).hasSize(12 << 20);
        for (int at = 0; at < written.length; at += 4096) {
            assertThat(written[at]).isEqualTo((byte) ((at >> 20) % 6));
        }
    }

    @Test
    void aLargeDatabaseIsSyncedAsItArrives() {
        List<Long> syncedMib = new ArrayList<>();
        Disk disk = new ForwardingDisk(SystemDisk.unsynced()) {
            @Override
            public DiskFile open(Path path, Open how) throws IOException {
                return new ForwardingFile(super.open(path, how)) {
                    @Override
                    public void datasync() throws IOException {
                        syncedMib.add(size() >> 20);
                    }
                };
            }
        };
        SnapshotReceipt receipt =
                Check.present(new SnapshotFolder(disk, folder, Runnable::run).begin(7, PeerLimits.PIECE_BYTES, this));
        ByteBuffer piece = ByteBuffer.allocateDirect(1 << 20);

        for (int mib = 0; mib < 85; mib++) receipt.write(piece.clear(), () -> {});
        receipt.complete();

        assertThat(syncedMib).containsExactly(65L, 73L, 81L);
        assertThat(heard).containsExactly((85 << 20) + " null");
    }

    @Test
    void whatNobodyWantsAnyMoreIsGivenBack() throws IOException {
        SnapshotReceipt receipt = receipt();
        assertThat(write(receipt, 1)).isFalse();
        writeOut();
        assertThat(write(receipt, 2)).isFalse();
        receipt.abandon();
        writeOut();
        assertThat(write(receipt, 3)).isFalse();
        writeOut();
        assertThat(released).isEqualTo(3);
        assertThat(heard).containsExactly((1 << 20) + " abandoned");
        try (var left = Files.list(folder)) {
            assertThat(left).isEmpty();
        }
    }
}
