/**
 * Membership changes, either one at a time or several at once through joint consensus (thesis chapter 4).
 *
 * <p>Entry points: {@link io.binnacle.raft.confchange.Changer}, which computes the next configuration from the current
 * one without side effects, and {@link io.binnacle.raft.confchange.MembershipChange}, the entry payload. Independent of
 * roles and messages.
 */
@NullMarked
package io.binnacle.raft.confchange;

import org.jspecify.annotations.NullMarked;
