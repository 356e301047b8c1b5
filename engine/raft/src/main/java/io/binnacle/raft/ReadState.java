package io.binnacle.raft;

import io.binnacle.base.Bytes;

/**
 * The result of a read-index request: the read may proceed once this member has applied {@code index}, thesis §6.4.
 *
 * @param index the commit index when the leader accepted the request
 */
public record ReadState(Bytes context, long index) {}
