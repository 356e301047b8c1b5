/**
 * Proofs that a cluster goes on serving and loses nothing while its members are killed, replaced, cut off or mixed with
 * etcd's.
 *
 * <p>Entry points: the classes whose names end in {@code Proof} or {@code Proofs}, most of which run a {@code Drill}.
 * Owning thread: the caller's. Must not depend on server internals.
 */
@NullMarked
package io.binnacle.prove.availability;

import org.jspecify.annotations.NullMarked;
