/**
 * Compares the members' keys by their hashes. One {@code HashPoll} and one {@code HashVote} serve the check at the
 * start, etcd's periodic checks and the autopilot's audit.
 *
 * <p>Scans are offloaded. The package may raise etcd's CORRUPT alarm, but repairs nothing.
 */
@NullMarked
package io.binnacle.member.safety.hashes;

import org.jspecify.annotations.NullMarked;
