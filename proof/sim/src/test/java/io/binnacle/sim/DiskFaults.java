package io.binnacle.sim;

import io.binnacle.io.sim.DiskFault;
import io.binnacle.io.sim.DiskOperation;
import io.binnacle.sim.world.Host;
import java.util.function.Predicate;

/** The faults that scripted tests put on a disk. Each replaces the one before. */
final class DiskFaults {

    static final String LOG = "/wal/";
    static final String DATABASE = "/snap/db";

    private DiskFaults() {}

    /** Matches one kind of operation on the files with this text in their path. */
    static Predicate<DiskOperation> on(DiskOperation.Kind kind, String file) {
        return operation ->
                operation.kind() == kind && operation.path().toString().contains(file);
    }

    static void failSyncs(Host host, String file, DiskFault fault) {
        host.disk().faults(operation -> on(DiskOperation.Kind.SYNC, file).test(operation) ? fault : null);
    }

    static void delay(Host host, String file, long nanos) {
        failSyncs(host, file, new DiskFault.Delay(nanos));
    }

    /** Cuts the power once this many changes have succeeded, counted from the first operation that matches. */
    static void failPower(Host host, Predicate<DiskOperation> first, int changes) {
        int[] left = {-1};
        host.disk().faults(operation -> {
            if (left[0] < 0 && first.test(operation)) left[0] = changes;
            return left[0] >= 0 && operation.kind().mutates() && left[0]-- == 0 ? new DiskFault.PowerLoss() : null;
        });
    }
}
