/**
 * What is known about a cluster at one moment, and what follows from it.
 *
 * <p>Entry point: {@link io.binnacle.base.status.ClusterStatus}. Everything here is an immutable value or a pure
 * function, so that a tool and a member judge alike. This package must not gather, print or read a clock.
 */
@NullMarked
package io.binnacle.base.status;

import org.jspecify.annotations.NullMarked;
