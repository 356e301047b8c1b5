package io.binnacle.raft;

/**
 * State that is not persisted: the current leader and this member's role.
 *
 * @param leader the leader's ID, or 0 if unknown
 */
public record SoftState(long leader, Role role) {}
