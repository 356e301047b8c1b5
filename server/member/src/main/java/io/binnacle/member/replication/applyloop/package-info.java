/**
 * Applies committed entries in order, publishes the resulting state, and then answers the callers.
 *
 * <p>Entry point: the core agent {@code ApplyLoop}. It reaches consensus only through {@code ApplyLoop.Owner}.
 */
@NullMarked
package io.binnacle.member.replication.applyloop;

import org.jspecify.annotations.NullMarked;
