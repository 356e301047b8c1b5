package io.binnacle.archive.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.History;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.Digests;
import io.binnacle.base.Seed;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Names, deltas and encryption at their edges. */
class FormatTest {
    private static final ObjectName SEALED = Check.present(ObjectName.parse("v2/Incr-00000001-00000002-5.enc"));

    @TempDir
    Path temp;

    private static Unpacker open(ObjectName name, byte[] stored) throws IOException {
        return new Unpacker(name, null, new ByteArrayInputStream(stored), unused -> {})
                .decrypt(() -> History.keys("a"))
                .expand();
    }

    @ParameterizedTest
    @CsvSource({"'', NONE", ".final, NONE", ".gz.bak, GZIP", ".Z.final, LZW", ".enc.zst.final, ZSTD", ".xz,"})
    void onlyTheFirstSuffixAndAClosingFinalCount(String suffix, @Nullable Codec codec) {
        String path = "v1/Backup-7/Full-00000000-1234567890-7" + suffix;
        ObjectName name = Check.present(ObjectName.parse(path));
        assertThat(name.codec()).isEqualTo(codec);
        assertThat(name.path()).isEqualTo(path);
    }

    @Test
    void neitherAChunkNorTooLargeARevisionNamesAnObject() {
        assertThat(ObjectName.parse("v1/Backup-7/Full-00000000-1234567890-7.gz/0000000001"))
                .isNull();
        assertThat(ObjectName.parse("v2/Full-00000000-9999999999999999999-7")).isNull();
    }

    @Test
    void randomChangesSurviveEveryCodec() throws IOException {
        Random random = Seed.random();
        List<Change> changes = new ArrayList<>();
        for (int i = 0; i < 1000; i++) {
            byte[] value = new byte[i == 500 ? 300_000 : random.nextInt(100)];
            if (random.nextBoolean()) random.nextBytes(value);
            KeyValue pair = new KeyValue(
                    Bytes.utf8("k" + i),
                    i,
                    1 + i / 2,
                    i % 3,
                    Bytes.of(value),
                    i == 0 ? Long.MIN_VALUE : random.nextLong());
            changes.add(
                    new Change(random.nextBoolean(), pair, i % 2 == 0 ? i * 250_000_000L : random.nextLong(1L << 62)));
        }
        for (Codec codec : Codec.values()) {
            ByteArrayOutputStream stored = new ByteArrayOutputStream();
            try (DeltaWriter writer = new DeltaWriter(temp, codec)) {
                for (Change change : changes) writer.add(change);
                assertThatThrownBy(() -> writer.add(changes.getFirst())).hasMessageContaining("cannot follow");
                writer.writeTo(stored);
            }
            ObjectName name = ObjectName.ofDelta(1, 500, Instant.EPOCH, codec);
            assertThat(History.changes(new DeltaReader(open(name, stored.toByteArray()))))
                    .isEqualTo(changes);
        }
        assertThat(temp).isEmptyDirectory();
    }

    @Test
    void aTimeMayHaveAZoneOffset() throws IOException {
        Bytes json = Bytes.utf8("[{\"etcdEvent\":{\"type\":1,\"kv\":{\"key\":\"YQ==\",\"mod_revision\":1}},"
                + "\"time\":\"1970-01-01T09:00:01.5+09:00\"}]");
        byte[] stored = ByteBuffer.allocate(json.length() + Sha256.BYTES)
                .put(json.asByteBuffer())
                .put(Digests.sha256().digest(json.toByteArray()))
                .array();
        DeltaReader reader = new DeltaReader(open(ObjectName.ofDelta(1, 1, Instant.EPOCH, Codec.NONE), stored));
        assertThat(History.changes(reader).getFirst().timeNanos()).isEqualTo(1_500_000_000);
    }

    private static byte[] seal(int length) throws IOException {
        ByteArrayOutputStream stored = new ByteArrayOutputStream();
        try (OutputStream out = Encryption.encrypt(stored, SEALED, History.keys("a"))) {
            out.write(new byte[length]);
        }
        return stored.toByteArray();
    }

    private static byte[] unseal(ObjectName name, byte[] stored) throws IOException {
        ByteArrayOutputStream plain = new ByteArrayOutputStream();
        open(name, stored).transferTo(plain);
        return plain.toByteArray();
    }

    @Test
    void encryptionKeepsEveryLengthAroundAChunk() throws IOException {
        for (int length :
                new int[] {0, Encryption.CHUNK_BYTES - 1, Encryption.CHUNK_BYTES, Encryption.CHUNK_BYTES + 1}) {
            assertThat(unseal(SEALED, seal(length))).isEqualTo(new byte[length]);
        }
    }

    @Test
    void encryptionAloneDetectsCutsReorderingSplicesAndRenaming() throws IOException {
        int head = Encryption.HEADER_BYTES;
        int chunk = Encryption.CHUNK_BYTES + Encryption.TAG_BYTES;
        byte[] whole = seal(2 * Encryption.CHUNK_BYTES);
        byte[] reordered = whole.clone();
        System.arraycopy(whole, head, reordered, head + chunk, chunk);
        System.arraycopy(whole, head + chunk, reordered, head, chunk);
        byte[] spliced = whole.clone();
        System.arraycopy(seal(2 * Encryption.CHUNK_BYTES), head, spliced, head, chunk);
        for (byte[] stored : List.of(
                reordered, spliced, Arrays.copyOf(whole, head + chunk), Arrays.copyOf(whole, head + 2 * chunk))) {
            assertThatThrownBy(() -> unseal(SEALED, stored)).isInstanceOf(DamagedObject.class);
        }
        assertThatThrownBy(() -> unseal(SEALED.later(1), whole)).isInstanceOf(DamagedObject.class);
    }

    @Test
    void keysMayComeFromAnyEditorAndAreNeverQuoted() throws IOException {
        Keyring keys = Keyring.parse("# new\r\n" + "A".repeat(43) + "=\r\n\r\n", "keys");
        assertThat(keys.currentId()).isEqualTo(History.keys("0").currentId());
        assertThatThrownBy(() -> Keyring.parse("\nhunter2", "keys"))
                .hasMessageContaining("keys, line 2")
                .hasMessageNotContaining("hunter2");
        assertThatThrownBy(() -> Keyring.parse("", "keys")).hasMessageContaining("holds no key");
    }
}
