package io.binnacle.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Map;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands look into Kubernetes' compression frames, and are careful with those that they cannot read. */
@Tag("slow")
final class CompressedObjectsTest extends WithMember {
    private static final String NAMESPACE = "/registry/namespaces/shop";
    private static final String CLAIM = "/registry/persistentvolumeclaims/shop/data";
    private static final String MARK = ",\"deletionTimestamp\":\"2026-01-01T00:00:00Z\"";
    private static final int STORED = 0;
    private static final int UNKNOWN = 9;

    private long put(String key, int algorithm, String uid, String more) {
        byte[] head = {0, 'k', '8', 's', (byte) algorithm};
        byte[] body = "{\"apiVersion\":\"v1\",\"kind\":\"K\",\"metadata\":{\"name\":\"%s\",\"uid\":\"%s\"%s}}"
                .formatted(uid, uid, more)
                .getBytes(UTF_8);
        CRC32C crc = new CRC32C();
        crc.update(head);
        crc.update(body);
        ByteBuffer frame = ByteBuffer.allocate(9 + body.length).order(ByteOrder.LITTLE_ENDIAN);
        frame.put(head).putInt((int) crc.getValue()).put(body).flip();
        return writer.put(Writer.request(key, "").setValue(ByteString.copyFrom(frame)));
    }

    @ParameterizedTest
    @ValueSource(ints = {STORED, UNKNOWN})
    void aClaimThatWasMadeAnewStaysWhetherItCanBeReadOrNot(int algorithm) {
        long at = put(CLAIM, algorithm, "old", "");
        writer.delete(CLAIM);
        put(CLAIM, algorithm, "new", "");
        Map<String, String> living = writer.read("/", 0);

        Run run = run("put-back", "--prefix=/registry/persistentvolumeclaims/", "--at=" + at, "-y");

        assertThat(writer.read("/", 0)).isEqualTo(living);
        assertThat(run.out()).contains(CLAIM + "\tit was made anew");
        assertThat(run.err().contains("are not checked: 1, such as " + CLAIM)).isEqualTo(algorithm == UNKNOWN);
    }

    @Test
    void aValueOfNoKnownFormIsGuardedOnlyUnderAKubernetesKey() {
        writer.put("/plain", "old");
        long at = writer.put(CLAIM, "old");
        writer.delete("/");
        writer.put("/plain", "new");
        writer.put(CLAIM, "new");

        run("put-back", "--prefix=/", "--at=" + at, "--force", "-y");

        assertThat(writer.read("/", 0)).isEqualTo(Map.of("/plain", "old", CLAIM, "new"));
    }

    @ParameterizedTest
    @ValueSource(ints = {STORED, UNKNOWN})
    void aNamespaceComesBackFromBeforeItsMark(int algorithm) {
        put(NAMESPACE, algorithm, "shop", "");
        put(CLAIM, algorithm, "data", "");
        Map<String, String> whole = writer.read("/", 0);
        backUp();
        put(NAMESPACE, algorithm, "shop", MARK);
        writer.delete(CLAIM);
        writer.delete(NAMESPACE);
        backUp();

        Run.ofBackups(backups, "put-back", live, "--namespace=shop", "--before-deletion", "-y")
                .ok();

        assertThat(writer.read("/", 0)).isEqualTo(whole);
    }

    @Test
    void everyCommandSeesTheObjectAndItsMark() {
        put(NAMESPACE, STORED, "shop", "");
        long before = put(CLAIM, STORED, "data", "");
        put(CLAIM, STORED, "data", ",\"labels\":{\"colour\":\"green\"}");
        assertThat(run("get", CLAIM).ok()).contains("colour: green");
        assertThat(run("export", "--namespace=shop").ok()).contains("colour: green");
        long marked = put(NAMESPACE, STORED, "shop", MARK);
        backUp();

        assertThat(Run.ofBackups(backups, "diff", live, before, "live", "--show-diff")
                        .ok())
                .contains("colour: green");
        assertThat(Run.ofBackups(backups, "log", "--since=1").ok()).contains("terminating");
        assertThat(run("put-back", "--namespace=shop", "--overwrite", "--at=" + before, "--show-diff", "-y")
                        .ok())
                .contains("colour: green");
        assertThat(run("put-back", "--namespace=shop", "--at=" + marked, "-y").refusal())
                .contains("already being deleted");
    }
}
