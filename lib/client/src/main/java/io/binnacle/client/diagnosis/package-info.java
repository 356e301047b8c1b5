/**
 * The observed state of a cluster, and the rules that derive problems and their remedies from it.
 *
 * <p>Entry points: {@link io.binnacle.client.diagnosis.ClusterStatus} and {@link io.binnacle.client.diagnosis.Checkup},
 * which {@code client.status} fills. Everything here is an immutable value or a pure function. The package must not do
 * I/O or read a clock.
 */
@NullMarked
package io.binnacle.client.diagnosis;

import org.jspecify.annotations.NullMarked;
