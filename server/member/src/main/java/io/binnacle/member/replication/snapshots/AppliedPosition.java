package io.binnacle.member.replication.snapshots;

import io.binnacle.member.state.commands.Membership;

/** The state machine's position between two entries. */
public record AppliedPosition(long index, long term, Membership.State members) {}
