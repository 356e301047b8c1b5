/**
 * Recorded histories of concurrent clients, and the search for an order that explains them.
 *
 * <p>Entry point: {@link io.binnacle.prove.history.LinearizabilityChecker}. Owning thread: the caller's, unless a class
 * says otherwise. Must not depend on servers or the network.
 */
@NullMarked
package io.binnacle.prove.history;

import org.jspecify.annotations.NullMarked;
