/**
 * A model of a group of Raft cores, and a search of all its short schedules. It has no clock, requests or files, so a
 * state costs a fraction of a millisecond.
 *
 * <p>Entry point: {@link io.binnacle.sim.core.Search}. Owning thread: the caller's. Must not depend on the simulator of
 * whole clusters, except for its {@code Violation}.
 */
@NullMarked
package io.binnacle.sim.core;

import org.jspecify.annotations.NullMarked;
