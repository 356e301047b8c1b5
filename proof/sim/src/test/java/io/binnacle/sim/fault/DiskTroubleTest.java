package io.binnacle.sim.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Check;
import io.binnacle.io.sim.DiskFault;
import io.binnacle.io.sim.DiskOperation;
import io.binnacle.io.sim.PowerLost;
import io.binnacle.sim.fault.DiskTrouble.Failure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DiskTroubleTest {

    private final Throwable full =
            new IllegalStateException("the log", new IOException("write /wal: No space left on device"));
    private final Throwable unsynced = new UncheckedIOException(new IOException("SYNC /wal: Input/output error"));

    private boolean calm;
    private final DiskTrouble trouble = new DiskTrouble(new SplittableRandom(1), () -> calm);

    private void strike(DiskOperation.Kind kind) {
        assertThat(trouble.of(new DiskOperation(1, kind, Path.of("/wal"), 0, 0)))
                .isNotNull();
    }

    private boolean refusesReceivedDatabase() {
        Path file = Path.of("/snap/tmp1");
        var _ = trouble.of(new DiskOperation(1, DiskOperation.Kind.CREATE, file, 0, 0));
        return trouble.of(new DiskOperation(2, DiskOperation.Kind.SYNC, file, 0, 0)) instanceof DiskFault.NoSpace;
    }

    @Test
    void everyReceivedDatabaseFitsOnceTheFaultsAreOver() {
        assertThat(IntStream.range(0, 100)).anyMatch(_ -> refusesReceivedDatabase());
        calm = true;
        assertThat(IntStream.range(0, 100)).noneMatch(_ -> refusesReceivedDatabase());
    }

    @Test
    void aDeathIsExplainedByTheFaultThatItNames() {
        trouble.arm(Failure.FULL, 0);
        strike(DiskOperation.Kind.WRITE);
        assertThat(trouble.explains(full)).isTrue();
        assertThat(trouble.explains(unsynced)).isFalse();

        trouble.heal();
        trouble.arm(Failure.SYNC, 0);
        strike(DiskOperation.Kind.SYNC);
        assertThat(trouble.explains(unsynced)).isTrue();
        assertThat(trouble.explains(full)).isFalse();

        trouble.heal();
        trouble.arm(Failure.POWER, 0);
        strike(DiskOperation.Kind.WRITE);
        assertThat(trouble.explains(new PowerLost("a machine"))).isTrue();
    }

    @Test
    void aBrokenInvariantIsExplainedByNoFault() {
        trouble.arm(Failure.SYNC, 0);
        strike(DiskOperation.Kind.SYNC);

        assertThat(trouble.explains(new Check.BrokenInvariant("a transaction ends twice")))
                .isFalse();
        assertThat(trouble.explains(new NullPointerException())).isFalse();
    }

    @Test
    void aFaultThatWasArmedAndNeverStruckExplainsNothing() {
        trouble.arm(Failure.FULL, 3);

        assertThat(trouble.explains(full)).isFalse();
    }
}
