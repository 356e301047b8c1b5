package io.binnacle.member.consensus;

import io.binnacle.raft.Message;
import java.nio.file.Path;

/** What the consensus agent takes from the transport. Safe for all threads; nothing here blocks. */
public interface TransportInbox {

    /**
     * A message came. A snapshot message is handed over only when the database behind it is durable in the snapshot
     * folder under its index.
     *
     * @return false if it was dropped, because too much waits
     */
    boolean received(Message message);

    /**
     * The database of a snapshot is here as a whole, though not durable yet and perhaps never: its message may follow.
     *
     * @param index of the snapshot
     * @param file for reading; it is renamed later, or removed
     */
    void arrived(long index, Path file);

    /** A message to this member could not be sent. */
    void unreachable(long id);

    /** A snapshot has reached this member, or has not. */
    void snapshotSent(long id, boolean delivered);

    /** Whether this id was removed from the cluster, so that its messages are refused. */
    boolean removed(long id);

    /** Another member says that this one was removed from the cluster. */
    void refusedAsRemoved();
}
