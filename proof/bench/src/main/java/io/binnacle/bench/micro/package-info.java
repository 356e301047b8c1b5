/**
 * JMH benchmarks for the hot paths: codec, index, page search and apply. Run with {@code bin/bench micro [ARGUMENTS]};
 * add {@code -prof gc} for bytes allocated per operation.
 *
 * <p>Entry points: each class is a separate, single-threaded benchmark. Depends on the modules it measures, but not on
 * the rest of this module.
 */
@NullMarked
package io.binnacle.bench.micro;

import org.jspecify.annotations.NullMarked;
