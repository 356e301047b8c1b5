/**
 * Proof that a data directory can be passed between servers without losing anything.
 *
 * <p>Entry point: {@link io.binnacle.prove.swap.SwapProof}. Owning thread: the caller's, unless a class says otherwise.
 * Must not depend on file formats; it queries servers and etcdutl instead.
 */
@NullMarked
package io.binnacle.prove.swap;

import org.jspecify.annotations.NullMarked;
