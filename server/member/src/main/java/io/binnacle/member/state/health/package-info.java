/**
 * The state that a member is in, and what it may do there. docs/replication.md draws the states.
 *
 * <p>The guard, the repair and the disk's watchdog report their findings to {@code Health}. All others read the
 * resulting {@code MemberState}, on any thread. The package must not depend on those who report to it.
 */
@NullMarked
package io.binnacle.member.state.health;

import org.jspecify.annotations.NullMarked;
