package io.binnacle.member.autopilot.membership;

import io.binnacle.io.Clock;
import io.binnacle.io.DataLayout;
import io.binnacle.io.Disk;
import io.binnacle.io.MemberFiles;
import io.binnacle.member.setup.MemberSetup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files that a member leaves behind when it takes a new identity. */
final class OldData {
    private static final Logger LOG = LoggerFactory.getLogger(OldData.class);

    private final MemberFiles files;
    private final Clock clock;
    private final boolean exists;

    /** Fails at once if they could not be moved. */
    OldData(MemberSetup setup, Disk disk, Clock clock) throws IOException {
        Path data = setup.storage().dataDir();
        Path wal = setup.log().walDir();
        this.files = new MemberFiles(disk, data, wal.startsWith(data.resolve(DataLayout.MEMBER)) ? null : wal);
        this.clock = clock;
        this.exists = disk.exists(data.resolve(DataLayout.MEMBER));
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
}
