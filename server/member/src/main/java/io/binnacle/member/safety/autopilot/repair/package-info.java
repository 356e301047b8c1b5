/**
 * Finds damage in the member's own database, and replaces that database with one that a majority confirms.
 * docs/adr/0024-repair.md has the rules and their limits.
 *
 * <p>Entry point: {@code SelfRepair}, whose agents run on the core thread. Scans and file transfers are offloaded. The
 * package adds nothing to the log or the database. It depends on the {@code rpc} interfaces, but not on sockets or gRPC
 * services.
 */
@NullMarked
package io.binnacle.member.safety.autopilot.repair;

import org.jspecify.annotations.NullMarked;
