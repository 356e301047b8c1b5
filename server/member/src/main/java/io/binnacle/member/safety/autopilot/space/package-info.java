/**
 * The autopilot's care for the quota: what fills the store, which writes are refused, and when to compact, defragment
 * and disarm. docs/operations/autopilot.md has the rules.
 *
 * <p>Entry points: {@code SpacePilot} on the core thread, and {@code SpaceGuard} on the event loops. Everything is
 * decided before a proposal, and apply knows nothing of it. This package must not depend on the gRPC services.
 */
@NullMarked
package io.binnacle.member.safety.autopilot.space;

import org.jspecify.annotations.NullMarked;
