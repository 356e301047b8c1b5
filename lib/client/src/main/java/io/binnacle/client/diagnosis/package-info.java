/**
 * What is known about a cluster at one moment, and what follows from it.
 *
 * <p>Entry point: {@link io.binnacle.client.diagnosis.ClusterStatus}. Everything here is an immutable value or a pure
 * function, so that a tool and a member judge alike. This package must not gather, print or read a clock.
 */
@NullMarked
package io.binnacle.client.diagnosis;

import org.jspecify.annotations.NullMarked;
