/**
 * Seeded migrations of a live etcd cluster to Binnacle and back. {@link io.binnacle.prove.move.MoveProof} runs one on
 * the calling thread. Does not depend on server internals.
 */
@NullMarked
package io.binnacle.prove.move;

import org.jspecify.annotations.NullMarked;
