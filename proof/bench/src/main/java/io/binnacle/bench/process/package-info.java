/**
 * The servers under test as local processes: started on ephemeral loopback ports, observed through {@code /proc} and
 * {@code /metrics}, and stopped by process id.
 *
 * <p>Entry point: {@link io.binnacle.bench.process.MeasuredServer}. Thread-safe. Does not depend on loads, scenarios,
 * or which server it runs.
 */
@NullMarked
package io.binnacle.bench.process;

import org.jspecify.annotations.NullMarked;
