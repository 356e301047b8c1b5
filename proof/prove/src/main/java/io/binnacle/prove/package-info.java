/**
 * Proofs against complete server processes, and the command that runs them in full.
 *
 * <p>Each proof has a package, and its tests lie there too. Proofs share only {@code process}, {@code wire},
 * {@code client}, {@code history} and {@code cluster}, as {@code PackagesTest} checks.
 *
 * <p>Entry point: {@link io.binnacle.prove.Prove}. Owning thread: the caller's. Must not depend on server internals:
 * here a server is just a command line, a data directory and a port.
 */
@NullMarked
package io.binnacle.prove;

import org.jspecify.annotations.NullMarked;
