package io.binnacle.cloud;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The cases of S3 against Ceph, which ignores conditions in a bucket with versions, and for an upload in parts. */
@StoresTest
final class CephS3ServerTest extends S3ServerTest {
    @Override
    StoreServer start(Path folder) throws Exception {
        return StoreServer.ceph(folder);
    }

    @Override
    boolean obeysConditionForParts() {
        return false;
    }

    @Override
    void plant(List<String> keys) throws IOException {
        plantByRequests(keys);
    }
}
