package io.binnacle.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.cloud.http.Body;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

@StoresTest
final class GcsServerTest extends ServerContract {
    GcsServerTest() {
        super(Provider.GCS, "/storage/v1/");
    }

    @Override
    StoreServer start(Path folder) throws Exception {
        return new StoreServer(
                folder,
                "fake-gcs-server/fake-gcs-server",
                "-scheme=http",
                "-host=127.0.0.1",
                "-port=PORT",
                "-filesystem-root=" + folder.resolve("buckets"),
                "-log-level=error");
    }

    @Override
    void prepare() throws Exception {
        setup.serviceAccount(setup.gateway(StoreSetup.grants()));
        send("POST", "/storage/v1/b", "{\"name\":\"" + setup.container + "\"}");
    }

    @Override
    void plant(List<String> keys) throws IOException {
        for (String key : keys) {
            send("POST", "/upload/storage/v1/b/" + setup.container + "/o?uploadType=media&name=" + key, "");
        }
    }

    private void send(String method, String target, String json) throws IOException {
        direct.send(
                        method,
                        server.url() + target,
                        Map.of("Content-Type", "application/json"),
                        Body.of(Bytes.utf8(json)))
                .accepted();
    }

    @Test
    void metadataExcludesAnObject() throws IOException {
        plant(List.of("p/a", "p/b"));
        send(
                "PATCH",
                "/storage/v1/b/" + setup.container + "/o/p%2Fa",
                "{\"metadata\":{\"x-etcd-snapshot-exclude\":\"true\"}}");
        assertThat(names(open("p"), "", "")).containsExactly("b");
    }
}
