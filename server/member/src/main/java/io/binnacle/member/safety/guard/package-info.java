/**
 * Keeps a member that may have lost its memory from voting, leading or answering: one whose directory was emptied,
 * rolled back or copied. docs/adr/0021-amnesia.md has the rules and their limits.
 *
 * <p>Entry points: the agent {@code AmnesiaGuard}, which runs on the core thread, its {@code GuardFile}, and
 * {@code ProgressRoute} on the peer port. The package adds nothing to the log or the database, so etcd members need not
 * know of it. It depends on the {@code rpc} interfaces, but not on sockets or gRPC services.
 */
@NullMarked
package io.binnacle.member.safety.guard;

import org.jspecify.annotations.NullMarked;
