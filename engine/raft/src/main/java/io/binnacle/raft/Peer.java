package io.binnacle.raft;

import io.binnacle.base.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * An initial member of a group.
 *
 * @param context the context of its ConfChange entry
 */
public record Peer(long id, @Nullable Bytes context) {}
