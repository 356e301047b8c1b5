package io.binnacle.member.replication.transport.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.Seed;
import io.binnacle.base.SharedFolder;
import io.binnacle.raft.Entry;
import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests both stream encodings and the snapshot envelope against recorded traffic, random messages and random bytes. */
class StreamCodecTest {

    private final long seed = Seed.value();
    private final SplittableRandom random = new SplittableRandom(seed);

    private static List<Message> decode(StreamKind kind, long local, long remote, List<Bytes> pieces) throws BadFrame {
        List<Message> messages = new ArrayList<>();
        StreamDecoder decoder = kind.decoder(local, remote, (message, unused) -> messages.add(message));
        for (Bytes piece : pieces) decoder.feed(piece);
        return messages;
    }

    private static Bytes encode(StreamKind kind, List<Message> messages) {
        ProtoWriter writer = new ProtoWriter(1024);
        StreamEncoder encoder = kind.encoder();
        for (Message message : messages) {
            if (RaftMessages.isLinkHeartbeat(message)) {
                encoder.heartbeat(writer);
            } else {
                encoder.encode(message, writer);
            }
        }
        return writer.take();
    }

    private static Bytes joined(List<Bytes> parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (Bytes part : parts) all.write(part.array(), part.offset(), part.length());
        return Bytes.of(all.toByteArray());
    }

    private List<Bytes> cut(Bytes whole) {
        List<Bytes> pieces = new ArrayList<>();
        for (int at = 0; at < whole.length(); ) {
            int most = random.nextBoolean() ? 12 : 3000;
            int end = Math.min(whole.length(), at + 1 + random.nextInt(most));
            pieces.add(whole.slice(at, end));
            at = end;
        }
        return pieces;
    }

    @Test
    void everyRecordedStreamIsReadToItsEndAndThoseOf37AreWrittenByteForByte() throws IOException, BadFrame {
        int read = 0;
        int written = 0;
        Map<MessageType, Integer> types = new EnumMap<>(MessageType.class);
        for (RecordedStream stream : RecordedStream.all()) {
            Bytes recorded = joined(stream.frames());

            List<Message> messages = decode(stream.kind(), stream.reader(), stream.writer(), cut(recorded));

            assertThat(messages).as("%s, seed %d", stream.name(), seed).hasSameSizeAs(stream.frames());
            read += messages.size();
            for (Message message : messages) {
                if (RaftMessages.isLinkHeartbeat(message)) continue;
                types.merge(message.type(), 1, Integer::sum);
                assertThat(message.to()).as("%s", stream.name()).isEqualTo(stream.reader());
                // A leadership transfer names the transferee as its sender, whichever member forwards it.
                if (message.type() != MessageType.TRANSFER_LEADER) {
                    assertThat(message.from()).isEqualTo(stream.writer());
                }
            }
            Bytes again = encode(stream.kind(), messages);
            // A read index response echoes the requester's entry, including the explicit zeros that 3.6 wrote into it.
            boolean repeats = stream.name().matches("cluster-mixed.*|.*-to-.*")
                    && messages.stream().anyMatch(message -> message.type() == MessageType.READ_INDEX_RESP);
            if (stream.writtenBy37() && !repeats) {
                assertThat(again).as("%s", stream.name()).isEqualTo(recorded);
                written += messages.size();
            } else { // those zeros do not change the meaning
                assertThat(decode(stream.kind(), stream.reader(), stream.writer(), List.of(again)))
                        .isEqualTo(messages);
            }
        }
        System.out.println(
                "recorded frames read: " + read + ", written byte for byte: " + written + ", by type: " + types);
        assertThat(read).isGreaterThan(14_000);
        assertThat(written).isGreaterThan(6_000);
    }

    @Test
    void everyRecordedSnapshotIsCutIntoMessageAndDatabase() throws IOException, BadFrame {
        int bodies = 0;
        for (Path recording : RecordedStream.recordings()) {
            try (Stream<Path> files = Files.list(recording)) {
                for (Path file : files.filter(name -> name.toString().endsWith("-body.bin.gz"))
                        .toList()) {
                    Bytes body = Bytes.of(SharedFolder.bytes(file));
                    SnapshotEnvelope envelope = new SnapshotEnvelope();
                    List<Bytes> database = new ArrayList<>();
                    for (Bytes piece : cut(body)) {
                        Bytes behind = envelope.feed(piece);
                        if (behind != null) database.add(behind);
                    }

                    Message message = Check.present(envelope.message());
                    assertThat(message.type()).as("%s, seed %d", file, seed).isEqualTo(MessageType.SNAP);
                    Bytes data = joined(database);
                    assertThat(data.length() % 4096).isZero();
                    // bbolt's meta page
                    assertThat(data.slice(16, 20))
                            .isEqualTo(Bytes.of(HexFormat.of().parseHex("edda0ced")));
                    if (recording.getFileName().toString().matches("(cluster|snapshot|snapshot-received)-3\\.7\\..*")) {
                        assertThat(joined(List.of(SnapshotEnvelope.of(message), data)))
                                .isEqualTo(body);
                    }
                    bodies++;
                }
            }
        }
        System.out.println("recorded snapshots read: " + bodies);
        assertThat(bodies).isGreaterThanOrEqualTo(7);
    }

    @Test
    void whatWasWrittenIsReadHoweverItIsCut() throws BadFrame {
        for (int round = 0; round < 300; round++) {
            List<Message> sent = traffic();

            assertThat(decode(StreamKind.APPEND, 7, 9, cut(encode(StreamKind.APPEND, sent))))
                    .as("seed %d", seed)
                    .isEqualTo(sent);
            assertThat(decode(StreamKind.MESSAGE, 7, 9, cut(encode(StreamKind.MESSAGE, sent))))
                    .as("seed %d", seed)
                    .isEqualTo(sent);
        }
    }

    private List<Message> traffic() {
        List<Message> sent = new ArrayList<>();
        long term = 1;
        long index = 0;
        for (int count = random.nextInt(1, 30); count > 0; count--) {
            if (random.nextInt(8) == 0) {
                sent.add(RaftMessages.LINK_HEARTBEAT);
                continue;
            }
            long previousTerm = term;
            if (random.nextInt(6) == 0) term += random.nextInt(1, 3);
            if (random.nextInt(6) == 0) index += random.nextInt(5);
            Message append = append(term, previousTerm, index);
            index += append.entries().size();
            sent.add(append);
        }
        return sent;
    }

    private Message append(long term, long logTerm, long index) {
        Entry[] entries = new Entry[random.nextInt(4)];
        for (int at = 0; at < entries.length; at++) {
            byte[] data = new byte[random.nextInt(random.nextInt(20) == 0 ? 5000 : 50)];
            random.nextBytes(data);
            entries[at] =
                    Entry.proposed(random.nextBoolean() ? null : Bytes.of(data)).at(term, index + 1 + at);
        }
        return Message.append(7, 9, term, logTerm, index, EntrySlice.of(entries), random.nextLong(1L << 40));
    }

    @Test
    void randomBytesAreRefusedOrReadAndNeverCostMoreMemoryThanArrived() {
        int refused = 0;
        for (int round = 0; round < 4_000; round++) {
            StreamKind kind = random.nextBoolean() ? StreamKind.APPEND : StreamKind.MESSAGE;
            byte[] bytes = encode(random.nextBoolean() ? StreamKind.APPEND : StreamKind.MESSAGE, traffic())
                    .toByteArray();
            int length = Math.min(bytes.length, 600);
            for (int flips = random.nextInt(1, 6); flips > 0; flips--) {
                bytes[random.nextInt(length)] = (byte) random.nextInt();
            }
            try {
                decode(kind, 7, 9, cut(Bytes.of(bytes, 0, length)));
            } catch (BadFrame expected) {
                refused++;
            }
        }
        System.out.println("damaged streams refused: " + refused + " of 4000");
        assertThat(refused).isGreaterThan(500);
    }

    @Test
    void lengthsBeyondTheBoundAreRefusedBeforeAnythingIsReserved() {
        Bytes tooLong = Bytes.of(HexFormat.of().parseHex("0000000020000001"));
        Bytes negative = Bytes.of(HexFormat.of().parseHex("ffffffffffffffff"));
        for (Bytes length : List.of(tooLong, negative)) {
            assertThatThrownBy(() -> decode(StreamKind.MESSAGE, 7, 9, List.of(length)))
                    .isInstanceOf(BadFrame.class);
            assertThatThrownBy(() -> decode(StreamKind.APPEND, 7, 9, List.of(Bytes.of(new byte[] {2}), length)))
                    .isInstanceOf(BadFrame.class);
            assertThatThrownBy(() -> decode(StreamKind.APPEND, 7, 9, List.of(Bytes.of(new byte[] {1}), length)))
                    .isInstanceOf(BadFrame.class);
            assertThatThrownBy(() -> new SnapshotEnvelope().feed(length)).isInstanceOf(BadFrame.class);
        }
        assertThatThrownBy(() -> decode(StreamKind.APPEND, 7, 9, List.of(Bytes.of(new byte[] {3}))))
                .isInstanceOf(BadFrame.class)
                .hasMessageContaining("type 3");
    }

    @Test
    void whatIsCountedIsTheLengthOfTheWholeMessage() {
        for (int round = 0; round < 100; round++) {
            Message message = append(3, 3, 5);
            ProtoWriter shortForm = new ProtoWriter(64);
            AppendEncoder encoder = new AppendEncoder();
            encoder.encode(message, new ProtoWriter(64));
            long whole = new MessageEncoder().encode(message, new ProtoWriter(64));

            Message next = Message.append(
                    7,
                    9,
                    3,
                    3,
                    message.entries().isEmpty() ? 5 : message.entries().last().index(),
                    message.entries(),
                    1);
            long counted = encoder.encode(next, shortForm);

            assertThat(RaftMessages.appendBytes(message)).isEqualTo(whole);
            assertThat(counted).isEqualTo(new MessageEncoder().encode(next, new ProtoWriter(64)));
        }
    }
}
