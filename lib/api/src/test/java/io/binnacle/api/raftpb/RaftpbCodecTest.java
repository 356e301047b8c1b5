package io.binnacle.api.raftpb;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.api.RandomEncoding;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Checks the records against protobuf-java, and the field presence rules. */
class RaftpbCodecTest {

    @Test
    void everyMessageIsReadAsProtobufDoesItAndNothingIsLostInWriting() throws InvalidProtocolBufferException {
        same("Entry", bytes -> Entry.decode(bytes).encoded());
        same("HardState", bytes -> HardState.decode(bytes).encoded());
        same("ConfState", bytes -> ConfState.decode(bytes).encoded());
        same("SnapshotMetadata", bytes -> SnapshotMetadata.decode(bytes).encoded());
        same("Snapshot", bytes -> Snapshot.decode(bytes).encoded());
        same("ConfChange", bytes -> ConfChange.decode(bytes).encoded());
        same("WalRecord", bytes -> encoded(WalRecord.decode(bytes)));
        same("WalSnapshot", bytes -> WalSnapshot.decode(bytes).encoded());
        same("SnapFile", bytes -> SnapFile.decode(bytes).encoded());
    }

    private void same(String name, Function<Bytes, Bytes> readAndWrite) throws InvalidProtocolBufferException {
        Descriptor type = Schema.of(name);
        RandomEncoding encodings = new RandomEncoding(Seed.random(), false, 9);
        for (int turn = 0; turn < Seed.count(2_000); turn++) {
            Bytes bytes = encodings.of(type);
            Schema.assertSame(type, bytes, readAndWrite.apply(bytes));
        }
    }

    @Test
    void presenceOfAnEntrysTypeAndDataIsKept() {
        for (String entry : List.of(
                "08001002180222" + "00", "10021802", "1002180222026b76", "22026b76", "08011001180122" + "0100")) {
            assertThat(hex(Entry.decode(bytes(entry)).encoded())).isEqualTo(entry);
        }
    }

    @Test
    void theFirstSnapshotRecordOfALogIsWrittenWithItsZeros() {
        assertThat(hex(new WalSnapshot(0, 0, null).encoded())).isEqualTo("08001000");
        assertThat(hex(encoded(new WalRecord(4, 0, null, 0)))).isEqualTo("08041000");
        assertThat(hex(new HardState(1, 0, 0).encoded())).isEqualTo("080110001800");
        assertThat(hex(new ConfChange(0, 1, 5, null).encoded())).isEqualTo("10011805");
    }

    private static Bytes bytes(String hex) {
        return Bytes.of(HexFormat.of().parseHex(hex));
    }

    private static String hex(Bytes bytes) {
        return HexFormat.of().formatHex(bytes.toByteArray());
    }

    /** As etcd writes it. The log's own writer frames its records in place. */
    private static Bytes encoded(WalRecord record) {
        ProtoWriter to = new ProtoWriter();
        to.varintField(1, record.type());
        to.varintField(2, Integer.toUnsignedLong(record.crc()));
        if (record.data() != null) to.bytesField(3, record.data());
        return to.toBytes();
    }
}
