package io.binnacle.prove;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.LongTest;
import io.binnacle.base.Seed;
import io.binnacle.prove.extremes.ExtremesProof;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * No request crashes a member, whatever it contains. The comparison with real etcd is a separate proof:
 * {@code bin/prove extremes}.
 */
@Execution(ExecutionMode.CONCURRENT) // not timing-sensitive
@LongTest
final class ExtremesIT {
    private static final int REQUESTS = Seed.count(2_000);

    private final long seed = Seed.value();

    @Test
    void aMemberOutlivesOddRequests(@TempDir Path temp) throws Exception {
        assertThat(new ExtremesProof(Needs.ourServer(), null, temp, seed).run(REQUESTS))
                .isEmpty();
    }
}
