package io.binnacle.member.replication.transport.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.api.RandomEncoding;
import io.binnacle.api.raftpb.Schema;
import io.binnacle.api.wire.ProtoFields;
import io.binnacle.base.Allocated;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.Seed;
import io.binnacle.base.SharedFolder;
import io.binnacle.base.json.BadJson;
import io.binnacle.base.json.Json;
import io.binnacle.raft.EntryType;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the codec against protobuf-java, and against bytes recorded from real members. */
class MessageCodecTest {

    @Test
    void aMessageOfKnownTypesIsReadAsProtobufDoesItAndNothingIsLostInWriting()
            throws InvalidProtocolBufferException, BadFrame {
        Descriptor type = Schema.of("Message");
        RandomEncoding encodings = new RandomEncoding(Seed.random(), false, 9);
        for (int turn = 0; turn < Seed.count(4_000); turn++) {
            Bytes bytes = encodings.of(type);
            List<Integer> entryTypes = new ArrayList<>();
            ProtoFields.each(bytes, 7, entry -> entryTypes.add((int) ProtoFields.number(entry, 1)));
            if (MessageType.ofNumber((int) ProtoFields.number(bytes, 1)) == null) {
                assertThat(MessageCodec.decode(bytes)).isNull();
            } else if (entryTypes.stream().anyMatch(each -> EntryType.ofNumber(each) == null)) {
                assertThatThrownBy(() -> MessageCodec.decode(bytes)).hasMessageContaining("unknown entry type");
            } else {
                Schema.assertSame(type, bytes, MessageCodec.encoded(decode(bytes)));
            }
        }
    }

    @Test
    void aSnapshotInManyPartsCostsNoMoreThanItsLength() throws BadFrame {
        Bytes message = bytes("0807" + "4a0412021005".repeat(40_000));
        long before = Allocated.bytes();
        Message read = decode(message);

        assertThat(Allocated.bytes() - before).isLessThan(100L * message.length());
        assertThat(read.snapshot())
                .isEqualTo(decode(bytes("08074a0412021005")).snapshot())
                .isNotNull();
    }

    @Test
    void bothFormsOfALinkHeartbeatAreKnown() throws BadFrame {
        assertThat(isLinkHeartbeat("0808")).isTrue();
        assertThat(isLinkHeartbeat("0808100018002000280030004000500058006800")).isTrue();
        assertThat(MessageCodec.encoded(RaftMessages.LINK_HEARTBEAT)).isEqualTo(bytes("0808"));
        assertThat(isLinkHeartbeat("0808100118022003")).isFalse();
    }

    private static boolean isLinkHeartbeat(String hex) throws BadFrame {
        return RaftMessages.isLinkHeartbeat(decode(bytes(hex)));
    }

    @Test
    void everyRecordedMessageBetween37MembersIsWrittenByteForByte() throws IOException, BadJson, BadFrame {
        int[] byType = new int[24];
        for (String name : List.of("cluster-3.7", "snapshot-received-3.7")) {
            byte[] exchanges = SharedFolder.bytes(SharedFolder.etcd("peer/" + name + "/exchanges.json"));
            for (Json frame : framesInFull(exchanges)) {
                String hex = frame.get("hex").text();
                Bytes bytes = bytes(hex);
                int lengthAt = bytes.at(0) == 2 ? 1 : 0; // on the append stream, a type byte precedes a full message
                if (bytes.length() < lengthAt + 8) continue;
                Bytes data = bytes.slice(lengthAt + 8, bytes.length());
                if (bytes.asByteBuffer().getLong(lengthAt) != data.length()) continue;
                Message message = decode(data);
                assertThat(MessageCodec.encoded(message)).as("%s", hex).isEqualTo(data);
                byType[message.type().number()]++;
            }
        }
        System.out.println("recorded messages written byte for byte, by type: " + Arrays.toString(byType));
        assertThat(byType[4]).isGreaterThan(10);
        assertThat(byType[8]).isGreaterThan(10);
    }

    /** The frames that hold their bytes, not just a summary. */
    private static List<Json> framesInFull(byte[] exchanges) throws BadJson {
        return Json.parse(Bytes.of(exchanges)).elements().stream()
                .flatMap(exchange -> exchange.get("frames").elements().stream())
                .filter(frame -> frame.get("hex").kind() == Json.Kind.STRING)
                .toList();
    }

    private static Message decode(Bytes bytes) throws BadFrame {
        return Check.present(MessageCodec.decode(bytes));
    }

    private static Bytes bytes(String hex) {
        return Bytes.of(HexFormat.of().parseHex(hex));
    }
}
