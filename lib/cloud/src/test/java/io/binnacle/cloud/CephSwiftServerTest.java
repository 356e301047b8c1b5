package io.binnacle.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cloud.http.Body;
import io.binnacle.objects.ObjectStore;
import io.binnacle.objects.StoredObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The cases of Swift against Ceph, which lists a manifest with its own size and ignores conditions. */
@StoresTest
final class CephSwiftServerTest extends SwiftServerTest {
    CephSwiftServerTest() {
        path = "/swift/v1";
    }

    @Override
    StoreServer start(Path folder) throws Exception {
        return StoreServer.ceph(folder);
    }

    @Override
    String logIn() throws IOException {
        Map<String, String> user = Map.of("X-Auth-User", "test:swift", "X-Auth-Key", "swiftsecret");
        return direct.send("GET", server.url() + "/auth/1.0", user, Body.NONE)
                .accepted()
                .header("X-Auth-Token");
    }

    @Override
    void plant(List<String> keys) {
        inParallel(keys, key -> send("PUT", "/" + key, Map.of(), "x"));
    }

    @Override
    int segmentsMax() {
        return 1000;
    }

    @Test
    void anObjectOfMoreThanAHundredFullPartsComesBackWhole() throws IOException {
        int blocks = 1240; // 1.3 GB
        ByteBuffer block = ByteBuffer.wrap(noise(1 << 20));
        ObjectStore store = open("p");
        assertThat(store.create("a", out -> {
                    for (int i = 0; i < blocks; i++)
                        out.write(block.putInt(0, i).array());
                }))
                .isTrue();
        assertThat(store.list("", "")).extracting(StoredObject::bytes).containsExactly((long) blocks << 20);
        try (InputStream in = store.read("a", 0)) {
            for (int i = 0; i < blocks; i++) {
                assertThat(Arrays.mismatch(
                                in.readNBytes(1 << 20), block.putInt(0, i).array()))
                        .as("block %d", i)
                        .isEqualTo(-1);
            }
            assertThat(in.read()).isEqualTo(-1);
        }
        assertThat(store.delete("a")).isTrue();
    }
}
