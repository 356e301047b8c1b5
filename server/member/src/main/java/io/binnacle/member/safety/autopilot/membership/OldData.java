package io.binnacle.member.safety.autopilot.membership;

import io.binnacle.base.Bytes;
import io.binnacle.io.Clock;
import io.binnacle.io.DataLayout;
import io.binnacle.io.Disk;
import io.binnacle.io.MemberFiles;
import io.binnacle.member.replication.startup.Loss;
import io.binnacle.member.state.config.MemberSetup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files that a member leaves behind when it takes a new identity. */
final class OldData {
    private static final Logger LOG = LoggerFactory.getLogger(OldData.class);

    /** In a quarantine, this file says that the cluster has all of its data. */
    private static final String REDUNDANT = "redundant";

    private final Disk disk;
    private final Path data;
    private final MemberFiles files;
    private final Clock clock;
    private final boolean exists;

    OldData(MemberSetup setup, Disk disk, Clock clock) throws IOException {
        this.disk = disk;
        this.data = setup.storage().dataDir();
        Path wal = setup.log().walDir();
        this.files = new MemberFiles(disk, data, wal.startsWith(data.resolve(DataLayout.MEMBER)) ? null : wal);
        this.clock = clock;
        this.exists = disk.exists(data.resolve(DataLayout.MEMBER));
    }

    /** Fails if they could not be put aside. */
    void checkMovable() throws IOException {
        files.checkMovable();
    }

    /** Whether there were any at the start. */
    boolean exists() {
        return exists;
    }

    void putAside() throws IOException {
        Path kept = files.setAside(Instant.ofEpochMilli(clock.wallMillis()));
        if (kept == null) return;
        LOG.atWarn()
                .addKeyValue("path", kept.toString())
                .log("put the old data aside; binnacle leftovers can delete it");
    }

    /**
     * Clears the directory for the member's new identity. Files that never held an entry are deleted, after a move, so
     * that a crash leaves no half of them in use. A crash before the mark only leaves them to the operator.
     *
     * @param redundant whether the cluster has all of this data, so that {@link OldDataPurge} may delete it
     */
    void giveUp(Loss loss, boolean redundant) throws IOException {
        if (!loss.blank() && !redundant) {
            putAside();
            return;
        }
        Path kept = files.setAside(Instant.ofEpochMilli(clock.wallMillis()));
        if (kept == null) return;
        mark(kept);
        if (loss.blank()) {
            delete(kept.getFileName().toString());
        } else {
            LOG.atInfo().addKeyValue("path", kept.toString()).log("put the old data aside until the new member votes");
        }
    }

    private void mark(Path quarantine) throws IOException {
        disk.write(quarantine.resolve(REDUNDANT), Bytes.EMPTY);
        disk.syncDirectory(quarantine);
    }

    /** The names of the quarantines that have the mark. */
    List<String> redundant() throws IOException {
        List<String> names = new ArrayList<>();
        for (String name : disk.list(data)) {
            if (name.startsWith(MemberFiles.QUARANTINE)
                    && disk.exists(data.resolve(name).resolve(REDUNDANT))) names.add(name);
        }
        return names;
    }

    /** Deletes one of those. The mark goes last, so that the next start finishes what a crash has interrupted. */
    void delete(String name) throws IOException {
        Path log = files.nearLog(name);
        if (log != null) disk.deleteTree(log);
        disk.deleteTree(data.resolve(name).resolve(DataLayout.MEMBER));
        disk.syncDirectory(data.resolve(name));
        disk.deleteTree(data.resolve(name));
        disk.syncDirectory(data);
    }
}
