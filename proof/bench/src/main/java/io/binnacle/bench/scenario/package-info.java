/**
 * The benchmark scenarios: one class per kind, with their names and sizes in
 * {@link io.binnacle.bench.scenario.Scenarios}.
 *
 * <p>A scenario runs on the caller's thread against one server at a time and returns
 * {@link io.binnacle.bench.scenario.Figures}. It does not depend on which server that is or on how the results are
 * compared.
 */
@NullMarked
package io.binnacle.bench.scenario;

import org.jspecify.annotations.NullMarked;
