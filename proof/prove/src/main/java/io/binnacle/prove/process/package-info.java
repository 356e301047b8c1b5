/**
 * Locates, starts, stops, kills and restarts local server and tool processes.
 *
 * <p>Entry point: {@link io.binnacle.prove.process.ServerProcess}. Owning thread: the caller's, unless a class says
 * otherwise. Must not depend on how proofs use them.
 */
@NullMarked
package io.binnacle.prove.process;

import org.jspecify.annotations.NullMarked;
