package io.binnacle.io;

import java.nio.file.Path;
import java.util.HexFormat;

/** Where etcd keeps its files in a data directory. The constants are relative to that directory. */
public final class DataLayout {

    /** Holds all of a member's state. Its presence marks a data directory as initialised. */
    public static final String MEMBER = "member";

    /** Holds the database, the snapshot files and the databases received from a leader. */
    public static final String SNAP = MEMBER + "/snap";

    public static final String DATABASE = SNAP + "/db";

    /** A peer's database, until it replaces a damaged one. etcd does not read this file or the next two. */
    public static final String FETCHED = DATABASE + ".fetched";

    /** The damaged database that was last replaced. */
    public static final String DAMAGED = DATABASE + ".damaged";

    /** The empty database of a member whose own is unreadable. */
    public static final String STAND_IN = DATABASE + ".standin";

    /** Holds the write-ahead log, unless {@code --wal-dir} names another place. */
    public static final String WAL = MEMBER + "/wal";

    /** The evidence against a loss of data. etcd does not read this file or the next two. */
    public static final String GUARD = MEMBER + "/guard.json";

    /** When a standby last had every acknowledged write, in milliseconds since 1970. etcd does not read it. */
    public static final String STANDBY = MEMBER + "/standby";

    /** See {@link WaitSignal}. */
    public static final String STOP_WAITING = MEMBER + "/stop-waiting";

    /** Exists while a member gets a new id. */
    public static final String REJOIN = "rejoin.json";

    /** Where a restore keeps its files until it is done. */
    public static final String RESTORE_WORK = "restore.part";

    /** A marker file that exists while {@code binnacle recover} swaps {@link #MEMBER} for a new one. */
    public static final String RECOVERY = RESTORE_WORK + "/recovery";

    /** Ends the name of a received database. */
    public static final String RECEIVED_SUFFIX = ".snap.db";

    private DataLayout() {}

    /** The name, within {@link #SNAP}, of the database received with the snapshot at an index. */
    public static String receivedName(long index) {
        return HexFormat.of().toHexDigits(index) + RECEIVED_SUFFIX;
    }

    /** The database received with the snapshot at an index. */
    public static Path received(Path dataDir, long index) {
        return dataDir.resolve(SNAP).resolve(receivedName(index));
    }
}
