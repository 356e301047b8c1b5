package io.binnacle.member.replication.transport;

import io.binnacle.raft.Message;
import java.nio.file.Path;

/** Receives messages and reports from the transport for the consensus agent. Thread-safe and non-blocking. */
public interface TransportInbox {

    /**
     * Delivers a received message. A snapshot message is delivered only once its database is durable in the snapshot
     * directory under its index.
     *
     * @return false if the message was dropped because the inbox is full
     */
    boolean received(Message message);

    /**
     * Reports that a snapshot's database has been fully received. It is not durable yet and may never be; its message
     * may follow.
     *
     * @param index the snapshot's index
     * @param file for reading only; will be renamed or deleted later
     */
    void arrived(long index, Path file);

    /** Reports that a member of any cluster has asked for a stream, whether or not it was given one. */
    void called(DiallingPeer caller);

    /** A message to this member could not be sent. */
    void unreachable(long id);

    /** Reports whether a snapshot was delivered to the given member. */
    void snapshotSent(long id, boolean delivered);

    /** What this member may send. */
    StandbyGate gate();

    /** Whether this id was removed from the cluster, so that its messages are refused. */
    boolean removed(long id);

    /** Called when a peer reports that this member was removed from the cluster. */
    void refusedAsRemoved(long by);
}
