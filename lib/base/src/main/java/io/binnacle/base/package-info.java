/**
 * Basic types that most modules need: immutable bytes, invariant checks, the resumable CRC-32C, resource limits, thread
 * builders and a few file helpers.
 *
 * <p>Entry points: {@link io.binnacle.base.Bytes} and {@link io.binnacle.base.Check}. No thread owns the package. It
 * must not depend on another module.
 */
@NullMarked
package io.binnacle.base;

import org.jspecify.annotations.NullMarked;
