package io.binnacle.etcdbrctl.backup;

/** Learns what a running backup does. */
@FunctionalInterface
public interface BackupListener {
    /** Called on any of the backup's threads; must not block. */
    void on(BackupEvent event);
}
