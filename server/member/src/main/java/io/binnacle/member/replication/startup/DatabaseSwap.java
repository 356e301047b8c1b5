package io.binnacle.member.replication.startup;

import io.binnacle.io.DataLayout;
import io.binnacle.io.Disk;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.member.state.health.DatabaseMark;
import io.binnacle.wal.WalReading;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Puts another database in the place of a damaged one, while the member is closed. One rename does it, so the directory
 * has a database that fits its log at every moment. A swap that a crash has cut short is done again.
 */
record DatabaseSwap(Disk disk, MemberSetup setup, DataDirectory directory) {

    private static final Logger LOG = LoggerFactory.getLogger(DatabaseSwap.class);

    /** Takes a database that the member has fetched. Deletes one that is unfinished, or older than the log's start. */
    void takeFetched() throws IOException {
        DatabaseMark mark = DatabaseMark.fetched(disk, setup);
        Path fetched = setup.storage().dataDir().resolve(DataLayout.FETCHED);
        if (disk.exists(fetched)) {
            String index = mark.read();
            if (index != null && index.matches("[0-9]{1,18}") && Long.parseLong(index) >= snapshotIndex()) {
                take(fetched);
                DatabaseMark.secondHand(disk, setup).clear();
            } else {
                disk.delete(fetched);
            }
        }
        mark.clear();
    }

    /** Takes the database that a leader sent with the log's newest snapshot. Returns false if there is none. */
    boolean takeReceived() throws IOException {
        Path received = directory.receivedDb(snapshotIndex());
        if (!disk.exists(received)) return false;
        DatabaseMark.secondHand(disk, setup).set("");
        take(received);
        return true;
    }

    private long snapshotIndex() throws IOException {
        return WalReading.newestSnapshot(disk, directory.wal()).index();
    }

    private void take(Path file) throws IOException {
        Path aside = setup.storage().dataDir().resolve(DataLayout.DAMAGED);
        DatabaseMark.unreadable(disk, setup).clear();
        if (disk.exists(directory.db())) keep(aside);
        disk.rename(file, directory.db());
        disk.syncDirectory(directory.snap());
        LOG.atWarn()
                .addKeyValue("path", directory.db().toString())
                .addKeyValue("kept-as", aside.toString())
                .log("replaced the damaged database");
    }

    private void keep(Path aside) throws IOException {
        if (disk.exists(aside)) disk.delete(aside);
        try {
            disk.link(directory.db(), aside);
        } catch (IOException noLinks) { // a failing disk fails the rename too
            disk.rename(directory.db(), aside);
        }
    }
}
