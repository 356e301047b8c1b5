/**
 * Proofs against complete server processes, and the command that runs them in full.
 *
 * <p>Entry point: {@link io.binnacle.prove.Prove}. Owning thread: the caller's. Must not depend on server internals:
 * here a server is just a command line, a data directory and a port.
 */
@NullMarked
package io.binnacle.prove;

import org.jspecify.annotations.NullMarked;
