package io.binnacle.prove.rotation;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.base.Seed;
import io.binnacle.prove.Needs;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Certificates are replaced under load without a failed put; {@code bin/prove rotation} does it 100 times. */
@Covers(
        seconds = 10,
        paths = {"rpc/netty/Tls", "etcd/net/", "prove/rotation/"})
final class RotationIT {
    private static final int COUNT = Seed.count(8);

    @LongTest
    @Test
    void certificatesAreReplacedUnderLoadWithoutAFailedPut(@TempDir Path temp) throws Exception {
        assertThat(new RotationProof(Needs.ourServer(), temp).run(COUNT)).isEmpty();
    }
}
