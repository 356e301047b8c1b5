/**
 * How the members agree on one log, store it and apply it. This group alone makes a cluster of members that trust their
 * disks.
 *
 * <p>Start at {@code consensus.Consensus}, which runs on the core thread. The group stands on {@code state}, and knows
 * nothing of {@code safety} or of clients' calls.
 */
@NullMarked
package io.binnacle.member.replication;

import org.jspecify.annotations.NullMarked;
