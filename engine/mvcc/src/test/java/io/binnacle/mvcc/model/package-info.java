/** A naive reference model of the store, which replays every state from the list of all changes. Single-threaded. */
@NullMarked
package io.binnacle.mvcc.model;

import org.jspecify.annotations.NullMarked;
