package io.binnacle.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The cases of S3 against SeaweedFS, whose keys are paths in a tree of its own. */
@StoresTest
final class SeaweedServerTest extends S3ServerTest {
    @Override
    StoreServer start(Path folder) throws Exception {
        Files.writeString(folder.resolve("s3.json"), """
            {"identities":[{"name":"test","credentials":[{"accessKey":"s3key","secretKey":"s3secret"}],
                            "actions":["Admin","Read","Write","List","Tagging"]}]}
            """);
        List<String> arguments = new ArrayList<>(List.of("""
            server -dir=. -ip=127.0.0.1 -ip.bind=127.0.0.1 -master.telemetry=false -master.peers=none
            -master.volumeSizeLimitMB=256 -volume.max=1000 -volume.minFreeSpace=0 -filer.localSocket=filer.sock
            -s3 -s3.config=s3.json -s3.port=PORT -s3.port.grpc=FREE -s3.port.iceberg=0 -s3.localSocket=s3.sock\
            """.split("\\s+", -1)));
        for (String part : List.of("master", "volume", "filer")) {
            arguments.addAll(List.of("-" + part + ".port=FREE", "-" + part + ".port.grpc=FREE"));
        }
        return new StoreServer(folder, "seaweedfs/bin/weed", arguments.toArray(String[]::new));
    }

    @Override
    void plant(List<String> keys) throws IOException {
        plantByRequests(keys);
    }

    /** The server of the other cases, versitygw, refuses customer keys as not implemented. */
    @Test
    void theCustomerKeyGoesWithEveryRequestForContent() throws Exception {
        setup.credentials("AWS", "sseCustomerKey=" + "k".repeat(31) + "\n", "sseCustomerAlgorithm=AES256");
        Gateway gateway = setup.secureGateway((request, unused) -> forward(request));
        assertWorks(through(gateway), 10);
        assertWorks(through(gateway), largeBytes());
        assertThat(gateway.requests)
                .filteredOn(request ->
                        request.target().contains("/p/a") && !request.method().equals("DELETE"))
                .extracting(request -> request.header("x-amz-server-side-encryption-customer-key"))
                .containsOnly("a2tr".repeat(10) + "awo=");
    }
}
