package io.binnacle.member.snapshots;

import io.binnacle.member.apply.Membership;

/** The state machine's position between two entries. */
public record AppliedPosition(long index, long term, Membership.State members) {}
