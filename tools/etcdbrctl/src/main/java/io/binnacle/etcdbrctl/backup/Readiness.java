package io.binnacle.etcdbrctl.backup;

/**
 * Whether a running backup is green: it keeps up with the cluster, and the store's newest state can be restored. A base
 * that awaits its verification counts, one that failed it does not. Not thread-safe.
 */
public final class Readiness implements BackupListener {
    private final boolean takesDeltas;
    private boolean keepsUp;
    private boolean restorable;

    /** Starts out not ready. */
    public Readiness(boolean takesDeltas) {
        this.takesDeltas = takesDeltas;
    }

    @Override
    public void on(BackupEvent event) {
        switch (event) {
            case BackupEvent.Fresh _ -> keepsUp = true;
            case BackupEvent.Audited audit -> restorable = audit.restorable();
            case BackupEvent.Failed failed -> {
                switch (failed.duty()) {
                    case WATCH, DELTA -> keepsUp = false;
                    case BASE -> keepsUp &= takesDeltas;
                    case AUDIT -> restorable = false;
                    case VERIFY, PRUNE, SYNC -> {}
                }
            }
            case BackupEvent _ -> {}
        }
    }

    public boolean isGreen() {
        return keepsUp && restorable;
    }
}
