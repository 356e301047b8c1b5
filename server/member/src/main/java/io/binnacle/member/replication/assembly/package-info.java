/**
 * Builds a member's agents from an open database and log, and connects them.
 *
 * <p>Start at {@code MemberAssembly}, which runs once, on the thread that starts the member. The links that it leaves
 * behind run on the agents' threads. It knows no network and no process, and only {@code startup} uses it.
 */
@NullMarked
package io.binnacle.member.replication.assembly;

import org.jspecify.annotations.NullMarked;
