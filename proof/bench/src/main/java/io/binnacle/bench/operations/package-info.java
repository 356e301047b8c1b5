/**
 * What {@code bin/bench all} times: each feature through each interface.
 * {@link io.binnacle.bench.operations.Operation#all} lists the operations, and a
 * {@link io.binnacle.bench.operations.Site} runs them on one set of programs.
 *
 * <p>Everything runs on the caller's thread. Nothing here depends on whose programs they are, or on how the results are
 * compared.
 */
@NullMarked
package io.binnacle.bench.operations;

import org.jspecify.annotations.NullMarked;
